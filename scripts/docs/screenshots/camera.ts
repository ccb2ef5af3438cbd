/**
 * Takes screenshots of a page in every size and theme, and writes an overview page that shows them
 * all.
 */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { renderOverview } from './overviewPage.ts'

const THEMES = ['dark', 'light'] as const
const SIZES = [
  { suffix: '', width: 1280, height: 800 },
  { suffix: 'phone-', width: 390, height: 844 }
] as const

export class Camera {
  readonly folder: string
  readonly only: readonly string[] | null
  /** The file names of the screenshots, in capture order. */
  readonly taken: string[] = []
  readonly #overflowWarnings: string[] = []

  /** @param only the names of the states to capture, or null for all */
  constructor(folder: string, only: readonly string[] | null) {
    this.folder = folder
    this.only = only
  }

  /**
   * Returns true once every UI state named in `only` has been captured. Always returns false if
   * `only` is null.
   */
  isDone(): boolean {
    return this.only !== null && this.only.every(name => this.taken.includes(`${name}-${THEMES[0]}.png`))
  }

  /**
   * Captures the page's current state.
   * @param ready a selector to wait for before each screenshot
   */
  async take(page: Page, name: string, ready = 'main h1'): Promise<void> {
    if (this.only !== null && !this.only.includes(name)) return
    await mkdir(this.folder, { recursive: true })
    for (const { suffix, width, height } of SIZES) {
      await page.setViewportSize({ width, height })
      for (const colorScheme of THEMES) {
        await page.emulateMedia({ colorScheme })
        await page.locator(ready).first().waitFor()
        const file = `${name}-${suffix}${colorScheme}.png`
        // 'disabled' fast-forwards the transition between themes.
        await page.screenshot({ path: join(this.folder, file), animations: 'disabled' })
        this.taken.push(file)
      }
      if ((await page.evaluate(() => document.documentElement.scrollWidth)) > width)
        this.#overflowWarnings.push(`${name} is wider than ${width} px`)
    }
    await page.setViewportSize(SIZES[0])
    console.log(name)
  }

  /**
   * Writes the overview page and reports any state that overflowed its viewport.
   * @param drawings paths of design drawings to show for comparison
   */
  async finish(drawings: readonly string[]): Promise<void> {
    await writeFile(join(this.folder, 'index.html'), renderOverview(this.taken, drawings))
    console.log(`${this.taken.length} screenshots: ${join(this.folder, 'index.html')}`)
    for (const line of this.#overflowWarnings) console.log(line)
  }
}
