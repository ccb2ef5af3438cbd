/** Provides the sample files that releases wrote (vectors/released/README.md). */
import { execFileSync } from 'node:child_process'
import { mkdtemp, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export const sample = (name: string) => join(import.meta.dirname, `../../vectors/released/${name}`)

/** @returns a new folder with the contents of the archive */
export async function unpackSample(archive: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-released-'))
  execFileSync('tar', ['-xzf', '-', '--no-same-owner'], { cwd: folder, input: await readFile(sample(archive)) })
  return folder
}
