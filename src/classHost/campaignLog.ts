/** Records who holds the tickets and who wins the blocks during a campaign, as the host's own node sees them. */
import type { Campaign, Candidate, ClassStudent, Favourite } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { isQuorum } from '#core/state/worldState'
import type { TicketDraw, VerifiedBlock, Weights } from '#node/views/finalityView'
import { totalWeight } from './roomSnapshot.ts'

/** The most candidates on the board. More cannot be read from the back of a room. */
export const MAX_LEADERS = 14

export type NamedMember = Pick<ClassStudent, 'publicKey' | 'name' | 'place' | 'face' | 'otherKeys'>

/** What a proposer has had of the lent tickets. */
interface Support {
  /** The key that the proposer had at the example. */
  publicKey: Hex
  /** The sum of its lent tickets over the draws. */
  lent: number
  /** The number of draws in which it held any. */
  draws: number
  peakChance: number
  example: Favourite['example']
  /** The validator set of the example. */
  weights: Weights
}

/** Adds up the support of one proposer. The example is the later one, unless only the earlier is its own block. */
function sumOf(earlier: Support | undefined, later: Support): Support {
  if (earlier === undefined) return later
  return {
    ...(earlier.example.isOwn && !later.example.isOwn ? earlier : later),
    lent: earlier.lent + later.lent,
    draws: earlier.draws + later.draws,
    peakChance: Math.max(earlier.peakChance, later.peakChance)
  }
}

const keysOf = ({ publicKey, otherKeys = [] }: NamedMember): Hex[] => [publicKey, ...otherKeys]

export class CampaignLog {
  readonly studentOf: (publicKey: Hex) => Hex | undefined
  #draw: TicketDraw
  #blocks = 0
  #lentBlocks = 0
  readonly #wins = new Map<Hex, number>()
  readonly #support = new Map<Hex, Support>()
  #favourite: Support | null = null

  constructor(draw: TicketDraw, studentOf: (publicKey: Hex) => Hex | undefined) {
    this.studentOf = studentOf
    this.#draw = draw
  }

  /** The student who has held the most lent tickets, or null if none has held any. */
  get favourite(): Readonly<Support> | null {
    return this.#favourite
  }

  /**
   * @param finals the blocks that have become final since the last call, which count for that call's draw
   * @param next the draw after them
   */
  record(finals: readonly VerifiedBlock[], next: TicketDraw): void {
    for (const block of finals) {
      this.#blocks++
      if (block.lender !== undefined) this.#lentBlocks++
      this.#wins.set(block.proposer, this.#winsOf(block.proposer) + 1)
      this.#recordSupport(block)
    }
    this.#draw = next
    const byStudent = new Map<Hex, Support>()
    for (const support of this.#support.values()) {
      const student = this.studentOf(support.publicKey)
      if (student !== undefined) byStudent.set(student, sumOf(byStudent.get(student), support))
    }
    const students = [...byStudent.values()]
    students.sort((a, b) => b.lent - a.lent || this.#winsOf(b.publicKey) - this.#winsOf(a.publicKey))
    this.#favourite = students[0] ?? null
  }

  #recordSupport({ height, proposer, signers, weights }: VerifiedBlock): void {
    const votes = totalWeight(weights, signers ?? [])
    // A block that a checkpoint or a descendant made final shows nothing about its own votes.
    if (!isQuorum(votes, totalWeight(weights))) return
    for (const [publicKey, held] of this.#draw.held) {
      if (held <= 1) continue
      const peakChance = Math.round((1000 * held) / this.#draw.tickets)
      const example = { height, isOwn: proposer === publicKey, votes }
      const support = { publicKey, lent: held - 1, draws: 1, peakChance, example, weights }
      this.#support.set(publicKey, sumOf(this.#support.get(publicKey), support))
    }
  }

  #winsOf(publicKey: Hex): number {
    return this.#wins.get(publicKey) ?? 0
  }

  /** Counts a member's blocks under all the keys that have held its place. */
  blocksOf(member: NamedMember): number {
    return keysOf(member).reduce((sum, key) => sum + this.#winsOf(key), 0)
  }

  /** @param members the only agents that are named, so that the teacher's renaming and removing apply */
  view(members: readonly NamedMember[], isOver: boolean): Campaign {
    const { held, lenders, tickets } = this.#draw
    const favourite = isOver ? this.#favourite : null
    const favoured = members.find(member => favourite !== null && keysOf(member).includes(favourite.publicKey))
    const named = members
      .map(member => this.#candidateOf(member))
      .filter(candidate => candidate.tickets > 0 || candidate.blocks > 0 || candidate.publicKey === favoured?.publicKey)
    const isFavoured = ({ publicKey }: Candidate): number => Number(publicKey === favoured?.publicKey)
    named.sort((a, b) => isFavoured(b) - isFavoured(a) || b.tickets - a.tickets || b.blocks - a.blocks)
    const memberKeys = new Set(members.flatMap(keysOf))
    const outsiders = new Set([...held.keys(), ...this.#wins.keys()].filter(key => !memberKeys.has(key)))
    return {
      leaders: named.slice(0, MAX_LEADERS),
      candidates: named.length + outsiders.size,
      proposers: held.size,
      lenders,
      tickets,
      blocks: this.#blocks,
      lentBlocks: this.#lentBlocks,
      ...(favourite !== null && {
        favourite: {
          name: favoured?.name,
          peakChance: favourite.peakChance,
          blocks: favoured === undefined ? this.#winsOf(favourite.publicKey) : this.blocksOf(favoured),
          example: favourite.example
        }
      })
    }
  }

  #candidateOf(member: NamedMember): Candidate {
    const { publicKey, name, place, face = place } = member
    const tickets = keysOf(member).reduce((sum, key) => sum + (this.#draw.held.get(key) ?? 0), 0)
    return { publicKey, name, face, tickets, blocks: this.blocksOf(member) }
  }
}
