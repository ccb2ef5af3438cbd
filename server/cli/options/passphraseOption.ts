/** Reads the passphrase of the server's key from the environment, or from the file that it names. */
import type { Environment } from './flags'
import { readSecretFile } from './secretFile'
import { StartError } from '../startError'

export function readPassphrase(env: Environment): { passphrase: string | null; legacyPassphrases?: string[] } {
  const file = env.QUORUMBLE_PASSPHRASE_FILE
  if (!file) return { passphrase: env.QUORUMBLE_PASSPHRASE || null }
  if (env.QUORUMBLE_PASSPHRASE)
    throw new StartError('QUORUMBLE_PASSPHRASE and QUORUMBLE_PASSPHRASE_FILE are both set. Set one of them.')
  const { secret: passphrase, bytes } = readSecretFile(file, 'passphrase', 'QUORUMBLE_PASSPHRASE_FILE')
  // List the ways in which earlier releases may have misread the passphrase. The second entry
  // applies if the file was in a legacy encoding then and has since been converted to UTF-8.
  const legacyPassphrases = [
    bytes.toString('utf8').split(/\r?\n/, 1)[0]!,
    passphrase.replaceAll(/[^\0-\x7f]/gu, '\ufffd')
  ].filter(each => each !== passphrase)
  return legacyPassphrases.length === 0 ? { passphrase } : { passphrase, legacyPassphrases }
}
