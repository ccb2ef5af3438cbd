/** Functions that run inside a page or an application's frame. They cannot use anything from this module's scope. */
import type { Point } from './driver'

declare global {
  interface Window {
    uncaught: string[]
  }
}

/** Collects the errors of a top-level page, in the same way for every engine. */
function collectErrors(): void {
  if (window !== top) return
  window.uncaught = []
  addEventListener('error', ({ message }) => {
    // This harmless notice means that a size change is reported one frame late. Virtual lists cause it.
    if (!message.startsWith('ResizeObserver loop')) window.uncaught.push(message)
  })
  addEventListener('unhandledrejection', ({ reason }) => window.uncaught.push(String(reason)))
  addEventListener('securitypolicyviolation', event =>
    window.uncaught.push(`${event.violatedDirective} blocked ${event.blockedURI}`)
  )
}

/** Lets `evaluateInApp` reach an application, which runs two frames deep and has no origin. */
function answerInApp(): void {
  if (parent === top) return
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== top || typeof data.evaluate !== 'string') return
    // oxlint-disable-next-line no-eval -- the expression comes from the test
    void (0, eval)(data.evaluate).then((answer: string) => port!.postMessage(answer))
  })
}

export const INIT_SCRIPT = `(${String(collectErrors)})();(${String(answerInApp)})()`

/** Evaluates an expression that yields a promise of a string, in the application within the iframe `selector`. */
export function evaluateInApp(selector: string, expression: string, timeoutMs: number): Promise<string> {
  const application = document.querySelector<HTMLIFrameElement>(selector)?.contentWindow
  if (!application?.length) throw new Error('No application is running.')
  const { port1, port2 } = new MessageChannel()
  application[0]!.postMessage({ evaluate: expression }, '*', [port2])
  return new Promise((resolve, reject) => {
    port1.onmessage = ({ data }) => resolve(data)
    setTimeout(() => reject(new Error('The application does not answer.')), timeoutMs)
  })
}

/** Returns the centre of the first control in `within` whose label matches, once nothing covers it. */
export function findControl(pattern: string, within: string): Point | null {
  const label = new RegExp(pattern)
  const controls = 'button:enabled, a, summary, label:not(:has(:disabled)), input[aria-label]'
  const control = [...document.querySelectorAll<HTMLElement>(`${within} :is(${controls})`)].find(
    each => each.checkVisibility() && label.test(each.getAttribute('aria-label') ?? each.innerText.trim())
  )
  if (!control) return null
  const uncoveredCentre = (): Point | null => {
    const { x, y, width, height } = control.getClientRects()[0]!
    const centre: Point = [Math.round(x + width / 2), Math.round(y + height / 2)]
    return control.contains(document.elementFromPoint(...centre)) ? centre : null
  }
  if (uncoveredCentre() === null) control.scrollIntoView({ block: 'center', behavior: 'instant' })
  return uncoveredCentre()
}

type ClickWatcher = Window & { clickOutcome?: 'awaited' | 'hit' | 'missed' }

/** Notes whether the next click reaches an element whose label matches. */
export function watchClick(pattern: string): void {
  const watcher: ClickWatcher = window
  const label = new RegExp(pattern)
  const isControl = (target: EventTarget) =>
    target instanceof HTMLElement &&
    target.matches('button, a, summary, label, input') &&
    label.test(target.getAttribute('aria-label') ?? target.innerText.trim())
  const note = (event: Event) => (watcher.clickOutcome = event.composedPath().some(isControl) ? 'hit' : 'missed')
  watcher.clickOutcome = 'awaited'
  addEventListener('click', note, { capture: true, once: true })
}

/** A new document knows of no click, so the click has opened it. */
export const clickOutcome = () => (window as ClickWatcher).clickOutcome ?? 'hit'

/** Converts a point in an iframe to one in the page. Returns null if something covers the iframe there. */
export function pointInPage(selector: string, [x, y]: Point): Point | null {
  const frame = document.querySelector(selector)!
  const { left, top } = frame.getBoundingClientRect()
  const point: Point = [Math.round(left + x), Math.round(top + y)]
  if (document.elementFromPoint(...point) === frame) return point
  frame.scrollIntoView({ block: 'center', behavior: 'instant' })
  return null
}
