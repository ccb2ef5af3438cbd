/** The rules of level 2. */
import { expect, it } from 'vitest'
import { IDLE_ENTRANT } from '#shared/contest/contest'
import { Match, playSeed } from './match.ts'

type Player = (turn: number, tools: { keyOf(name: string): string; offerFrom(name: string): string }) => object

/** Each player is a function that returns its social decision. */
function fieldOf(players: Record<string, Player>) {
  const entrants = Object.keys(players).map(name => ({ kind: 'file', name, program: { toml: '', script: name } }))
  async function run(name, { match, social }) {
    const keyOf = wanted => match.entries.find(entry => entry.name === wanted).key
    const offerFrom = suitor =>
      social.alliances.find(each => each.state === 'offered-to-me' && each.with[0] === keyOf(suitor)).id
    const json = JSON.stringify({ social: players[name](match.turn, { keyOf, offerFrom }) })
    return { result: { ok: true, json }, fuelMilli: 10 * match.turn }
  }
  return { entrants, sandbox: { run } }
}

function play(players: Record<string, Player>, turns: number, more = {}) {
  const { entrants, sandbox } = fieldOf(players)
  return playSeed({ entrants, seed: 5, blocks: 8 * turns, level: 2, records: true, ...more }, sandbox)
}

const at = (square: number[]) => ({ meme: { square } })
const columnOf = ({ replay }, field: string, entrant: number) => replay.turns.map(turn => turn.entries[entrant][field])

it('moves a meme like a chess king, and leaves one that is not moved', async () => {
  const moves = [{}, at([5, 5]), at([31, 6]), {}, at([0, 0]), { meme: { square: [9, 9], tags: ['x'.repeat(99)] } }]
  const result = await play({ a: turn => moves[turn - 1], b: () => at([20, 20]) }, moves.length)
  expect(columnOf(result, 'meme', 0).map(meme => meme?.square.join())).toEqual([
    undefined,
    '5,5',
    '6,6',
    '6,6',
    '5,5',
    '5,5'
  ])
  expect(result.entries[0]).toMatchObject({ memes: 5, failedTurns: 1, peakFuel: 60 })
  expect(result.replay.fuel[0]).toEqual([10, 20, 30, 40, 50, 60])
})

it('lets an ally lend half as many tickets as its listeners lend it', async () => {
  const result = await play(
    {
      a: (_, { keyOf }) => ({ ...at([8, 8]), offer: keyOf('b') }),
      b: (_, { keyOf }) => ({ ...at([24, 24]), offer: keyOf('a') }),
      c: () => at([16, 16])
    },
    6,
    { follow: 2 }
  )
  for (const [index, { entries, listeners }] of result.replay.turns.entries()) {
    const own = entries.map((_, entrant) =>
      listeners.reduce((sum, { love, like }) => sum + (2 * (love === entrant) + (like === entrant)) / 3, 0)
    )
    const lent = entries.map(({ ally }) => (own[ally] ?? 0) / 2)
    const total = listeners.length + lent[0] + lent[1]
    for (const [entrant, move] of entries.entries()) {
      expect(move.lent).toBeCloseTo(lent[entrant])
      expect(move.chance).toBeCloseTo(0.5 + (1.5 * (own[entrant] + lent[entrant])) / total)
    }
    const seen = result.calls[index + 1]?.view.match.entries.find(({ name }) => name === 'a')
    expect(seen?.lends ?? own[0] / 2).toBeCloseTo(own[0] / 2)
  }
  expect(columnOf(result, 'ally', 0)).toEqual([null, 1, 1, 1, 1, 1])
})

it('lets an entry trade its ally for a suitor, and never go back', async () => {
  const result = await play(
    {
      a: (turn, { keyOf }) => ({ offer: keyOf(turn === 4 ? 'c' : 'b') }),
      b: (_, { keyOf }) => ({ offer: keyOf('a') }),
      c: (turn, { keyOf }) => (turn === 3 ? { offer: keyOf('a') } : {})
    },
    7,
    { follow: 1 }
  )
  expect(columnOf(result, 'ally', 0)).toEqual([null, 1, 1, 2, 2, 2, 2])
  expect(columnOf(result, 'ally', 1)).toEqual([null, 0, 0, null, null, null, null])
  expect(columnOf(result, 'offer', 1)).toEqual([0, null, null, null, null, null, null])
  const { match, me } = result.calls.at(-1).view
  expect(match.entries.find(({ key }) => key === me.key).formerAllies).toEqual([
    match.entries.find(({ name }) => name === 'a').key
  ])
})

it.each(['b', 'c'])('gives an entry the first suitor that it accepts, here %s', async first => {
  const court = (_, { keyOf }) => ({ offer: keyOf('a') })
  const answers = offerFrom => [first, 'b', 'c'].map(name => ({ alliance: offerFrom(name), accept: true }))
  const result = await play(
    { a: (turn, { offerFrom }) => (turn === 2 ? { answers: answers(offerFrom) } : {}), b: court, c: court },
    2
  )
  expect(columnOf(result, 'ally', 0)).toEqual([null, first === 'b' ? 1 : 2])
})

it('keeps a person’s ally while they court another', async () => {
  const { entrants, sandbox } = fieldOf({ keen: (_, { keyOf }) => ({ offer: keyOf('You') }), cold: () => ({}) })
  const person = { ...IDLE_ENTRANT, kind: 'hand', name: 'You' }
  const match = new Match({ entrants: [...entrants, person], seed: 1, blocks: 40, level: 2 }, sandbox)
  const allies = []
  for (const ally of [0, 0, 1, 1, null]) allies.push((await match.playTurn({ square: [1, 1], ally })).entries[2].ally)
  expect(allies).toEqual([null, 0, 0, 0, null])
})
