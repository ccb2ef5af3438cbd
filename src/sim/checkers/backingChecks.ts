/**
 * Checks the bounds of backing (R22) in every draw of the reference chain. It takes the reactions from
 * the blocks, and uses neither the code of the draw nor the state's table of endorsements.
 */
import type { ChainRules } from '#core/chain/execute'
import { taggedHash } from '#core/crypto/hash'
import { cachedHex, compareBytes, equalBytes, toHex, u32le } from '#core/encoding/bytes'
import { decodeTrusted } from '#core/encoding/codec'
import { ticketOf } from '#core/families/common'
import { isBacked } from '#core/families/midnight/rules'
import { ENDORSEMENT_BLOCKS } from '#core/limits'
import { ReactPayload } from '#core/schema'
import type { Block } from '#core/schema'
import { memeAt, memePosition, REACTION_LIKE, REACTION_LOVE } from '#core/state/memes'
import { activeAlliances } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { TX_REACT } from '#core/transactions/dispatcher'
import { MAX_REFERENCE_STATES } from './referenceChain.ts'
import { Violation } from './violation.ts'

const pairOf = (lender: Uint8Array, author: Uint8Array): string => cachedHex(lender) + cachedHex(author)

export class BackingChecks {
  readonly rules: ChainRules
  /** For each height, the lenders and authors of its loves and likes. */
  readonly #endorsed = new Map<number, Set<string>>()
  /** The number of final blocks that a lent ticket has won. */
  lentBlocks = 0

  constructor(rules: ChainRules) {
    this.rules = rules
  }

  /** @throws Violation (R22) */
  check(parent: WorldState, { header, transactions }: Omit<Block, 'signature'>, state: WorldState): void {
    if (!parent.features.backing) return
    if (isBacked(parent.config)) {
      this.#checkDraw(parent)
      if (header.claim.length > 0) this.lentBlocks++
    }
    const endorsed = new Set<string>()
    for (const { sender, payload } of transactions.filter(({ kind }) => kind === TX_REACT)) {
      const { meme, reaction } = decodeTrusted(ReactPayload, payload)
      const author = authorOf(parent, meme) ?? authorOf(state, meme)
      if (author !== null && (reaction === REACTION_LOVE || reaction === REACTION_LIKE))
        endorsed.add(pairOf(sender, author))
    }
    this.#endorsed.set(header.height, endorsed)
    this.#endorsed.delete(header.height - MAX_REFERENCE_STATES)
  }

  /**
   * The seed alone fixes one ticket for each proposer and as many that can be lent. If the draw holds no
   * others, nothing that a block contains can take the lowest of them all from a proposer that owns it.
   */
  #checkDraw(parent: WorldState): void {
    const violation = (detail: string) => new Violation('R22', `height ${parent.height + 1}: ${detail}`)
    const seed = parent.chain.previousSeed
    const ranking = this.rules.familyOf(parent).ranking(parent)
    const lendable = new Set(ranking.map((_, place) => toHex(taggedHash('lent-ticket', seed, u32le(place)))))
    const lenders = new Set<string>()
    for (const [rank, { publicKey, ticket, lender }] of ranking.entries()) {
      if (rank > 0 && compareBytes(ticket, ranking[rank - 1]!.ticket) < 0)
        throw violation(`rank ${rank} has a lower ticket than the rank before it`)
      const comparedWithOwn = compareBytes(ticket, ticketOf(seed, publicKey))
      if (lender === undefined ? comparedWithOwn !== 0 : comparedWithOwn > 0)
        throw violation(`rank ${rank} has lost its own ticket`)
      if (lender === undefined) continue
      if (!lendable.delete(toHex(ticket))) throw violation(`rank ${rank} has a ticket that the seed does not provide`)
      if (lenders.has(cachedHex(lender))) throw violation(`the lender of rank ${rank} lends two tickets`)
      lenders.add(cachedHex(lender))
      if (!this.#hasConsented(parent, lender, publicKey))
        throw violation(`rank ${rank} has the ticket of a member that has neither allied with it nor endorsed it`)
    }
  }

  #hasConsented(parent: WorldState, lender: Uint8Array, proposer: Uint8Array): boolean {
    const allies = activeAlliances(parent, parent.agent(lender)!).flatMap(({ offer }) => offer.members)
    if (allies.some(ally => equalBytes(ally, proposer))) return true
    const recentHeights = Array.from({ length: ENDORSEMENT_BLOCKS }, (_, age) => parent.height - age)
    return recentHeights.some(height => this.#endorsed.get(height)?.has(pairOf(lender, proposer)))
  }
}

function authorOf(state: WorldState, meme: Uint8Array): Uint8Array | null {
  const position = memePosition(state, meme)
  return position === null ? null : memeAt(state, position).creator
}
