/**
 * Builds the plain-text diagnostic report that a user can attach to a bug report. It never contains
 * a secret: keys are not reachable from here, and only an explicit list of key-free fields is
 * copied.
 */
import type { PageClock } from './pageClock.svelte.ts'
import type { Session } from './session.svelte.ts'
import { sessionText } from '../i18n/shell/session.ts'

/**
 * The maximum number of events in the report, followed by the same kind of limit for log lines. The
 * limits keep the report short enough to paste into a message.
 */
const MAX_REPORT_EVENTS = 30
const MAX_REPORT_LOG_LINES = 200

export async function buildDiagnosticReport(session: Session, clock: PageClock): Promise<string> {
  const { status, storage, info, peers, events } = session.node
  const log = (await session.tab.query(api => api.log())) ?? []
  const facts = {
    version: __APP_VERSION__,
    browser: navigator.userAgent,
    secureContext: isSecureContext,
    online: navigator.onLine,
    phase: session.tab.phase,
    step: session.tab.phase === 'starting' ? session.tab.step : undefined,
    failure: session.tab.failure ?? undefined,
    transports: session.settings.transports,
    pageWorstGapMs: clock.worstGapMs,
    status,
    storage,
    info,
    links: peers.map(p => `${p.transport} ${p.peerId} final ${p.finalHeight ?? '?'} ${p.cut ? 'cut' : ''}`.trim())
  }
  return [
    sessionText.reportTitle,
    JSON.stringify(facts, null, 2),
    ...events.slice(-MAX_REPORT_EVENTS).map(e => `${new Date(e.at).toISOString()} ${e.kind}: ${e.text}`),
    ...log.slice(-MAX_REPORT_LOG_LINES).map(l => `${new Date(l.at).toISOString()} ${l.level} ${l.scope}: ${l.text}`)
  ].join('\n')
}
