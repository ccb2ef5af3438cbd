/** Converts the messages that this tab's node recorded in the last few minutes into a lab trace. */
import { LAB_KINDS, LEAST_NODES, LEAST_PACE_MS, MARKS, MOST_NODES, MOST_PACE_MS } from '../../../bridge/lab'
import type { Act, LabBlock, LabPiece, LabScript } from '../../../bridge/lab'
import type { LabLink } from '../../../bridge/labLink'
import type { HeardBlock, RoomPast } from '../../../bridge/past'
import type { AgentView, FamilyRules, Hex } from '../../../bridge/views'
import { momentAt } from '../moment'
import type { Moment } from '../moment'
import { Trace } from '../trace'
import type { HeightStory } from '../trace'

/**
 * The length on the time scale of a typical block, from its arrival to its finalisation. Busy time
 * is stretched to this length, within the limits below, however fast the room is.
 */
const BLOCK_PLACE = 240
const BUSY_SHARES = { least: 0.1, most: 8 } as const
/**
 * How long a message is shown in flight before it arrives, in time scale units. Its real sending
 * time is unknown.
 */
const WAY_PLACE = 60
/**
 * A node that is silent for more than this many block intervals is shown as down. A shorter silence
 * is only a late vote.
 */
const SILENT_PACES = 1.5

/** A node that appears in the replay. */
export interface Member {
  publicKey: Hex
  name: string
  /** The node's position in the room's join order, which selects its avatar. */
  place: number
}

export interface RoomRulesNow extends FamilyRules {
  intervalMs: number
}

export interface HeardRoom {
  trace: Trace
  /** A script whose faults are the periods in which a node was silent. */
  script: LabScript
  members: readonly Member[]
  /** The index of this tab's node in `members`. */
  me: number
  /** The wall-clock time at the start of the trace, in ms since the Unix epoch. */
  beganAt: number
  /** The timelines in order of height. */
  stories: readonly HeightStory[]
}

/**
 * Returns the validators, any other nodes that proposed or voted in these blocks, and this tab's
 * node.
 */
export function membersOf(agents: readonly AgentView[], blocks: readonly HeardBlock[]): Member[] {
  const heard = new Set(blocks.flatMap(({ maker, votes, finalVotes }) => [maker, ...[...votes, ...finalVotes].map(({ voter }) => voter)]))
  const all = agents.flatMap(({ publicKey, name, mine, validator }, place) =>
    mine || validator || heard.has(publicKey) ? [{ publicKey, name, joinIndex: place, mine }] : []
  )
  // The ring has space for a limited number of nodes, and this tab's node is always included.
  const others = all.filter(({ mine }) => !mine).slice(0, MOST_NODES - 1)
  return all.filter(member => member.mine || others.includes(member)).map(({ publicKey, name, joinIndex }) => ({ publicKey, name, joinIndex }))
}

interface Row {
  kind: (typeof LAB_KINDS)[number]
  height: number
  block: number
  from: number
  at: number
}

const median = (values: readonly number[]): number | null => values.toSorted((a, b) => a - b)[values.length >> 1] ?? null

export function heardRoom({ from, until, blocks }: RoomPast, members: readonly Member[], ownKey: Hex, rules: RoomRulesNow): HeardRoom {
  const number = new Map(members.map(({ publicKey }, i) => [publicKey, i]))
  const me = number.get(ownKey)!
  // Skip blocks whose proposer is unknown or not a member, and blocks from before the recording.
  const shown = blocks.filter(({ maker, at }) => maker !== null && number.has(maker) && at >= from).sort((a, b) => a.at - b.at)
  const rows = shown.flatMap(({ height, maker, at, votes, finalVotes }, block): Row[] => [
    { kind: 'block', height, block, from: number.get(maker!)!, at },
    ...(['vote', 'final'] as const).flatMap(kind =>
      (kind === 'vote' ? votes : finalVotes).flatMap(({ voter, at }): Row[] =>
        number.has(voter) ? [{ kind, height, block, from: number.get(voter)!, at }] : []
      )
    )
  ])
  const took = median(shown.flatMap(({ at, finalAt }) => (finalAt === null || finalAt === at ? [] : [finalAt - at]))) ?? BLOCK_PLACE
  const busyShare = Math.max(BUSY_SHARES.least, Math.min(BUSY_SHARES.most, BLOCK_PLACE / took))
  const wayMs = Math.round(WAY_PLACE / busyShare)
  const names = members.map(({ name }) => name)
  const quorum = Math.floor((2 * members.length) / 3) + 1
  const { intervalMs, family, mode } = rules
  const trace = new Trace({ rules: { family, mode }, families: [], names, quorum, intervalMs, wayMs }, 0, busyShare)
  trace.add({ ...columnsOf(shown, rows, number, { me, from, wayMs }), until: until - from, digest: '', broken: null })
  const acts = silences(rows, members.length, me, until, intervalMs).map(act => ({
    ...act,
    at: act.at - from,
    until: act.until === null ? null : act.until - from
  }))
  const script: LabScript = { family, mode, seed: 0, nodes: members.length, acts }
  return { trace, script, members, me, beganAt: from, stories: trace.stories }
}

