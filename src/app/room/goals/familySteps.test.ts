import { describe, expect, it } from 'vitest'
import type { ChainView, RoundView } from '#shared/views/chain'
import type { PeerView } from '#shared/views/network'
import type { Status } from '#shared/views/status'
import { FakeNetwork } from '../../testing/fakeBackend.ts'
import { afterCut, leaderToCut } from './familySteps.ts'
import { goalStep, nextStep, type GoalFacts } from './goals.ts'
import { GOALS } from './step.ts'

const { status: base, agents } = new FakeNetwork(4).slices()
const facts = (status: Partial<Status>, change: Partial<GoalFacts>): GoalFacts => ({
  status: { ...base, validator: true, ...status },
  me: agents[1]!,
  agents,
  names: new Map(),
  company: null,
  progress: null,
  ownTurn: null,
  hasTie: () => false,
  isAlly: () => false,
  win: null,
  isInChaosTestnet: false,
  hasPlayedChaos: false,
  isInClass: false,
  onlyWatches: false,
  ...change
})

describe('the next step under proof of space', () => {
  const SMALL = 8 << 10
  const LARGE = 1 << 20
  const room = { ...base.room, families: [{ name: 'spacetime', modes: [], parameters: { maturity: 32 } }] }
  const mining = (bytes: number, ownRegisteredBytes: number, change: Partial<GoalFacts> = {}) =>
    facts(
      { family: 'spacetime', room },
      { space: { miners: [{ owner: base.publicKey, bytes }], ownRegisteredBytes, proofs: [] }, ...change }
    )

  it('leads to a plot, explains the wait until it counts, and ends with more space', () => {
    expect(nextStep(['join', 'vote'], mining(SMALL, SMALL)).action).toMatchObject({ href: '#/node?open=plots' })
    expect(nextStep(['join', 'vote'], mining(SMALL, LARGE)).how).toContain('32 blocks')
    expect(nextStep(['join', 'vote'], mining(LARGE, LARGE)).title).toBe('Win a block')
    expect(nextStep(GOALS, mining(LARGE, LARGE)).title).toBe('Prove more space')
  })

  it.each([{}, { hasPlayedChaos: true }, { isInClass: true }])('never suggests an ally (%j)', change => {
    const steps = GOALS.map((_, count) => nextStep(GOALS.slice(0, count), mining(LARGE, LARGE, change)))
    expect(JSON.stringify(steps)).not.toMatch(/\ball(y|ies|iance)/i)
  })
})

describe('cutting off the leader', () => {
  const peers = [{ publicKey: 'ben', peerId: 'link to ben' }] as PeerView[]
  const view = (height: number, leader: string, blocks: object[] = [], hash: string | null = null) => ({
    peers,
    round: { height, startAt: 2000, candidates: [{ proposer: leader, hash }] } as RoundView,
    chain: { blocks } as ChainView
  })

  it('is offered only in a testnet that keeps its quorum without the leader', () => {
    const action = (present: number, change: Partial<GoalFacts>) =>
      nextStep(GOALS, facts({ family: 'vision', quorum: { validators: 4, weight: 4, present, needed: 3 } }, change))
        .action?.kind
    expect(action(4, { leaderCut: { kind: 'untried' } })).toBe('cutLeader')
    expect(action(3, { leaderCut: { kind: 'untried' } })).toBe('link')
    expect(action(4, {})).toBe('link')
  })

  it('waits for a leader that is another node and is not about to propose', () => {
    expect(leaderToCut(view(5, 'ben'), 0)).toBe(peers[0])
    expect(leaderToCut(view(5, 'me'), 0)).toBeUndefined()
    expect(leaderToCut(view(5, 'ben'), 1900)).toBeUndefined()
    expect(leaderToCut(view(5, 'ben', [], 'proposed'), 0)).toBeUndefined()
  })

  it('reports only a final block at a height that the cut node led', () => {
    const stage = { kind: 'cut' as const, leader: 'ben', heights: [5] }
    const block = (height: number, proposer: string, status = 'final') => ({ height, proposer, status })
    expect(afterCut(stage, view(6, 'cy', [block(4, 'cy'), block(5, 'cy', 'notarised')]))).toBe(stage)
    expect(afterCut(stage, view(6, 'ben', [block(5, 'ben')]))).toMatchObject({ heights: [5, 6] })
    expect(afterCut(stage, view(6, 'cy', [block(5, 'cy')]))).toMatchObject({
      kind: 'tookOver',
      backup: 'cy',
      height: 5
    })
  })
})

it('sends a visitor to the bots if no node of their chaos testnet answers offers', () => {
  const room = { ...base.room, families: [{ name: 'chaos', modes: [], parameters: { tasteSlots: 2 } }] }
  const stepWith = agents =>
    goalStep('ally', facts({ family: 'chaos', room }, { leaderCut: { kind: 'untried' }, agents }))
  expect(stepWith([]).action).toEqual({ kind: 'openChaos' })
  expect(stepWith([{ name: 'GiggleBot', isBot: true }]).action).toMatchObject({ kind: 'link' })
})
