/**
 * An empty file that says that a store's key is encrypted, so that a start need not open a sleeping room to learn it.
 * An encrypted key may lack the mark.
 */
import { access, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { storeDirectory } from './dataDirectory.ts'

const ENCRYPTED_FILE = 'key-encrypted'

const markOf = (dataDirectory: string): string => join(storeDirectory(dataDirectory), ENCRYPTED_FILE)

export const hasEncryptedMark = (dataDirectory: string): Promise<boolean> =>
  access(markOf(dataDirectory)).then(
    () => true,
    () => false
  )

export const addEncryptedMark = (dataDirectory: string): Promise<void> => writeFile(markOf(dataDirectory), '')

/** Call it before the key is decrypted. */
export const removeEncryptedMark = (dataDirectory: string): Promise<void> => rm(markOf(dataDirectory), { force: true })
