/** @module-tag slow */
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { SimStart, SimUpdate } from '#shared/api'
import { TRACE_EVENT_KINDS } from '#shared/lab/lab'
import { VerificationCache } from '#core/crypto/verificationCache'
import { FAMILIES, parametersOf } from '#core/families/registry'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { systemClock } from '#platform/systemClock'
import { FLAWED_RULES } from '../flawedRules/index.ts'
import { SimService } from './simService.ts'

const START: SimStart = {
  seed: 7,
  nodes: 5,
  family: 'midnight',
  blockIntervalMs: 4000,
  slotMs: 1200,
  latencyMs: [90, 320],
  speed: 1
}

const fast = createNodeFastVerifier()
const open = () => new SimService(async () => ({ fastVerify: fast, cache: new VerificationCache() }), systemClock)
let service = open()
afterEach(async () => {
  await service.stop()
  service = open()
})

const firstUpdate = () => new Promise<SimUpdate>(resolve => void service.subscribe(resolve))

describe('SimService: flawed rules', () => {
  it('reports measurements for a flawed rule and its correct replacement, on both a minimal and a real consensus family', async () => {
    const plain = await service.asWritten({ asWritten: 'own-block-only' })
    expect(plain.ok && plain.value).toMatchObject({
      id: 'own-block-only',
      family: null,
      failed: { written: true, sound: false }
    })
    const shipped = await service.asWritten({ asWritten: 'own-block-only', family: 'vision' })
    if (!shipped.ok) throw new Error(shipped.message)
    expect(shipped.value).toMatchObject({ family: 'vision', failed: { written: true, sound: false } })
    expect(shipped.value.figures.length).toBeGreaterThan(0)
    for (const { label, written, sound } of shipped.value.figures)
      expect([label, written, sound].every(text => text !== '' && text !== '?')).toBe(true)
    expect(structuredClone(shipped.value), 'the report survives structured cloning').toEqual(shipped.value)
  })

  it('when searching for a failing seed, does not run the correct rule on a seed on which the flawed rule passes', async () => {
    // Every flawed rule fails on nearly every seed, so let one run count as passed.
    const rule = FLAWED_RULES.find(({ id }) => id === 'leader-only')!
    const passed = rule.run(true, 1, { fastVerify: null, trustOwn: true })
    const run = vi.spyOn(rule, 'run').mockReturnValueOnce(passed)
    onTestFinished(() => run.mockRestore())
    const passing = await service.asWritten({ asWritten: 'leader-only', seed: 1, seeks: true })
    expect(passing.ok && passing.value.failed).toEqual({ written: false, sound: false })
    expect(run.mock.calls.map(([isSound]) => isSound)).toEqual([false])
    const failing = await service.asWritten({ asWritten: 'leader-only', seed: 1, seeks: true })
    expect(failing.ok && failing.value.failed).toEqual({ written: true, sound: false })
  })

  it('records the runs of the flawed and the correct rule without changing their results, and only the flawed rule’s recording shows a fork', async () => {
    const unrecorded = await service.asWritten({ asWritten: 'received-votes-only' })
    const recorded = await service.asWritten({ asWritten: 'received-votes-only', told: true })
    if (!unrecorded.ok || !recorded.ok) throw new Error('both comparisons should succeed')
    expect(unrecorded.value.runs).toBeNull()
    expect(recorded.value.figures).toEqual(unrecorded.value.figures)
    const { written, sound } = recorded.value.runs!
    expect([written.piece.broken?.isFork, sound.piece.broken]).toEqual([true, null])
    const finals = ({ marks, blocks }: typeof written.piece) =>
      [...marks.mark].flatMap((mark, i) =>
        TRACE_EVENT_KINDS[mark] === 'final' && marks.at[i]! <= written.piece.broken!.at
          ? [blocks[marks.block[i]!]!]
          : []
      )
    const forked = ({ piece }: typeof written) =>
      finals(piece).some(({ height, hash }) =>
        finals(piece).some(other => other.height === height && other.hash !== hash)
      )
    expect([forked(written), forked(sound)]).toEqual([true, false])
  })

  it('rejects an unknown rule or an unsupported consensus family, and lists the valid choices', async () => {
    for (const invalid of [{ asWritten: 'none' }, { asWritten: 'plot-not-bound', family: 'vision' }]) {
      const result = await service.asWritten(invalid)
      expect(result).toMatchObject({ ok: false, code: 'unknown-rule' })
      expect(!result.ok && result.message).toContain('received-votes-only chaos midnight')
    }
  })
})

describe('SimService: on-screen simulation', () => {
  it.each([0xb3, 0x146, 0x16f])(
    'starts without errors when slow messages make a node wrongly think that its clock is fast (seed %i)',
    async seed => {
      expect(await service.start({ ...START, seed, mode: 'lowestHash' })).toEqual({ ok: true, value: null })
      const { events } = await firstUpdate()
      expect(events.filter(({ kind }) => kind === 'error')).toEqual([])
    }
  )

  for (const { name, modes } of FAMILIES) {
    it(`starts each variant (${modes.join(', ')}) of the ${name} consensus family, and its first update already contains final blocks`, async () => {
      for (const mode of modes) {
        expect(await service.start({ ...START, family: name, mode })).toEqual({ ok: true, value: null })
        const first = await service.block(1)
        expect(first.ok && first.value).toMatchObject({ status: 'final', rules: { family: name, mode } })
        const { slices, nodes } = await firstUpdate()
        expect(nodes).toHaveLength(START.nodes)
        expect(slices.status).toMatchObject({ family: name, mode })
        expect(slices.status?.room.families).toEqual(
          FAMILIES.map(each => ({
            name: each.name,
            modes: each.modes,
            parameters: parametersOf(each, each.defaultConfig(0))
          }))
        )
        expect(slices.round?.rules).toEqual({ family: name, mode })
      }
    })
  }

  it('in the proof-of-space (spacetime) family, gives the founding nodes plots and lists a node as a candidate proposer only after its proof has arrived', async () => {
    await service.start({ ...START, family: 'spacetime' })
    const block = await service.block(1)
    expect(block.ok && block.value.candidates.length).toBeGreaterThan(0)
    expect(block.ok && block.value.candidates.every(({ ticket, hash }) => ticket === '' && hash !== null)).toBe(true)
  })

  it('uses the first variant (mode) of the consensus family if none is given', async () => {
    await service.start({ ...START, family: 'midnight' })
    expect((await firstUpdate()).slices.status?.mode).toBe(FAMILIES.find(({ name }) => name === 'midnight')!.modes[0])
  })

  it('rejects an unknown consensus family or variant with a list of the valid ones, and can still be started afterwards', async () => {
    for (const invalid of [{ family: 'yesterday' }, { family: 'midnight', mode: 'noon' }]) {
      const result = await service.start({ ...START, ...invalid })
      expect(result).toMatchObject({ ok: false, code: 'unknown-family' })
      expect(!result.ok && result.message).toContain('midnight')
      expect(await service.block(0)).toMatchObject({ ok: false, code: 'not-started' })
    }
    expect(await service.start(START)).toEqual({ ok: true, value: null })
  })

  it('keeps only the later of two simulations that are started concurrently, and can start another after it is stopped', async () => {
    await Promise.all([service.start({ ...START, nodes: 3 }), service.start({ ...START, nodes: 6 })])
    expect((await firstUpdate()).nodes).toHaveLength(6)
    const late = service.start(START)
    await service.stop()
    await late
    expect(await service.start({ ...START, nodes: 4 })).toEqual({ ok: true, value: null })
    expect((await firstUpdate()).nodes).toHaveLength(4)
  })
})
