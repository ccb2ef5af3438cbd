/** Provides access to the sample files that releases wrote (vectors/released/README.md). */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'

/** The passphrase of every encrypted key in the samples. */
export const PASSPHRASE = 'correct horse battery staple'

/** Creates an empty folder that is removed when the current test ends. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-released-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** The files of one release. */
class Samples {
  readonly release: string
  private readonly writtenAt: number

  /** @param writtenAt a time a few minutes after the release wrote its last file */
  constructor(release: string, writtenAt: number) {
    this.release = release
    this.writtenAt = writtenAt
  }

  path(name: string): string {
    return fileURLToPath(new URL(`../../vectors/released/${this.release}/${name}`, import.meta.url))
  }

  /** Reads a sample as text, and decompresses it if its name ends in `.gz`. */
  text(name: string): string {
    const bytes = readFileSync(this.path(name))
    return (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString()
  }

  /** @returns a scratch folder with the contents of the archive */
  unpack(name: string): string {
    const folder = scratchFolder()
    execFileSync('tar', ['-xzf', '-'], { cwd: folder, input: readFileSync(this.path(name)) })
    return folder
  }

  /**
   * Sets the clock to just after the files were written, so that a test does not depend on today's
   * date.
   * @returns a function that restores the clock
   */
  setClock(): () => void {
    const realNow = Date.now
    const offset = this.writtenAt - realNow()
    const spy = vi.spyOn(Date, 'now').mockImplementation(() => realNow() + offset)
    return () => spy.mockRestore()
  }
}

export const RELEASE_9675733 = new Samples('9675733', 1_798_239_600_000)
export const RELEASE_DE6050D3 = new Samples('de6050d3', 1_798_334_500_000)
export const RELEASE_83BDF80B = new Samples('83bdf80b', 1_798_583_700_000)
export const RELEASE_A177DE3B = new Samples('a177de3b', 1_798_669_500_000)
export const RELEASE_B312A0F4 = new Samples('b312a0f4', 1_798_733_000_000)
export const RELEASE_7D81F30B = new Samples('7d81f30b', 1_798_817_100_000)
export const RELEASE_3DEAA5F0 = new Samples('3deaa5f0', 1_799_040_700_000)
export const RELEASE_6670D1E3 = new Samples('6670d1e3', 1_799_120_400_000)
export const RELEASE_E5E29C06 = new Samples('e5e29c06', 1_799_488_900_000)

/** The fields in the samples that an upgrade step has withdrawn. */
const WITHDRAWN = /\.(canReturn|feesToMakerMilli|joinCode|letters|mended|parted|seat|troubles?|wish|woundTo)$/

/**
 * Lists every field of a JSON value as `path: type`, except withdrawn ones. A null field has no type, and
 * all items of an array have the same path.
 */
export function fieldsOf(value: unknown, path = ''): string[] {
  if (WITHDRAWN.test(path)) return []
  if (value === null) return [path]
  const own = [path, `${path}: ${Array.isArray(value) ? 'array' : typeof value}`]
  if (typeof value !== 'object') return own
  return [
    ...own,
    ...Object.entries(value).flatMap(([key, field]) =>
      fieldsOf(field, Array.isArray(value) ? `${path}[]` : `${path}.${key}`)
    )
  ]
}

/** Waits until `read` has returned every field. Some lists are empty between blocks. */
export async function expectFields(read: () => unknown, fields: string[], message: string): Promise<void> {
  const missing = new Set(fields)
  const stillMissing = async () => {
    for (const field of fieldsOf(await read())) missing.delete(field)
    return [...missing]
  }
  await expect.poll(stillMissing, { timeout: scaledTimeout(20_000), interval: 50, message }).toEqual([])
}
