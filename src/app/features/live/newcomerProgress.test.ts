import { describe, expect, it } from 'vitest'
import type { AgentView } from '../../../bridge/views/agents'
import type { ChainView } from '../../../bridge/views/chain'
import type { EventView } from '../../../bridge/views/events'
import type { ValidatorSlotView, Status } from '../../../bridge/views/status'
import { firstSteps, voteOutlook } from './newcomerProgress'

const SELF = 'ab'.repeat(32)
const me = { publicKey: SELF, status: 'active' } as AgentView
const baseRegistration: ValidatorSlotView = { registeredAt: 12, votesFrom: null, members: 2, membersNeeded: 4 }
const status = (height: number, overrides: Partial<ValidatorSlotView> = {}, validator = false) =>
  ({ height, validator, registration: { ...baseRegistration, ...overrides } }) as Status
const chain = (...blocks: { proposer: string; height: number; status: string }[]) =>
  ({ blocks }) as unknown as ChainView
const event = (kind: EventView['kind']) => ({ kind, text: kind }) as EventView

describe('firstSteps', () => {
  it('marks every step of the newcomer checklist as incomplete before the agent is registered', () =>
    expect(firstSteps(status(11, { registeredAt: null }), null, chain(), [])).toMatchObject({
      registeredAt: null,
      proposing: null,
      outcome: null,
      voting: false
    }))

  it('reports the height of the block that this node proposed while that block is undecided', () =>
    expect(firstSteps(status(12), me, chain({ proposer: SELF, height: 13, status: 'proposed' }), [])?.proposing).toBe(
      13
    ))

  it('does not report a decided block or another node’s block as pending', () =>
    expect(
      firstSteps(
        status(13),
        me,
        chain(
          { proposer: SELF, height: 13, status: 'stale' },
          { proposer: 'cd'.repeat(32), height: 14, status: 'proposed' }
        ),
        []
      )?.proposing
    ).toBeNull())

  it('reports whether this node’s latest block won or lost', () =>
    expect(firstSteps(status(14), me, chain(), [event('won'), event('lost'), event('peer')])?.outcome?.kind).toBe(
      'lost'
    ))

  it('reports the height at which a new agent starts voting (R9)', () =>
    expect(firstSteps(status(14, { votesFrom: 25 }), me, chain(), [])).toMatchObject({ votesFrom: 25, voting: false }))

  it('returns no newcomer checklist once the agent has been voting for a while', () => {
    expect(firstSteps(status(49, { votesFrom: 25 }, true), me, chain(), [])?.voting).toBe(true)
    expect(firstSteps(status(50, { votesFrom: 25 }, true), me, chain(), [])).toBeNull()
  })

  it('returns no newcomer checklist for an agent that has left', () =>
    expect(firstSteps(status(14), { ...me, status: 'left' }, chain(), [])).toBeNull())
})

describe('voteOutlook (R9)', () => {
  const room = (
    membership: Status['room']['membership'],
    overrides: Partial<ValidatorSlotView> = {},
    validator = false
  ) => ({ validator, registration: { ...baseRegistration, ...overrides }, room: { membership } }) as Status
  const withDeposit = (deposit: string) => ({ ...me, deposit })

  it('reports that a validator votes, whichever rule assigns the voting weights', () =>
    expect(voteOutlook(room('stake', {}, true), withDeposit('0')).kind).toBe('voting'))

  it('reports that an agent still needs a deposit or disk space to vote, even if its first voting height is known', () => {
    const decided = { votesFrom: 25 }
    expect(voteOutlook(room('stake', decided), withDeposit('0')).kind).toBe('needs-deposit')
    expect(voteOutlook(room('stake', decided), null).kind).toBe('needs-deposit')
    expect(voteOutlook(room('stake', decided), withDeposit('1000'))).toEqual({ kind: 'from', height: 25 })
    expect(voteOutlook(room('space', decided), me).kind).toBe('needs-space')
    expect(voteOutlook(room('open', decided), me)).toEqual({ kind: 'from', height: 25 })
  })

  it('says that the room has too few members only while the member count is below the minimum', () => {
    expect(voteOutlook(room('open'), me)).toEqual({ kind: 'too-few', members: 2, needed: 4 })
    expect(voteOutlook(room('invited', { members: 5 }), null).kind).toBe('later')
  })
})
