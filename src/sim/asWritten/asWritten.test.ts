/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { createNodeFast, nodeFastSign } from '../../platform/crypto/nodeFast'
import { AS_WRITTEN } from './index'
import { linesOf } from './report'

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign }
/** Runs are deterministic, so tests share the outcome of each run. */
const outcomes = new Map<string, ReturnType<(typeof AS_WRITTEN)[number]['run']>>()
function stored(entry: (typeof AS_WRITTEN)[number], sound: boolean) {
  const name = `${entry.id} ${sound}`
  const known = outcomes.get(name) ?? entry.run(sound, entry.storedSeed, platform)
  outcomes.set(name, known)
  return known
}

/** The invariant that the checkers report, for the rules that violate one. */
const BREAKS: Record<string, string> = {
  'revote-without-lock': 'S1',
  'tally-all-hashes': 'S3',
  'received-votes-only': 'S3',
  'votes-not-persisted': 'S1',
  'local-pool': 'F3',
  'personality-approves-invalid': 'S4'
}

describe.each(AS_WRITTEN.map(entry => [entry.id, entry] as const))('flawed rule %s (PROTOCOL §3)', (_, entry) => {
  it('fails with the flawed rule', () => {
    const outcome = stored(entry, false)
    expect(outcome.failed, linesOf(entry, outcome).join('; ')).toBe(true)
    const invariant = BREAKS[entry.id]
    if (invariant !== undefined) expect(outcome.violation).toMatch(new RegExp(`^${invariant}:`))
  })

  it('neither fails nor violates an invariant with the sound rule on the same seed', () => {
    const outcome = stored(entry, true)
    expect(outcome.failed, linesOf(entry, outcome).join('; ')).toBe(false)
    expect(outcome.violation).toBeNull()
  })
})

describe('flawed rules in shipped families (PROTOCOL §3)', () => {
  const shipped = AS_WRITTEN.flatMap(entry =>
    Object.entries(entry.shipped).map(([family, seed]) => ({ name: `${entry.id} on ${family}, seed ${seed}`, entry, family, seed }))
  )
  it.each(shipped)('$name: fails with the flawed rule but not with the sound rule', ({ entry, family, seed }) => {
    const written = entry.run(false, seed, { ...platform, family })
    expect(written.failed, linesOf(entry, written).join('; ')).toBe(true)
    const sound = entry.run(true, seed, { ...platform, family })
    expect(sound.failed, linesOf(entry, sound).join('; ')).toBe(false)
    expect(sound.violation).toBeNull()
  })
})

describe('flawed rules', () => {
  it('own-block-only gets one approval and no final block, while the sound rule reaches a quorum', () => {
    const entry = AS_WRITTEN.find(each => each.id === 'own-block-only')!
    expect(stored(entry, false).figures).toMatchObject({ approvals: 1, heights: 0 })
    const sound = stored(entry, true).figures
    expect(sound.approvals).toBeGreaterThanOrEqual(3)
    expect(sound.heights).toBeGreaterThan(20)
  })

  it('give the same outcome for the same seed', () => {
    const entry = AS_WRITTEN.find(each => each.id === 'revote-without-lock')!
    expect(entry.run(false, 5, platform)).toEqual(entry.run(false, 5, platform))
  })

  it('have unique ids, and every expected violation belongs to an existing rule', () => {
    const ids = AS_WRITTEN.map(({ id }) => id)
    expect(new Set(ids).size).toBe(ids.length)
    expect(ids).toEqual(expect.arrayContaining(Object.keys(BREAKS)))
  })
})
