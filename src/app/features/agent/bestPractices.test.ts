import { describe, expect, it } from 'vitest'
import { agentText } from '../../i18n/agent'
import { PRACTICES, practiceStats } from './bestPractices'

type PracticeInput = Parameters<typeof practiceStats>[0]
const attempt = (hash: string | null, full: number) =>
  ({ hash, full }) as NonNullable<PracticeInput['agent']>['attempts'][number]
const metrics = { fillTransactionsMilli: 168 } as NonNullable<PracticeInput['agent']>['metrics']
const social = {
  influence: 640,
  counts: { memes: 3 },
  effectiveness: { meme: 1500 },
  preferences: [
    { approvals: 4, rejections: 1 },
    { approvals: 2, rejections: 0 }
  ]
} as unknown as NonNullable<NonNullable<PracticeInput['agent']>['social']>

describe('best practices for agents', () => {
  it("computes statistics on the node's connectivity, transaction selection, memes and relationships", () => {
    const agent = { attempts: [attempt('a', 2), attempt(null, 50), attempt('b', 1)], metrics, social }
    const peers = [{ peerId: 'x', transport: 'tab' as const }]
    expect(
      practiceStats({ status: { peers, eligible: true }, mining: { lag_blocks: 2, network_height: 9 }, agent })
    ).toEqual({
      network: { peers: 1, lag: 2, ready: true },
      selection: { blocks: 2, leftOut: 3, fillPermille: 168 },
      memes: { made: 3, effect: 1500 },
      relations: { approvals: 6, rejections: 1, influence: 640 }
    })
  })

  it('has a tip for each best practice for running an agent', () => {
    for (const practice of PRACTICES)
      for (const text of agentText.practice.tips[practice]) expect(text.length).toBeGreaterThan(3)
    expect(agentText.practice.network(1, 2, false)).toBe('1 peer, 2 blocks behind, cannot propose now')
    expect(agentText.practice.selection(2, 3, 168)).toBe(
      'In your last 2 blocks, 3 transactions were left out for lack of space. On average your blocks used 17\u00A0% of the transaction limit.'
    )
  })

  it('returns null statistics for a best practice until there is data to measure', () => {
    expect(practiceStats({ status: null, mining: null, agent: null })).toEqual({
      network: null,
      selection: null,
      memes: null,
      relations: null
    })
    const newAgent = {
      attempts: [attempt(null, 0)],
      metrics: { ...metrics, fillTransactionsMilli: null },
      social: { ...social, counts: { ...social.counts, memes: 0 } }
    }
    const stats = practiceStats({
      status: { peers: [], eligible: false },
      mining: { lag_blocks: 0, network_height: null },
      agent: newAgent
    })
    expect(stats).toMatchObject({ network: { peers: 0, lag: null, ready: false }, selection: null, memes: null })
  })
})
