/**
 * Manages the secret in the teacher's URL. It is stored in the data folder, so the URL stays valid
 * across restarts and classes.
 */
import { createHmac } from 'node:crypto'
import { SECRET_BYTES, SecretFile } from '../data/secretFile.ts'

export const teacherSecretIn = (dataDirectory: string): SecretFile =>
  new SecretFile(dataDirectory, 'teacher', "teacher's address")

/** Returns a secret for one purpose. It has the form of the teacher's secret, but does not give it away. */
export const derivedSecret = (secret: string, purpose: string): string =>
  createHmac('sha256', secret).update(purpose).digest().subarray(0, SECRET_BYTES).toString('base64url')

/** Returns the key with which a projector view sees typed names. */
export const projectorKeyOf = (secret: string): string => derivedSecret(secret, 'projector')
