import { describe, expect, it } from 'vitest'
import type { Status } from '#shared/views/status'
import { summariseFinality } from './finalitySummary.ts'
import type { NodeReport } from './nodeReports.ts'
import { newWorkerPlan, partitionOf, peersToCut } from './testnetPlan.ts'
import { rowsOf } from './testnetRows.ts'

const IDS = ['p0', 'p1', 'p2', 'p3']
const NETWORK_ID = 'ab'.repeat(32)

function rows({ b = [] as string[], stopped = [] as number[], silent = [] as number[], forked = -1 }) {
  const reports = IDS.map((peerId, index): NodeReport => {
    const status = {
      peerId,
      validator: true,
      finalHeight: 5,
      finalHash: index === forked ? 'bb' : 'aa',
      quorum: { weight: 4, needed: 3 },
      peers: IDS.filter(id => id !== peerId).map(id => ({ peerId: id }))
    } as Status
    return { worker: index === 0 ? null : index - 1, phase: 'running', problem: null, status }
  })
  const workers = [1, 2, 3].map(index => ({ ...newWorkerPlan(null), isStopped: stopped.includes(index) }))
  const plan = { networkId: NETWORK_ID, workers, tabs: [], partition: partitionOf(IDS, b), isRemoved: false }
  const others = reports.filter((_, index) => index > 0 && !silent.includes(index))
  return rowsOf(plan, reports[0]!, others)
}

describe('the testnet summary', () => {
  it.each([
    [{}, 'final', '4 of 4 votes; 3 are needed.'],
    [{ stopped: [3] }, 'final', '3 of 4 votes; 3 are needed.'],
    [{ stopped: [2, 3] }, 'halted', 'only 2 of 4 votes; 3 are needed. Start the stopped nodes, or reopen closed tabs.'],
    [{ silent: [2, 3] }, 'starting', '2 of 4 running.'],
    [{ b: ['p2', 'p3'] }, 'halted', '2 of 4 votes on each side; 3 are needed.'],
    [{ b: ['p3'], stopped: [1] }, 'halted', '2 of 4 votes on side A and 1 on side B; 3 are needed.'],
    [{ b: ['p1', 'p2', 'p3'] }, 'final', 'side B has 3 of 4 votes; 3 are needed. The other side falls behind.'],
    [{ forked: 2 }, 'conflict', 'two nodes have different final blocks at height 5.']
  ])('describes %j', (faults, state, detail) => {
    expect(summariseFinality(rows(faults), true)).toMatchObject({ state, detail })
  })

  it('does not claim finality from the number of votes alone', () => {
    expect(summariseFinality(rows({}), false).state).toBe('waiting')
  })
})

describe('the testnet plan', () => {
  it('counts only the peers on a node’s own side', () => {
    expect(rows({ b: ['p3'] }).map(({ peers }) => peers)).toEqual([2, 2, 2, 0])
  })

  it('puts a newcomer on side A', () => {
    expect(peersToCut(partitionOf(IDS, ['p3']), 'newcomer')).toEqual(['p3'])
  })
})
