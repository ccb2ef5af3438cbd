/**
 * Measures the shares that backing (R22) gives honest members and attackers. Each attack is shown to
 * succeed against a flawed draw, or to gain something. Keys and the VRF are fixed, so every run gives the same shares.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import type { BuiltBlock } from '#core/chain/execute'
import { compareBytes } from '#core/encoding/bytes'
import { settledAgents, ticketOf } from '#core/families/common'
import { lendersOf } from '#core/families/midnight/backing'
import { chancesOf } from '#core/families/midnight/chances'
import { ENDORSEMENT_BLOCKS, MAX_ENDORSEMENTS, MAX_REACTIONS } from '#core/limits'
import { endorsementsOf } from '#core/state/endorsements'
import { REACTION_DISLIKE, REACTION_LIKE, REACTION_LOVE } from '#core/state/memes'
import { BackingChecks } from '../checkers/backingChecks.ts'
import { BACKING_MUTANTS } from '../checkers/backingMutants.ts'
import { LendingChain } from '../testing/lendingChain.ts'
import type { Move } from '../testing/lendingChain.ts'

const PROPOSERS = 4
const ATTACKER = 0
const HONEST_AUTHOR = 1
/** One proposer of four holds its own ticket and all four lent ones. */
const BOUND = 5 / 8
/** An author renews its endorsements this often, well before they expire. */
const RENEWAL_BLOCKS = ENDORSEMENT_BLOCKS / 2

const range = (first: number, count: number): number[] => Array.from({ length: count }, (_, i) => first + i)
const all = (members: readonly number[], reaction: number) => members.map(member => [member, reaction] as const)
const shareOf = (member: number, winners: readonly number[]): number =>
  winners.filter(winner => winner === member).length / winners.length
/** Four standard deviations of a measured share, which chance exceeds once in 16,000 measurements. */
const marginOf = (chance: number, blocks: number): number => 4 * Math.sqrt((chance * (1 - chance)) / blocks)
const isRenewalDue = ({ state }: LendingChain): boolean => state.height % RENEWAL_BLOCKS === 0

interface Game {
  lightMembers: number
  /** Returns the function that builds each block. */
  players(chain: LendingChain): () => BuiltBlock
}

/** Without a mutant, the simulator's checker sees every draw. */
function play({ lightMembers, players }: Game, blocks: number, mutantName?: string) {
  const mutant = BACKING_MUTANTS.find(({ name }) => name === mutantName)
  const chain = new LendingChain({ proposers: PROPOSERS, lightMembers, mutant })
  const checks = new BackingChecks(chain.rules)
  const nextBlock = players(chain)
  const winners = range(0, blocks).map(() => {
    const block = nextBlock()
    if (mutant === undefined) checks.check(chain.state, block, block.state)
    chain.append(block)
    return chain.winnerAfter()
  })
  return { chain, winners, share: shareOf(ATTACKER, winners) }
}

function expectBounded(game: Game, blocks: number): ReturnType<typeof play> {
  const result = play(game, blocks)
  expect(result.share).toBeLessThan(BOUND + marginOf(BOUND, blocks))
  return result
}

describe('R22: honest members', () => {
  it('give an author that four phones love five eighths of 10,000 blocks, and far more or fewer of any 150', () => {
    const phones = all(range(PROPOSERS, 4), REACTION_LOVE)
    const players = (chain: LendingChain) => () => chain.variant(isRenewalDue(chain) ? chain.meme(0, phones) : [])
    const { winners, share } = play({ lightMembers: 4, players }, 10_000)
    expect(Math.abs(share - BOUND)).toBeLessThan(marginOf(BOUND, winners.length))
    const stretches = range(0, winners.length - 150).map(from => shareOf(0, winners.slice(from, from + 150)))
    expect(Math.max(...stretches) - Math.min(...stretches)).toBeGreaterThan(0.15)
  })

  it.each([
    ['fewer lenders than proposers', 2],
    ['lenders that take turns', 9]
  ])('win the shares that `chancesOf` predicts, with %s', (_, phones) => {
    const [ally, ...fans] = range(PROPOSERS, phones) as [number, ...number[]]
    const players = (chain: LendingChain) => () =>
      chain.variant([
        ...(chain.state.height === 0 ? chain.alliance(ally, [0]) : []),
        ...(isRenewalDue(chain) ? chain.meme(1, [[ally, REACTION_LIKE], ...all(fans, REACTION_LOVE)]) : []),
        ...(isRenewalDue(chain) ? chain.meme(2, all(fans, REACTION_LIKE)) : [])
      ])
    const { chain, winners } = play({ lightMembers: phones, players }, 6000)
    const proposers = settledAgents(chain.state, chain.rules.genesis.heartbeatTtl)
    const lenders = lendersOf(chain.state, proposers)
    expect(lenders).toHaveLength(phones)
    for (const [index, chance] of chancesOf(PROPOSERS, lenders).ofProposers.entries()) {
      const share = shareOf(chain.numberOf(proposers[index]!.publicKey), winners)
      expect(Math.abs(share - chance)).toBeLessThan(marginOf(chance, winners.length))
    }
  })
})

