/**
 * Runs the reference protocols, and checks that the search finds the bugs that can be planted in them.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { plantBug, REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import { DEFAULT_RUNS } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { check, traceRun } from './check.ts'

/** The bugs that are found soon enough for the quick tier: one of each fault model. */
const QUICK_BUGS = new Set(['paxos/forgets-on-restart', 'pbft/small-quorum'])

describe.each(REFERENCE_PROTOCOLS)('the reference protocol $id', ({ id, bugs }) => {
  const source = readFileSync(new URL(`../../public/protocols/${id}.js`, import.meta.url), 'utf8')

  it('decides one value on every node when there are no faults', () => {
    const { steps, settings, violation, error } = traceRun(nativeInterpreter(), source, {
      seed: 1,
      twins: [],
      faults: []
    }).trace!
    const decisions = steps.flatMap(step => step.decisions).filter(({ slot }) => slot === 0)
    expect({ violation, error }).toEqual({ violation: null, error: null })
    expect(decisions).toEqual(Array.from({ length: settings.nodes }, () => ({ slot: 0, value: decisions[0]!.value })))
  })

  it('survives a short search', () => {
    expect(check(nativeInterpreter(), source, { runs: 10 }).summary).toBe('No violation in 10 runs.')
  })

  it('survives a longer search', () => {
    expect(check(nativeInterpreter(), source, { runs: 600 }).summary).toBe('No violation in 600 runs.')
  })

  it('has at least two planted bugs, each of which changes exactly one line', () => {
    expect(bugs.length).toBeGreaterThanOrEqual(2)
    const lines = source.split('\n')
    for (const bug of bugs) {
      expect(source.split(bug.find), bug.id).toHaveLength(2)
      const changed = plantBug(source, bug)
        .split('\n')
        .filter((line, index) => line !== lines[index])
      expect(changed, bug.id).toHaveLength(1)
    }
  })

  for (const bug of bugs) {
    const tags = QUICK_BUGS.has(`${id}/${bug.id}`) ? [] : ['slow']
    it(`violates ${bug.violation} in the default search with the bug ${bug.id}`, { tags }, () => {
      const broken = plantBug(source, bug)
      const { violation, summary, scenario } = check(nativeInterpreter(), broken, { runs: DEFAULT_RUNS })
      expect(violation, summary).toBe(bug.violation)
      // The bug is to blame: the same faults do not break the unchanged protocol.
      expect(traceRun(nativeInterpreter(), source, scenario!).trace).toMatchObject({ violation: null, error: null })
    })
  }
})
