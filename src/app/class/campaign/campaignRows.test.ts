import { describe, expect, it } from 'vitest'
import { campaignRows, fullBarShare } from './campaignRows.ts'

const board = { namesHidden: false, server: { publicKey: 'server' } }
const leaders = [
  { publicKey: 'ada', name: 'Ada', face: 1, tickets: 2.667, blocks: 5 },
  { publicKey: 'ben', name: 'Ben', face: 2, tickets: 1.333, blocks: 3 },
  { publicKey: 'server', name: 'Lighthouse', face: 0, tickets: 1, blocks: 2 }
]
const campaign = { leaders, candidates: 3, tickets: 5, blocks: 10 }
const figures = rows => rows.map(({ name, tickets, blockShare }) => [name, tickets, blockShare])

describe('campaignRows', () => {
  it('sums up the candidates that do not fit, and leaves their row out of the bars’ scale', () => {
    const rows = campaignRows({ ...campaign, candidates: 32, tickets: 34, blocks: 50 }, board, 3)
    expect(figures(rows)).toEqual([
      ['Ada', 2.7, 0.1],
      ['Ben', 1.3, 0.06],
      ['30 others', 30, 0.84]
    ])
    expect(fullBarShare(rows)).toBe(0.1)
  })

  it('lists a class that just fits, and hides only the students’ names', () => {
    const names = campaignRows(campaign, { ...board, namesHidden: true }, 3).map(({ name }) => name)
    expect(names).toEqual(['', '', 'The server'])
  })

  it('gives everyone a share of zero before the first block', () => {
    const fresh = { ...campaign, blocks: 0, leaders: leaders.map(leader => ({ ...leader, blocks: 0 })) }
    expect(campaignRows(fresh, board, 7).map(({ blockShare }) => blockShare)).toEqual([0, 0, 0])
  })
})
