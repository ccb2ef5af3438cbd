/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import type { LabAction, LabMessageId, LabScript } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { LabRunManager } from '#sim/lab/labRunManager'
import { chipWidthFor, layOutRow, waitsOf } from '../comparison/rowLayout.ts'
import { SharedAxis } from '../comparison/sharedAxis.ts'
import { findMessageIndex } from '../moment.ts'
import { blocksOf, haltOf, statsOf } from '../runStats.ts'
import { simulateUntil } from '../sideBySide.ts'
import type { Run } from './divergence.ts'
import { clearestTime, describeFocus, effectOf } from './effect.ts'
import { rulesHeadline } from './rulesHeadline.ts'

const manager = new LabRunManager(async () => ({
  fastVerify: null,
  trustOwn: true,
  vrf: MODEL_VRF,
  cache: new VerificationCache()
}))
const api = {
  openLab: script => manager.open(script),
  playLab: (id, until) => manager.play(id, until),
  closeLab: id => manager.close(id)
}

/** Runs are deterministic, so tests share them. */
const traces = new Map<string, Run['trace']>()

async function run(acts: LabAction[], settings: Partial<LabScript> = {}, until = 16_000) {
  const script: LabScript = { family: 'midnight', mode: null, seed: 7, nodes: 5, acts, ...settings }
  const key = JSON.stringify([script, until])
  const trace = traces.get(key) ?? (await simulateUntil(api, script, until))
  if (typeof trace === 'string') throw new Error(trace)
  traces.set(key, trace)
  return { script, trace }
}

const crash = (node: number, at = 4500, until: number | null = null): LabAction => ({ do: 'off', node, at, until })
const partition = (until: number | null = null): LabAction => ({ do: 'split', left: [0, 1], at: 4500, until })
const equivocate = (node: number): LabAction => ({ do: 'lie', node, at: 100, how: 'two' })
const FORK: LabAction[] = [equivocate(0), equivocate(1), { do: 'split', left: [0, 2], at: 200, until: null }]
/** A room in which the equivocators win a round, without which `FORK` cannot happen. */
const FORKING = { nodes: 4, seed: 3 }

describe('the statistics of a run', () => {
  it('report a halt and when it began, and never make a halted run look better than a live one', async () => {
    const [live, halted] = [statsOf((await run([crash(2)])).trace)!, await run([partition()])]
    const stats = statsOf(halted.trace)!
    expect(live.halt).toBeNull()
    expect(stats.halt).toMatchObject({ height: 3, since: blocksOf(halted.trace)[1]!.finalAt })
    expect(stats.blocks).toBe(2)
    expect(stats.finalityMs).toBeGreaterThan(5 * live.finalityMs)
    expect(stats.messages).toBeGreaterThan(live.messages)
  })

  it('report a halt if no block is ever final, and none once a partition has healed', async () => {
    const { trace } = await run([crash(0, 0), crash(1, 0)])
    expect([statsOf(trace), haltOf(trace)]).toMatchObject([null, { since: 0, height: 1 }])
    expect(haltOf((await run([partition(13_000)], {}, 20_000)).trace)).toBeNull()
  })

  it('report the height of a safety violation', async () => {
    const { trace } = await run(FORK, FORKING)
    expect(statsOf(trace)!.fork).toEqual({
      at: trace.broken!.at,
      height: blocksOf(trace).find(each => each.isForked)!.height
    })
  })

  it('count the whole wait when the leader is missing twice in a row', async () => {
    const { trace } = await run([crash(1, 0)], { nodes: 4, mode: 'leader' }, 44_000)
    for (const { height, dueAt } of blocksOf(trace)) expect(dueAt - 2000 * height).toBeLessThan(10)
  })
})

describe('a row of the comparison', () => {
  it('shows every final block once, with no overlap at any width', async () => {
    const slow: LabAction = { do: 'slow', node: 2, at: 0, until: null, ms: 400 }
    const runs = [
      await run([crash(1)], { nodes: 4, mode: 'leader' }, 44_000),
      await run([slow], { mode: 'firstToQuorum' }, 44_000),
      await run([partition(13_000)], {}, 44_000),
      await run([partition()], {}, 44_000)
    ].map(({ trace }) => trace)
    const axis = new SharedAxis({ from: 0, to: 44_000 }, runs, runs.flatMap(waitsOf))
    for (const time of [0, 2003, 9377, 44_000]) expect(axis.time(axis.position(time))).toBe(time)
    for (const width of [256, 358, 700, 1100])
      for (const trace of runs) {
        const x = (time: number) => axis.position(time) * width
        const { chips, waits } = layOutRow(trace, x, chipWidthFor(runs, x))
        expect(chips.reduce((sum, chip) => sum + chip.lastHeight - chip.firstHeight + 1, 0)).toBe(
          statsOf(trace)!.blocks
        )
        expect(waits.some(({ isHalt }) => isHalt)).toBe(haltOf(trace) !== null)
        const edges = [...chips, ...waits]
          .sort((a, b) => a.left - b.left)
          .flatMap(span => [span.left, span.left + span.width])
        expect([0, ...edges, width + 0.01]).toEqual([0, ...edges, width + 0.01].sort((a, b) => a - b))
      }
  })
})

