/**
 * The verdicts of part 3's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { finalBlockAt } from '../../finalBlocks'
import { FAULT_MS, MOTH, WREN } from '../../scriptedFaults'
import { checkQuestions, expectHalt, inRun, inTrial, type Scene } from '../testing/checkQuestions'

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
    expect([trace.nodes, nodesWhere(({ isDown }) => isDown).length]).toEqual([7, 2])
    expect(nodesWhere(({ isFinal }) => isFinal)).toHaveLength(5)
    expect(proposals[0]!.madeAt).toBeGreaterThan(FAULT_MS)
  }),
  'slow-or-dead': inRun(({ inFlight, nodesWhere }) => {
    const votes = inFlight.filter(({ kind }) => kind === 'vote')
    expect(votes.length).toBeGreaterThan(10)
    expect(Math.min(...votes.map(({ sentAt, arriveAt }) => arriveAt - sentAt))).toBeGreaterThan(1500)
    expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([])
  }),
  veto: inTrial((scene, { traces }) => {
    const { height } = scene
    expectHalt(scene, height)
    const { proposer, rank, waitMs } = finalBlockAt(traces.sound, height)!
    expect([proposer, rank]).toEqual([WREN, 0])
    expect(waitMs).toBeGreaterThan(traces.sound.room.intervalMs)
  })
}

/** For each question about a trial, the answer that describes the other rule's run. */
const CONTROLS = { veto: { prediction: 'outvoted', transfer: 'halts' } }

checkQuestions('liveness', CLAIMS, CONTROLS)
