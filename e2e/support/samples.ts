/** Provides the sample files that releases wrote (vectors/released/README.md). */
import { execFileSync } from 'node:child_process'
import { mkdtemp, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const sample = (name: string) => fileURLToPath(new URL(`../../vectors/released/${name}`, import.meta.url))

/** @returns a new folder with the contents of the archive */
export async function unpackSample(archive: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-released-'))
  execFileSync('tar', ['-xzf', '-', '--no-same-owner'], { cwd: folder, input: await readFile(sample(archive)) })
  return folder
}
