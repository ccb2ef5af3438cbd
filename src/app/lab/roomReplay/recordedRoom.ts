/** Converts the messages that this tab's node recorded in the last few minutes into a lab trace. */
import {
  LAB_MESSAGE_KINDS,
  MIN_LAB_NODES,
  MIN_PACE_MS,
  TRACE_EVENT_KINDS,
  MAX_LAB_NODES,
  MAX_PACE_MS
} from '#shared/lab/lab'
import type { LabAction, LabBlock, LabPiece, LabScript } from '#shared/lab/lab'
import type { LabLink } from '#shared/lab/labLink'
import type { ReceivedBlock, ArrivalHistory } from '#shared/chain/arrivalHistory'
import { faceFinder } from '#shared/social/faces'
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { FamilyRules } from '#shared/views/room'
import { momentAt } from '../moment.ts'
import type { Moment } from '../moment.ts'
import { Trace } from '../trace.ts'
import type { HeightTimeline } from '../trace.ts'

/**
 * The length that a typical block takes up on the diagram's time axis, from its arrival to its
 * finalisation, in axis units. Periods with message traffic are scaled to reach this length.
 * `BUSY_SCALE_LIMITS` bounds the scale factor.
 */
const BLOCK_LENGTH = 240
const BUSY_SCALE_LIMITS = { min: 0.1, max: 8 } as const
/**
 * How long a message is shown in flight before it arrives, in units of the diagram's time axis. A
 * fixed length is used because the real sending time is unknown.
 */
const FLIGHT_LENGTH = 60
/**
 * A node that is silent for more than this many block intervals is shown as down. A shorter silence
 * is only a late vote.
 */
const SILENCE_INTERVALS = 1.5

/** A node that appears in the replay. */
export interface Member {
  publicKey: Hex
  name: string
  /** The number of the node's avatar in its room. */
  face: number
}

export interface CurrentRules extends FamilyRules {
  intervalMs: number
}

export interface RecordedRoom {
  trace: Trace
  /** A simulation script that represents each period in which a node was silent as a fault. */
  script: LabScript
  members: readonly Member[]
  /** The index of this tab's node in `members`. */
  me: number
  /** The wall-clock time at the start of the trace, in ms since the Unix epoch. */
  beganAt: number
  /** The recorded events of each height, in order of height. */
  timelines: readonly HeightTimeline[]
}

/**
 * Returns the validators, any other nodes that proposed or voted in these blocks, and this tab's
 * node.
 */
export function membersOf(agents: readonly AgentView[], blocks: readonly ReceivedBlock[]): Member[] {
  const activeKeys = new Set(
    blocks.flatMap(({ proposer, votes, finalVotes }) => [
      proposer,
      ...[...votes, ...finalVotes].map(({ voter }) => voter)
    ])
  )
  const faceOf = faceFinder(agents)
  const all = agents.flatMap(({ publicKey, name, mine, validator }, index) =>
    mine || validator || activeKeys.has(publicKey) ? [{ publicKey, name, face: faceOf(index, name), mine }] : []
  )
  // The ring has space for a limited number of nodes, and this tab's node is always included.
  const others = all.filter(({ mine }) => !mine).slice(0, MAX_LAB_NODES - 1)
  return all
    .filter(member => member.mine || others.includes(member))
    .map(({ publicKey, name, face }) => ({ publicKey, name, face }))
}

interface MessageRow {
  kind: (typeof LAB_MESSAGE_KINDS)[number]
  height: number
  block: number
  from: number
  at: number
}

const median = (values: readonly number[]): number | null =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? null

