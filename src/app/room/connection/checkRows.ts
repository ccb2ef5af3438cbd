/** Turns the measurements of the connection check into its five rows. */
import type { PeerView } from '#shared/views/network'
import { checkText as text } from '../../i18n/node/connectionCheck.ts'
import { linkProblemText, type Finding } from '../../i18n/class/serverLink.ts'
import { CLOCK_SKEW_WARNING_MS } from '../nodeCondition.ts'
import type { LinkDiagnosis } from './diagnoseServerLink.ts'
import type { StorageProbe, WebRtcOutcome } from './probeDevice.ts'
import type { PageProbe } from './probePage.ts'

export const ROW_NAMES = ['page', 'webSocket', 'directLinks', 'storage', 'clock'] as const
export type RowName = (typeof ROW_NAMES)[number]

/** With a `warning` the device can take part, and with a `failure` it cannot. */
export type Verdict = 'ok' | 'untested' | 'warning' | 'failure'
export type Row = Finding & { verdict: Verdict }

/** A relayed link younger than this may still be replaced by a direct one. */
const UPGRADE_SECONDS = 20
/** With less free space than this, a node soon has to delete old blocks. */
const MIN_FREE_BYTES = 20_000_000

const row = (verdict: Verdict, finding: Finding): Row => ({ verdict, ...finding })

export function pageRow({ outcome, elapsedMs }: PageProbe, host: string): Row {
  if (outcome === 'server' || outcome === 'static') return row('ok', text.page[outcome](host, elapsedMs))
  return row('failure', linkProblemText[outcome])
}

/**
 * @param diagnosis null if no relay is known
 * @param isSwitchedOn whether the user's settings let the node use a relay
 */
export function webSocketRow(diagnosis: LinkDiagnosis | null, page: Row, isSwitchedOn: boolean): Row {
  if (diagnosis === null) return row('untested', page.verdict === 'ok' ? text.webSocket.unused : text.webSocket.noPage)
  const { problem, host, elapsedMs, slowRoundTripMs } = diagnosis
  if (problem === null) {
    if (!isSwitchedOn) return row('failure', text.webSocket.switchedOff)
    const isSlow = slowRoundTripMs !== undefined
    return row('ok', isSlow ? text.webSocket.slow(host, slowRoundTripMs) : text.webSocket.open(host, elapsedMs))
  }
  const finding = linkProblemText[problem]
  return finding.result === page.result ? row('untested', text.webSocket.noPage) : row('failure', finding)
}

/** @param peers the running node's peers, or none if this tab is not a node */
export function directLinksRow(
  webRtc: WebRtcOutcome,
  peers: readonly Pick<PeerView, 'transport' | 'sinceS'>[],
  isSwitchedOn: boolean
): Row {
  const { directLinks } = text
  const direct = peers.filter(({ transport }) => transport === 'webrtc').length
  const relayed = peers.filter(({ transport }) => transport === 'relayed')
  if (direct > 0) return row('ok', directLinks.linked(direct, direct + relayed.length))
  if (!isSwitchedOn) return row('warning', directLinks.switchedOff)
  if (webRtc !== 'works') return row('warning', directLinks[webRtc])
  if (relayed.length === 0) return row('untested', directLinks.noPeer)
  return relayed.some(({ sinceS }) => sinceS >= UPGRADE_SECONDS)
    ? row('warning', directLinks.relayed(relayed.length))
    : row('untested', directLinks.trying)
}

export function storageRow({ outcome, freeBytes }: StorageProbe): Row {
  if (outcome !== 'works') return row('warning', text.storage[outcome])
  return freeBytes !== null && freeBytes < MIN_FREE_BYTES
    ? row('warning', text.storage.full)
    : row('ok', text.storage.works(freeBytes))
}

/** @param aheadMs this device's clock minus the server's, or null if it is not known */
export function clockRow(aheadMs: number | null): Row {
  if (aheadMs === null) return row('untested', text.clock.unknown)
  return Math.abs(aheadMs) < CLOCK_SKEW_WARNING_MS
    ? row('ok', text.clock.right(Math.abs(aheadMs)))
    : row('warning', text.clock.wrong(aheadMs))
}

/** Returns a few words to read aloud: what is wrong, or else that nothing is. */
export function summaryOf(rows: Record<RowName, Row>): { verdict: Verdict; heading: string; details: string } {
  const having = (wanted: Verdict): RowName[] => ROW_NAMES.filter(name => rows[name].verdict === wanted)
  const problems = [...having('failure'), ...having('warning')]
  const verdict = problems[0] === undefined ? 'ok' : rows[problems[0]].verdict
  const details = (problems.length > 0 ? problems : having('untested')).map(name =>
    text.line(text.rows[name], rows[name].result)
  )
  return {
    verdict,
    heading: verdict === 'failure' || verdict === 'warning' ? text.summary[verdict] : text.summary.ok,
    details: details.join(' ')
  }
}
