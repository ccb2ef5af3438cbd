/** Aims a click and explains a miss. These functions run in a document, and cannot use this module's scope. */
import type { Point } from './driver.ts'

interface ClickOutcome {
  hasArrived: boolean
  /** What has moved since the aim was taken, or null if the click reached its control. */
  fault: string | null
}

type AimingWindow = Window & { aim?: { outcome: () => ClickOutcome; onclick: (event: Event) => void } }

/**
 * Returns the centre of the first control in `within` whose label matches, once nothing covers it. `clickOutcome` then
 * tells whether the next click has reached that control.
 */
export function aimAtControl(pattern: string, within: string): Point | null {
  const label = new RegExp(pattern)
  const hasLabel = (element: HTMLElement) => label.test(element.getAttribute('aria-label') ?? element.innerText.trim())
  const controls = 'button:enabled, a, summary, label:not(:has(:disabled)), input[aria-label]'
  const control = [...document.querySelectorAll<HTMLElement>(`${within} :is(${controls})`)].find(
    each => each.checkVisibility() && hasLabel(each)
  )
  if (!control) return null
  const uncoveredCentre = (): Point | null => {
    const { x, y, width, height } = control.getClientRects()[0]!
    const centre: Point = [Math.round(x + width / 2), Math.round(y + height / 2)]
    return control.contains(document.elementFromPoint(...centre)) ? centre : null
  }
  if (uncoveredCentre() === null) control.scrollIntoView({ block: 'center', behavior: 'instant' })

  const describe = (element: Element) => `<${element.localName}> "${element.textContent.trim().slice(0, 60)}"`
  const heightsAbove = () => {
    const heights = new Map<Element, number>()
    for (let inner: Element | null = control; inner; inner = inner.parentElement)
      for (let above = inner.previousElementSibling; above; above = above.previousElementSibling)
        heights.set(above, Math.round(above.getBoundingClientRect().height))
    return heights
  }
  const aimed = { box: control.getBoundingClientRect(), heights: heightsAbove() }
  const describeChange = (): string => {
    if (!control.isConnected) return 'The control was removed.'
    if (control.matches(':disabled')) return 'The control was disabled.'
    const { x, y } = control.getBoundingClientRect()
    const heights = heightsAbove()
    const causes = [...new Set([...aimed.heights.keys(), ...heights.keys()])].flatMap(element => {
      const [before, after] = [aimed.heights.get(element) ?? 0, heights.get(element) ?? 0]
      return before === after ? [] : `Above it, ${describe(element)} went from ${before} to ${after} px.`
    })
    const distance = `${Math.round(x - aimed.box.x)} px right and ${Math.round(y - aimed.box.y)} px down`
    return [`The control moved ${distance}.`, ...causes].join(' ')
  }

  const isControl = (target: EventTarget) =>
    target === control ||
    (target instanceof HTMLElement && target.matches('button, a, summary, label, input') && hasLabel(target))
  let arrived: ClickOutcome | undefined
  const onclick = (event: Event) => {
    const isHit = event.composedPath().some(isControl)
    const fault = isHit ? null : `It reached ${describe(event.target as Element)}. ${describeChange()}`
    arrived = { hasArrived: true, fault }
  }
  const aiming: AimingWindow = window
  if (aiming.aim) removeEventListener('click', aiming.aim.onclick, { capture: true })
  aiming.aim = { onclick, outcome: () => arrived ?? { hasArrived: false, fault: describeChange() } }
  addEventListener('click', onclick, { capture: true, once: true })
  return uncoveredCentre()
}

/** A new document knows of no aim, so the click has opened it. */
export const clickOutcome = (): ClickOutcome =>
  (window as AimingWindow).aim?.outcome() ?? { hasArrived: true, fault: null }
