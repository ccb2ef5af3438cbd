import { describe, expect, it } from 'vitest'
import type { LabScript } from '#shared/lab/lab'
import { parseLabLink } from '#shared/lab/labLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { LabRunManager } from '#sim/lab/labRunManager'
import { narrateChange } from './changeNarration.ts'
import { momentAt } from './moment.ts'
import { narrateMoment, sentences } from './narration.ts'
import { eventsOf } from './runEvents.ts'
import { stepTarget } from './stepping.ts'
import { Trace } from './trace.ts'

const runs = new LabRunManager(async () => ({
  fastVerify: null,
  trustOwn: true,
  vrf: MODEL_VRF,
  cache: new VerificationCache()
}))

async function simulate(script: LabScript) {
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  const trace = new Trace(opened.value, 0)
  for (const until of [6000, 12_000]) {
    const piece = await runs.play(opened.value.id, until)
    if (!piece.ok) throw new Error(piece.message)
    trace.add(piece.value)
  }
  const narrate = (time: number) => narrateMoment(trace, script, momentAt(trace, script, time))
  /** The headline and the note, without the single event of that millisecond. */
  const textAt = (time: number) => sentences(narrate(time).headline, narrate(time).note)
  return { trace, script, narrate, textAt, events: eventsOf(trace, script) }
}
const runOf = (query: string) => simulate(parseLabLink(`s=7&${query}`)!.script)
type Run = Awaited<ReturnType<typeof simulate>>

function stops(run: Run, forward: boolean, byMessage: boolean): number[] {
  const times = [forward ? 0 : run.trace.until]
  do times.push(stepTarget(run, times.at(-1)!, forward, byMessage))
  while (times.at(-1)! > 0 && times.at(-1)! < run.trace.until)
  return times.slice(1, -1)
}

const FORK = 'r=midnight&n=4&a=lie.two.0.3000_lie.two.1.3000_split.2.3500'

describe('stepping through a whole run', { tags: 'slow' }, () => {
  it.each([
    'r=midnight&n=5',
    'r=midnight&n=5&a=lie.two.1.3000',
    'r=midnight&n=5&a=split.0-1.3900.8000_slow.300.2.1000.3000',
    'r=midnight&n=7&a=off.0.3000.7000_lie.quiet.1.5000_forget.2.6050.7050',
    'r=chaos&n=4&a=off.1.3000_lose.vote.3.2.0.0',
    'r=vision&n=4&a=lie.quiet.1.3000',
    'r=spacetime&n=4&a=off.1.3000.9000',
    FORK
  ])('never shows the same narration twice in a row: %s', async query => {
    const run = await runOf(query)
    for (const byMessage of [false, true])
      for (const forward of [true, false]) {
        const shown = stops(run, forward, byMessage).map(time => {
          const { headline, event } = run.narrate(time)
          expect(run.textAt(time)).not.toMatch(/undefined|NaN|-\d|no more|from \./)
          return sentences(headline, event?.text)
        })
        expect(shown.length).toBeGreaterThan(20)
        expect(shown.filter((text, i) => text === shown[i - 1])).toEqual([])
      }
  })

  it('stops at every notarisation and finalisation, and at the same moments in both directions', async () => {
    const run = await runOf('r=midnight&n=5')
    const times = stops(run, true, false)
    expect(stops(run, false, false).toReversed()).toEqual(times)
    const milestones = run.trace.timelines.flatMap(({ notarised, final }) => [...notarised.values(), ...final.values()])
    expect(times).toEqual(expect.arrayContaining(milestones.map(({ at }) => at)))
    expect(times.length).toBeLessThan(stops(run, true, true).length / 2)
  })
})

