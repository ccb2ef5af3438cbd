import { mkdtemp, rm, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { readOptionalTextFile, readTextFile } from './textFile.ts'

let folder = ''
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-text-'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

async function saved(content: string | Uint8Array): Promise<string> {
  const path = join(folder, 'miner.key')
  await writeFile(path, content)
  return path
}

it('reads a UTF-16 file saved by Windows, and rejects a legacy encoding', async () => {
  expect(await readOptionalTextFile(await saved(Buffer.from('\uFEFF{ "name": "Zoë" }\r\n', 'utf16le')))).toBe(
    '{ "name": "Zoë" }\n'
  )
  await expect(readOptionalTextFile(await saved(Buffer.from('{ "name": "Zoë" }', 'latin1')))).rejects.toThrow(
    /miner.key is saved in an old encoding/
  )
})

it('rejects an oversized file before reading it, and distinguishes a missing file from an unreadable one', async () => {
  const path = await saved('')
  await truncate(path, 2 ** 40)
  await expect(readTextFile(path)).rejects.toThrow('larger than 1 MiB')
  expect(await readOptionalTextFile(join(folder, 'none'))).toBeNull()
  await expect(readTextFile(join(folder, 'none'))).rejects.toThrow(/none cannot be read \(ENOENT\)/)
  await expect(readTextFile(folder)).rejects.toThrow(/cannot be read \(EISDIR\)/)
})
