import { expect, it } from 'vitest'
import type { Objection, StanceView, Sway } from '#shared/social/persuasion'
import { persuasionText } from '../../i18n/social/persuasion.ts'
import { adviceFor, stanceLines } from './turnSummary.ts'

const stance = (judge: string, objection: Objection | null, delayMs = 0, ...swayedBy: Sway[]): StanceView => ({
  judge,
  objection,
  delayMs,
  swayedBy
})
const lines = (stances: StanceView[]) => stanceLines(stances, key => key).map(({ who, why }) => `${who}: ${why}`)

it('says who held back, for how long and why, and credits the meme only with those that it swayed', () =>
  expect(lines([stance('Ash', 'lowTrust', 800), stance('Fern', null, 0, 'meme'), stance('Moth', null)])).toEqual([
    'Ash held back up to 0.8 s: too little trust in the proposer',
    'Fern and Moth liked it: the meme won Fern over'
  ]))

it('fits a large room into three lines', () => {
  const objections = ['fees', 'whim', 'drama', 'mood', null] as const
  const all = objections.flatMap(objection => [0, 1, 2, 3, 4, 5].map(i => stance(`${objection}${i}`, objection, 400)))
  expect(lines(all)).toEqual([
    'fees0, fees1 and 4 more held back up to 0.4 s: the fees are too low',
    'whim0, whim1 and 16 more held back up to 0.4 s: various reasons',
    'null0, null1 and 4 more liked it: '
  ])
})

it('advises on the critic that is closest to approving, and does not suggest an alliance twice', () => {
  const advice = (hasTie: boolean) =>
    adviceFor(
      { stances: [stance('Ash', 'fees', 1200), stance('Fern', 'lowTrust', 400), stance('Moth', null)] } as never,
      key => key,
      () => hasTie
    )
  expect(advice(false)).toMatchObject({ how: 'Offer Fern an alliance.', action: { publicKey: 'Fern' } })
  expect(advice(true)?.how).toBe('Earn trust by liking Fern’s memes.')
})

it('gives an ally its own wait and credits the alliance, however many others object', () => {
  const strangers = [stance('Ash', 'lowTrust', 1600), stance('Elm', 'noMeme', 1200)]
  const ally = stance('Fern', 'lowTrust', 400, 'ally')
  expect(lines([...strangers, ally])).toEqual([
    'Ash held back up to 1.6 s: too little trust in the proposer',
    'Elm held back up to 1.2 s: the block has no meme',
    'Fern held back up to 0.4 s: the alliance shortened the wait'
  ])
  expect(lines([...strangers, { ...ally, objection: 'fees' }, stance('Moth', null)])).toEqual([
    'Ash and Elm held back up to 1.6 s: various reasons',
    'Fern held back up to 0.4 s: the fees are too low; the alliance shortened the wait',
    'Moth liked it: '
  ])
})

it('says that a turn went to a rival only once that is final', () => {
  const block = { height: 8, outcome: 'heldBack' } as const
  expect(persuasionText.outcome(block, 'Ash', 7)).toBe('Ash’s block is ahead of yours for #8')
  expect(persuasionText.outcome(block, 'Ash', 8)).toBe('Your last turn, #8, went to Ash')
})