describe('the effect of a change', () => {
  /** Measures the effect, and checks that the comparison opens inside both runs. */
  function measure(before: Run, now: Run) {
    const effect = effectOf({ before, now }, 4500)
    expect(clearestTime(effect)).toBeGreaterThanOrEqual(0)
    expect(clearestTime(effect)).toBeLessThanOrEqual(effect.until)
    return effect
  }
  const finalAt = ({ trace }: Run, height: number) => blocksOf(trace)[height - 1]!.finalAt!
  const vote = (height: number): LabMessageId => ({ kind: 'vote', height, from: 0, to: 1, nth: 0 })
  const arrivalOf = ({ trace }: Run, message: LabMessageId) =>
    trace.messages.arriveAt[findMessageIndex(trace, message)!]!

  it.each([
    ['lose', 'lost', 'lost'],
    ['change', 'corrupted', 'corrupted'],
    ['late', 'delayed', 'arrivalMoved']
  ] as const)('begins when a needed vote would have arrived, and states the delay (%s)', async (fault, word, what) => {
    const before = await run([crash(3)])
    const now = await run([crash(3), { do: fault, message: vote(3), ms: 300 }])
    const { first, headline, note } = measure(before, now)
    expect(first).toMatchObject({ what, node: 1, at: arrivalOf(before, vote(3)) })
    const delay = finalAt(now, 3) - finalAt(before, 3)
    const shown = delay < 1000 ? `${delay} ms` : `${(delay / 1000).toFixed(2)} s`
    expect(delay).toBeGreaterThan(0)
    expect(headline).toBe(`One ${word} vote delays #3 by ${shown}.`)
    expect(note).toContain('a quorum needs every one of them')
    expect(measure(now, before).headline).toBe(`Delivering the vote normally makes #3 final ${shown} sooner.`)
  })

  it('begins with the second copy of a duplicated block, which arrives too late to matter', async () => {
    const [before, now] = [await run([]), await run([{ do: 'twice', message: { ...vote(3), kind: 'block' } }])]
    const { first, headline } = measure(before, now)
    expect(first).toMatchObject({ what: 'duplicated', node: 1 })
    expect(headline).toBe('One duplicated block changes nothing.')
  })

  it('is nothing if the fault applies to a message that is never sent', async () => {
    const effect = measure(await run([]), await run([{ do: 'lose', message: { ...vote(3), nth: 9 } }]))
    expect(effect).toMatchObject({ first: null, headline: 'One lost vote changes nothing.' })
  })

  it('names the block that a crash holds up most, not an earlier one that it shifts slightly', async () => {
    const [before, now] = [await run([]), await run([crash(4)])]
    const { first, headline, note } = measure(before, now)
    expect(first).toEqual({ what: 'down', node: 4, at: 4500 })
    expect(finalAt(now, 3)).not.toBe(finalAt(before, 3))
    expect(headline).toBe(
      `Quartz’s crash delays #5 by ${((finalAt(now, 5) - finalAt(before, 5)) / 1000).toFixed(2)} s.`
    )
    expect(note).toContain('wins #5 instead of Quartz’s')
  })

  it('is a halt for a partition without a quorum, and progress once it is removed or ended', async () => {
    const [calm, split, healed] = [await run([]), await run([partition()]), await run([partition(7000)])]
    expect(measure(calm, split)).toMatchObject({ headline: 'The split halts finality.', first: { what: 'lost' } })
    expect(measure(split, calm).headline).toBe('Removing the split lets finality continue.')
    expect(measure(split, healed).headline).toBe('Ending the split lets finality continue.')
    expect(measure(split, await run([partition(), crash(4, 5000)])).headline).not.toContain('halts')
    expect(
      rulesHeadline([
        { name: 'A', ...calm },
        { name: 'B', ...split }
      ])
    ).toBe('Finality halts under B.')
  })

  it('describes the block in the headline in each run, and opens when it is final in only one', async () => {
    const calm = await run([])
    const effect = measure(calm, await run([partition()]))
    expect(describeFocus(effect, 'before')).toMatch(
      /^\w+’s block #3 is final at 6\.\d{3}\ss, and takes \d+ messages\.$/
    )
    expect(describeFocus(effect, 'now')).toBe('Block #3 does not become final.')
    expect(clearestTime(effect)).toBeGreaterThan(finalAt(calm, 3))
    expect(clearestTime(effect)).toBeLessThan(finalAt(calm, 4))
  })

  it('reports a slow node, a caught equivocator and a safety violation', async () => {
    const calm = await run([])
    const slow = measure(calm, await run([{ do: 'slow', node: 2, at: 4500, until: null, ms: 300 }]))
    expect(slow.first).toMatchObject({ what: 'arrivalMoved', ms: 300 })
    expect(slow.headline).toMatch(/^Otter’s slowdown delays #\d by \d+ ms\.$/)
    expect(measure(calm, await run([equivocate(3)])).note).toContain('proof that Wren equivocated')
    const [safe, forked] = [await run(FORK.slice(0, 2), FORKING), await run(FORK, FORKING)]
    expect(measure(safe, forked).headline).toBe('The split breaks safety: two blocks are final at #1.')
  })

  it('finds a difference that comes much later, and none beyond the shorter run', async () => {
    const now = await run([crash(0, 31_000)], { nodes: 3 }, 42_000)
    expect(measure(await run([], { nodes: 3 }), now).first).toBeNull()
    expect(measure(await run([], { nodes: 3 }, 42_000), now)).toMatchObject({
      first: { at: 31_000 },
      headline: 'Moth’s crash halts finality.'
    })
  })
})
