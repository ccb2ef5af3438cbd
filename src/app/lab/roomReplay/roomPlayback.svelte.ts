/**
 * The playback state for the last few minutes of the real room. Playback follows new messages only
 * while it is at the end of the recording.
 */
import type { ApiResult } from '#shared/apiResult'
import type { ReceivedBlock, ArrivalHistory } from '#shared/chain/arrivalHistory'
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { Moment } from '../moment.ts'
import type { Narration } from '../narration.ts'
import { Playback } from '../playback.svelte.ts'
import type { Trace } from '../trace.ts'
import { narrateRecordedMoment } from './recordedNarration.ts'
import { recordedMomentAt, buildRecordedRoom, membersOf } from './recordedRoom.ts'
import type { RecordedRoom, CurrentRules } from './recordedRoom.ts'

/** The information about the room that the replay needs in addition to the recorded messages. */
export interface RoomInfo {
  agents: readonly AgentView[]
  ownKey: Hex
  rules: CurrentRules
}

export class RoomPlayback extends Playback {
  readonly fetchPast: (since: number) => Promise<ApiResult<ArrivalHistory>>
  readonly roomInfo: () => RoomInfo
  readonly firstHeight: number | null
  room = $state.raw<RecordedRoom | null>(null)
  /** The reason why the recording could not be loaded, or null. */
  failure = $state<string | null>(null)
  readonly #blocks = new Map<Hex, ReceivedBlock>()
  #until = 0

  /** @param firstHeight the height at which the replay opens, or null for the latest final one */
  constructor(
    fetchPast: (since: number) => Promise<ApiResult<ArrivalHistory>>,
    roomInfo: () => RoomInfo,
    firstHeight: number | null = null
  ) {
    super()
    this.fetchPast = fetchPast
    this.roomInfo = roomInfo
    this.firstHeight = firstHeight
  }

  protected override computeMoment(_: Trace, time: number): Moment {
    return recordedMomentAt(this.room!, time)
  }

  protected override narrate(moment: Moment): Narration {
    return narrateRecordedMoment(this.room!, moment)
  }

  get isAtEnd(): boolean {
    return this.trace !== null && this.at >= this.trace.until
  }

  async refresh(): Promise<void> {
    const past = await this.fetchPast(this.#until)
    if (!past.ok) {
      this.failure = past.message
      return
    }
    const { from, until, blocks } = past.value
    for (const block of blocks) this.#blocks.set(block.hash, block)
    for (const { hash, at } of this.#blocks.values()) if (at < from) this.#blocks.delete(hash)
    const { agents, ownKey, rules } = this.roomInfo()
    const recordedBlocks = [...this.#blocks.values()]
    const members = membersOf(agents, recordedBlocks)
    // A node that has just joined is not on the chain yet.
    if (!members.some(({ publicKey }) => publicKey === ownKey)) return
    const wasAtEnd = this.isAtEnd
    const room = buildRecordedRoom({ from, until, blocks: recordedBlocks }, members, ownKey, rules)
    const isFirst = this.room === null || this.room.timelines.length === 0
    this.#until = until
    this.failure = null
    this.room = room
    this.script = room.script
    this.trace = room.trace
    this.version++
    if (isFirst) this.goTo(initialTime(room, this.firstHeight))
    else if (wasAtEnd) this.goTo(room.trace.until)
  }

  async toEnd(): Promise<void> {
    this.isPlaying = false
    if (this.trace !== null) this.at = this.trace.until
    await this.refresh()
  }
}

/**
 * Returns a time at which the votes for a final block are arriving, so the first frame shows some
 * activity. The block is the one at `height` if that was recorded, and otherwise the latest.
 */
function initialTime({ timelines, trace, me }: RecordedRoom, height: number | null): number {
  const wanted = timelines.find(timeline => timeline.height === height)
  if (wanted !== undefined && !wanted.final.has(me)) return wanted.proposedAt
  const timeline = wanted ?? timelines.findLast(({ final }) => final.has(me))
  return timeline === undefined ? trace.until : Math.round((timeline.proposedAt + timeline.final.get(me)!.at) / 2)
}
