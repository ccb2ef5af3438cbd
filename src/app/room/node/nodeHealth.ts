/** Answers "is my node healthy?" with five checks: connection, chain, voting, proposing and storage. */
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { NodeInfoView, StorageView } from '#shared/views/diagnostics'
import type { PeerView } from '#shared/views/network'
import type { MiningStatus } from '#shared/views/production'
import type { Status } from '#shared/views/status'
import { checkpointText } from '../../i18n/node/checkpoint.ts'
import { committeeText } from '../../i18n/node/committee.ts'
import { healthText } from '../../i18n/node/nodeHealth.ts'
import { isStorageNearlyFull } from '../nodeCondition.ts'
import { familyText } from '../../ui/familyText.ts'
import { describeFinalisedBy } from '../chain/describeFinalisedBy.ts'
import type { ServerLink } from '../connection/serverLink.svelte.ts'
import { voteOutlook } from '../live/newcomerProgress.ts'
import { diagnoseDelivery } from '../mining/miningStats.ts'
import { describeTurn } from '../joining/committeeTurn.ts'
import { isReturning } from '../why/isVoting.ts'
import { voteText } from './voteText.ts'

/** `waiting` is a state that is normal or ends by itself, and `problem` is one that may not. */
export type HealthState = 'good' | 'waiting' | 'problem'

export interface HealthCheck {
  name: keyof typeof healthText.checks
  state: HealthState
  text: string
}

export interface HealthInput {
  status: Status
  me: AgentView | null
  agents: readonly AgentView[]
  peers: readonly PeerView[]
  /** The keys of the peers that are servers. */
  servers: ReadonlySet<Hex>
  storage: StorageView | null
  info: NodeInfoView | null
  mining: MiningStatus | null
  serverLink: ServerLink
  /** Whether the node has left its room's chain and cannot rejoin by itself. */
  hasDiverged: boolean
}

type Finding = [state: HealthState, text: string]

/** Counts the peers that the user has not cut off. A peer may be linked in several ways. */
const connectedPeerCount = (peers: readonly PeerView[]): number =>
  new Set(peers.flatMap(({ peerId, cut }) => (cut ? [] : peerId))).size

function checkConnection({ peers, serverLink: { problem } }: HealthInput): Finding {
  const text = healthText.connection
  const count = connectedPeerCount(peers)
  if (count === 0 && peers.length > 0) return ['problem', text.cutOff]
  if (count === 0) return problem === 'connecting' ? ['waiting', text.connecting] : ['problem', text.noPeers]
  if (problem === null) return ['good', text.connected(count)]
  return [problem === 'connecting' ? 'waiting' : 'problem', text.noServer(count)]
}

function checkChain({ status, info, servers, hasDiverged }: HealthInput): Finding {
  const text = healthText.chain
  const { reasonCode, finalHeight } = status
  if (hasDiverged || info?.validation.mismatch || reasonCode === 'fork') return ['problem', text.diverged]
  const checkpoint = info?.light?.checkpoint
  if (checkpoint?.begun === false) return ['waiting', checkpointText.trust.waiting(checkpoint.height, checkpoint.hash)]
  if (status.syncing !== null || reasonCode === 'syncing') return ['waiting', text.syncing]
  if (status.stalledSince !== null || status.paused !== null || reasonCode === 'no-quorum' || reasonCode === 'called')
    return ['problem', text.stalled(finalHeight)]
  if (finalHeight === 0) return ['waiting', text.noBlock]
  const final = [text.final(finalHeight), describeFinalisedBy(status, servers) ?? ''].join(' ').trim()
  if (status.role !== 'light') return ['good', final]
  const { genesis, link } = checkpointText.trust
  return ['good', `${final} ${checkpoint ? link(checkpoint.height, checkpoint.hash) : genesis}`]
}

function checkVoting({ status, me, agents }: HealthInput): Finding {
  const text = healthText.voting
  if (status.reasonCode === 'below-watermark') return ['waiting', status.reason]
  if (me?.status === 'penalised') return ['problem', text.penalised]
  // A light node leaves as soon as it registers, so that nobody waits for its vote.
  if (status.role === 'light') return ['good', text.light]
  if (isReturning(status)) return ['waiting', status.reason]
  if (me?.status === 'left') return ['problem', text.left]
  if (status.reasonCode === 'store-doubtful' || status.reasonCode === 'called') return ['problem', text.abstains]
  if (me?.status === 'inactive' || me?.status === 'maintenance') return ['problem', text.away]
  if (status.validator) return ['good', describeTurn(status)?.sentence ?? text.votes]
  if (me === null)
    return status.room.membership === 'invited' ? ['problem', text.uninvited] : ['waiting', text.unregistered]
  if (voteOutlook(status, me).kind === 'needs-deposit') return ['waiting', text.needsDeposit]
  // Waiting for a seat is what most members of a large room do.
  return [status.committee?.turn ? 'good' : 'waiting', voteText(status, me, agents)]
}

/** Gives the first unmet condition for proposing, in the order in which a node can meet them. */
function checkProposing({ status, me, mining, peers, info }: HealthInput): Finding | null {
  const text = healthText.proposing
  // A light node never proposes, and the check of voting says why an absent member does not.
  if (status.role === 'light' || mining === null || (me !== null && me.status !== 'active')) return null
  if (status.room.producersAsk && me?.producer === false) return ['waiting', text.optedOut]
  if (status.reasonCode === 'no-seat') return ['good', `${committeeText.onlySeatsPropose} ${committeeText.follows}`]
  if (!mining.in_pool) return ['waiting', text.notInPool]
  const unmet = (['peers', 'lag', 'streak'] as const).find(name => mining.failing_checks.includes(name))
  if (unmet !== undefined) return ['waiting', text.unmet[unmet](mining)]
  if (!mining.eligible) return ['waiting', text.paused]
  const [cause] = diagnoseDelivery(mining, peers, info?.relays ?? [], familyText(status).places)
  return cause === undefined ? ['good', text.ready] : ['waiting', text.undelivered[cause]]
}

function checkStorage({ status, storage }: HealthInput): Finding {
  const text = healthText.storage
  if (storage === null) return ['waiting', text.unknown]
  if (status.reasonCode === 'store-doubtful') return ['problem', text.failing]
  if (storage.kind === 'memory') return ['problem', text.memory]
  if (isStorageNearlyFull(storage)) return ['problem', text.nearlyFull]
  return storage.problems.length > 0 ? ['waiting', text.warnings(storage.problems.length)] : ['good', text.saved]
}

const CHECKS = {
  connection: checkConnection,
  chain: checkChain,
  voting: checkVoting,
  proposing: checkProposing,
  storage: checkStorage
}

/** @returns the checks in display order, and the worst of their states */
export function nodeHealth(input: HealthInput): { state: HealthState; checks: HealthCheck[] } {
  const checks = Object.entries(CHECKS).flatMap(([name, check]) => {
    const finding = check(input)
    return finding === null ? [] : [{ name: name as HealthCheck['name'], state: finding[0], text: finding[1] }]
  })
  const state = (['problem', 'waiting'] as const).find(worst => checks.some(check => check.state === worst))
  return { state: state ?? 'good', checks }
}
