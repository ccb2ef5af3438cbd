/** Functions that run inside a page or an application's frame. They cannot use anything from this module's scope. */
import { WATCH_ERRORS_SCRIPT } from '../../support/pageErrors.ts'
import type { Point } from './driver.ts'
import { recordMovement } from './movement.ts'

/** Lets `evaluateInApp` reach an application, which runs two frames deep and has no origin. */
function answerInApp(): void {
  if (parent === top) return
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== top || typeof data.evaluate !== 'string') return
    // oxlint-disable-next-line no-eval -- the expression comes from the test
    void (0, eval)(data.evaluate).then((answer: string) => port!.postMessage(answer))
  })
}

const callOf = (script: () => void) => `(${String(script)})()`

export const INIT_SCRIPT = [WATCH_ERRORS_SCRIPT, callOf(answerInApp), callOf(recordMovement)].join(';')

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

/** Converts a point in an iframe to one in the page. Returns null if something covers the iframe there. */
export function pointInPage(selector: string, [x, y]: Point): Point | null {
  const frame = document.querySelector(selector)!
  const { left, top } = frame.getBoundingClientRect()
  const point: Point = [Math.round(left + x), Math.round(top + y)]
  if (document.elementFromPoint(...point) === frame) return point
  frame.scrollIntoView({ block: 'center', behavior: 'instant' })
  return null
}
