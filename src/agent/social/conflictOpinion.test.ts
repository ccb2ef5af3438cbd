import { describe, expect, it } from 'vitest'
import type { SeenConflict } from '#shared/social/conflicts'
import { CAST } from '#shared/social/bots'
import { personalityOf } from '#core/opinions/personalities'
import { DEFAULT_CONFIG } from '../config/config.ts'
import { opinionIntents, opinionOn } from './conflictOpinion.ts'
import { SocialCycle } from './cycle.ts'
import { moment, otherAgent, random } from './testing/moments.ts'

const lie = (id: string, mayJudge = true): SeenConflict => ({
  id,
  kind: 'inconsistent',
  subject: '1'.repeat(64),
  first: 'claimed',
  second: 'actual',
  older: null,
  closesAt: 20,
  mayJudge
})
const opinionsOfBots = (trust: number, kind: SeenConflict['kind']) =>
  CAST.map(({ personality }) => opinionOn(personality, trust, { kind, older: null }))

describe('an opinion on a conflict', () => {
  it('upholds the proof of a lie, unless trust outweighs reason', () => {
    expect(opinionsOfBots(0, 'inconsistent')).toEqual(['keepSecond', 'keepSecond', 'keepSecond'])
    expect(opinionsOfBots(600, 'inconsistent')).toEqual(['keepSecond', 'void', 'keepSecond'])
    expect(opinionsOfBots(900, 'inconsistent')).toEqual(['void', 'void', 'keepSecond'])
    expect(opinionOn(personalityOf('rational'), 1000, lie('a'))).toBe('keepSecond')
  })

  it('gives a reused nonce the benefit of the doubt, unless the voter is strict or distrustful', () => {
    expect(opinionsOfBots(0, 'divergent')).toEqual(['void', 'void', 'keepFirst'])
    expect(opinionsOfBots(-1, 'divergent')).toEqual(['keepFirst', 'keepFirst', 'keepFirst'])
  })

  it('keeps the older of two alliances, unless the voter enjoys chaos', () => {
    const choices = (type: 'lawful' | 'chaotic') =>
      (['first', 'second'] as const).map(older => opinionOn(personalityOf(type), 900, { kind: 'clash', older }))
    expect(choices('lawful')).toEqual(['keepFirst', 'keepSecond'])
    expect(choices('chaotic')).toEqual(['keepSecond', 'keepFirst'])
  })

  it('is given on the two oldest conflicts that await it, with the trust in the accused', () => {
    const conflicts = [lie('a', false), lie('b'), lie('c'), lie('d')]
    expect(opinionIntents(moment(10, { conflicts, agents: [otherAgent('1', 'lawful', { trusted: 1000 })] }))).toEqual(
      ['b', 'c'].map(conflict => ({ kind: 'judge', conflict, choice: 'void' }))
    )
  })

  it('is not given by a hermit', () => {
    const judges = (relationshipStrategy: 'hermit' | 'loyal') =>
      new SocialCycle()
        .step(
          { ...DEFAULT_CONFIG, social: { ...DEFAULT_CONFIG.social, relationshipStrategy } },
          moment(10, { conflicts: [lie('a')] }),
          random,
          () => null
        )
        .some(({ kind }) => kind === 'judge')
    expect([judges('hermit'), judges('loyal')]).toEqual([false, true])
  })
})
