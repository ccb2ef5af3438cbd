/**
 * Runs the manual's commands and programs as they are shown. If `QUORUMBLE_RELEASE` is set, it also runs that release's
 * against the current build, where each must work or have its step in the changelog. knownExamples.ts lists them all.
 * @module-tag slow
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ScriptView } from '#agent/script/view'
import { openSandbox } from '#platform/sandbox/quickjs'
import { openExampleFolder } from './exampleFolder.ts'
import type { ExampleFolder } from './exampleFolder.ts'
import {
  AFTER_SERVER_STOPS,
  agentCommands,
  BROKEN_SINCE_RELEASE,
  NOT_RUNNABLE,
  RANKED_WITHOUT_ERROR,
  RUN_ELSEWHERE,
  SERVER_COMMAND,
  WHILE_SERVER_RUNS
} from './knownExamples.ts'
import type { Run } from './knownExamples.ts'
import { currentManual, releasedManual } from './manualExamples.ts'
import type { Manual } from './manualExamples.ts'

const current = currentManual()
const released = releasedManual()

const LISTED = [RUN_ELSEWHERE, NOT_RUNNABLE, WHILE_SERVER_RUNS, AFTER_SERVER_STOPS].flatMap(Object.keys)
const namesIn = ({ commands, files }: Manual) => [...commands, ...files.keys()]

/** @param broken the examples that must fail */
function testExamples(manual: Manual, broken: string[]): void {
  const names = namesIn(manual)
  const requests = names.filter(name => /\bcurl /.test(name))
  const agents = names.filter(name => name.startsWith('agents/'))
  const shownOf = (runs: Record<string, Run>) => Object.entries(runs).filter(([name]) => names.includes(name))

  it('has no example that this test does not know', () => {
    const known = [SERVER_COMMAND, ...LISTED, ...requests, ...agents]
    expect([...manual.unknownBlocks, ...names.filter(name => !known.includes(name))]).toEqual([])
    expect(requests).not.toEqual([])
    expect(agents).not.toEqual([])
  })

  describe('with the current build', () => {
    let folder: ExampleFolder
    beforeAll(async () => {
      folder = await openExampleFolder(manual.files)
    })
    afterAll(() => folder.close())

    function testExample(name: string, run: () => Promise<void>): void {
      if (!broken.includes(name)) it(`runs ${name}`, run)
      else it(`fails ${name}, as BROKEN_SINCE_RELEASE says`, () => expect(run()).rejects.toThrow())
    }
    const testRun = (name: string, run: Run) => testExample(name, () => folder.run(run.command ?? name, run))

    for (const [name, run] of shownOf(WHILE_SERVER_RUNS)) testRun(name, run)
    // The current agents have tests of their own.
    for (const name of manual === current ? [] : agents)
      testExample(name, async () => {
        for (const command of agentCommands(name)) await folder.run(command, RANKED_WITHOUT_ERROR)
      })
    for (const name of requests) testExample(name, () => folder.request(name))
    it('stops the server cleanly', () => folder.stopServer())
    for (const [name, run] of shownOf(AFTER_SERVER_STOPS)) testRun(name, run)
  })
}

describe('the current manual', () => {
  testExamples(current, [])

  it('shows a first agent script that decides as described', async () => {
    const { run } = await openSandbox()
    const view = { head: { hash: 'ab' }, mempool: { count: 2 } } as ScriptView
    const { result } = run(current.files.get('agents/for-a-room.js')!, view)
    expect(result).toEqual({ ok: true, json: '{"produce":true,"order":"age","note":"2 wait"}' })
  })
})

describe.skipIf(released === null)('the last release’s manual', () => {
  if (released !== null) testExamples(released, Object.keys(BROKEN_SINCE_RELEASE))

  it('has a step in the changelog for each example that fails', () => {
    const [, newestRelease] = current.pages.get('CHANGELOG.md')!.split(/^## /m)
    const upgrading = newestRelease!.split(/^### /m).find(section => section.startsWith('Upgrading')) ?? ''
    const steps = upgrading.replaceAll(/\s+/g, ' ')
    expect(Object.values(BROKEN_SINCE_RELEASE).filter(phrase => !steps.includes(phrase))).toEqual([])
  })

  it('and the current one together have every example that is listed', () => {
    expect(Object.keys(BROKEN_SINCE_RELEASE).filter(name => !namesIn(released!).includes(name))).toEqual([])
    const shown = [current, released!].flatMap(namesIn)
    expect(LISTED.filter(name => !shown.includes(name))).toEqual([])
  })
})
