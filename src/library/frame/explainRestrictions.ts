/**
 * Tells an application's author about uncaught errors, and its user about what the sandbox has refused. None of this
 * is a defence: the browser enforces the sandbox whether or not these handlers are in place.
 */
import { describeError } from '../failures.ts'
import type { FrameSettings } from './frameSettings.ts'
import { locateProblem } from './locateProblem.ts'
import type { BlockedFeature, FrameMessage } from './messages.ts'
import { hideSecureFeatures, supplyMissingFeatures } from './plainHttp.ts'

type Block = (feature: BlockedFeature) => void

export function explainRestrictions(post: (message: FrameMessage) => void, settings: FrameSettings): void {
  const report = (text: string, line = 0, column = 0): void =>
    post({ type: 'problem', ...locateProblem(text, { line, column }) })
  /** The stack shows which line has asked. */
  const reportCall = (text: string): void => report(describeError(new Error(text)).replace(/^Error: /, ''))
  const block: Block = feature => post({ type: 'blocked', feature })
  const refuse = (feature: BlockedFeature) => (): Promise<never> => {
    block(feature)
    return Promise.reject(new DOMException(`An application cannot use the ${feature} in the room.`, 'NotAllowedError'))
  }

  addEventListener('error', ({ error, message, lineno, colno }) =>
    report(error ? describeError(error) : message, lineno, colno)
  )
  addEventListener('unhandledrejection', ({ reason }) => report(describeError(reason)))
  addEventListener('securitypolicyviolation', event => {
    if (!isHarmless(event)) report(describeViolation(event), event.lineNumber, event.columnNumber)
  })
  explainLinks(block)

  // A real dialog would cover the page, so the page shows the text beside the frame.
  window.alert = (text: unknown = '') => post({ type: 'alert', text: String(text) })
  for (const name of ['confirm', 'prompt']) {
    const ignore = (): null => {
      reportCall(`${name}() does nothing in the room. Use your own elements instead.`)
      return null
    }
    Object.assign(window, { [name]: ignore })
  }
  window.open = () => {
    block('link')
    return null
  }
  window.print = () => block('printing')
  Element.prototype.requestFullscreen = refuse('full screen')
  for (const name of ['sessionStorage', 'indexedDB']) {
    const get = (): never => {
      throw new Error(`An application has no ${name} in the room. Keep the data in its state or in localStorage.`)
    }
    Object.defineProperty(window, name, { get, configurable: true })
  }
  supplyMissingFeatures(refuse('clipboard'))
  if (settings.hidesSecureFeatures) hideSecureFeatures(reportCall)
}

function isHarmless({ effectiveDirective, blockedURI }: SecurityPolicyViolationEvent): boolean {
  // WebKit reports the removal of the import map's `<base>` as a violation without an address.
  if (effectiveDirective === 'base-uri') return blockedURI === ''
  // A frame shows no icon. Browsers may shorten a blocked address to its origin.
  const icons = [...document.querySelectorAll<HTMLLinkElement>('link[rel~=icon]')]
  return effectiveDirective === 'img-src' && icons.some(({ href }) => href === blockedURI)
}

function describeViolation({ effectiveDirective, blockedURI }: SecurityPolicyViolationEvent): string {
  if (effectiveDirective === 'form-action')
    return 'A form cannot be sent anywhere in the room. Call event.preventDefault() in its submit handler.'
  if (effectiveDirective === 'worker-src') return 'An application cannot start a worker in the room.'
  if (effectiveDirective === 'connect-src')
    return `An application cannot connect to ${blockedURI} in the room. It can only read and send actions.`
  if (effectiveDirective === 'frame-src') return `An application cannot embed the page ${blockedURI} in the room.`
  return `An application cannot load ${blockedURI} in the room. Put scripts and styles into the file itself, and pictures, fonts and sounds as data: URLs.`
}

/** Chromium ignores a `javascript:` link in a sandbox. Its result never replaces the document here. */
function runScriptLink(address: string): void {
  // A `%` that starts no escape is an operator, and `decodeURIComponent` would throw.
  const code = address.slice('javascript:'.length).replaceAll(/(%[\da-f]{2})+/gi, escapes => {
    const bytes = Uint8Array.from(escapes.slice(1).split('%'), hex => parseInt(hex, 16))
    return new TextDecoder().decode(bytes)
  })
  // oxlint-disable-next-line no-eval -- the file's own code runs in its own frame
  setTimeout(() => globalThis.eval(code) as unknown)
}

function explainLinks(block: Block): void {
  /** In a `srcdoc` frame, even a link to `#top` would leave the document. */
  function onClick(event: MouseEvent): void {
    const link = event.composedPath().find(target => target instanceof HTMLAnchorElement)
    const href = link?.getAttribute('href')
    if (link === undefined || href == null || event.defaultPrevented) return
    event.preventDefault()
    if (link.protocol === 'javascript:') runScriptLink(link.href)
    else if (link.hasAttribute('download')) block('download')
    else if (href.startsWith('#')) location.hash = href
    else block('link')
  }
  /** Acts after the file's own handlers, wherever one of them stops the click. */
  function followClick(click: MouseEvent): void {
    const path = click.composedPath()
    if (!path.some(target => target instanceof HTMLAnchorElement)) return
    const onPassing = (event: Event): void => {
      // oxlint-disable-next-line typescript/no-deprecated -- nothing else tells whether a handler has stopped the event
      if (event === click && (event.cancelBubble || event.currentTarget === window)) onClick(click)
    }
    for (const target of path) target.addEventListener('click', onPassing)
    setTimeout(() => path.forEach(target => target.removeEventListener('click', onPassing)))
  }
  addEventListener('click', followClick, true)
  // A download's link is usually not in the document, so its click never reaches the window.
  HTMLAnchorElement.prototype.click = function (this: HTMLAnchorElement): void {
    if (!this.isConnected) this.addEventListener('click', onClick, { once: true })
    HTMLElement.prototype.click.call(this)
  }
}
