/** Takes screenshots and builds contact sheets for `npm run test:browsers -- --screenshots`. */
import { execFile } from 'node:child_process'
import { mkdir, mkdtempDisposable, readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { browserProgram } from '#scripts/test/browserPrograms'
import { ENGINES, PHONE, type Size } from './driver.ts'
import { waitForStableLayout } from './layout.ts'
import type { Tab } from './tab.ts'

/** The maximum number of screenshots of one long screen. Each screenshot covers one viewport. */
const MAX_PAGES = 3
/** The number of screenshots on one contact sheet. */
const CELLS = 12
/** A sheet has one column per engine. Phone screenshots are narrow, so two sets share a row. */
const SHEETS = {
  laptop: { tile: '3x4', geometry: '660x+4+4' },
  phone: { tile: '6x2', geometry: '325x+4+4' }
}

/**
 * Captures the whole screen in the light theme, and only the top of the screen in the dark theme.
 */
export async function takeScreenshots(tab: Tab, folder: string, screen: string, size: Size): Promise<void> {
  await mkdir(folder, { recursive: true })
  const take = async (theme: string, page: number) => {
    await tab.run(
      (name, top) => {
        document.documentElement.dataset.theme = name
        scrollTo({ top, behavior: 'instant' })
        document.body.getBoundingClientRect()
        for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish()
      },
      theme,
      // Consecutive screenshots overlap, because the header and the phone's navigation bar cover
      // part of each.
      page * size.height * 0.8
    )
    await waitForStableLayout(tab)
    await tab.driver.screenshot(
      join(folder, `${size === PHONE ? 'phone' : 'laptop'}-${theme}-${screen}.${page + 1}.${tab.engine}.png`)
    )
  }
  await take('dark', 0)
  const height = await tab.run(() =>
    document.querySelector('dialog[open]') ? innerHeight : document.documentElement.scrollHeight
  )
  const pages = Math.min(MAX_PAGES, Math.round(height / size.height + 0.3))
  for (let page = pages - 1; page >= 0; page--) await take('light', page)
}

/** Returns those of the colours, written as `#RRGGBB`, that the browser has really drawn in the viewport. */
export async function drawnColours(tab: Tab, colours: readonly string[]): Promise<string[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorumble-screenshot-'))
  const file = join(folder.path, 'viewport.png')
  await tab.screenshot(file)
  const args = [file, '-depth', '8', '-unique-colors', 'txt:-']
  const { stdout } = await promisify(execFile)(browserProgram('convert'), args, { maxBuffer: Infinity })
  return colours.filter(colour => stdout.includes(colour))
}

/** Puts the engines' screenshots of each screen side by side, in `<folder>/sheets`. */
export async function makeContactSheets(folder: string): Promise<void> {
  const files = await readdir(folder)
  // ImageMagick's default font, Helvetica, is not installed on a minimal system.
  const { stdout: font } = await promisify(execFile)('fc-match', ['--format=%{file}', 'sans-serif'])
  await mkdir(join(folder, 'sheets'), { recursive: true })
  for (const [device, { tile, geometry }] of Object.entries(SHEETS)) {
    for (const prefix of [`${device}-light`, `${device}-dark`]) {
      const views = new Set(files.filter(file => file.startsWith(prefix)).map(file => file.replace(/\.\w+\.png$/, '')))
      // "null:" leaves a cell empty.
      const cells = [...views]
        .sort()
        .flatMap(view =>
          ENGINES.map(engine => `${view}.${engine}.png`).map(file => (files.includes(file) ? file : 'null:'))
        )
      const options = ['-font', font, '-background', '#999', '-tile', tile, '-geometry', geometry, '-quality', '85']
      // One call per sheet: ImageMagick holds all of its inputs in memory.
      for (let sheet = 0; sheet * CELLS < cells.length; sheet++) {
        const inputs = cells.slice(sheet * CELLS, (sheet + 1) * CELLS)
        const output = `sheets/${prefix}-${String(sheet + 1).padStart(2, '0')}.jpg`
        await promisify(execFile)(browserProgram('montage'), ['-label', '%t', ...inputs, ...options, output], {
          cwd: folder
        })
      }
    }
  }
  console.log(`Contact sheets: ${join(folder, 'sheets')}`)
}
