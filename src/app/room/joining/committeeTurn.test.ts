import { describe, expect, it } from 'vitest'
import type { CommitteeTurnView } from '#shared/views/status'
import { describeTurn } from './committeeTurn.ts'

const describeAt = (turn: CommitteeTurnView | null, blockIntervalMs = 2000, stalledSince: number | null = null) =>
  describeTurn({
    committee: { seats: 32, members: 300, rotationBlocks: 4, turn },
    finalHeight: 100,
    stalledSince,
    validator: turn?.stage === 'voting',
    room: { blockIntervalMs, membership: 'stake' }
  })

describe('describeTurn (R20)', () => {
  it('gives the wait for a seat in minutes, at the pace of the room', () => {
    expect(describeAt({ stage: 'queued', height: 460, awakeFrom: 423 })).toEqual({
      isSeated: false,
      label: 'Your turn in 12\u00A0min',
      sentence: 'Your turn on the committee comes in about 12 minutes.',
      advice: 'To get your seat, have this page open again in about 10 minutes.'
    })
    expect(describeAt({ stage: 'queued', height: 460 }, 60_000)?.label).toBe('Your turn in 6\u00A0h')
    expect(describeAt({ stage: 'elected', height: 105 })?.label).toBe('Your turn is soon')
    expect(describeAt({ stage: 'elected', height: 105 }, 60_000)?.sentence).toContain('about 5 minutes')
  })

  it('says how long a seat lasts, unless nobody can take it', () => {
    expect(describeAt({ stage: 'voting', height: 130 })).toMatchObject({
      isSeated: true,
      sentence: 'You have a seat on the committee for about 1 minute.'
    })
    expect(describeAt({ stage: 'voting', height: null })?.sentence).toBe('You have a seat on the committee.')
  })

  it('promises no time for a turn that is not drawn yet, or that needs more weight', () => {
    expect(describeAt({ stage: 'next-lap', height: 400 })?.label).toBe('You wait for a seat')
    expect(describeAt({ stage: 'outweighed', height: null })?.sentence).toContain('largest deposits')
  })

  it('says from when the device must be awake, as the node reports it', () => {
    expect(describeAt({ stage: 'queued', height: 460, awakeFrom: 445 })?.advice).toContain('in about 11 minutes')
    expect(describeAt({ stage: 'queued', height: 140, awakeFrom: 125 })).toMatchObject({
      advice: expect.stringMatching(/^Keep this page open/),
      isNear: true
    })
  })

  it('warns a member that is elected, however slow the room', () =>
    expect(describeAt({ stage: 'elected', height: 105 }, 60_000)?.isNear).toBe(true))

  it.each(['voting', 'elected', 'queued', 'next-lap'] as const)(
    'gives no time at the stage %s while blocks have stopped',
    stage => {
      for (const height of [105, 460])
        expect(JSON.stringify(describeAt({ stage, height }, 2000, 1))).not.toMatch(/min|soon/)
    }
  )

  it('has nothing to say to a node that is not a member', () => expect(describeAt(null)).toBeNull())
})
