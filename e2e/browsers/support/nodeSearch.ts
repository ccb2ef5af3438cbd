/** Runs a search of the workbench in Node, for comparison with the same search in a browser. */
import { spawnSync } from 'node:child_process'
import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { programFile } from '#scripts/build/testPrograms'

/** Returns the texts that the page must show if it makes the same runs as `quorumble check`. */
export async function counterexampleInNode(protocol: string): Promise<string[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorumble-workbench-'))
  const file = join(folder.path, 'protocol.js')
  await writeFile(file, protocol)
  const command = await programFile('command')
  const check = (...flags: string[]) =>
    spawnSync(process.execPath, [command, 'check', file, ...flags], { encoding: 'utf8' }).stdout
  const [json, report] = [check('--json'), check()]

  const result = JSON.parse(json) as { runs: number; summary: string; faults: { description: string }[] }
  const lastStepMs = Number([...report.matchAll(/^ +(\d+) ms {2}node/gm)].at(-1)![1])
  return [
    `in run ${result.runs.toLocaleString('en-GB')},`,
    result.summary,
    ...result.faults.map(({ description }) => description),
    `, at ${(lastStepMs / 1000).toFixed(3)} s`
  ]
}
