import { describe, expect, it } from 'vitest'
import type { AgentView } from '#shared/views/agents'
import type { ValidatorSlotView, Status } from '#shared/views/status'
import { voteOutlook } from './newcomerProgress.ts'

const SELF = 'ab'.repeat(32)
const me = { publicKey: SELF, status: 'active' } as AgentView
const baseRegistration: ValidatorSlotView = { registeredAt: 12, votesFrom: null, members: 2, membersNeeded: 4 }

describe('voteOutlook (R9)', () => {
  const room = (
    membership: Status['room']['membership'],
    overrides: Partial<ValidatorSlotView> = {},
    validator = false
  ) => ({ validator, registration: { ...baseRegistration, ...overrides }, room: { membership } }) as Status
  const withDeposit = (deposit: string) => ({ ...me, deposit })

  it('names no height that the chain has passed', () => {
    const at = height => voteOutlook({ ...room('open', { votesFrom: 25 }), height }, me).kind
    expect([at(24), at(25), at(40)]).toEqual(['from', 'later', 'later'])
  })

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
