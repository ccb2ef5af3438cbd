/** Combines the plan and the nodes' reports into the rows of the table. */
import type { TestnetMember } from '#shared/testnet'
import type { NodeReport } from './nodeReports.ts'
import { sideOf, type Side, type TabPlan, type TestnetPlan } from './testnetPlan.ts'

export interface NodeRow extends NodeReport {
  key: string
  place: 'thisTab' | 'worker' | 'otherTab' | 'closedTab'
  /** Null until a new node has created its key. */
  member: TestnetMember | null
  side: Side
  /** The number of connected peers on the node's side of the partition. */
  peers: number
}

const placeOf = ({ isStandIn }: NodeReport): NodeRow['place'] => (isStandIn ? 'closedTab' : 'otherTab')

/** Lists this tab's node, then the worker nodes, then the nodes of the other tabs, open or closed. */
export function rowsOf(plan: TestnetPlan, own: NodeReport, others: readonly NodeReport[]): NodeRow[] {
  const rowOf = (report: NodeReport, key: string, place: NodeRow['place'], planned: TestnetMember | null): NodeRow => {
    const member = report.status ?? planned
    const side = sideOf(plan.partition, member?.peerId)
    const peers = report.status?.peers.filter(({ peerId }) => sideOf(plan.partition, peerId) === side).length ?? 0
    return { ...report, key, place, member, side, peers }
  }
  const workers = plan.workers.map(({ isStopped, member }, worker) => {
    // While the nodes move to another tab, both tabs may report them.
    const reports = others.filter(report => report.worker === worker)
    const report = reports.find(({ phase }) => phase === 'running') ?? reports[0]
    const phase = isStopped ? 'stopped' : report === undefined || report.phase === 'stopped' ? 'starting' : report.phase
    const current: NodeReport = { worker, phase, problem: report?.problem ?? null, status: report?.status ?? null }
    return rowOf(current, `worker ${worker}`, 'worker', member)
  })
  // A tab that has reloaded may still be listed under its previous report.
  const tabs = new Map(
    others.flatMap(report => (report.worker === null && report.status ? [[report.status.peerId, report] as const] : []))
  )
  tabs.delete(own.status?.peerId ?? '')
  const isOwn = ({ member, identity }: TabPlan) =>
    own.status === null ? identity === own.identity : member.peerId === own.status.peerId
  const remembered = plan.tabs
    .filter(tab => !isOwn(tab))
    .map(({ member, identity }) => {
      const starting = others.find(report => report.status === null && report.identity === identity)
      const report = tabs.get(member.peerId) ?? starting
      if (report !== undefined) return rowOf(report, identity, placeOf(report), member)
      const closed: NodeReport = { worker: null, phase: 'stopped', problem: null, status: null, identity }
      return rowOf(closed, identity, 'closedTab', member)
    })
  for (const { member } of plan.tabs) tabs.delete(member.peerId)
  const newcomers = [...tabs].map(([peerId, report]) => rowOf(report, peerId, placeOf(report), null))
  const ownMember = plan.tabs.find(isOwn)?.member ?? null
  return [rowOf(own, 'this tab', 'thisTab', ownMember), ...workers, ...remembered, ...newcomers]
}
