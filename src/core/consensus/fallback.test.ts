/**
 * Runs the fallback (R18) alone against an adversary that controls the network, the clocks, crashes
 * and less than a third of the validators. Signatures are left out: the adversary only ever claims
 * steps of its own validators, and builds certificates from prepares that were really sent.
 * @module-tag slow
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fromHex, toHex } from '../encoding/bytes.ts'
import type { FallbackCertificate, FallbackStatus } from '../schema.ts'
import { validatorSet } from '../state/worldState.ts'
import { Fallback } from './fallback.ts'
import type { FallbackStep } from './fallback.ts'
import { stepFromRow, stepToRow } from './fallbackMessages.ts'
import { admitVote } from './voteGuard.ts'

const SLOT_MS = 1000
const BLOCKS = ['aa', 'bb', 'cc'].map(byte => byte.repeat(32))
const SIGNATURE = new Uint8Array(64)
const keyOf = (index: number) => new Uint8Array(32).fill(index + 1)

function statusOf(index: number, view: number, steps: FallbackStep[], certificate: FallbackCertificate | null) {
  const newest = (phase: string) =>
    steps
      .filter(step => step.phase === phase)
      .slice(-1)
      .map(step => ({ view: step.view, hash: fromHex(step.hash)!, signature: SIGNATURE }))
  const optional = {
    prepared: newest('prepare'),
    committed: newest('commit'),
    certificate: certificate ? [certificate] : []
  }
  return { height: 8, view, ...optional, number: 0, signer: keyOf(index), signature: SIGNATURE } as FallbackStatus
}

function room(size: number, firstByzantine: number) {
  const faults = Math.ceil(size / 3) - 1
  const members = Array.from({ length: size }, (_, index) => index)
  const byzantine = members.slice(0, faults).map(offset => (firstByzantine + offset) % size)
  const set = validatorSet(
    0,
    members.map(index => ({ publicKey: keyOf(index), weight: 1 }))
  )
  const honest = members
    .filter(index => !byzantine.includes(index))
    .map(index => ({
      index,
      fallback: new Fallback(8),
      steps: [] as FallbackStep[],
      certificates: [] as FallbackCertificate[]
    }))
  type Validator = (typeof honest)[number]
  const decisions = new Set<string>()
  let now = 0
  const status = ({ index, fallback, steps }: Validator) =>
    statusOf(index, fallback.readyFor, steps, fallback.certificate)

  function advance(validator: Validator) {
    const { index, fallback } = validator
    const round = {
      set,
      self: toHex(keyOf(index)),
      slotMs: SLOT_MS,
      preferred: BLOCKS[index % BLOCKS.length]!,
      isValid: () => true,
      isTimeReached: (time: number) => time <= now
    }
    for (const step of fallback.advance(round, now)) {
      const rows = validator.steps.map(old => stepToRow(8, old))
      expect(admitVote(rows, 0, stepToRow(8, step))).toEqual({ ok: true })
      validator.steps.push(step)
      if (fallback.certificate !== null) validator.certificates.push(fallback.certificate)
      fallback.noteStored(step)
    }
    fallback.receive(status(validator))
    if (fallback.decided !== null) decisions.add(fallback.decided)
  }

  /** Returns a certificate if the Byzantine validators can complete one for this view and block. */
  function forge(view: number, hash: string): FallbackCertificate | null {
    const prepared = honest.filter(({ steps }) =>
      steps.some(step => step.phase === 'prepare' && step.view === view && step.hash === hash)
    )
    return 3 * (prepared.length + faults) > 2 * size ? { view, hash: fromHex(hash)!, signatures: [] } : null
  }

  const pick = (number: number) => honest[number % honest.length]!
  const exchange = (group: Validator[]) => {
    for (const sender of group) for (const receiver of group) receiver.fallback.receive(status(sender))
    group.forEach(advance)
  }
  const moves = {
    wait: (slots: number) => void (now += (slots % 8) * SLOT_MS),
    /** Connects a subset of the honest validators for one message delay. */
    exchange: (mask: number) => exchange(honest.filter((_, position) => (mask >> position) & 1)),
    /** Tells one validator whatever suits the adversary about one of the last views. */
    lie(to: number, block: number, age: number) {
      const receiver = pick(to)
      const view = Math.max(1, receiver.fallback.readyFor - (age % 3))
      const hash = BLOCKS[block % BLOCKS.length]!
      const steps = (['prepare', 'commit'] as const).map(phase => ({ phase, view, hash }))
      for (const index of byzantine)
        receiver.fallback.receive(statusOf(index, view + (age % 2) * 99, steps, forge(view, hash)))
      advance(receiver)
    },
    restart(number: number) {
      const validator = pick(number)
      validator.fallback = new Fallback(8)
      for (const step of validator.steps) validator.fallback.noteStored(stepFromRow(stepToRow(8, step)))
      for (const certificate of validator.certificates) validator.fallback.addCertificate(certificate)
    }
  }
  /** One message delay of a good network. */
  const tick = (delayMs = SLOT_MS / 2) => {
    now += delayMs
    exchange(honest)
  }
  return { honest, decisions, moves, tick }
}

const number = fc.nat(255)
const move = fc.tuple(
  fc.constantFrom('wait', 'exchange', 'exchange', 'exchange', 'lie', 'lie', 'lie', 'restart'),
  number,
  number,
  number
)

describe('the fallback (R18)', () => {
  it('decides one block, and decides it everywhere once the network is good', async () => {
    const schedule = fc.array(move, { minLength: 40, maxLength: 300, size: 'max' })
    const lies = fc.array(fc.tuple(number, number, number), { maxLength: 5 })
    await fc.assert(
      fc.property(fc.constantFrom(4, 5, 7), number, schedule, lies, (size, firstByzantine, moves, laterLies) => {
        const { honest, decisions, moves: perform, tick } = room(size, firstByzantine)
        for (const [kind, a, b, c] of moves) perform[kind](a, b, c)
        const isDecided = () => honest.every(({ fallback }) => fallback.decided !== null)
        for (let delays = 0; delays < 1000 && !isDecided(); delays++) {
          // Some networks stay slower than a slot assumes.
          tick(((1 + (firstByzantine % 7)) * SLOT_MS) / 2)
          for (const lie of laterLies) perform.lie(...lie)
        }
        expect(isDecided()).toBe(true)
        expect(decisions.size).toBe(1)
      }),
      // Shrinking a schedule of this length takes minutes.
      { numRuns: 100, endOnFailure: true }
    )
  })

  it('decides for a lock whose certificate is lost, although the others prefer other blocks', () => {
    const { honest, tick } = room(4, 0)
    honest[0]!.steps.push({ phase: 'commit', view: 1, hash: 'dd'.repeat(32) })
    honest[0]!.fallback.noteStored(honest[0]!.steps[0]!)
    for (let delays = 0; delays < 100; delays++) tick()
    expect(honest.map(({ fallback }) => fallback.decided)).toEqual(honest.map(() => 'dd'.repeat(32)))
  })

  it('needs four message delays when the first leader is honest', () => {
    const { honest, tick } = room(4, 0)
    // The first tick only starts the validators.
    for (let delays = 0; delays <= 4; delays++) tick()
    expect(honest.map(({ fallback }) => fallback.decided)).toEqual([BLOCKS[1], BLOCKS[1], BLOCKS[1]])
  })
})
