/**
 * Builds the UI views of a light node. They have the same shape as a full node's views, filled in
 * as far as possible without blocks or state.
 */
import { cachedHex, equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { FAMILIES } from '#core/families/registry'
import { memo } from '#core/memo'
import { nameFromBytes } from '#core/names'
import { agentIdOf, transactionRoot } from '#core/crypto/signing'
import { isAlive, quorumWeight } from '#core/state/worldState'
import { weightIn } from '#core/light/stateHeader'
import { waitingLifetime } from '#core/consensus/seatTiming'
import { AGENT_ACTIVE } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import type { AgentAccount } from '#shared/chain/lookups'
import type { AgentView } from '#shared/views/agents'
import type { BlockView, ChainView } from '#shared/views/chain'
import type { FinalHead } from '#shared/views/light'
import type { PauseView, Status } from '#shared/views/status'
import { CONFLICT_WITH_AUTHORITY } from '../network/historyConflicts.ts'
import { agentCharacter, agentView } from './agentViews.ts'
import { lightAnchorState } from './anchorState.ts'
import { lenderView } from './lenderView.ts'
import { familyViews, modeName, roomOf } from './nodeViews.ts'
import type { NodeEnvironment } from './nodeViews.ts'
import { reasonOf } from './eligibilityReasons.ts'
import { NEWER_RULES } from './upgradeRequest.ts'
import type { VerifiedBlock } from '../light/headerChain.ts'
import { distinctName } from '../queries/agentName.ts'
import { presentLightNodes } from '../base/lightPresence.ts'
import type { LightCore } from '../light/lightCore.ts'
import type { LookupResult } from '../light/messages.ts'

/**
 * The number of connections at which a tab stops seeking more peers. A tab with fewer connections
 * is connected to every peer in the room.
 */
const TARGET_LINKS = 8

/** The number of recent certificates whose signers count as present. Each holds only the first quorum to arrive. */
const PRESENT_CERTIFICATES = 4

/** Whether the node is linked to every peer in the room, so that it can tell who is missing. */
const seesEveryone = (core: LightCore, links: number): boolean => !core.isFollowing && links < TARGET_LINKS

function recordOf(core: LightCore, publicKey: Uint8Array): AgentRecord | null {
  if (equalBytes(publicKey, core.publicKey)) return core.own?.record ?? null
  return core.agents.get(cachedHex(publicKey))
}

export function lightNameOf(core: LightCore, publicKey: Uint8Array): string {
  const record = recordOf(core, publicKey)
  return (record === null ? null : nameFromBytes(record.name)) ?? `agent ${toHex(agentIdOf(publicKey)).slice(0, 6)}`
}

/** The name for a sentence, told apart from those of the namesakes that this node knows. */
export function distinctLightNameOf(core: LightCore, publicKey: Uint8Array): string {
  const { records } = core.agents
  const roster = { count: records.length, records: () => records }
  return distinctName(core, roster, recordOf(core, publicKey), lightNameOf(core, publicKey))
}

function reasonFor(core: LightCore, peers: number): Pick<Status, 'reason' | 'reasonCode'> {
  if (core.trust.fork !== null) return reasonOf('fork')
  if (core.trust.hasDiverged) return { reasonCode: 'light', reason: CONFLICT_WITH_AUTHORITY }
  if (core.isRoomNewer) return { reasonCode: 'light', reason: NEWER_RULES }
  if (core.trust.checkpointError !== null)
    return reasonOf('syncing', 'cannot sync from the link’s checkpoint; see the light node card for the reason')
  if (peers === 0) return reasonOf('alone')
  if (core.trust.isBootstrapped && core.trust.isAheadOfPeers) return reasonOf('ahead-of-peers', core.tip.height)
  if (!core.trust.isBootstrapped)
    return reasonOf('syncing', 'asking peers for the block that the link names as its checkpoint')
  return core.head.height === 0
    ? reasonOf('syncing', 'asking peers for the newest final block and its signatures')
    : reasonOf('light')
}

/** @param rulesVersion the newest rules version that the node has a proof of */
export function lightStatus(
  core: LightCore,
  environment: Omit<NodeEnvironment, 'storeSound'>,
  now: number,
  rulesVersion = core.genesis.schemaVersion
): Status {
  const { genesis, tip: head, config } = core
  const set = core.head.sets[0]!
  const family = FAMILIES.find(({ id }) => id === config.family)
  const hash = toHex(head.hash)
  const divergence = core.trust.hasDiverged ? 'chain' : core.isRoomNewer ? 'rules' : null
  const anchor = lightAnchorState(core, now)
  const registration = {
    registeredAt: core.own?.record?.registeredAt ?? null,
    votesFrom: null,
    members: set.weights.size,
    membersNeeded: genesis.minCommittee
  }
  return {
    networkId: toHex(core.network.networkId),
    family: family?.name ?? '',
    mode: modeName(config),
    room: {
      ...roomOf(genesis, rulesVersion, core.publicKey, publicKey => lightNameOf(core, publicKey)),
      scheduled: null,
      blockIntervalMs: config.blockIntervalMs,
      producersAsk: false,
      families: familyViews(rulesVersion),
      payout: null
    },
    publicKey: toHex(core.publicKey),
    agentId: toHex(agentIdOf(core.publicKey)),
    peerId: environment.peerId,
    name: environment.name,
    role: 'light',
    height: head.height,
    headHash: hash,
    finalHeight: head.height,
    finalHash: hash,
    finalisedBy: core.trust.headerChain.blocks.at(-1)?.finalisedBy ?? null,
    stateRoot: toHex(head.stateRoot),
    peers: environment.peers,
    isCurrent: core.trust.isCurrent && !core.trust.isAheadOfPeers && core.trust.fork === null && divergence === null,
    connection: null,
    eligible: false,
    syncing: null,
    divergence,
    conflictingPeers: core.peers.all().filter(({ conflicts }) => conflicts).length,
    ...reasonFor(core, environment.peers.length),
    validator: set.weights.has(toHex(core.publicKey)),
    registration,
    committee: null,
    quorum: {
      validators: set.weights.size,
      weight: set.total,
      present: presentWeight(core, environment.peers.length),
      needed: quorumWeight(set.total)
    },
    ...(anchor && { anchor }),
    stalledSince: core.stalledSince,
    paused: lightPause(core, environment.peers.length, anchor === 'awaited'),
    mempool: core.account.waiting.length,
    version: environment.version,
    at: now,
    roomAheadMs: core.roomAheadMs
  }
}

/**
 * Reports the chain as paused if the next final block is overdue. A light node receives no votes,
 * so it has no other sign of a pause. It can name the missing validators only while it is connected
 * to every peer in the room.
 */
function lightPause(core: LightCore, links: number, isAnchorAwaited: boolean): PauseView | null {
  const since = core.stalledSince
  const peers = core.peers.all()
  const hasSource = peers.some(({ light, key, conflicts }) => !light && key !== null && !conflicts)
  if (since === null || !hasSource || core.trust.hasDiverged) return null
  const unlinked = seesEveryone(core, links)
    ? [...core.head.sets[0]!.weights.keys()].filter(voter => core.peers.linkTo(voter) === null)
    : []
  const missing = isAnchorAwaited ? [core.network.anchor!] : unlinked
  return {
    cause: isAnchorAwaited ? 'anchor' : 'quorum',
    since,
    missing: missing.map(publicKey => ({ publicKey, name: lightNameOf(core, fromHex(publicKey)!) })),
    newcomers:
      core.agents.registry === null ? 0 : peers.filter(({ key }) => key !== null && recordOf(core, key) === null).length
  }
}

/**
 * Estimates the voting weight that is online. A light node normally counts the signers of the
 * newest final blocks, because it sees no other votes. During a stall, a node that is connected to
 * every peer counts the connected validators instead.
 */
function presentWeight(core: LightCore, links: number): number {
  const set = core.head.sets[0]!
  const linked = () => [...set.weights.keys()].filter(voter => core.peers.linkTo(voter) !== null)
  return weightIn(set, core.stalledSince !== null && seesEveryone(core, links) ? linked() : [...recentSigners(core)])
}

function recentSigners({ trust }: LightCore): Set<string> {
  const recent = trust.headerChain.headers.slice(-PRESENT_CERTIFICATES)
  return new Set(recent.flatMap(({ certificate }) => certificate.signatures.map(({ voter }) => cachedHex(voter))))
}

/** A follower has no links to other members, so it relies on their signatures and heartbeats. */
function presencePredicate(core: LightCore): (record: AgentRecord) => boolean {
  if (!core.isFollowing) return () => false
  const signers = recentSigners(core)
  const { genesis, head } = core
  const hasQueue = genesis.committeeSize > 0 && head.sets[0]!.weights.size >= genesis.committeeSize
  const lifetime = hasQueue ? waitingLifetime(genesis) : genesis.heartbeatTtl
  // A large registry's records are fetched only once, so a waiting member's old heartbeat means nothing.
  const isUnknown = hasQueue && core.agents.registry === null
  return record => {
    const key = cachedHex(record.publicKey)
    if (signers.has(key) || head.sets.at(-1)!.weights.has(key)) return true
    return isUnknown ? record.status === AGENT_ACTIVE : isAlive(record, head.height, lifetime)
  }
}

export const finalHeadOf = memo(({ header, hash, signedWeight, totalWeight }: VerifiedBlock): FinalHead => ({
  height: header.height,
  hash: toHex(hash),
  parent: toHex(header.parent),
  stateRoot: toHex(header.stateRoot),
  proposer: toHex(header.proposer),
  timestamp: header.timestamp,
  signedWeight,
  totalWeight
}))

const EMPTY_ROOT = transactionRoot([])

/** Lists the recent final blocks that this node knows. It fills the gaps only while a screen shows social activity. */
export function lightChain(core: LightCore): ChainView {
  const blocks = core.recent.shownBlocks(core.trust.headerChain.blocks).map((block): BlockView => {
    const { stateRoot: _stateRoot, signedWeight, ...head } = finalHeadOf(block)
    return {
      ...head,
      status: 'final',
      proposerName: lightNameOf(core, block.header.proposer),
      ...lenderView(core.config, block.header, publicKey => lightNameOf(core, publicKey)),
      rank: block.header.rank,
      transactions: equalBytes(block.header.txRoot, EMPTY_ROOT) ? 0 : null,
      notarisedWeight: signedWeight,
      finalisedWeight: signedWeight,
      acceptance: 'accepted'
    }
  })
  const { height } = core.tip
  const hash = toHex(core.tip.hash)
  return {
    from: blocks[0]?.height ?? height,
    headHash: hash,
    headHeight: height,
    finalHash: hash,
    finalHeight: height,
    blocks,
    signers: core.trust.headerChain.headers.at(-1)?.certificate.signatures.map(({ voter }) => toHex(voter)) ?? []
  }
}

/**
 * Lists the agents whose records have been proved. This node's own record comes
 * from the newest proof of that record.
 */
export function lightAgents(core: LightCore, online: ReadonlySet<string>): AgentView[] {
  const own = core.own?.record ?? null
  // Replace this node's record in place, because the order of registration settles who gets a face.
  const records = core.agents.records.map(record =>
    own !== null && equalBytes(record.publicKey, core.publicKey) ? own : record
  )
  const validators = core.head.sets[0]!.weights
  const isPresent = presencePredicate(core)
  const lightNodes = presentLightNodes(core.peers, core.head.height, records)
  return [...records, ...(own === null || records.includes(own) ? [] : [own])].map(record => {
    const key = toHex(record.publicKey)
    const mine = equalBytes(record.publicKey, core.publicKey)
    return agentView(record, {
      validator: validators.has(key),
      mine,
      online: mine || online.has(key) || lightNodes.has(key) || isPresent(record)
    })
  })
}

/** Describes an agent's proved record. */
export function lightAccount(core: LightCore, { value, height, hash }: LookupResult): AgentAccount {
  const record = value as AgentRecord
  const validator = core.head.sets[0]!.weights.has(toHex(record.publicKey))
  const { mine: _mine, online: _online, ...view } = agentView(record, { validator, mine: false, online: false })
  const signed = equalBytes(record.publicKey, core.publicKey) ? core.account.journal.nextNonce : 0
  return {
    ...view,
    ...agentCharacter(record),
    nonce: record.nonce,
    nextNonce: Math.max(record.nonce, signed),
    height,
    blockHash: toHex(hash)
  }
}
