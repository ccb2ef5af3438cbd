/** Shows an uncaught error in front of any screen. It uses no Svelte, because rendering may be what has failed. */
import { errorNoticeText as text } from '../i18n/shell/errorNotice.ts'
import { isLoadFailure } from '../session/lazyLoading.ts'
import { LOAD_RETRY_EVENT } from '../session/serverReturn.ts'
import { Dismissals, isPagesFault } from './uncaughtErrors.ts'
import './errorNotice.css'

/** Safari and Firefox fail a page's requests shortly before they leave it. Such an error is not worth a notice. */
const DELAY_MS = 500
/** How often the notice checks that it is still in front. */
const PLACE_MS = 250
/** The development server has no single folder for the scripts. */
const CODE_FOLDER = import.meta.env.PROD ? import.meta.url.replace(/[^/]*$/, '') : location.origin

const dismissals = new Dismissals()
/** There is one notice at a time. It keeps the first error, which has usually caused the later ones. */
let shown: { error: Error; close(): void } | null = null

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, properties: Partial<HTMLElementTagNameMap[Tag]>) {
  return Object.assign(document.createElement(tag), properties)
}

function createNotice(error: Error, dismiss: () => void): HTMLElement {
  const { heading, remedy } = isLoadFailure(error) ? text.unloaded : text.uncaught
  const message = element('div', {})
  message.setAttribute('role', 'alert')
  message.append(element('b', { textContent: heading }), element('p', { textContent: remedy }))
  if (!isLoadFailure(error)) message.append(element('code', { textContent: String(error), translate: false }))
  const actions = element('div', { className: 'flow' })
  actions.append(
    element('button', { className: 'button primary', textContent: text.reload, onclick: () => location.reload() }),
    element('button', { className: 'button', textContent: text.dismiss, onclick: dismiss })
  )
  const notice = element('div', { id: 'error-notice' })
  notice.append(message, actions)
  return notice
}

/** Everything outside an open dialog is inert, so the notice moves into it. */
function keepInFront(notice: HTMLElement): void {
  const parent = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body
  if (notice.parentNode !== parent) parent.append(notice)
}

function show(error: Error): void {
  if (shown !== null) return
  const notice = createNotice(error, () => {
    dismissals.add(error.message)
    close()
  })
  const timer = setInterval(keepInFront, PLACE_MS, notice)
  function close(): void {
    clearInterval(timer)
    notice.remove()
    shown = null
  }
  shown = { error, close }
  keepInFront(notice)
}

/** @param hasLoadBanner whether the page's shell already explains the parts that fail to load */
export function showUncaughtErrors({ hasLoadBanner }: { hasLoadBanner: boolean }): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  function cancel(): void {
    clearTimeout(timer)
    timer = undefined
  }
  function handle(event: Event, error: unknown): void {
    if (isLoadFailure(error)) {
      // A missing server is no fault of the code, so an `import()` needs no handler of its own.
      event.preventDefault()
      if (hasLoadBanner) return
    }
    if (!isPagesFault(error, CODE_FOLDER) || dismissals.silences(error.message)) return
    timer ??= setTimeout(() => {
      cancel()
      show(error)
    }, DELAY_MS)
  }
  addEventListener('error', event => handle(event, event.error))
  addEventListener('unhandledrejection', event => handle(event, event.reason))
  addEventListener('pagehide', cancel)
  addEventListener(LOAD_RETRY_EVENT, () => isLoadFailure(shown?.error) && shown?.close())
}
