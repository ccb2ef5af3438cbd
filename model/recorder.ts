/**
 * Records the votes and recovery steps of the real nodes in a simulated room. conformance.pml
 * replays these events to check that the model allows them.
 */
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { decode } from '#core/encoding/codec'
import { GOODBYE } from '#core/consensus/abstention'
import { decodeAbstention } from '#core/consensus/abstentionRow'
import type { VoteRow } from '#core/consensus/voteGuard'
import { CheckpointPayload, ABSTENTION_RELEASE } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { ValidatorSet } from '#core/state/worldState'
import type { CoreEvent } from '#node/base/messages'
import type { defaultRoom } from '#sim/testing/defaultRoom'
import { maskOf } from './parameters.ts'
import type { Block, Network, NodeSet } from './parameters.ts'

export type Room = ReturnType<typeof defaultRoom>
export type EventKind =
  | 'NOTARISE'
  | 'FINALISE'
  | 'FINAL'
  | 'ABSTAIN'
  | 'RELEASE'
  | 'RESUME'
  | 'CHECKPOINT'
  | 'LEARN'
  | 'RESTART'
export type TraceEvent = readonly [kind: EventKind, node: number, first: number | 'GOODBYE', second: number | 'GOODBYE']

export interface Trace {
  network: Network
  events: readonly TraceEvent[]
}

export const AUTHORITY = 0
/**
 * The most blocks that a trace may contain. The model stores block numbers in a byte, and its loops
 * count one past the last block.
 */
const MAX_BLOCKS = 254

/**
 * Records a simulated room as a trace for the model. It must be attached before any simulated time
 * passes. Simulated crashes must not lose writes, because a vote is recorded as soon as it is
 * passed to the store.
 */
export class Recorder {
  readonly room: Room
  readonly #events: TraceEvent[] = []
  readonly #blocks: Block[] = []
  /** Block numbers by hash. */
  readonly #numbers = new Map<string, number>()
  /** The block hash that each recovery checkpoint declares final. */
  readonly #checkpoints: string[] = []
  /**
   * For each node that has announced its departure (goodbye), the height from which it stops
   * voting. The entry is removed when the authority lets the node vote again.
   */
  readonly #goodbyes = new Map<number, number>()
  readonly #keys: string[]
  readonly #initialSet: NodeSet

  constructor(room: Room) {
    this.room = room
    const { sim, observer } = room
    const { final } = room.core(AUTHORITY).tree
    this.#keys = sim.nodes.map(({ signer }) => toHex(signer.publicKey))
    this.#numbers.set(final.hash, 0)
    this.#initialSet = this.#nodesOf(final.state!.sets[0]!)
    observer.event = (node, event) => this.#onEvent(node, event)
    observer.sent = ({ from, message }) => {
      const { decoded } = message.reading
      if (from !== AUTHORITY || !decoded.ok || decoded.value.kind !== 'rest') return
      const { what, about, height } = decoded.value.value
      const node = this.#keys.indexOf(toHex(about))
      if (what !== ABSTENTION_RELEASE || this.#goodbyes.get(node) !== height) return
      this.#goodbyes.delete(node)
      this.#events.push(['RELEASE', node, 0, 0])
    }
    // Record votes in the order in which they are stored, because a node publishes them only after
    // the write.
    for (const { index, store } of sim.nodes) {
      const castVote = store.castVote.bind(store)
      store.castVote = (row, ...others) => {
        const written = castVote(row, ...others)
        if (written.outcome.ok) this.#onRow(index, row)
        return written
      }
    }
  }

  restartAuthority(downMs: number): void {
    this.room.sim.crash(AUTHORITY, downMs, 'kept')
    this.#events.push(['RESTART', AUTHORITY, 0, 0])
  }

  get trace(): Trace {
    const authority = this.room.core(AUTHORITY)
    const { anchored, epochLength, lookahead } = authority.genesis
    const network: Network = {
      weights: this.#keys.map(() => 1),
      anchored: anchored === 1,
      epochLength,
      lookahead,
      initialSets: [this.#initialSet],
      blocks: this.#blocks,
      checkpoints: this.#checkpoints.length
    }
    return { network, events: this.#events }
  }

  #onRow(node: number, { kind, hash }: VoteRow): void {
    if (kind === 'notarise' || kind === 'finalise') {
      const event = [kind === 'notarise' ? 'NOTARISE' : 'FINALISE', node, this.#numberOf(hash), 0] as const
      // A node sends its votes again after a recovery checkpoint. A repeated vote is not a new
      // event.
      if (!this.#events.some(earlier => earlier.join() === event.join())) this.#events.push(event)
    }
    // Do not record the authority's own promise to stop voting (abstention), because the model
    // derives it from the authority's votes.
    if (kind !== 'rest' || node === AUTHORITY) return
    const { from, until } = decodeAbstention(hash)
    if (until === GOODBYE) this.#goodbyes.set(node, from)
    this.#events.push(
      until === 0 ? ['RESUME', node, 0, 0] : ['ABSTAIN', node, from, until === GOODBYE ? 'GOODBYE' : until]
    )
  }

  #onEvent(node: number, event: CoreEvent): void {
    const { tree, rounds } = this.room.core(node)
    if (event.kind === 'proposed') this.#addBlock(tree.get(event.hash)!)
    if (event.kind === 'final') this.#events.push(['FINAL', node, this.#numberOf(event.hash), 0])
    if (event.kind !== 'anchored') return
    if (node === AUTHORITY) {
      this.#checkpoints.push(event.hash)
      this.#events.push([
        'CHECKPOINT',
        node,
        this.#numberOf(event.hash),
        maskOf(this.#nodesOf(rounds.setAt(event.height + 1)!))
      ])
    } else {
      this.#events.push(['LEARN', node, this.#checkpoints.indexOf(event.hash) + 1, 0])
    }
  }

  #addBlock({ hash, parent, transactions, state }: BlockEntry): void {
    if (this.#blocks.length === MAX_BLOCKS)
      throw new Error(`The run has more than ${MAX_BLOCKS} blocks, which the model cannot hold. Shorten it.`)
    const carried = transactions!.find(({ kind }) => kind === TX_CHECKPOINT)
    const payload = carried && decode(CheckpointPayload, carried.payload)
    const carries = payload?.ok === true ? this.#checkpoints.indexOf(toHex(payload.value.hash)) + 1 : 0
    this.#blocks.push({ parent: this.#numberOf(parent), carries, elects: this.#nodesOf(state!.sets.at(-1)!) })
    this.#numbers.set(hash, this.#blocks.length)
  }

  #numberOf(hash: string): number {
    const number = this.#numbers.get(hash)
    if (number === undefined) throw new Error(`Block ${hash} appears in the trace, but no node reported proposing it.`)
    return number
  }

  #nodesOf({ weights }: ValidatorSet): NodeSet {
    return [...weights.keys()].map(key => this.#keys.indexOf(key))
  }
}
