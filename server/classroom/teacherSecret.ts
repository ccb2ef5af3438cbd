/**
 * Manages the secret in the teacher's URL. It is stored in the data folder, so the URL stays valid
 * across restarts and classes.
 */
import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describeWriteFailure, writePrivateFile } from '#platform/server/atomicFile'
import { createPrivateFolder, ignoreFileInGit } from '#platform/server/gitIgnore'
import { StartError } from '../startError.ts'

const FILE_NAME = 'teacher'
const SECRET_PATTERN = /^[\w-]{22}$/
/** The length of the secret: long enough to be unguessable, and short enough to copy by hand. */
const SECRET_BYTES = 16

/** @throws StartError if the file exists but cannot be used */
export async function storedTeacherSecret(dataDirectory: string): Promise<string | null> {
  const path = join(dataDirectory, FILE_NAME)
  const stored = await readFile(path, 'utf8').catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return null
    throw new StartError(
      `${path} cannot be read (${code}). Give the server's user access to it, or delete it to get a new teacher's address.`
    )
  })
  return stored === null ? null : secretIn(path, stored)
}

/** @throws StartError if the file exists but cannot be used, or a new one cannot be written */
export async function loadOrCreateTeacherSecret(dataDirectory: string): Promise<string> {
  const path = join(dataDirectory, FILE_NAME)
  const stored = await storedTeacherSecret(dataDirectory)
  await ignoreFileInGit(path)
  if (stored !== null) return stored
  const secret = randomBytes(SECRET_BYTES).toString('base64url')
  try {
    await createPrivateFolder(dataDirectory)
    await writePrivateFile(path, `${secret}\n`)
  } catch (error) {
    throw new StartError(describeWriteFailure(path, error, "Check the folder's permissions."))
  }
  return secret
}

/**
 * Reads the secret without creating one, because the caller may run as another user than the server.
 * @throws StartError if the folder has no readable secret
 */
export async function readTeacherSecret(dataDirectory: string): Promise<string> {
  const path = join(dataDirectory, FILE_NAME)
  const stored = await readFile(path, 'utf8').catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException
    throw new StartError(
      code === 'ENOENT'
        ? `${dataDirectory} has no teacher's address yet. Start the server first, or name its folder with --data.`
        : `${path} cannot be read (${code}). Run this command as the server's user, and check --data.`
    )
  })
  return secretIn(path, stored)
}

function secretIn(path: string, text: string): string {
  if (SECRET_PATTERN.test(text.trim())) return text.trim()
  throw new StartError(`${path} is damaged. Delete it, and start the server to get a new teacher's address.`)
}

export const teacherUrl = (pageUrl: string, secret: string): string => `${pageUrl}#/class/teacher=${secret}`

/** Returns a secret for one purpose. It has the form of the teacher's secret, but does not give it away. */
export const derivedSecret = (secret: string, purpose: string): string =>
  createHmac('sha256', secret).update(purpose).digest().subarray(0, SECRET_BYTES).toString('base64url')

/** Returns the key with which a projector view sees typed names. */
export const projectorKeyOf = (secret: string): string => derivedSecret(secret, 'projector')

/** Compares in constant time. A missing or malformed secret matches nothing. */
export function isSameSecret(secret: string | null, given: unknown): boolean {
  if (secret === null || !SECRET_PATTERN.test(secret) || typeof given !== 'string') return false
  const expected = Buffer.from(secret)
  const actual = Buffer.from(given)
  return expected.length === actual.length && timingSafeEqual(expected, actual)
}
