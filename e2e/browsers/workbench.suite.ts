/** Checks that one seed gives the same search and the same counterexample in Node and in every engine. */
import { readFile } from 'node:fs/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { plantBug, REFERENCE_PROTOCOLS } from '../../src/bridge/referenceProtocols'
import { openProtocolSandbox } from '../../src/platform/sandbox/protocolSandbox'
import { check, traceRun } from '../../src/workbench/check'
import { ENGINES } from './support/driver'
import { SECURE_HOST } from './support/proxy'
import { useRoom } from './support/room'

/** Raft draws random timeouts, so its runs also depend on `node.random()`. */
const [PROTOCOL, BUG] = ['raft', 'votes-for-any-log']

/** What the page must show if it made the same runs. */
let expected: string[]

beforeAll(async () => {
  const bug = REFERENCE_PROTOCOLS.find(({ id }) => id === PROTOCOL)!.bugs.find(({ id }) => id === BUG)!
  const file = await readFile(new URL(`../../public/protocols/${PROTOCOL}.js`, import.meta.url), 'utf8')
  const [sandbox, source] = [await openProtocolSandbox(), plantBug(file, bug)]
  const { runs, scenario } = check(sandbox, source, {})
  const { violation, faultDescriptions, steps } = traceRun(sandbox, source, scenario!).trace!
  const last = Math.max(...violation!.steps)
  expected = [
    `in run ${runs.toLocaleString('en-GB')},`,
    violation!.summary,
    ...faultDescriptions,
    `Step ${last + 1} of ${steps.length}, at ${(steps[last]!.at / 1000).toFixed(3)} s`
  ]
})

describe.each(ENGINES)('the workbench in %s', engine => {
  const room = useRoom([engine], SECURE_HOST)

  it('finds the counterexample that Node finds', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}#/lab/workbench/${PROTOCOL}/${BUG}`)
    await tab.waitForElement('.viewer canvas')
    const shown = await tab.run(() => document.querySelector('.workbench')!.textContent)
    for (const text of expected) expect(shown).toContain(text)
    expect(await tab.errors()).toEqual([])
  })
})
