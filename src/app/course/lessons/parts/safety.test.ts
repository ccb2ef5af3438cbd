/**
 * The verdicts of part 2's questions, and the moments that their links open.
 * @module-tag slow
 */
import { expect } from 'vitest'
import { forkOf, haltOf } from '#app/lab/runStats'
import { FAULT_MS, FERN, MOTH, OTTER, QUARTZ, firstNodes } from '#app/lab/scriptedFaults'
import { checkQuestions, expectFork, inRun, inTrial, type Claim, type Scene } from '../testing/checkQuestions.ts'

/** Asserts that exactly these nodes hold each other's votes, are one short, and expect no more. */
function expectOneVoteShort({ trace, states, nodesWhere, inFlight }: Scene, nodes: number[]): void {
  expect(trace.room.quorum).toBe(nodes.length + 1)
  expect(nodes.map(node => states[node]!.votes)).toEqual(nodes.map(() => nodes))
  expect(nodesWhere(({ isNotarised }) => isNotarised)).toEqual([])
  expect(inFlight.filter(({ fate }) => fate === 'arrived')).toEqual([])
}

const votersFor = ({ messages, at }: Scene, block: number): number[] =>
  [
    ...new Set(messages.flatMap(m => (m.kind === 'vote' && m.block === block && m.sentAt <= at ? m.from : [])))
  ].toSorted((a, b) => a - b)

const byzantineFork = (byzantine: number): Claim =>
  inRun(scene => {
    expectFork(scene)
    const nodes = scene.script.acts.flatMap(act => (act.do === 'lie' ? act.node : []))
    expect(nodes).toHaveLength(byzantine)
    const honest = scene.finalised.filter(({ node }) => !nodes.includes(node))
    expect(new Set(honest.map(({ block }) => block)).size).toBe(2)
  })

const CLAIMS = {
  partition: inRun(scene => {
    expect(scene.partition).toEqual([MOTH, FERN])
    expectOneVoteShort(scene, firstNodes(6).slice(2))
  }),
  'quorum-size': inRun(scene => {
    expectOneVoteShort(scene, [MOTH, OTTER, QUARTZ])
    expect([scene.partition, haltOf(scene.trace, scene.at)?.height]).toEqual([null, scene.height])
  }),
  'quorum-overlap': byzantineFork(3),
  'two-phases': inTrial(scene => {
    const { trace, at, height, script } = scene
    expect(forkOf(trace)).toEqual({ at, height })
    const restarted = [...new Set(script.acts.flatMap(act => (act.do === 'off' ? act.node : [])))]
    const voters = trace.heights.get(height)!.blocks.map(block => votersFor(scene, block))
    for (const node of restarted) expect(voters.filter(each => each.includes(node))).toHaveLength(2)
    expect(restarted).toHaveLength(2)
  }),
  accountability: inRun(({ trace, states, final, height }) => {
    expect(final.at(-1)).toMatchObject({ height })
    expect(final.at(-1)!.proposedAt).toBeGreaterThan(FAULT_MS)
    for (const state of states.slice(0, QUARTZ)) expect(state).toMatchObject({ isFinal: true, votes: firstNodes(4) })
    expect(trace.convicted.size).toBe(0)
  })
}

checkQuestions('safety', CLAIMS)
