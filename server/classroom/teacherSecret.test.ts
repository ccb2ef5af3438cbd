import { mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { StartError } from '../startError.ts'
import { isSameSecret } from '../data/secretFile.ts'
import { teacherSecretIn } from './teacherSecret.ts'

describe('the teacher’s secret', () => {
  let folder = ''
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorumble-teacher-'))
    const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    return () => log.mockRestore()
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))
  const path = (): string => join(folder, 'teacher')

  it('creates a secret silently and keeps it across restarts', async () => {
    const secret = await teacherSecretIn(folder).loadOrCreate()
    expect(await teacherSecretIn(folder).loadOrCreate()).toBe(secret)
    expect(isSameSecret(secret, secret)).toBe(true)
    expect(console.error).not.toHaveBeenCalled()
  })

  it('lets another command read the secret, but never create or repair it', async () => {
    await expect(teacherSecretIn(folder).require()).rejects.toThrow('Start the server first')
    expect(await readdir(folder)).toEqual([])
    await writeFile(path(), 'abc')
    await expect(teacherSecretIn(folder).require()).rejects.toThrow('is damaged')
    await rm(path())
    const secret = await teacherSecretIn(folder).loadOrCreate()
    expect(await teacherSecretIn(folder).require()).toBe(secret)
  })

  // Permissions would not stop a test that runs as root.
  it.each([
    ['read', () => mkdir(path())],
    ['written', () => symlink(join(folder, 'missing', 'file'), path(), 'junction')]
  ])('names a file that cannot be %s', async (verb, obstruct) => {
    await obstruct()
    const loading = teacherSecretIn(folder).loadOrCreate()
    await expect(loading).rejects.toThrow(StartError)
    await expect(loading).rejects.toThrow(`${path()} cannot be ${verb} (E`)
  })

  it.each(['', 'abcdefghijk', '\0'.repeat(22)])('refuses and keeps the damaged secret %j', async damaged => {
    await writeFile(path(), damaged)
    await expect(teacherSecretIn(folder).loadOrCreate()).rejects.toThrow(`${path()} is damaged. Delete it`)
    expect(await readFile(path(), 'utf8')).toBe(damaged)
  })
})