export function buildRecordedRoom(
  { from, until, blocks }: ArrivalHistory,
  members: readonly Member[],
  ownKey: Hex,
  rules: CurrentRules
): RecordedRoom {
  const nodeIndex = new Map(members.map(({ publicKey }, i) => [publicKey, i]))
  const me = nodeIndex.get(ownKey)!
  // Skip blocks from before the recording, and blocks whose proposer is unknown or is not shown in
  // the replay.
  const shown = blocks
    .filter(({ proposer, at }) => proposer !== null && nodeIndex.has(proposer) && at >= from)
    .sort((a, b) => a.at - b.at)
  const rows = shown.flatMap(({ height, proposer, at, votes, finalVotes }, block): MessageRow[] => [
    { kind: 'block', height, block, from: nodeIndex.get(proposer!)!, at },
    ...(['vote', 'final'] as const).flatMap(kind =>
      (kind === 'vote' ? votes : finalVotes).flatMap(({ voter, at }): MessageRow[] =>
        nodeIndex.has(voter) ? [{ kind, height, block, from: nodeIndex.get(voter)!, at }] : []
      )
    )
  ])
  const took =
    median(shown.flatMap(({ at, finalAt }) => (finalAt === null || finalAt === at ? [] : [finalAt - at]))) ??
    BLOCK_LENGTH
  const busyScale = Math.max(BUSY_SCALE_LIMITS.min, Math.min(BUSY_SCALE_LIMITS.max, BLOCK_LENGTH / took))
  const wayMs = Math.round(FLIGHT_LENGTH / busyScale)
  const names = members.map(({ name }) => name)
  const quorum = Math.floor((2 * members.length) / 3) + 1
  const { intervalMs, family, mode } = rules
  const trace = new Trace({ rules: { family, mode }, families: [], names, quorum, intervalMs, wayMs }, 0, busyScale)
  trace.add({
    ...columnsOf(shown, rows, nodeIndex, { me, from, wayMs }),
    until: until - from,
    digest: '',
    broken: null
  })
  const acts = silentPeriods(rows, members.length, me, until, intervalMs).map(act => ({
    ...act,
    at: act.at - from,
    until: act.until === null ? null : act.until - from
  }))
  const script: LabScript = { family, mode, seed: 0, nodes: members.length, acts }
  return { trace, script, members, me, beganAt: from, timelines: trace.timelines }
}

function columnsOf(
  shown: readonly ReceivedBlock[],
  rows: readonly MessageRow[],
  nodeIndex: ReadonlyMap<Hex | null, number>,
  { me, from, wayMs }: { me: number; from: number; wayMs: number }
): Pick<LabPiece, 'messages' | 'marks' | 'blocks'> {
  // Clamp to zero in case the system clock was set back during the recording.
  const since = (at: number): number => Math.max(0, at - from)
  const sent = rows
    .map(row => ({ ...row, sentAt: since(row.at - (row.from === me ? 0 : wayMs)), arriveAt: since(row.at) }))
    .sort((a, b) => a.sentAt - b.sentAt || a.arriveAt - b.arriveAt)
  const events = shown.flatMap(({ height, provedAt, finalAt }, block) => [
    ...(provedAt === null ? [] : [{ event: TRACE_EVENT_KINDS.indexOf('proved'), height, block, at: since(provedAt) }]),
    ...(finalAt === null ? [] : [{ event: TRACE_EVENT_KINDS.indexOf('final'), height, block, at: since(finalAt) }])
  ])
  return {
    messages: {
      kind: Uint8Array.from(sent, ({ kind }) => LAB_MESSAGE_KINDS.indexOf(kind)),
      height: Uint32Array.from(sent, ({ height }) => height),
      from: Uint8Array.from(sent, each => each.from),
      to: Uint8Array.from(sent, () => me),
      nth: new Uint8Array(sent.length),
      block: Uint32Array.from(sent, ({ block }) => block),
      fate: new Uint8Array(sent.length),
      sentAt: Uint32Array.from(sent, ({ sentAt }) => sentAt),
      arriveAt: Uint32Array.from(sent, ({ arriveAt }) => arriveAt)
    },
    marks: {
      mark: Uint8Array.from(events, ({ event }) => event),
      node: Uint8Array.from(events, () => me),
      height: Uint32Array.from(events, ({ height }) => height),
      block: Uint32Array.from(events, ({ block }) => block),
      at: Uint32Array.from(events, ({ at }) => at),
      offender: new Uint8Array(events.length)
    },
    blocks: shown.map(({ hash, height, proposer, rank, at }): LabBlock => ({
      hash,
      height,
      rank,
      proposer: nodeIndex.get(proposer)!,
      madeAt: at - from
    }))
  }
}

/**
 * Finds the periods in which a node was silent, from the start of a round without a message from it
 * until its next message. Rounds without any votes are ignored, because they reveal nothing about a
 * single node.
 */
