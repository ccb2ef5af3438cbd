/** Pins the draw with backing (R22), and recomputes it from the vectors as docs/internals/protocol.md describes it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { referenceTaggedHash, u32 } from '#scripts/test/referenceHash'
import { backingVectors } from '../../testing/backingVectors.ts'

const FILE = new URL('../../../../vectors/backing.json', import.meta.url)
/** `UPDATE_VECTORS=1` rewrites the file. Do that only for a deliberate protocol change. */
const generated = `${JSON.stringify(backingVectors(), null, 2)}\n`
if (process.env['UPDATE_VECTORS'] === '1') writeFileSync(FILE, generated)
const stored = readFileSync(FILE, 'utf8')
const { agents, proposers, blocks } = JSON.parse(stored) as ReturnType<typeof backingVectors>

const POINTS = { ally: 3, love: 2, like: 1 }
const numberBelow = (count: number, hash: string): number => Number.parseInt(hash.slice(-8), 16) % count

function referenceRanking({ rankSeed, lenders }: (typeof blocks)[number]) {
  const own = proposers.map(proposer => ({
    proposer,
    ticket: referenceTaggedHash('rank', rankSeed, agents[proposer]!),
    lender: null as number | null
  }))
  const first = numberBelow(lenders.length, referenceTaggedHash('lending-turn', rankSeed))
  const inTurn = [...lenders.slice(first), ...lenders.slice(0, first)].slice(0, proposers.length)
  const lent = inTurn.map(({ lender, backs }, place) => {
    const ticket = referenceTaggedHash('lent-ticket', rankSeed, u32(place))
    const points = backs.flatMap(({ proposer, reason }) => Array<number>(POINTS[reason]).fill(proposer))
    return { proposer: points[numberBelow(points.length, ticket)]!, ticket, lender }
  })
  return [...own, ...lent]
    .sort((a, b) => (a.ticket < b.ticket ? -1 : 1))
    .filter(({ proposer }, i, tickets) => tickets.findIndex(other => other.proposer === proposer) === i)
}

it('R22: generates the stored vectors byte for byte', () => expect(stored).toBe(generated))

it('R22: ranks each proposer by the lowest of its own and its lent tickets, and names the lender in the header', () => {
  for (const block of blocks) {
    expect(block.ranking, `height ${block.height}`).toEqual(referenceRanking(block))
    const { lender } = block.ranking[0]!
    expect(block.claim).toBe(lender === null ? '' : agents[lender])
  }
})

it('R22: the vectors cover no lenders, few, more than the proposers, and wins by both kinds of ticket', () => {
  const counts = blocks.map(({ lenders }) => Math.sign(lenders.length) + Number(lenders.length > proposers.length))
  expect(new Set(counts)).toEqual(new Set([0, 1, 2]))
  expect(new Set(blocks.slice(-8).map(({ claim }) => claim === ''))).toEqual(new Set([true, false]))
})
