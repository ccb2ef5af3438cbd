/** Grades a Moodle export of mixed submissions twice with `quorumble check`, and compares the tables. */
import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { formatDuration } from './report.ts'
import type { Report } from './report.ts'

const solution = (id: string): string =>
  readFileSync(new URL(`../public/protocols/exercises/${id}.solution.js`, import.meta.url), 'utf8')

/** Ten submissions to the exercise `majority`: five pass, two are wrong, and one each is broken, endless and expensive. */
function tenSubmissions(): string[] {
  const right = solution('majority')
  const receiving = (code: string): string => right.replace(/function receive\(.*\{/, `$& ${code};`)
  return [
    ...[250, 300, 350, 400, 450].map(ms => right.replace(/ROUND_MS = \d+/, `ROUND_MS = ${ms}`)),
    solution('backup'),
    right.replace('latest?.value ?? ', ''),
    right.slice(0, right.lastIndexOf('}')),
    receiving('for (;;)'),
    receiving('for (let i = 0; i < 300_000; i++)')
  ]
}

export function grading({ submissions = '100' }: { submissions?: string }): Report {
  const sources = tenSubmissions()
  const files = Array.from({ length: Number(submissions) }, (_, i): [string, Uint8Array] => [
    `Student ${String(i).padStart(3, '0')}_${i}_assignsubmission_file/protocol.js`,
    Buffer.from(sources[i % sources.length]!)
  ])
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorumble-grading-'))
  const zip = join(folder.path, 'export.zip')
  writeFileSync(zip, zipSync(Object.fromEntries(files)))
  const command = join(import.meta.dirname, '../server/cli/command.ts')
  const passes = ['first pass', 'second pass'].map(what => {
    const startedAt = performance.now()
    const args = [command, 'check', zip, '--exercise', 'majority', '--seed', '1']
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
    if (stdout === '') throw new Error(stderr)
    return {
      what,
      stdout,
      absolute: `${/^Checked .*/m.exec(stderr)?.[0]} ${formatDuration(performance.now() - startedAt)}`
    }
  })
  const rows = passes.map(pass => ({ ...pass, ratio: pass.stdout === passes[0]!.stdout ? 'identical' : 'DIFFERENT' }))
  return { title: `Grading ${files.length} submissions`, ratioOf: 'CSV', rows }
}
