/** Runs `quorumble try`, for comparison with a match on the page. */
import { execFile } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { programFile } from '#scripts/build/testPrograms'

/**
 * @param files the texts of the files to give to the command, by name
 * @returns what it printed, and the text of the match that it saved
 */
export const matchInNode = (files: Record<string, string>, ...flags: string[]) =>
  watchedMatchInNode(files, flags, () => undefined)

/** Does the same, and passes the command's process to `watch`. */
export async function watchedMatchInNode(
  files: Record<string, string>,
  flags: readonly string[],
  watch: (child: ChildProcess) => void
): Promise<{ stdout: string; saved: string }> {
  const cwd = await mkdtemp(join(tmpdir(), 'quorumble-match-'))
  try {
    for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text)
    const args = [await programFile('command'), 'try', ...Object.keys(files), ...flags, '--save', 'saved.json']
    // An entry that fails makes the exit code 1, and the match is saved all the same.
    const stdout = await new Promise<string>(resolve =>
      watch(execFile(process.execPath, args, { cwd }, (_, out) => resolve(out)))
    )
    return { stdout, saved: await readFile(join(cwd, 'saved.json'), 'utf8') }
  } finally {
    await rm(cwd, { recursive: true })
  }
}

/** Returns the last state root of each seed in a saved match. */
export const fingerprintsOf = (saved: string): string[] =>
  (JSON.parse(saved) as { seeds: { fingerprint: string }[] }).seeds.map(({ fingerprint }) => fingerprint)
