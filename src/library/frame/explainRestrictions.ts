/**
 * Tells an application's author about uncaught errors, and about what the sandbox has refused. None of this is
 * a defence: the browser enforces the sandbox whether or not these handlers are in place.
 */
import { describeError } from '../failures'
import { locateProblem } from './framedDocument'
import type { FrameMessage } from './messages'

type Report = (text: string, line?: number) => void

export function explainRestrictions(post: (message: FrameMessage) => void): void {
  const report: Report = (text, knownLine) => {
    const problem = locateProblem(text)
    post({ type: 'problem', text: problem.text, line: problem.line ?? (knownLine || null) })
  }
  addEventListener('error', ({ error, message, lineno }) => report(error ? describeError(error) : message, lineno))
  addEventListener('unhandledrejection', ({ reason }) => report(describeError(reason)))
  addEventListener('securitypolicyviolation', event => {
    // WebKit reports the removal of the import map's `<base>` as a violation without an address.
    const isSpurious = event.effectiveDirective === 'base-uri' && event.blockedURI === ''
    if (!isSpurious) report(describeViolation(event), event.lineNumber)
  })
  addEventListener('click', event => keepLinkInFrame(event, report))

  // A real dialog would cover the page, so the page shows the text beside the frame.
  window.alert = (text: unknown = '') => post({ type: 'alert', text: String(text) })
  for (const name of ['confirm', 'prompt', 'open']) {
    const refuse = (): null => {
      report(describeError(new Error(`${name}() does nothing in the room. Use your own elements instead.`)))
      return null
    }
    Object.assign(window, { [name]: refuse })
  }
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB']) {
    const get = (): never => {
      throw new Error(`An application has no ${name} in the room. Keep the data in its state or in a variable.`)
    }
    Object.defineProperty(window, name, { get, configurable: true })
  }
}

function describeViolation({ effectiveDirective, blockedURI }: SecurityPolicyViolationEvent): string {
  if (effectiveDirective === 'form-action')
    return 'A form cannot be sent anywhere in the room. Call event.preventDefault() in its submit handler.'
  if (effectiveDirective === 'worker-src') return 'An application cannot start a worker in the room.'
  if (effectiveDirective === 'connect-src')
    return `An application cannot connect to ${blockedURI} in the room. It can only read and send actions.`
  return `An application cannot load ${blockedURI} in the room. Put scripts and styles into the file itself, and pictures as data: URLs.`
}

/** In a `srcdoc` frame, even a link to `#top` would leave the document. */
function keepLinkInFrame(event: MouseEvent, report: Report): void {
  const href = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : null
  if (href == null || event.defaultPrevented) return
  event.preventDefault()
  if (href.startsWith('#')) location.hash = href
  else report(`An application cannot open the link ${href} in the room.`)
}
