/** Sends a match's moves to a real chain, and compares what the two make of them. */
import { expect, it } from 'vitest'
import { termsFor } from '#agent/allies'
import { draftOf } from '#agent/script/scriptMeme'
import { answerIntent, offerIntent } from '#agent/script/socialIntents'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { personalityOf } from '#core/opinions/personalities'
import { memeId } from '#core/state/memes'
import { payloadOf } from '#core/transactions/dispatcher'
import { acceptableTerms } from '#node/social/offerRule'
import { scaledTimeout } from '#scripts/test/timeouts'
import { Random } from '../engine/random.ts'
import { Match } from './match.ts'
import { RealChain } from './testing/realChain.ts'

/** Stands in for the sandbox. Each entry places a meme with this probability, and courts, accepts and leaves at random. */
function randomPlayers(placing: (turn: number) => number) {
  const random = new Random(7)
  const isDrawn = (probability: number) => random.below(1000) < 1000 * probability
  const decide = ({ match, social }) => ({
    meme: isDrawn(placing(match.turn)) ? { square: [random.below(32), random.below(32)] } : null,
    answers: social.alliances.slice(0, 4).map(({ id }) => ({ alliance: id, accept: isDrawn(0.7) })),
    offer: random.pick(match.entries).key
  })
  return {
    run: async (_, view) => ({ result: { ok: true, json: JSON.stringify({ social: decide(view) }) }, fuelMilli: 0 })
  }
}

async function play(job, placing, beacon?) {
  const match = new Match(job, randomPlayers(placing), beacon)
  while (!match.isOver) await match.playTurn()
  return match
}

/** Returns the turns as the chain has them, by entrant. */
function replayOn(chain: RealChain, { job, seatOf, turns }: Match) {
  const { config } = chain.state
  const terms = acceptableTerms(termsFor(personalityOf('neutral'), config.blockIntervalMs), 0, config)
  const byEntrant = values => seatOf.map(seat => values[seat])
  const sums = seatOf.map(() => 0)
  let blocks = 0
  return turns.map(({ entries, listeners, proposers }) => {
    const { state } = chain
    const memeIds = entries.map(({ meme }, entrant) => {
      if (meme === null) return null
      const draft = draftOf({ ...meme, tags: [], references: [], targets: [] }, `e${entrant}`, state.height + 1)
      const payload = payloadOf(chain.submit(seatOf[entrant], { kind: 'meme', draft, attach: false }).value, 'meme')
      return toHex(memeId(payload.format, payload.recipe))
    })
    for (const [entrant, { ally, offer }] of entries.entries()) {
      const seat = seatOf[entrant]
      for (const id of state.agentAt(seat).alliances) {
        const { members, proposer } = state.alliance(id).offer
        if (state.positionOf(proposer) !== seat) continue
        const other = members.map(member => state.positionOf(member)).find(position => position !== seat)
        const isSigned = state.agentAt(other).alliances.some(each => toHex(each) === toHex(id))
        if (seatOf[ally] !== other || isSecondOffer(state, seat, other, isSigned))
          chain.submit(seat, answerIntent(toHex(id), false))
        else if (!isSigned) chain.submit(other, answerIntent(toHex(id), true))
      }
      if (offer !== null) chain.submit(seat, offerIntent(cachedHex(chain.keyAt(seatOf[offer])), terms))
    }
    const drawn = proposers.map((_, block) => {
      if (block === 1)
        for (const [index, listener] of listeners.entries())
          for (const reaction of ['love', 'like'].filter(name => listener[name] !== null))
            chain.submit(job.entrants.length + index, { kind: 'react', meme: memeIds[listener[reaction]], reaction })
      for (const [entrant, chance] of byEntrant(chain.chances()).entries()) sums[entrant] += chance
      blocks++
      return seatOf.indexOf(chain.addBlock())
    })
    return { chances: byEntrant(chain.chances()), scores: sums.map(sum => sum / blocks), proposers: drawn }
  })
}

/** If two entries have asked each other, one offer makes their alliance. */
const isSecondOffer = (state, seat: number, other: number, isSigned: boolean): boolean =>
  !isSigned &&
  other < seat &&
  state
    .agentAt(other)
    .alliances.some(id => state.alliance(id).offer.members.some(member => state.positionOf(member) === seat))

it.for([
  { name: 'a small field', entries: 4, blocks: 43, placing: () => 1 },
  { name: 'silence, until the endorsements expire', entries: 3, blocks: 130, placing: turn => Number(turn < 3) },
  { name: 'so few memes that they take no more reactions', entries: 30, blocks: 97, placing: () => 0.1 },
  { name: 'a full field', entries: 100, blocks: 24, placing: () => 1 }
])(
  'gives the chances, scores and proposers of real blocks: $name',
  { tags: 'slow', timeout: scaledTimeout(120_000) },
  async ({ blocks, entries, placing }) => {
    const names = Array.from({ length: entries }, (_, index) => `e${index}`)
    const entrants = names.map(name => ({ kind: 'file', name, program: { toml: '', script: '' } }))
    const job = { entrants, seed: entries, blocks }
    const first = await play(job, placing)
    const chain = new RealChain(names, first.turns[0].listeners.length, job.seed)
    const expected = replayOn(chain, first)

    const { turns } = await play(job, placing, height => chain.beacons[height])
    expect(turns.some(turn => turn.entries.some(({ ally }) => ally !== null))).toBe(true)
    const actual = turns.map(({ entries: moves, proposers }) => ({
      chances: moves.map(({ chance }) => chance),
      scores: moves.map(({ score }) => score),
      proposers
    }))
    expect(actual).toEqual(expected)
  }
)