describe('the narration', { tags: 'slow' }, () => {
  it('says how many votes a halted chain lacks, and why', async () => {
    const absent = await runOf('r=midnight&n=5&a=off.0.3000_lie.quiet.1.3000')
    expect(absent.textAt(9000)).toBe(
      'There is no quorum without Moth and Fern. Moth has crashed. Fern is silent. A block needs 4 of 5 votes (a quorum). Only 3 nodes can vote, so no new block can become final.'
    )
    const partitioned = await runOf('r=midnight&n=5&a=split.0-1.3900')
    expect(partitioned.textAt(9000)).toBe(
      'Split: the sides have 3 and 2, so neither can finalise a new block. A block needs 4 of 5 votes (a quorum).'
    )
    for (const { trace } of [absent, partitioned]) expect(trace.heights.get(2)!.notarised.size).toBe(0)
  })

  it('counts the tentative blocks of a halted chain once there are any', async () => {
    const { textAt, trace } = await runOf('r=midnight&n=5&a=off.0.0_off.1.0')
    const { proposedAt } = trace.heights.get(2)
    expect(textAt(proposedAt - 1)).not.toContain('tentative')
    expect(textAt(proposedAt)).toContain('one tentative block on top')
  })

  it('does not speak of ranks under rules that vote by arrival', async () => {
    const { textAt } = await runOf('r=midnight.firstToQuorum&n=5')
    expect(textAt(2010)).toContain('in the order in which they reach it')
  })

  it('names the node that a partition cuts off from a final block', async () => {
    const { textAt } = await runOf('r=midnight&n=5&a=split.0.5000')
    expect(textAt(7000)).toContain('is final on four of five running nodes. Moth is cut off by the split.')
  })

  it('reports a vote that a node fetches after every copy of it was lost', async () => {
    const { trace, narrate } = await runOf(
      'r=midnight&n=5&a=off.0.3000_off.1.3000_lose.vote.2.2.3.0_lose.vote.2.2.3.1_lose.vote.2.2.3.2_lose.vote.2.2.3.3'
    )
    const { at } = trace.fetches.find(({ from, to }) => from === 2 && to === 3)!
    expect(narrate(at).event?.text).toBe('Wren fetches Otter’s vote.')
  })

  it('follows a crashed leader through the timeout to the backup', async () => {
    const { textAt, narrate, trace } = await runOf('r=chaos&n=4&a=off.1.3000')
    expect(textAt(4500)).toContain('The leader has not proposed block #2. Fern has crashed. After a timeout')
    expect(narrate(trace.heights.get(2)!.proposedAt).headline).toBe('Timeout: the backup, Otter, takes over block #2.')
    expect(textAt(5900)).toContain('Otter was a backup proposer. Fern has crashed.')
  })

  it('does not call it a violation when a backup replaces a silent leader', async () => {
    const { trace, textAt } = await runOf('r=vision&n=4&a=lie.quiet.1.3000')
    expect(textAt(9800)).toContain('Fern’s block #4 does not reach the other nodes. Fern is silent.')
    expect(trace.heights.get(4)!.final.size).toBe(4)
    expect(trace.broken).toBeNull()
  })

  it('reports evidence of equivocation, but does not give away a hidden culprit', async () => {
    const { trace, script, narrate } = await runOf('r=midnight&n=5&a=lie.two.1.3000')
    const at = trace.convicted.get(1)!
    expect(narrate(at).headline).toBe('Fern is caught equivocating.')
    expect(narrateMoment(trace, { ...script, acts: [] }, momentAt(trace, script, at), true).headline).toBe(
      'A node is caught equivocating.'
    )
  })

  it('explains a round that an equivocating leader has split', async () => {
    const { textAt } = await runOf('r=midnight&n=5&a=lie.two.0.3000')
    expect(textAt(4300)).toContain('Moth has proposed two different blocks. The votes are split between two blocks.')
  })

  it('names the conflicting blocks of a fork and its cause', async () => {
    const { trace, textAt } = await runOf(FORK)
    expect(textAt(3600)).toContain('so both can finalise blocks')
    expect(textAt(trace.broken!.at)).toContain(
      'Wren finalised Wren’s block #4, but Otter finalised Otter’s block #4. Two of four nodes equivocate'
    )
  })

  it('says what the user did and what that caused', async () => {
    const before = await runOf('r=midnight&n=5')
    const split = { do: 'split', left: [0, 1], at: 5000, until: null } as const
    const halted = await simulate({ ...before.script, acts: [split] })
    expect(narrateChange({ kind: 'faults', before }, halted.script, halted.trace, 5000)).toMatchObject({
      headline: 'Split: the sides have 3 and 2, so neither can finalise a new block.',
      note: 'A block needs 4 of 5 votes (a quorum). With this change, block #3 is not final even at 12.0 s.'
    })
    const healed = await simulate({ ...before.script, acts: [{ ...split, until: 6500 }] })
    const { headline, note } = narrateChange({ kind: 'faults', before: halted }, healed.script, healed.trace, 6500)
    expect(headline).toBe('The network is connected again.')
    expect(note).toMatch(/5 nodes can vote, which is enough. With this change, block #3 becomes final at /)
  })

  it('says whether a crash leaves a quorum, unless that would reveal a hidden fault', async () => {
    const [calm, one, two] = [
      await runOf('r=midnight&n=5'),
      await runOf('r=midnight&n=5&a=off.4.5000'),
      await runOf('r=midnight&n=5&a=off.4.5000_off.3.5000')
    ]
    const noteOf = (before: Run, { script, trace }: Run, hasSecrets = false) =>
      narrateChange({ kind: 'faults', before }, script, trace, 5000, hasSecrets).note
    expect(noteOf(calm, one)).toContain('A block needs 4 of 5 votes (a quorum). 4 nodes can vote, which is enough.')
    expect(noteOf(one, two)).toContain('Only 3 nodes can vote, so no new block can become final.')
    expect(noteOf(one, two, true)).not.toContain('can vote')
  })
})

it('calls a block competing only if the headline is about another one', async () => {
  const { narrate } = await runOf('r=midnight.lowestHash&n=5')
  expect(narrate(6120).headline).toContain('Quartz’s block #3')
  expect(narrate(6120).event?.text).toBe('Otter’s competing block reaches Moth.')
  const events = Array.from({ length: 200 }, (_, ms) => narrate(6120 + ms).event?.text).join(' ')
  expect(events).toContain('Otter’s vote reaches')
  expect(events).not.toContain('Quartz’s competing')
})
