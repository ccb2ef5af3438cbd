/** Checks a screen for accessibility violations (with axe) and for horizontal overflow. */
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import type { JSHandle, Page } from 'playwright-core'

const axeSource = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

const WIDTHS = [1280, 390, 320] as const
const COLOUR_RULES = ['color-contrast', 'link-in-text-block']
/** A narrower layout can make a region scroll, or hide the text that names a control. */
const SIZE_RULES = ['scrollable-region-focusable', 'button-name', 'link-name', 'label', 'select-name']
const RULES = {
  all: {},
  colours: { runOnly: COLOUR_RULES },
  size: { runOnly: SIZE_RULES },
  structure: { rules: Object.fromEntries(COLOUR_RULES.map(rule => [rule, { enabled: false }])) }
}

interface View {
  width: (typeof WIDTHS)[number]
  theme: 'dark' | 'light'
  rules: object
  /** Whether to check only the elements that look different than in the same theme on a wide screen. */
  isChangesOnly?: boolean
}

/**
 * The views in which axe checks a screen. A theme changes only colours, and the phone layout has its
 * own structure. The colour rules take most of the time, so a phone repeats them only where needed.
 */
const VIEWS: View[] = [
  { width: 1280, theme: 'dark', rules: RULES.all },
  { width: 1280, theme: 'light', rules: RULES.colours },
  { width: 390, theme: 'dark', rules: RULES.colours, isChangesOnly: true },
  { width: 390, theme: 'light', rules: RULES.colours, isChangesOnly: true },
  { width: 390, theme: 'light', rules: RULES.structure },
  { width: 320, theme: 'light', rules: RULES.size }
]

interface Axe {
  run(
    context: Document | Element[],
    options: object
  ): Promise<{ violations: { id: string; nodes: { target: unknown[]; failureSummary?: string }[] }[] }>
}

/** The styles that decide contrast, for each visible element. */
type Looks = Map<Element, string>

/** Runs in the page. */
function currentLooks(): Looks {
  const looks: Looks = new Map()
  for (const element of document.querySelectorAll('*')) {
    if (!element.checkVisibility({ visibilityProperty: true })) continue
    const { color, background, opacity, fontSize, fontWeight, textDecorationLine } = getComputedStyle(element)
    looks.set(element, [color, background, opacity, fontSize, fontWeight, textDecorationLine].join())
  }
  return looks
}

/** @param checked elements to leave out, unless their look or that of an ancestor has changed since */
async function violations(page: Page, rules: object = RULES.all, checked?: JSHandle<Looks>): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axeSource)
  const current = checked && (await page.evaluateHandle(currentLooks))
  const found = await page.evaluate(
    async ({ options, before, now }) => {
      const changed = now && [...now.keys()].filter(each => each.isConnected && now.get(each) !== before?.get(each))
      if (changed?.length === 0) return []
      const { axe } = globalThis as unknown as { axe: Axe }
      return (await axe.run(changed ?? document, { ...options, resultTypes: ['violations'] })).violations
    },
    { options: rules, before: checked, now: current }
  )
  return found.map(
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
  const wideLooks = new Map<View['theme'], JSHandle<Looks>>()
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 900 })
    // Width-dependent layout has settled by the second frame.
    await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))))
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    if (wide > width) found.push(`${name} overflows a ${width} px viewport: it is ${wide} px wide`)
    for (const view of VIEWS.filter(each => each.width === width)) {
      await page.emulateMedia({ colorScheme: view.theme, reducedMotion: 'reduce' })
      await page.waitForFunction(() => document.getAnimations().every(each => !(each instanceof CSSTransition)))
      if (width === WIDTHS[0]) wideLooks.set(view.theme, await page.evaluateHandle(currentLooks))
      const problems = await violations(page, view.rules, view.isChangesOnly ? wideLooks.get(view.theme) : undefined)
      found.push(...problems.map(each => `${name}, ${view.theme}, ${width} px: ${each}`))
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
