/** Provides access to the sample files that release 9675733 wrote (vectors/released/README.md). */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { onTestFinished } from 'vitest'

export const samplePath = (name: string): string =>
  fileURLToPath(new URL(`../../vectors/released/9675733/${name}`, import.meta.url))

/** Reads a sample as text, and decompresses it if its name ends in `.gz`. */
export function sampleText(name: string): string {
  const bytes = readFileSync(samplePath(name))
  return (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString()
}

/** Creates an empty folder that is removed when the current test ends. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-released-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** @returns a scratch folder with the contents of the archive */
export function unpack(name: string): string {
  const folder = scratchFolder()
  execFileSync('tar', ['-xzf', '-'], { cwd: folder, input: readFileSync(samplePath(name)) })
  return folder
}