describe('R22: one proposer of four stays within five eighths of the blocks', () => {
  it('if it chooses, for each known seed, the four of 200 keys with the lowest hashes', () => {
    const keys = range(PROPOSERS, 200)
    const players = (chain: LendingChain) => {
      let lending: number[] = []
      return () => {
        const hashes = new Map(keys.map(key => [key, ticketOf(chain.state.chain.seed, chain.keys[key]!)]))
        const chosen = keys.toSorted((a, b) => compareBytes(hashes.get(a)!, hashes.get(b)!)).slice(0, PROPOSERS)
        const dropped = lending.filter(key => !chosen.includes(key))
        lending = chosen
        return chain.variant(chain.meme(ATTACKER, [...all(dropped, REACTION_DISLIKE), ...all(chosen, REACTION_LOVE)]))
      }
    }
    const game = { lightMembers: keys.length, players }
    expectBounded(game, 1500)
    expect(play(game, 200, 'ticket-from-key').share).toBeGreaterThan(0.9)
  })

  it('if it tries variants of each block until one of its keys has the turn of the lowest ticket', () => {
    const fans = range(PROPOSERS, 4)
    const keys = range(PROPOSERS + fans.length, 6)
    const players = (chain: LendingChain) => () => {
      const honest = isRenewalDue(chain) ? chain.meme(HONEST_AUTHOR, all(fans, REACTION_LOVE)) : []
      const withLenders = (count: number): BuiltBlock => {
        const reactions = [...all(keys.slice(0, count), REACTION_LOVE), ...all(keys.slice(count), REACTION_DISLIKE)]
        return chain.variant([...honest, ...chain.meme(ATTACKER, reactions)])
      }
      for (let count = keys.length; count > 1; count--) {
        const variant = withLenders(count)
        if (chain.winnerAfter(variant.state) === ATTACKER) return variant
      }
      return withLenders(1)
    }
    const game = { lightMembers: fans.length + keys.length, players }
    const { share } = expectBounded(game, 1000)
    const withoutVariants = (1 + (PROPOSERS * keys.length) / game.lightMembers) / (2 * PROPOSERS)
    expect(share, 'trying variants does gain something').toBeGreaterThan(withoutVariants + marginOf(0.5, 1000))
  })

  it('if it floods the chain with memes and fills the table of endorsements', () => {
    const fan = PROPOSERS
    const keys = range(fan + 1, MAX_ENDORSEMENTS + 10)
    const batches = Math.ceil(keys.length / MAX_REACTIONS)
    const players = (chain: LendingChain) => () => {
      const batch = chain.state.height % RENEWAL_BLOCKS
      const lovers = batch < batches ? keys.slice(batch * MAX_REACTIONS, (batch + 1) * MAX_REACTIONS) : []
      return chain.variant([
        ...(isRenewalDue(chain) ? chain.meme(HONEST_AUTHOR, [[fan, REACTION_LOVE]]) : []),
        ...chain.meme(ATTACKER, all(lovers, REACTION_LOVE)),
        ...range(0, 4).flatMap(() => chain.meme(ATTACKER))
      ])
    }
    const game = { lightMembers: 1 + keys.length, players }
    const { chain } = expectBounded(game, 600)
    const table = endorsementsOf(chain.state)
    expect(table).toHaveLength(MAX_ENDORSEMENTS)
    expect(table.map(({ lender }) => lender)).toContain(chain.state.positionOf(chain.keys[fan]!))
    expect(play(game, 100, 'every-key-lends').share).toBeGreaterThan(0.9)
  })

  it('if it has keys that lend, and leaves all honest reactions out of its blocks', () => {
    const keys = range(PROPOSERS, 4)
    const fans = range(PROPOSERS + keys.length, 4)
    const players = (chain: LendingChain) => {
      let waiting: Move[] = []
      return () => {
        const own = isRenewalDue(chain) ? chain.meme(ATTACKER, all(keys, REACTION_LOVE)) : []
        // The fans return after their love has expired, so the attacker has every lent ticket until one is included.
        if (chain.state.height % (2 * ENDORSEMENT_BLOCKS) === 1)
          waiting = chain.meme(HONEST_AUTHOR, all(fans, REACTION_LOVE))
        return chain.variant([...own, ...(chain.winnerAfter() === ATTACKER ? [] : waiting.splice(0))])
      }
    }
    const game = { lightMembers: keys.length + fans.length, players }
    const { winners } = expectBounded(game, 3600)
    expect(shareOf(HONEST_AUTHOR, winners), 'the fans get through').toBeGreaterThan(1 / 8 + marginOf(1 / 8, 3600))
    expect(play(game, 360, 'no-own-ticket').share).toBe(1)
  })
})
