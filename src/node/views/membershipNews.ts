/** Reports who comes and goes in a large room, and when this node takes and leaves its seat. */
import { equalBytes, toHex } from '#core/encoding/bytes'
import { AGENT_ACTIVE } from '#core/schema'
import { seatingOf } from '#core/state/seating'
import { isolate } from '#core/text/direction'
import type { CoreEvent } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import type { FeedEntry } from './eventFeed.ts'
import { joinNames } from './socialEvents.ts'

/** In a room with more agents than this, a line for each arrival would push all other news out. */
const MAX_AGENTS_REPORTED_SINGLY = 64
/** The number of blocks between two summaries, which is half a minute at the default pace. */
const DIGEST_BLOCKS = 15
/** How many agents a summary names before it counts the rest. */
const MAX_NAMED_AGENTS = 3

const PREDICATES = { joined: 'joined', left: 'gave up voting' } as const

/** Sums up the other agents' arrivals and departures in a large room. */
export class MembershipDigest {
  readonly #groups = new Map<keyof typeof PREDICATES, { named: Uint8Array[]; count: number }>()
  #reportedAt = -Infinity

  /** @returns whether the event is left to a summary */
  collect(core: NodeCore, event: CoreEvent): boolean {
    if (event.kind !== 'registered' && event.kind !== 'left') return false
    const state = core.tree.final.state!
    const isLarge = state.agentCount > MAX_AGENTS_REPORTED_SINGLY || seatingOf(state) !== null
    if (!isLarge || equalBytes(event.agent, core.publicKey)) return false
    const kind = event.kind === 'left' ? 'left' : 'joined'
    const { named, count } = this.#groups.get(kind) ?? { named: [], count: 0 }
    this.#groups.set(kind, { named: [event.agent, ...named].slice(0, MAX_NAMED_AGENTS), count: count + 1 })
    return true
  }

  /** Call it for every final block. A node that catches up gets one summary, at the end. */
  takeDue(core: NodeCore, height: number): FeedEntry[] {
    const isCurrent = height === core.tree.final.height && core.blocksBehind === 0
    if (this.#groups.size === 0 || !isCurrent || height < this.#reportedAt + DIGEST_BLOCKS) return []
    this.#reportedAt = height
    const entries = [...this.#groups].map(([kind, { named, count }]): FeedEntry => {
      const names = named.map(key => isolate(nameOf(core, key)))
      const who = joinNames(count > names.length ? [...names, `${count - names.length} more`] : names)
      return { kind, text: `${who} ${PREDICATES[kind]}.`, height, agents: named.map(toHex) }
    })
    this.#groups.clear()
    return entries
  }
}

/** Notices when this node's own turn on the committee begins and ends. */
export class SeatWatch {
  /** Null until the first final block. */
  #wasSeated: boolean | null = null

  changes({ blocksBehind, publicKey, tree }: NodeCore): FeedEntry[] {
    if (blocksBehind > 0) return []
    const state = tree.final.state!
    const isSeated = state.currentSet.weights.has(toHex(publicKey))
    const hasChanged = this.#wasSeated === !isSeated
    this.#wasSeated = isSeated
    if (!hasChanged || seatingOf(state) === null || state.agent(publicKey)?.status !== AGENT_ACTIVE) return []
    const text = isSeated
      ? 'It is your turn on the committee: your node votes on the next blocks.'
      : 'Your turn on the committee is over. Your node still checks every block.'
    return [{ kind: 'seat', text, height: state.height, agents: [toHex(publicKey)] }]
  }
}
