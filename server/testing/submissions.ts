/** Builds imitations of a class's submissions. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { zipSync } from 'fflate'
import { onTestFinished, vi } from 'vitest'
import { findSubmissions } from '../grading/protocolFiles/submissions.ts'
import { scratchFolder } from './released.ts'

export type Files = Record<string, string | Buffer>

/** A protocol that says which file it is. */
export const protocol = (tag: string): string => `export function start() {}; export function receive() {} //${tag}`
export const zipOf = (files: Files): Buffer =>
  Buffer.from(zipSync(Object.fromEntries(Object.entries(files).map(([name, data]) => [name, Buffer.from(data)]))))

export function folderWith(files: Files): string {
  const folder = scratchFolder()
  for (const [name, data] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), data)
  }
  return folder
}
export const saved = (zip: Buffer): string => join(folderWith({ 'lab.zip': zip }), 'lab.zip')
export const rowsIn = async (paths: string[], pattern?: string, layout?: string): Promise<string[]> =>
  (await findSubmissions(paths, pattern, layout)).map(
    ({ student, file }) => `${student}: ${typeof file === 'string' ? file : file.source.split('//').at(-1)}`
  )

/** Collects what is printed on standard error until the test ends. */
export function collectNotes(): string[] {
  const notes: string[] = []
  const spy = vi.spyOn(console, 'error').mockImplementation((line: string) => void notes.push(line))
  onTestFinished(() => spy.mockRestore())
  return notes
}
