/**
 * The playback state for the last few minutes of the real room. Playback follows new messages only
 * while it is at the end of the recording.
 */
import type { Result } from '../../../bridge/api'
import type { HeardBlock, RoomPast } from '../../../bridge/past'
import type { AgentView, Hex } from '../../../bridge/views'
import type { Moment } from '../moment'
import { Reel } from '../reel.svelte'
import type { Trace } from '../trace'
import { heardMoment, heardRoom, membersOf } from './heard'
import type { HeardRoom, RoomRulesNow } from './heard'

/** The information about the room that the replay needs in addition to the recorded messages. */
export interface Around {
  agents: readonly AgentView[]
  ownKey: Hex
  rules: RoomRulesNow
}

export class RoomReel extends Reel {
  room = $state.raw<HeardRoom | null>(null)
  /** The reason why the recording could not be loaded, or null. */
  failure = $state<string | null>(null)
  readonly #blocks = new Map<Hex, HeardBlock>()
  #until = 0

  constructor(
    readonly ask: (since: number) => Promise<Result<RoomPast>>,
    readonly around: () => Around
  ) {
    super()
  }

  protected override look(_: Trace, time: number): Moment {
    return heardMoment(this.room!, time)
  }

  get isAtEnd(): boolean {
    return this.trace !== null && this.at >= this.trace.until
  }

  async refresh(): Promise<void> {
    const past = await this.ask(this.#until)
    if (!past.ok) {
      this.failure = past.message
      return
    }
    const { from, until, blocks } = past.value
    for (const block of blocks) this.#blocks.set(block.hash, block)
    for (const { hash, at } of this.#blocks.values()) if (at < from) this.#blocks.delete(hash)
    const { agents, ownKey, rules } = this.around()
    const heard = [...this.#blocks.values()]
    const members = membersOf(agents, heard)
    // A node that has just joined is not on the chain yet.
    if (!members.some(({ publicKey }) => publicKey === ownKey)) return
    const wasAtEnd = this.isAtEnd
    const room = heardRoom({ from, until, blocks: heard }, members, ownKey, rules)
    const isFirst = this.room === null || this.room.stories.length === 0
    this.#until = until
    this.failure = null
    this.room = room
    this.script = room.script
    this.trace = room.trace
    this.told++
    if (isFirst) this.goTo(firstMoment(room))
    else if (wasAtEnd) this.goTo(room.trace.until)
  }

  async toEnd(): Promise<void> {
    this.isPlaying = false
    if (this.trace !== null) this.at = this.trace.until
    await this.refresh()
  }
}

/**
 * Returns a time at which the votes for the latest final block are arriving, so the first frame
 * shows some activity.
 */
function firstMoment({ stories, trace, me }: HeardRoom): number {
  const story = stories.findLast(({ final }) => final.has(me))
  return story === undefined ? trace.until : Math.round((story.struckAt + story.final.get(me)!.at) / 2)
}
