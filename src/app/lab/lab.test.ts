/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { LabAction, LabScript } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { LabRunManager } from '#sim/lab/labRunManager'
import { dividerOf, layoutOf } from './diagram/layout.ts'
import { inFlightAt, findMessageIndex, messageAfter, momentAt, messageNameOf } from './moment.ts'
import { isSampled } from './diagram/scene.ts'
import { narrateMoment } from './narration.ts'
import { TimeScale } from './timeScale.ts'
import { Trace } from './trace.ts'
import { MODEL_VRF } from '#sim/engine/modelVrf'

const runs = new LabRunManager(async () => ({
  fastVerify: null,
  trustOwn: true,
  vrf: MODEL_VRF,
  cache: new VerificationCache()
}))
const SCRIPT: LabScript = { family: 'midnight', mode: null, seed: 7, nodes: 5, acts: [] }

async function traceOf(acts: LabAction[] = [], pieces = [12_000]): Promise<{ trace: Trace; script: LabScript }> {
  const script = { ...SCRIPT, acts }
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  const trace = new Trace(opened.value, 12_000)
  for (const until of pieces) {
    const piece = await runs.play(opened.value.id, until)
    if (!piece.ok) throw new Error(piece.message)
    trace.add(piece.value)
  }
  return { trace, script }
}

const proposalTime = ({ heights }: Trace, height: number) => heights.get(height)!.proposedAt
const crash = (node: number, at: number, until: number | null = null): LabAction => ({ do: 'off', node, at, until })

describe('Trace', () => {
  it('records the same trace whether the simulator delivers the run in one piece or in several', async () => {
    const [whole, many] = [(await traceOf()).trace, (await traceOf([], [1000, 4100, 4120, 9000, 12_000])).trace]
    expect([many.length, many.fingerprint, many.blocks]).toEqual([whole.length, whole.fingerprint, whole.blocks])
    expect(many.timelines).toEqual(whole.timelines)
    for (const time of [0, 4110, 6100, 11_999])
      expect([many.sentBy(time), many.scale.position(time)]).toEqual([whole.sentBy(time), whole.scale.position(time)])
  })

  it('marks only the equivocating node as caught with evidence', async () => {
    const { trace } = await traceOf([{ do: 'lie', node: 3, at: 1000, how: 'two' }])
    expect([...trace.convicted.keys()]).toEqual([3])
  })

  it('steps through every message in flight, also past one that was sent twice', async () => {
    const plain = (await traceOf()).trace
    const time = proposalTime(plain, 2) + 5
    const names = inFlightAt(plain, time).map(index => messageNameOf(plain, index))
    const { trace } = await traceOf([{ do: 'twice', message: names[1]! }])
    const inFlight = inFlightAt(trace, time)
    expect(inFlight.map(index => messageNameOf(trace, index))).toEqual(names.toSpliced(1, 0, names[1]!))
    let name = null
    for (const expected of [...names, names[0]]) expect((name = messageAfter(trace, inFlight, name))).toEqual(expected)
  })

  it('visits the same events whether the user steps forwards or backwards through a trace', async () => {
    const { trace } = await traceOf()
    const forwardTimes = [proposalTime(trace, 2)]
    for (let i = 0; i < 60; i++) forwardTimes.push(trace.step(forwardTimes.at(-1)!, true))
    expect(forwardTimes.every((time, i) => i === 0 || time > forwardTimes[i - 1]!)).toBe(true)
    const backwardTimes = [forwardTimes.at(-1)!]
    for (let i = 0; i < 60; i++) backwardTimes.push(trace.step(backwardTimes.at(-1)!, false))
    expect(backwardTimes.toReversed()).toEqual(forwardTimes)
    expect([trace.step(trace.until, true), trace.step(0, false)]).toEqual([trace.until, 0])
  })
})

describe('TimeScale', () => {
  it('compresses idle periods on the time axis, and converts every axis position back to its time', () => {
    const scale = new TimeScale(2000)
    scale.addBusyPeriod(2000, 2100)
    scale.addBusyPeriod(2050, 2300)
    scale.addBusyPeriod(4000, 4200)
    scale.extendTo(6000)
    expect(scale.position(2300) - scale.position(2000)).toBe(300)
    expect(scale.position(4000) - scale.position(2300)).toBeCloseTo(85)
    for (const time of [0, 900, 2000, 2222, 2300, 3100, 4000, 4199, 5000])
      expect(scale.time(scale.position(time))).toBeCloseTo(time)
  })
})

