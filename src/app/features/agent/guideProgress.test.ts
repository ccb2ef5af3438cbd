import { describe, expect, it } from 'vitest'
import type { TransactionIntent } from '../../../bridge/api'
import { guideText } from '../../i18n/agentGuide'
import { Guide } from './guideState.svelte'
import { advance, currentStep, INITIAL_PROGRESS, GUIDE_STEPS, trackIntent, parseProgress, skip } from './guideProgress'
import type { GuideFacts } from './guideProgress'
import { fakeStorage } from '../../testing/fakeStorage'

const BLOCK = 'aa'.repeat(32)
const MEME = 'bb'.repeat(32)
const FERN = 'cc'.repeat(32)
const NOTHING: GuideFacts = { agent: null, shownBlock: null, isMemeOnChain: false, alliances: null }
const running = (...attempts: { outcome: 'accepted' | 'lost' | 'open'; hash: string | null }[]): GuideFacts => ({
  ...NOTHING,
  agent: { program: 'own', attempts }
})
const meme: TransactionIntent = {
  kind: 'meme',
  draft: { content: { format: 'text', text: 'hm' }, caption: '', tags: [], references: [], targets: [] },
  attach: false
}
const alliance = (members: string[], change = {}) => ({
  id: 'dd'.repeat(32),
  status: 'offered' as const,
  mine: true,
  signedByMe: true,
  members: members.map(publicKey => ({ publicKey, name: '', signed: true })),
  ...change
})

describe('the first-agent guide', () => {
  it('completes a step of the guide only when the node reports that the step happened', () => {
    expect(advance(INITIAL_PROGRESS, NOTHING)).toBe(INITIAL_PROGRESS)
    expect(
      advance(INITIAL_PROGRESS, { ...NOTHING, agent: { program: 'default', attempts: [] } }),
      'the default program does not count as the user’s agent'
    ).toBe(INITIAL_PROGRESS)
    expect(
      advance(INITIAL_PROGRESS, { ...NOTHING, isMemeOnChain: true, alliances: [alliance([FERN])] }),
      'memes and alliances that the agent makes by itself do not count'
    ).toBe(INITIAL_PROGRESS)
    const started = advance(INITIAL_PROGRESS, running({ outcome: 'lost', hash: 'ee' }, { outcome: 'open', hash: 'ff' }))
    expect(started.passed).toEqual({ start: 'done' })
    expect(currentStep(started)).toBe('block')
    const made = advance(started, running({ outcome: 'accepted', hash: BLOCK }))
    expect(made).toMatchObject({ block: BLOCK, passed: { start: 'done', block: 'done' } })
    expect(advance(made, { ...NOTHING, shownBlock: 'ff' })).toBe(made)
    const seen = advance(made, { ...NOTHING, shownBlock: BLOCK })
    expect(currentStep(seen)).toBe('meme')
  })

  it('completes the "meme" and "ally" steps once the user\'s meme and alliance offer are on the chain', () => {
    const sent = trackIntent(INITIAL_PROGRESS, meme, MEME)
    expect(sent.meme).toBe(MEME)
    expect(advance(sent, NOTHING)).toBe(sent)
    expect(advance(sent, { ...NOTHING, isMemeOnChain: true }).passed.meme).toBe('done')
    const terms = {
      durationBlocks: 9,
      supportVote: true,
      exclusive: false,
      memeBoost: 0,
      rewardShare: 0,
      breakPenalty: 0
    }
    const offered = trackIntent(
      INITIAL_PROGRESS,
      { kind: 'propose-alliance', members: [FERN], purpose: 'defence', label: '', terms },
      null
    )
    expect(
      advance(offered, {
        ...NOTHING,
        alliances: [alliance([MEME]), alliance([FERN], { mine: false }), alliance([FERN], { signedByMe: false })]
      })
    ).toBe(offered)
    expect(advance(offered, { ...NOTHING, alliances: [alliance([BLOCK, FERN])] }).passed.ally).toBe('done')
    expect(
      advance(offered, { ...NOTHING, alliances: [alliance([FERN], { status: 'lapsed' })] }),
      'a declined offer does not count'
    ).toBe(offered)
    const accepted = trackIntent(INITIAL_PROGRESS, { kind: 'accept-alliance', alliance: 'dd'.repeat(32) }, null)
    expect(advance(accepted, { ...NOTHING, alliances: [alliance([FERN])] }).passed.ally).toBe('done')
    expect(trackIntent(INITIAL_PROGRESS, { kind: 'heartbeat' }, null)).toBe(INITIAL_PROGRESS)
  })

  it('marks a skipped step as done if the user completes it later', () => {
    const skipped = skip(skip(INITIAL_PROGRESS, 'start'), 'block')
    expect(currentStep(skipped)).toBe('votes')
    expect(advance(skipped, running({ outcome: 'accepted', hash: BLOCK })).passed).toEqual({
      start: 'done',
      block: 'done'
    })
    expect(currentStep(GUIDE_STEPS.reduce(skip, INITIAL_PROGRESS))).toBeNull()
  })

  it('restores progress after a reload and ignores malformed stored data', () => {
    const storage = fakeStorage()
    const first = new Guide(storage)
    expect(first.update(running({ outcome: 'accepted', hash: BLOCK }))).toEqual(['start', 'block'])
    expect(first.update(running({ outcome: 'accepted', hash: BLOCK })), 'each step is reported only once').toEqual([])
    first.trackIntent({ kind: 'accept-alliance', alliance: MEME }, null)
    expect(new Guide(storage).progress).toEqual(first.progress)
    first.restart()
    expect(new Guide(storage).progress).toEqual(INITIAL_PROGRESS)
    for (const junk of [
      '',
      '[',
      '7',
      'null',
      '{"passed":7}',
      '{"passed":{"start":"yes","meme":1},"block":4,"ally":{"members":[1]}}'
    ]) {
      storage.items.set('quorumble.guide', junk)
      expect(new Guide(storage).progress, junk).toEqual(INITIAL_PROGRESS)
    }
    expect(
      parseProgress({ passed: { start: 'done', x: 'done' }, block: BLOCK, meme: null, ally: { members: [FERN, 7] } })
    ).toEqual({
      passed: { start: 'done' },
      block: BLOCK,
      meme: null,
      ally: { members: [FERN] }
    })
  })

  it('runs the guide without browser storage, and has text for every step', () => {
    const guide = new Guide(null)
    guide.skip('start')
    expect(guide.step).toBe('block')
    for (const step of GUIDE_STEPS) for (const text of Object.values(guideText.steps[step])) expect(text).not.toBe('')
  })
})
