/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { FATES } from '#shared/lab/lab'
import type { FlawedRule } from '#sim/flawedRules/flawedRule'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { formatOutcome } from '#sim/flawedRules/report'
import { TrialRecorder } from '#sim/lab/trialRecorder'
import { flawText } from '#app/i18n/lab/flawedRules'
import { momentAt, outageAt, partitionAt } from '../moment.ts'
import { Trace } from '../trace.ts'
import { FLAWS, QUORUM_CHANGING_FLAWS } from './flaws.ts'
import { narrateTrial, shownTimeline } from './trialNarration.ts'

/** The invariant that the checkers report, for the rules that violate one. */
const EXPECTED_VIOLATIONS: Record<string, string> = {
  'revote-without-lock': 'S1',
  'tally-all-hashes': 'S3',
  'received-votes-only': 'S3',
  'votes-not-persisted': 'S1',
  'forced-restart': 'S1',
  'local-pool': 'F3',
  'personality-approves-invalid': 'S4'
}

function record(rule: FlawedRule, isSound: boolean) {
  const recorder = new TrialRecorder()
  const outcome = rule.run(isSound, rule.storedSeed, {
    fastVerify: null,
    trustOwn: true,
    createObserver: recorder.createObserver
  })
  const { room, piece } = recorder.toLabRun()
  const trace = new Trace(room, -1)
  trace.add(piece)
  return { outcome, trace }
}

describe('the flawed rules in the lab', () => {
  it('are exactly those of the simulator', () => {
    const ids = FLAWED_RULES.map(({ id }) => id).sort()
    expect([Object.keys(FLAWS).sort(), Object.keys(flawText.consequences).sort()]).toEqual([ids, ids])
    expect(ids).toEqual(expect.arrayContaining(Object.keys(EXPECTED_VIOLATIONS)))
  })

  it.each(FLAWED_RULES)('$id opens at a failure that its sound replacement does not have', rule => {
    const { faults, findFailure, breaks } = FLAWS[rule.id]!
    const { outcome, trace } = record(rule, false)
    expect(outcome.failed, formatOutcome(rule, outcome).join('; ')).toBe(true)
    const invariant = EXPECTED_VIOLATIONS[rule.id]
    if (invariant !== undefined) expect(outcome.violation).toMatch(new RegExp(`^${invariant}:`))
    const sound = record(rule, true)
    expect(sound.outcome.failed, formatOutcome(rule, sound.outcome).join('; ')).toBe(false)
    expect(sound.outcome.violation).toBeNull()

    const failure = findFailure(trace)!
    expect(failure.at).toBeLessThanOrEqual(trace.until)
    expect(findFailure(sound.trace)).toBeNull()
    expect(trace.broken !== null).toBe(breaks === 'safety')
    if (breaks === 'validity') expect(outcome.violation).toContain(`height ${failure.height}:`)

    const script = { family: '', mode: null, seed: rule.storedSeed, nodes: trace.nodes, acts: faults }
    const headlineAt = (time: number) =>
      narrateTrial(trace, momentAt(trace, script, time, shownTimeline(trace, time, failure)), failure).headline
    expect(headlineAt(failure.at)).toBe(failure.headline)
    expect(headlineAt(0)).toBe('No block has been proposed yet.')

    // The diagram may call a side short of a quorum only if that side cannot finalise a new block.
    const finalisesWithoutQuorum = trace.timelines.some(({ proposedAt, final }) =>
      [...final].some(([node, { at }]) => {
        const split = partitionAt(script, at)
        if (split === null || proposedAt < split.at) return false
        const size = split.left.includes(node) ? split.left.length : trace.nodes - split.left.length
        return size < trace.room.quorum
      })
    )
    expect(finalisesWithoutQuorum).toBe(QUORUM_CHANGING_FLAWS.has(rule.id))

    // The listed faults must be the trial's own: they explain why messages are lost.
    const { fate, to, sentAt } = trace.messages
    for (let i = 0; i < trace.length; i++) {
      const at = sentAt[i]!
      if (FATES[fate[i]!] === 'off') expect(outageAt(script, to[i]!, at)).not.toBeNull()
      if (FATES[fate[i]!] === 'cut')
        expect(faults.some(act => act.do === 'split' && act.at <= at && at <= (act.until ?? Infinity))).toBe(true)
    }
  })
})
