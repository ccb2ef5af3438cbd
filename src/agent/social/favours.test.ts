import { describe, expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '../config/config.ts'
import type { SeenBacking } from '../script/backing.ts'
import { SocialCycle } from './cycle.ts'
import { chooseFavour, FAVOUR_PATIENCE_BLOCKS } from './favours.ts'
import { backing, moment, random, seenMeme } from './testing/moments.ts'
import type { SeenMeme } from './view.ts'

const NOW = 100
/** The memes a, b and c are by the agents 1, 2 and 3. */
const MEMES = ['a', 'b', 'c'].map((id, i) => seenMeme(id, String(i + 1), { height: NOW }))

function favourIn(draw: SeenBacking, memes: readonly SeenMeme[] = MEMES): string | null {
  const favour = chooseFavour(moment(NOW, { memes }), draw)
  return favour && `${favour.reaction} ${favour.meme[0]}`
}

describe('an agent that returns favours', () => {
  it('loves the meme of its most generous backer', () => {
    expect(favourIn(backing({ 1: '03', 2: '0' }))).toBe('love b')
  })

  it('waits until its last reaction is in a block', () => {
    expect(favourIn({ ...backing({ 2: '0' }), isReacting: true })).toBeNull()
  })

  it('displaces its oldest endorsement only for a backer that gives more', () => {
    expect(favourIn(backing({ 1: '02', 2: '0', 3: '0' }, ['1', 95], ['2', 96]))).toBe('love c')
    expect(favourIn(backing({ 1: '0', 2: '0', 3: '0' }, ['1', 95], ['2', 96]))).toBeNull()
  })

  it('renews an endorsement before it expires', () => {
    expect(favourIn(backing({ 1: '0' }, ['1', 50]))).toBe('love a')
  })

  it('makes one first move, waits for the answer, and then takes its ticket back', () => {
    expect(favourIn(backing({}))).toBe('like a')
    expect(favourIn(backing({}, ['1', NOW - FAVOUR_PATIENCE_BLOCKS + 1]))).toBeNull()
    expect(favourIn(backing({}, ['1', NOW - FAVOUR_PATIENCE_BLOCKS]))).toBe('dislike a')
  })

  it('makes no first move towards an author that it has tried, that only takes, or that cannot propose', () => {
    const memes = [
      ...MEMES.slice(0, 2),
      seenMeme('d', '1', { height: NOW, answered: true }),
      seenMeme('e', '2', { height: NOW - 10 }),
      seenMeme('f', '9', { height: NOW })
    ]
    expect(favourIn(backing({}), memes)).toBeNull()
    expect(favourIn(backing({ 2: '3' }), memes)).toBe('like b')
  })

  it('is what a configuration runs with backing, and its meme does not wait for its own block', () => {
    const seen = moment(NOW, { memes: MEMES, backing: backing({ 3: '0' }) })
    expect(new SocialCycle().step(DEFAULT_CONFIG, seen, random, () => 900)).toMatchObject([
      { kind: 'meme', attach: false },
      { kind: 'react', meme: MEMES[2]!.id, reaction: 'love' }
    ])
  })
})