function silentPeriods(
  rows: readonly MessageRow[],
  nodes: number,
  me: number,
  now: number,
  intervalMs: number
): { do: 'off'; node: number; at: number; until: number | null }[] {
  const rounds = new Map<number, { at: number; voted: boolean; firstMessageAt: Map<number, number> }>()
  for (const { kind, height, from, at } of rows) {
    let round = rounds.get(height)
    if (round === undefined) rounds.set(height, (round = { at, voted: false, firstMessageAt: new Map() }))
    round.at = Math.min(round.at, at)
    round.voted ||= kind !== 'block'
    round.firstMessageAt.set(from, Math.min(at, round.firstMessageAt.get(from) ?? Infinity))
  }
  const votedRounds = [...rounds.values()].filter(({ voted }) => voted).sort((a, b) => a.at - b.at)
  const silent: { do: 'off'; node: number; at: number; until: number | null }[] = []
  for (let node = 0; node < nodes; node++) {
    if (node === me) continue
    let since: number | null = null
    for (const { at, firstMessageAt } of votedRounds) {
      const messageAt = firstMessageAt.get(node)
      if (messageAt === undefined) since ??= at
      else if (since !== null) {
        silent.push({ do: 'off', node, at: since, until: messageAt })
        since = null
      }
    }
    if (since !== null) silent.push({ do: 'off', node, at: since, until: null })
  }
  return silent.filter(({ at, until }) => (until ?? now) - at > SILENCE_INTERVALS * intervalMs)
}

/** Returns the height that was being decided at this time, as far as this tab's node knew. */
function currentTimeline(timelines: readonly HeightTimeline[], time: number): HeightTimeline | null {
  const begun = timelines.filter(({ proposedAt }) => proposedAt <= time)
  const lastNotarised = begun.findLastIndex(timeline => [...timeline.notarised.values()].some(({ at }) => at <= time))
  return begun[lastNotarised + 1] ?? begun[lastNotarised] ?? null
}

/**
 * Returns what this tab's node knew at this time. It knows whether the other nodes have voted, but
 * not which votes they have counted.
 */
export function recordedMomentAt({ trace, script, me, timelines }: RecordedRoom, time: number): Moment {
  const moment = momentAt(trace, script, time, currentTimeline(timelines, time))
  const own = moment.nodeStates[me]!
  const ownVoteOnly = (votes: readonly number[], node: number): number[] => (votes.includes(node) ? [node] : [])
  return {
    ...moment,
    nodeStates: moment.nodeStates.map((nodeState, node) =>
      node === me
        ? nodeState
        : { ...nodeState, votes: ownVoteOnly(own.votes, node), finalVotes: ownVoteOnly(own.finalVotes, node) }
    )
  }
}

/**
 * Builds a link to a simulation with the same members, rules and block interval, in which the nodes
 * that were silent at `time` have crashed. The simulation starts a new chain.
 */
export function simulationLinkOf(
  { members, script, trace, timelines }: RecordedRoom,
  time: number,
  acts: readonly LabAction[] = []
): LabLink {
  const pace = Math.max(MIN_PACE_MS, Math.min(MAX_PACE_MS, trace.room.intervalMs))
  const out = script.acts.flatMap(act =>
    'until' in act && 'node' in act && act.at <= time && (act.until === null || time < act.until) ? [act.node] : []
  )
  const away = out.map((node): LabAction => ({ do: 'off', node, at: 0, until: null }))
  const nodes = Math.max(MIN_LAB_NODES, members.length)
  const hash = trace.blocks[currentTimeline(timelines, time)?.blocks[0] ?? 0]?.hash ?? '7'
  // Nodes added to reach the lab's minimum size get the next unused avatars.
  const places = Array.from(
    { length: nodes },
    (_, node) => members[node]?.face ?? Math.max(...members.map(({ face }) => face)) + 1 + node - members.length
  )
  const names = Array.from({ length: nodes }, (_, node) => members[node]?.name ?? '')
  return {
    script: {
      family: script.family,
      mode: script.mode,
      seed: Number.parseInt(hash.slice(0, 8), 16),
      nodes,
      pace,
      acts: [...away, ...acts]
    },
    // Open the run while the votes for block 3 are in flight.
    at: Math.round(3 * pace + 120),
    cast: { names, places }
  }
}
