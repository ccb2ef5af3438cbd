/** Checks a screen for accessibility violations (with axe) and for horizontal overflow. */
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import type { Page } from 'playwright-core'
import { sampleOf } from '../../scripts/test/tier.mjs'

const axeSource = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

const WIDTHS = [1280, 390, 320] as const
const COLOUR_RULES = ['color-contrast', 'link-in-text-block']
const RULES = {
  all: {},
  colours: { runOnly: COLOUR_RULES },
  structure: { rules: Object.fromEntries(COLOUR_RULES.map(rule => [rule, { enabled: false }])) }
}
/**
 * The views in which axe checks a screen. A theme changes only colours, and the narrowest layout has
 * the colours of the phone layout, so those views need only some of the rules.
 */
const VIEWS = sampleOf(
  [
    { width: 1280, theme: 'dark', rules: RULES.all },
    { width: 1280, theme: 'light', rules: RULES.colours },
    { width: 390, theme: 'dark', rules: RULES.colours },
    { width: 390, theme: 'light', rules: RULES.all },
    { width: 320, theme: 'light', rules: RULES.structure }
  ] as const,
  1
)

interface Axe {
  run(
    options: object
  ): Promise<{ violations: { id: string; nodes: { target: unknown[]; failureSummary?: string }[] }[] }>
}

async function violations(page: Page, rules: object = RULES.all): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axeSource)
  const found = await page.evaluate(
    options => (globalThis as unknown as { axe: Axe }).axe.run({ ...options, resultTypes: ['violations'] }),
    rules
  )
  return found.violations.map(
    ({ id, nodes }) => `${id}: ${nodes.map(node => `${String(node.target)} (${node.failureSummary ?? ''})`).join('; ')}`
  )
}

/**
 * Audits the current screen at several widths and themes.
 * @param name identifies the screen in the messages
 * @returns one message per problem
 */
export async function audit(page: Page, name: string): Promise<string[]> {
  const found: string[] = []
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 900 })
    // Width-dependent layout has settled by the second frame.
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    if (wide > width) found.push(`${name} overflows a ${width} px viewport: it is ${wide} px wide`)
    for (const view of VIEWS.filter(each => each.width === width)) {
      await page.emulateMedia({ colorScheme: view.theme, reducedMotion: 'reduce' })
      await page.waitForFunction(() => document.getAnimations().every(each => !(each instanceof CSSTransition)))
      found.push(...(await violations(page, view.rules)).map(each => `${name}, ${view.theme}, ${width} px: ${each}`))
    }
  }
  return found
}

/** Audits the current screen only at its present width and theme, which is much faster. */
export async function auditView(page: Page, name: string): Promise<string[]> {
  await page.waitForFunction(() => document.getAnimations().every(each => !(each instanceof CSSTransition)))
  const found = await violations(page)
  if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) found.push('overflows the viewport')
  return found.map(each => `${name}: ${each}`)
}
