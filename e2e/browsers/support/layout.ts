/** Checks the layout rules that apply to every screen. */
import type { Tab } from './tab.ts'

/** Waits until the fonts have loaded and the page keeps its size for a few frames. */
export async function waitForStableLayout(tab: Tab): Promise<void> {
  await tab.until('a stable layout', async () => {
    const size = () => `${document.documentElement.scrollWidth} ${document.documentElement.scrollHeight}`
    const before = size()
    await document.fonts.ready
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame)
    return size() === before
  })
}

/** Runs in the page. Returns one sentence per fault. */
export function layoutFaults(): string[] {
  const faults: string[] = []
  const describe = (element: Element) => `<${element.localName}> "${element.textContent.trim().slice(0, 40)}"`
  const { scrollWidth, clientWidth } = document.documentElement
  if (scrollWidth > clientWidth) faults.push(`The page is ${scrollWidth} px wide in a viewport of ${clientWidth} px.`)

  const isLoaded = [...document.fonts].some(({ family, status }) => family.includes('Roboto') && status === 'loaded')
  if (!isLoaded) faults.push('The bundled font has not loaded.')
  for (const element of document.querySelectorAll('main, dialog, button, input, select, textarea, svg text')) {
    const { fontFamily } = getComputedStyle(element)
    if (!/^"?(Roboto Variable|ui-monospace)/.test(fontFamily))
      faults.push(`${describe(element)} uses the font ${fontFamily}.`)
  }

  // Engines disagree about the height of a control that contains an SVG without a size.
  for (const icon of document.querySelectorAll(':is(a, button) > svg[viewBox="0 0 24 24"]')) {
    const { height } = icon.parentElement!.getBoundingClientRect()
    if (height > innerHeight / 3) faults.push(`${describe(icon.parentElement!)} is ${Math.round(height)} px high.`)
  }
  // The activity list follows the next step in all but the widest layout.
  const [screen, step] = ['.live-screen', '.live-screen > .step'].map(part => document.querySelector(part))
  const liveHeight = screen && step ? step.getBoundingClientRect().bottom - screen.getBoundingClientRect().top : 0
  if (innerWidth > innerHeight && liveHeight > innerHeight)
    faults.push(`The live diagram is ${Math.round(liveHeight)} px high, taller than the viewport.`)
  return faults
}
