import { chmodSync, copyFileSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readStamped, writeStamped } from './stampedFile.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-stamped-'))
const path = (name: string): string => join(folder, name)
afterAll(() => rmSync(folder, { recursive: true }))

it('is the original after a rename and a change of permissions, and a copy is not', async () => {
  expect(await writeStamped(path('first'), { votes: 3 })).toBe(true)
  renameSync(path('first'), path('moved'))
  chmodSync(path('moved'), 0o640)
  copyFileSync(path('moved'), path('copy'))
  expect(await readStamped(path('moved'))).toEqual({ fields: { votes: 3 }, isOriginal: true })
  expect(await readStamped(path('copy'))).toEqual({ fields: { votes: 3 }, isOriginal: false })
  expect(await readStamped(path('first'))).toBeNull()
})

it('is not the original once older or unreadable contents are written over it', async () => {
  await writeStamped(path('live'), {})
  const older = readFileSync(path('live'))
  await writeStamped(path('live'), {})
  for (const contents of [older, 'null', '']) {
    writeFileSync(path('live'), contents)
    expect(await readStamped(path('live'))).toEqual({ fields: {}, isOriginal: false })
  }
})
