/**
 * Derives a node's status, chain and round views. They are recomputed from the core on each
 * call, so they cannot go stale. The same functions serve live and simulated cores.
 */
import { cachedHex, equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { recoveryModeOf } from '#core/consensus/recoveryMode'
import { MEMBERSHIP_INVITED, MEMBERSHIP_OPEN, MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { checkConfigRules, FAMILIES, parametersOf } from '#core/families/registry'
import { isZeroKey } from '#core/chain/genesis'
import { nameFromBytes } from '#core/names'
import {
  AGENT_ACTIVE,
  AGENT_INACTIVE,
  AGENT_INVITED,
  AGENT_LEFT,
  AGENT_MAINTENANCE,
  AGENT_PENALISED
} from '#core/schema'
import type { AgentRecord, ChainConfig, Genesis, Header } from '#core/schema'
import { agentIdOf } from '#core/crypto/signing'
import { mayRegister } from '#core/transactions/rule'
import { featuresOf } from '#core/state/version'
import { seatingOf } from '#core/state/seating'
import { quorumWeight } from '#core/state/worldState'
import type { WorldState } from '#core/state/worldState'
import type {
  Acceptance,
  BlockStatus,
  BlockView,
  Candidate,
  ChainView,
  OpinionCount,
  RoundView
} from '#shared/views/chain'
import type { FamilyRules, PayoutView, RoomRules, RoomTerms } from '#shared/views/room'
import type { Status, SyncingView } from '#shared/views/status'
import { committeeView, registrationView } from './committeeView.ts'
import { familyRoundView } from './familyRoundView.ts'
import { finalisedByView } from './finalisedByView.ts'
import { finalCertificate } from './finalityView.ts'
import { lenderView } from './lenderView.ts'
import { acceptanceOf } from './proposalAcceptance.ts'
import { gateReason, isInPool } from './miningView.ts'
import { weightOf } from '../recovery/weightOf.ts'
import { anchorState } from './anchorState.ts'
import { pauseView } from './pauseView.ts'
import { reasonOf, RESTORED_REASON } from './eligibilityReasons.ts'
import { holdoutsOf, ownSkipOn } from '../queries/setbacks.ts'
import { isWaitingForSeat } from '../queries/ownSeat.ts'
import { conflictRuleOf } from '../base/conflictStrategies.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import { finalChain } from '../queries/findBlock.ts'

/** The number of heights below the latest final block that the chain view shows. */
const CHAIN_VIEW_DEPTH = 40
/**
 * The maximum number of blocks in a chain view. A class of 30 nodes that all propose produces 30
 * blocks per height.
 */
const MAX_CHAIN_VIEW_BLOCKS = 400
/** The maximum number of a round's candidates that a screen gets. */
const MAX_CANDIDATES_SHOWN = 40

// ------------------------------------------------------------------------------------------ status

export interface NodeEnvironment {
  peerId: string
  name: string
  role: Status['role']
  peers: Status['peers']
  version: string
  /** False while the store cannot persist vote records, in which case the node abstains. */
  storeSound: boolean
}

/** Whether the node will join the validators by itself once the chain reaches its watermark. */
function waitsOnlyForWatermark(core: NodeCore, record: AgentRecord | null): boolean {
  if (core.leaving || core.peers.size === 0) return false
  if (record === null) return mayRegister(core.genesis, core.publicKey)
  // An active member reports a stall instead, because the room may be waiting for its vote.
  return record.status === AGENT_ACTIVE ? !core.stalled : [AGENT_LEFT, AGENT_INVITED].includes(record.status)
}

function reasonFor(
  core: NodeCore,
  environment: NodeEnvironment,
  paused: Status['paused'],
  now: number
): Pick<Status, 'reason' | 'reasonCode'> {
  const record = core.agent(core.publicKey)
  const { present, weight } = core.presence(now)
  if (!environment.storeSound) return reasonOf('store-doubtful')
  if (core.stateSync !== null)
    return reasonOf(
      'syncing',
      `${core.stateSync.done} of ${core.stateSync.total} parts of a recent snapshot downloaded and verified`
    )
  if (core.syncTarget > core.tree.final.height + 2)
    return reasonOf('syncing', `final block ${core.tree.final.height} of ${core.syncTarget}`)
  if (core.isRestored) return { reasonCode: 'below-watermark', reason: RESTORED_REASON }
  const invited = mayRegister(core.genesis, core.publicKey)
  if (core.rejoinHeight !== null && waitsOnlyForWatermark(core, record))
    return reasonOf('below-watermark', core.rejoinHeight)
  if (record === null)
    return invited && environment.peers.length === 0 ? reasonOf('alone') : reasonOf('not-registered', invited)
  if (record.status === AGENT_PENALISED) return reasonOf('penalised')
  if (core.leaving || record.status === AGENT_LEFT) return reasonOf('left', !core.leaving)
  if (record.status === AGENT_INACTIVE || record.status === AGENT_MAINTENANCE) return reasonOf('resting')
  // A follower cannot tell why blocks have stopped, and needs no peers to be in sync with.
  if (isWaitingForSeat(core) && (core.isFollowing || !core.stalled))
    return reasonOf('no-seat', core.genesis.committeeSize, registrationView(core).votesFrom)
  if (paused?.cause === 'anchor') return reasonOf('no-quorum', 'anchor')
  if (core.stalled && !core.isFollowing) {
    const needed = quorumWeight(weight)
    return core.isAwaitingAuthority && present >= needed
      ? reasonOf('called', nameOf(core, core.genesis.authority))
      : reasonOf('no-quorum', { present, weight, needed })
  }
  const sync = core.sync.latest
  if (sync !== null && !sync.eligible) return reasonOf('not-synced', gateReason(sync))
  const { state } = core.head()
  return reasonOf(
    state === null || !isInPool(core.rules.familyOf(state), state, core.publicKey) ? 'no-turn' : 'eligible'
  )
}

/** While the anchor is away, the rounds go on until one has no validator set yet (R9). The last set then stands for it. */
const decidedRound = ({ rounds }: NodeCore): number =>
  rounds.isAnchorSeated && rounds.setAt(rounds.round) === null ? rounds.round - 1 : rounds.round

function presenceView(core: NodeCore, now: number): ReturnType<NodeCore['presence']> {
  const round = decidedRound(core)
  const set = round === core.rounds.round ? null : core.rounds.setAt(round)
  if (set === null) return core.presence(now)
  const since = core.presentSince(now)
  return { validators: set.weights.size, weight: set.total, present: weightOf(set, key => core.isPresent(key, since)) }
}

/** @param at the current time in ms by this node's clock */
export function statusView(core: NodeCore, environment: NodeEnvironment, at: number): Status {
  const now = core.roomTime(at)
  const { final } = core.tree
  const head = core.head()
  const { weight, present, validators } = presenceView(core, now)
  const paused = pauseView(core, at, publicKey => nameOf(core, publicKey))
  const reason = reasonFor(core, environment, paused, now)
  const eligible = core.hasTurn() && ['eligible', 'no-quorum', 'called'].includes(reason.reasonCode)
  const registration = registrationView(core)
  const anchor = anchorState(core, now)
  return {
    networkId: toHex(core.networkId),
    family: core.rounds.family.name,
    mode: modeName(core.rounds.family.config),
    room: roomRules(core),
    publicKey: toHex(core.publicKey),
    agentId: toHex(agentIdOf(core.publicKey)),
    peerId: environment.peerId,
    name: environment.name,
    role: environment.role,
    height: head.height,
    headHash: head.hash,
    finalHeight: final.height,
    finalHash: final.hash,
    finalisedBy: finalisedByView(core, final),
    stateRoot: toHex(final.header.stateRoot),
    peers: environment.peers,
    isCurrent: core.blocksBehind === 0 && core.stateSync === null,
    connection: null,
    eligible,
    ...reason,
    ...(reason.reasonCode === 'left' && !core.leaving && { isReturning: true }),
    validator: core.rounds.isValidator(decidedRound(core)),
    registration,
    committee: committeeView(core),
    ...(core.isFollowing && { isFollowing: true }),
    quorum: { validators, weight, present, needed: quorumWeight(weight) },
    ...(anchor && { anchor }),
    stalledSince: core.stalled || anchor === 'awaited' ? final.header.timestamp - (now - at) : null,
    paused,
    mempool: core.mempool.size,
    syncing: syncingView(core, now),
    divergence: null,
    version: environment.version,
    at,
    roomAheadMs: now - at
  }
}

function syncingView({ stateSync }: NodeCore, now: number): SyncingView | null {
  if (stateSync === null) return null
  const { phase, height, done, total, bytes, peers, fetched, chunksSince } = stateSync
  const etaMs = fetched > 0 && chunksSince !== null ? Math.ceil(((now - chunksSince) * (total - done)) / fetched) : null
  return {
    phase: phase === 'manifest' || phase === 'headers' ? 'checking' : 'fetching',
    height,
    done,
    total,
    bytes,
    peers,
    etaMs
  }
}

const MEMBERSHIP_NAMES: Record<number, RoomRules['membership']> = {
  [MEMBERSHIP_OPEN]: 'open',
  [MEMBERSHIP_INVITED]: 'invited',
  [MEMBERSHIP_STAKE]: 'stake',
  [MEMBERSHIP_SPACE]: 'space'
}

export function modeName({ family, mode }: ChainConfig): string {
  return FAMILIES.find(({ id }) => id === family)?.modes[mode] ?? String(mode)
}

/**
 * Returns the room settings that are determined by the genesis.
 * @param version the rules version in force
 * @param nameOf returns the agent name for a public key
 */
export function roomOf(
  genesis: Genesis,
  version: number,
  self: Uint8Array,
  nameOf: (publicKey: Uint8Array) => string,
  recovery = recoveryModeOf(genesis, version)
) {
  const { authority, leakAfter, membership, name } = genesis
  return {
    name: nameFromBytes(name) ?? '',
    rules: version,
    membership: MEMBERSHIP_NAMES[membership] ?? 'open',
    authority: isZeroKey(authority)
      ? null
      : { publicKey: toHex(authority), name: nameOf(authority), mine: equalBytes(authority, self) },
    leakAfter: leakAfter === 0 ? null : leakAfter,
    carriesOn: recovery !== 'none',
    recovery,
    promptPace: featuresOf(version).promptPace,
    pools: featuresOf(version).miningPools,
    terms: roomTerms(genesis)
  }
}

function roomRules(core: NodeCore): RoomRules {
  const state = core.head().state ?? core.tree.final.state!
  const change = state.scheduled
  return {
    ...roomOf(
      core.genesis,
      state.rulesVersion,
      core.publicKey,
      publicKey => nameOf(core, publicKey),
      core.recoveryMode
    ),
    scheduled:
      change === null
        ? null
        : {
            family: FAMILIES.find(({ id }) => id === change.config.family)?.name ?? '',
            mode: modeName(change.config),
            fromHeight: change.epoch * core.genesis.epochLength + 1
          },
    blockIntervalMs: state.config.blockIntervalMs,
    producersAsk: core.rounds.family.producersAsk,
    families: familyViews(state.rulesVersion).map((view, i) =>
      FAMILIES[i]!.id === state.config.family ? { ...view, parameters: parametersOf(FAMILIES[i]!, state.config) } : view
    ),
    payout: payoutOf(core, state)
  }
}

const familyViewsByRules = new Map<number, RoomRules['families']>()

/** Lists the families with the modes that a room can switch to under this version of the rules. */
export function familyViews(rulesVersion: number): RoomRules['families'] {
  const views =
    familyViewsByRules.get(rulesVersion) ??
    FAMILIES.map(module => ({
      name: module.name,
      modes: module.modes.filter((_, mode) => checkConfigRules(module.defaultConfig(mode), rulesVersion) === null),
      parameters: parametersOf(module, module.defaultConfig(0))
    }))
  familyViewsByRules.set(rulesVersion, views)
  return views
}

/**
 * A hypothetical fee that is passed to the payout rule to measure the proposer's share of fees.
 * With 1000, a share in permille has no rounding error.
 */
const SAMPLE_FEE = 1000n
/**
 * Caches the payout per state. States are immutable and change once per block, whereas the status
 * is derived several times per second.
 */
const payouts = new WeakMap<WorldState, PayoutView>()

/** Evaluates the family's payout rule for the next block as if this node proposed it. */
function payoutOf(core: NodeCore, state: WorldState): PayoutView {
  const known = payouts.get(state)
  if (known !== undefined) return known
  const paid = (fees: bigint) => core.rounds.family.payouts(state, core.publicKey, fees, state.treasury)
  const sum = (fees: bigint) => paid(fees).reduce((all, { amount }) => all + amount, 0n)
  const feesToProposerPermille = Number(((sum(SAMPLE_FEE) - sum(0n)) * 1000n) / SAMPLE_FEE)
  const view = {
    amount: String(sum(0n)),
    recipients: paid(0n).length,
    treasury: String(state.treasury),
    feesToProposerPermille
  }
  payouts.set(state, view)
  return view
}

export function roomTerms({
  registrationGrant,
  missedSlotPenalty,
  epochLength,
  lookahead,
  heartbeatTtl,
  minCommittee,
  committeeSize,
  conflictStrategy
}: Genesis): RoomTerms {
  return {
    registrationGrant: String(registrationGrant),
    missedSlotPenalty: String(missedSlotPenalty),
    epochLength,
    lookahead,
    heartbeatTtl,
    minCommittee,
    committeeSize: committeeSize === 0 ? null : committeeSize,
    conflicts: conflictRuleOf(conflictStrategy)
  }
}

// ------------------------------------------------------------------------------------------ blocks

function blockStatus(core: NodeCore, entry: BlockEntry, finals: ReadonlySet<string>): BlockStatus {
  if (entry.height <= core.tree.final.height) return finals.has(entry.hash) ? 'final' : 'stale'
  if (core.rounds.isNotarised(entry)) return 'notarised'
  if (entry.height < core.rounds.round || entry.invalid !== null) return 'stale'
  return core.stalled ? 'tentative' : 'proposed'
}

function acceptanceIn(core: NodeCore, entry: BlockEntry, finals: ReadonlySet<string>): Acceptance {
  const { final } = core.tree
  const parent = core.tree.get(entry.parent)?.state ?? final.state!
  const sibling =
    entry.height <= final.height ? core.tree.at(entry.height).find(({ hash }) => finals.has(hash)) : undefined
  return acceptanceOf({
    finalHash: sibling?.hash ?? null,
    hash: entry.hash,
    notarised: core.rounds.isNotarised(entry),
    invalid: entry.invalid !== null,
    seenAt: entry.seenAt,
    now: core.now,
    deadlineMs: core.rules.familyOf(parent).deadlineMs
  })
}

/** Whether the block is still undecided after the time that its family allows. */
export function hasTimedOut(core: NodeCore, hash: string): boolean {
  const entry = core.tree.get(hash)
  if (entry === undefined || entry.height <= core.tree.final.height) return false
  return acceptanceIn(core, entry, new Set()) === 'timeout'
}

function opinionCountOf(core: NodeCore, block: BlockEntry | undefined): OpinionCount {
  if (block === undefined) return { approve: 0, reject: 0 }
  const { approve, reject } = core.opinions.tally(block.height, block.hash)
  return { approve, reject }
}

/** Names the lender of a block's ticket, if it has one. */
export function blockLender(core: NodeCore, header: Header): Pick<BlockView, 'lender' | 'lenderName'> {
  if (header.claim.length === 0) return {}
  const parent = core.tree.get(cachedHex(header.parent))?.state ?? core.tree.final.state!
  return lenderView(core.rules.familyOf(parent).config, header, publicKey => nameOf(core, publicKey))
}

export function blockView(core: NodeCore, entry: BlockEntry, finals: ReadonlySet<string>): BlockView {
  const { notarised, finalised, total } = core.rounds.weights(entry)
  return {
    hash: entry.hash,
    height: entry.height,
    parent: entry.parent,
    status: blockStatus(core, entry, finals),
    proposer: toHex(entry.header.proposer),
    proposerName: entry.height === 0 ? 'genesis' : nameOf(core, entry.header.proposer),
    ...blockLender(core, entry.header),
    rank: entry.header.rank,
    timestamp: entry.header.timestamp,
    transactions: entry.transactions?.length ?? null,
    notarisedWeight: notarised,
    finalisedWeight: finalised,
    totalWeight: total,
    acceptance: acceptanceIn(core, entry, finals),
    ...(entry.checkpointHeight === undefined ? {} : { checkpointHeight: entry.checkpointHeight })
  }
}

const hasVoted = ({ rounds }: NodeCore, { height, hash }: BlockEntry): boolean =>
  rounds.peek(height)?.ownNotarisations.has(hash) === true

export function chainView(core: NodeCore): ChainView {
  const { final } = core.tree
  const head = core.head()
  const finals = finalChain(core)
  const from = Math.max(0, final.height - CHAIN_VIEW_DEPTH)
  const entries = [...core.tree.all()]
    .filter(entry => entry.height >= from)
    .sort((a, b) => a.height - b.height || a.header.rank - b.header.rank)
  return {
    from,
    headHash: head.hash,
    headHeight: head.height,
    finalHash: final.hash,
    finalHeight: final.height,
    blocks: entries
      .slice(-MAX_CHAIN_VIEW_BLOCKS)
      .map(entry => ({ ...blockView(core, entry, finals), ...(hasVoted(core, entry) ? { voted: true } : {}) })),
    ...(seatingOf(final.state!) !== null && {
      signers: finalCertificate(core)?.certificate.signatures.map(({ voter }) => cachedHex(voter)) ?? []
    })
  }
}

export function candidatesOn(
  core: NodeCore,
  parent: BlockEntry,
  state: WorldState,
  max = MAX_CANDIDATES_SHOWN
): Candidate[] {
  const record = core.rounds.peek(parent.height + 1)
  const family = core.rules.familyOf(state)
  // In families that rank blocks by the proposer's own claim, such as a proof of disk space, two
  // blocks can have the same rank. The family breaks the tie.
  const children = core.tree
    .at(parent.height + 1)
    .filter(entry => entry.parent === parent.hash)
    .sort((a, b) => family.compare(a.header, b.header))
  const mine = toHex(core.publicKey)
  const listed = family.ranking(state)
  const ranked = listed.map(({ publicKey, ticket }, rank) => ({ publicKey, rank, ticket: toHex(ticket).slice(0, 8) }))
  // A proposer can be missing from the ranking, in which case its rank comes from its block. This
  // happens if proposers' claims (such as proofs of disk space) decide the order, or if every
  // listed proposer's turn has passed.
  for (const { header } of children) {
    const known = ranked.some(({ publicKey }) => toHex(publicKey) === toHex(header.proposer))
    if (!known) ranked.push({ publicKey: header.proposer, rank: header.rank, ticket: '' })
  }
  const all = ranked.map(({ publicKey, rank, ticket }): Candidate => {
    const proposer = toHex(publicKey)
    const block = children.find(entry => toHex(entry.header.proposer) === proposer)
    const skip = block === undefined && proposer === mine ? ownSkipOn(core, parent.hash) : null
    const setback = block !== undefined && holdoutsOf(core, block).length > 0 ? 'opinions' : skip?.reason
    return {
      proposer,
      name: nameOf(core, publicKey),
      rank: block?.header.rank ?? rank,
      ticket,
      hash: block?.hash ?? null,
      votes: block === undefined ? 0 : core.rounds.weights(block).notarised,
      opinions: opinionCountOf(core, block),
      disqualified: record?.disqualified.has(`${parent.hash}/${proposer}`) ?? false,
      mine: proposer === mine,
      ...(setback === undefined ? {} : { setback })
    }
  })
  const ordered = all.sort((a, b) => a.rank - b.rank)
  return ordered.filter((candidate, i) => i < max || candidate.mine)
}

export function rulesAfter(core: NodeCore, parent: WorldState): FamilyRules {
  const { name, config } = core.rules.familyOf(parent)
  return { family: name, mode: modeName(config) }
}

/**
 * A round can start and end between two updates, and the page would then take a block that it has
 * not seen in time for one that was never sent.
 */
function previousRound(core: NodeCore, winner: BlockEntry): Pick<RoundView, 'previous'> {
  const parent = winner.header.rank === 0 ? undefined : core.tree.get(winner.parent)
  if (parent?.state == null) return {}
  return { previous: { rules: rulesAfter(core, parent.state), candidates: candidatesOn(core, parent, parent.state) } }
}

/** A follower has no round, because it hears neither proposals nor votes. */
export function roundView(core: NodeCore, maxCandidates?: number): RoundView | null {
  if (core.isFollowing) return null
  const { rounds } = core
  const parent = core.stalled ? core.head() : rounds.notarisedAt(rounds.round - 1)[0]
  if (parent?.state == null) return null
  const total = rounds.setAt(rounds.round)?.total ?? 0
  return {
    height: parent.height + 1,
    rules: rulesAfter(core, parent.state),
    startAt: core.localTime(rounds.startOf(parent)),
    slotMs: rounds.slotMs,
    blockIntervalMs: rounds.dueAt(parent) - parent.header.timestamp,
    candidates: candidatesOn(core, parent, parent.state, maxCandidates),
    ...previousRound(core, parent),
    totalWeight: total,
    neededWeight: quorumWeight(total),
    tentative: core.stalled,
    ...familyRoundView(core, parent, parent.state)
  }
}