describe('the state of a run at one moment', () => {
  it('shows each node’s vote count rising until the block is final on all nodes', async () => {
    const { trace, script } = await traceOf()
    const at = proposalTime(trace, 3)
    const votes: number[] = []
    for (let time = at; time < at + 400; time += 10) {
      const { nodeStates, timeline } = momentAt(trace, script, time)
      expect(timeline?.height).toBe(3)
      votes.push(nodeStates.reduce((sum, nodeState) => sum + nodeState.votes.length, 0))
    }
    expect(votes).toEqual(votes.toSorted((a, b) => a - b))
    expect(votes.at(-1)).toBe(25)
    const after = momentAt(trace, script, at + 500)
    expect(after.nodeStates.every(({ isFinal }) => isFinal)).toBe(true)
    expect(after.inFlight).toEqual([])
  })

  it('counts the votes on each side of a partition for that side’s own block', async () => {
    const { trace, script } = await traceOf([{ do: 'split', left: [0, 1], at: 5000, until: null }])
    expect(momentAt(trace, script, 8000).nodeStates.map(({ mostVotes }) => mostVotes.length)).toEqual([2, 2, 3, 3, 3])
  })

  it('finds a message by its identifier, and returns null if the run has no such message', async () => {
    const { trace } = await traceOf()
    const [first] = inFlightAt(trace, proposalTime(trace, 3) + 60)
    expect(findMessageIndex(trace, messageNameOf(trace, first!))).toBe(first)
    expect(findMessageIndex(trace, { kind: 'vote', height: 99, from: 0, to: 1, nth: 0 })).toBeNull()
  })

  it('describes a moment of a simulated run by naming the consensus phase or explaining why there is no quorum', async () => {
    const partitioned = await traceOf([{ do: 'split', left: [0, 1], at: 5000, until: null }])
    const headlineAt = ({ trace, script }: Awaited<ReturnType<typeof traceOf>>, time: number) =>
      narrateMoment(trace, script, momentAt(trace, script, time)).headline
    expect(headlineAt(partitioned, 6100)).toBe('Split: the sides have 3 and 2, so neither can finalise a new block.')
    const one = await traceOf([{ do: 'split', left: [0], at: 5000, until: null }])
    expect(headlineAt(one, 6010)).toBe('Split: the sides have 4 and 1, so only one can finalise blocks.')
    expect(headlineAt(await traceOf([crash(0, 5000), crash(1, 5000)]), 6100)).toBe(
      'There is no quorum without Moth and Fern.'
    )
    const faultFree = await traceOf()
    expect(headlineAt(faultFree, 100)).toBe('The nodes are waiting for the next round.')
    expect(headlineAt(faultFree, proposalTime(faultFree.trace, 2) + 1)).toContain('Five blocks are proposed')
    expect(headlineAt(faultFree, proposalTime(faultFree.trace, 3) - 10)).toMatch(
      /block #2 is final on every running node\.$/
    )
  })
})

describe('the diagram layout', () => {
  it('separates the two halves of any network with one straight line, unlike interleaved sides', () => {
    for (let count = 3; count <= 50; count++) {
      const half = Array.from({ length: Math.floor(count / 2) }, (_, node) => node)
      expect(dividerOf(layoutOf(1248, 368, count), half), `${count} nodes`).not.toBeNull()
    }
    expect(dividerOf(layoutOf(1248, 368, 5), [0, 2])).toBeNull()
  })

  it('gives every node its own timeline within the diagram’s bounds, on both wide and narrow screens', () => {
    for (const [width, height] of [
      [1248, 368],
      [360, 460]
    ] as const) {
      for (let count = 3; count <= 50; count++) {
        const layout = layoutOf(width, height, count)
        const lanes = [...layout.lanes].sort((a, b) => a - b)
        expect(
          lanes.every((lane, i) => i === 0 || lane - lanes[i - 1]! > 0.2),
          `${count} nodes at width ${width}`
        ).toBe(true)
        const across = layout.isTall ? width : height
        expect(lanes[0]! - layout.avatarSize / 2 >= 0 && lanes.at(-1)! + layout.avatarSize / 2 <= across).toBe(true)
      }
    }
  })
})

it('draws an even sample of the messages, and keeps the same messages when the sample grows', () => {
  const all = Array.from({ length: 49 * 500 }, (_, index) => index)
  const [few, more] = [0.05, 0.1].map(share => all.filter(index => isSampled(index, share)))
  expect(Math.abs(few.length / all.length - 0.05)).toBeLessThan(0.005)
  expect(more).toEqual(expect.arrayContaining(few))
  // A sender's messages have consecutive indices, so check that the sample covers every receiver.
  expect(new Set(few.map(index => index % 49)).size).toBe(49)
})
