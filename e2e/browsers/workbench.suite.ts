/** Checks that one seed gives the same search and the same counterexample in Node and in every engine. */
import { spawnSync } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { programFile } from '#scripts/build/testPrograms.mjs'
import { ENGINES } from './support/driver'
import { SECURE_HOST } from './support/proxy'
import { useRoom } from './support/room'

/** Raft draws random timeouts, so its runs also depend on `node.random()`. */
const ADDRESS = '#/lab/workbench/raft/votes-for-any-log'
/** The check that this bug removes from the reference. */
const REMOVED_CHECK = 'if (isBehind) return'

/** What the page must show if it made the same runs as `quorumble check`. */
let expected: string[]

beforeAll(async () => {
  const raft = await readFile(new URL('../../public/protocols/raft.js', import.meta.url), 'utf8')
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-workbench-'))
  const file = join(folder, 'raft.js')
  await writeFile(file, raft.replace(REMOVED_CHECK, ''))
  const command = await programFile('command')
  const check = (...flags: string[]) =>
    spawnSync(process.execPath, [command, 'check', file, ...flags], { encoding: 'utf8' }).stdout
  const [json, report] = [check('--json'), check()]
  await rm(folder, { recursive: true })

  const result = JSON.parse(json) as { runs: number; summary: string; faults: { description: string }[] }
  const lastStepMs = Number([...report.matchAll(/^ +(\d+) ms {2}node/gm)].at(-1)![1])
  expected = [
    `in run ${result.runs.toLocaleString('en-GB')},`,
    result.summary,
    ...result.faults.map(({ description }) => description),
    `, at ${(lastStepMs / 1000).toFixed(3)} s`
  ]
})

describe.each(ENGINES)('the workbench in %s', engine => {
  const room = useRoom([engine], SECURE_HOST)

  it('finds the counterexample that Node finds', async () => {
    const tab = room.tabs[0]!
    await tab.open(`${room.url}${ADDRESS}`)
    await tab.waitForElement('.viewer canvas')
    const shown = await tab.run(() => document.querySelector('.workbench')!.textContent)
    for (const text of expected) expect(shown).toContain(text)
    expect(await tab.errors()).toEqual([])
  })
})