function columnsOf(
  shown: readonly HeardBlock[],
  rows: readonly Row[],
  number: ReadonlyMap<Hex | null, number>,
  { me, from, wayMs }: { me: number; from: number; wayMs: number }
): Pick<LabPiece, 'messages' | 'marks' | 'blocks'> {
  // Clamp to zero in case the system clock was set back during the recording.
  const since = (at: number): number => Math.max(0, at - from)
  const sent = rows
    .map(row => ({ ...row, sentAt: since(row.at - (row.from === me ? 0 : wayMs)), arriveAt: since(row.at) }))
    .sort((a, b) => a.sentAt - b.sentAt || a.arriveAt - b.arriveAt)
  const marks = shown.flatMap(({ height, provedAt, finalAt }, block) => [
    ...(provedAt === null ? [] : [{ mark: MARKS.indexOf('proved'), height, block, at: since(provedAt) }]),
    ...(finalAt === null ? [] : [{ mark: MARKS.indexOf('final'), height, block, at: since(finalAt) }])
  ])
  return {
    messages: {
      kind: Uint8Array.from(sent, ({ kind }) => LAB_KINDS.indexOf(kind)),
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
      mark: Uint8Array.from(marks, ({ mark }) => mark),
      node: Uint8Array.from(marks, () => me),
      height: Uint32Array.from(marks, ({ height }) => height),
      block: Uint32Array.from(marks, ({ block }) => block),
      at: Uint32Array.from(marks, ({ at }) => at)
    },
    blocks: shown.map(({ hash, height, maker, rank, at }): LabBlock => ({ hash, height, rank, maker: number.get(maker)!, madeAt: at - from }))
  }
}

/**
 * Finds the periods in which a node was silent, from the start of a round without a message from it
 * until its next message. Rounds without any votes are ignored, because they reveal nothing about a
 * single node.
 */
function silences(
  rows: readonly Row[],
  nodes: number,
  me: number,
  now: number,
  intervalMs: number
): { do: 'off'; node: number; at: number; until: number | null }[] {
  const rounds = new Map<number, { at: number; voted: boolean; words: Map<number, number> }>()
  for (const { kind, height, from, at } of rows) {
    let round = rounds.get(height)
    if (round === undefined) rounds.set(height, (round = { at, voted: false, words: new Map() }))
    round.at = Math.min(round.at, at)
    round.voted ||= kind !== 'block'
    round.words.set(from, Math.min(at, round.words.get(from) ?? Infinity))
  }
  const told = [...rounds.values()].filter(({ voted }) => voted).sort((a, b) => a.at - b.at)
  const silent: { do: 'off'; node: number; at: number; until: number | null }[] = []
  for (let node = 0; node < nodes; node++) {
    if (node === me) continue
    let since: number | null = null
    for (const { at, words } of told) {
      const word = words.get(node)
      if (word === undefined) since ??= at
      else if (since !== null) {
        silent.push({ do: 'off', node, at: since, until: word })
        since = null
      }
    }
    if (since !== null) silent.push({ do: 'off', node, at: since, until: null })
  }
  return silent.filter(({ at, until }) => (until ?? now) - at > SILENT_PACES * intervalMs)
}

/** Returns the height that was being decided at this time, as far as this tab's node knew. */
function storyAt(stories: readonly HeightStory[], time: number): HeightStory | null {
  const begun = stories.filter(({ struckAt }) => struckAt <= time)
  const proved = begun.findLastIndex(story => [...story.proved.values()].some(({ at }) => at <= time))
  return begun[proved + 1] ?? begun[proved] ?? null
}

/**
 * Returns what this tab's node knew at this time. It knows whether the other nodes have voted, but
 * not which votes they have counted.
 */
export function heardMoment({ trace, script, me, stories }: HeardRoom, time: number): Moment {
  const moment = momentAt(trace, script, time, storyAt(stories, time))
  const own = moment.seats[me]!
  const alone = (votes: readonly number[], node: number): number[] => (votes.includes(node) ? [node] : [])
  return {
    ...moment,
    seats: moment.seats.map((seat, node) => (node === me ? seat : { ...seat, votes: alone(own.votes, node), finalVotes: alone(own.finals, node) }))
  }
}

/**
 * Builds a link to a simulation with the same members, rules and block interval, in which the nodes
 * that were silent at `time` have crashed. The simulation starts a new chain.
 */
export function simulationOf({ members, script, trace, stories }: HeardRoom, time: number, acts: readonly Act[] = []): LabLink {
  const pace = Math.max(LEAST_PACE_MS, Math.min(MOST_PACE_MS, trace.room.intervalMs))
  const out = script.acts.flatMap(act => ('until' in act && 'node' in act && act.at <= time && (act.until === null || time < act.until) ? [act.node] : []))
  const away = out.map((node): Act => ({ do: 'off', node, at: 0, until: null }))
  const nodes = Math.max(LEAST_NODES, members.length)
  const hash = trace.blocks[storyAt(stories, time)?.blocks[0] ?? 0]?.hash ?? '7'
  // Nodes added to reach the lab's minimum size get the next unused avatars.
  const places = Array.from({ length: nodes }, (_, node) => members[node]?.place ?? Math.max(...members.map(({ place }) => place)) + 1 + node - members.length)
  const names = Array.from({ length: nodes }, (_, node) => members[node]?.name ?? '')
  return {
    script: { family: script.family, mode: script.mode, seed: Number.parseInt(hash.slice(0, 8), 16), nodes, pace, acts: [...away, ...acts] },
    // Open the run while the votes for block 3 are in flight.
    at: Math.round(3 * pace + 120),
    cast: { names, places }
  }
}
