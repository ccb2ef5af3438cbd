import { expect, it } from 'vitest'
import type { AllianceRecordView } from '#shared/social/standings'
import type { Status } from '#shared/views/status'
import { effectLines, recordLines, termsSentence } from './allianceSentences.ts'
import { DEFAULT_ALLIANCE_TERMS, suggestedOffer } from './offers.ts'

const ACTIVE = { status: 'active', terms: DEFAULT_ALLIANCE_TERMS } as const
const NOTHING: AllianceRecordView = {
  id: 'aa',
  since: 5,
  rewardsReceived: 0,
  rewardsGiven: 0,
  boostedFame: 0,
  opinions: { since: 7, all: 0, approving: 0, decisive: 0, lastDecisiveAt: null },
  start: null,
  end: null,
  ifBroken: null
}

it('says why an alliance has done nothing, but only while it still could', () => {
  expect(recordLines(ACTIVE, NOTHING, false, String).join(' ')).not.toMatch(/judge|rewards/)
  expect(recordLines(ACTIVE, NOTHING, true, String)[0]).toMatch(/no ally judge.*since block #7/)
  expect(recordLines({ ...ACTIVE, status: 'broken' }, NOTHING, true, String)).toEqual([])
})

it('reports opinions and rewards', () => {
  const opinions = { since: 7, all: 4, approving: 3, decisive: 2, lastDecisiveAt: 31 }
  const lines = recordLines(ACTIVE, { ...NOTHING, opinions, rewardsReceived: 1500, rewardsGiven: 250 }, true, String)
  expect(lines.join(' ')).toMatch(/#7.*3 of 4.*2.*#31.*received 1\.5.*gave 0\.25/)
})

it('lists a cost with its sign, and leaves out a reputation that stays', () => {
  const effect = {
    height: 9,
    influence: { before: 315, after: 200 },
    reputation: { before: 500, after: 500 },
    trust: []
  }
  expect(effectLines(effect, String)).toEqual(['Your influence: −115, from 315 to 200'])
})

it.each([
  ['midnight', false],
  ['chaos', true]
])('offers and mentions support for blocks in %s: %s', (family, isJudged) => {
  const families = [{ name: 'chaos', modes: ['rotation'], parameters: { tasteSlots: 7 } }]
  const status = { family, room: { blockIntervalMs: 2000, families } } as unknown as Status
  expect(suggestedOffer({ social: null, status }, 'aa').terms.supportVote).toBe(isJudged)
  expect(termsSentence(DEFAULT_ALLIANCE_TERMS, status).includes('blocks higher')).toBe(isJudged)
})
