/**
 * The verdicts of part 3's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { finalBlockAt } from '#app/lab/finalBlocks'
import { FAULT_MS, MOTH } from '#app/lab/scriptedFaults'
import { checkQuestions, inRun, type Scene } from '../testing/checkQuestions.ts'

const CLAIMS = {
  'leader-failure': inRun(({ trace, at, height, inFlight, proposals }) => {
    expect(proposals).toMatchObject([{ proposer: MOTH, rank: 0 }, { rank: 1 }])
    expect(inFlight.filter(({ kind, from }) => kind === 'block' && from === MOTH)).toHaveLength(4)
    expect(finalBlockAt(trace, height)).toMatchObject({ rank: 1, finalAt: at, conflictAt: null })
  }),
  'leader-or-lottery': inRun(({ trace, height, messages, inFlight }) => {
    expect(trace.nodes).toBe(10)
    const isVote = (message: Scene['messages'][number]) => message.kind === 'vote' && message.height === height
    expect(messages.filter(isVote)).toHaveLength(90)
    expect(new Set(inFlight.filter(isVote).map(({ from }) => from)).size).toBeGreaterThan(5)
  }),
  'fault-threshold': inRun(({ trace, nodesWhere, proposals }) => {
    expect([trace.nodes, nodesWhere(({ isDown }) => isDown).length]).toEqual([10, 3])
    expect(nodesWhere(({ isFinal }) => isFinal)).toHaveLength(7)
    expect(proposals[0]!.madeAt).toBeGreaterThan(FAULT_MS)
  }),
  'slow-or-dead': inRun(({ inFlight, nodesWhere }) => {
    const votes = inFlight.filter(({ kind }) => kind === 'vote')
    expect(votes.length).toBeGreaterThan(10)
    expect(Math.min(...votes.map(({ sentAt, arriveAt }) => arriveAt - sentAt))).toBeGreaterThan(1500)
    expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([])
  }),
  veto: inRun(({ trace, height, messages, finalised }) => {
    const votes = messages.filter(m => m.kind === 'vote' && m.height === height && m.fate === 'arrived')
    expect([trace.nodes, [...new Set(votes.map(({ from }) => from))].toSorted()]).toEqual([4, [1, 2, 3]])
    expect(finalised.length).toBeGreaterThanOrEqual(3)
  })
}

checkQuestions('liveness', CLAIMS)
