/** Shows a notice for as long as part of the page is waiting for the server to restart. */
import { RESTART_POLL_MS, SERVER_WAIT_EVENT } from '#shared/serverRestart'
import { serverWaitText } from '../i18n/shell/serverWait.ts'
import './serverWaitNotice.css'

/** The notice outlasts one pause and the request after it, so that it does not flicker. */
const LINGER_MS = RESTART_POLL_MS + 1500

export function showServerWaits(): void {
  const notice = Object.assign(document.createElement('p'), { id: 'server-wait', textContent: serverWaitText.loading })
  notice.setAttribute('role', 'alert')
  let timer: ReturnType<typeof setTimeout> | undefined
  addEventListener(SERVER_WAIT_EVENT, () => {
    if (!notice.isConnected) document.body.append(notice)
    clearTimeout(timer)
    timer = setTimeout(() => notice.remove(), LINGER_MS)
  })
}
