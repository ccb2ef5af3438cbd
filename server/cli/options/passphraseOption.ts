/** Reads the passphrase of the server's key from the environment, or from the file that it names. */
import { printError } from '#platform/server/output'
import type { Environment } from './flags.ts'
import { readSecretFile } from './secretFile.ts'
import { StartError } from '../../startError.ts'
import { readPathVariable, unquote, warnOfQuotedSecret } from './variables.ts'

interface Passphrases {
  passphrase: string | null
  legacyPassphrases?: string[]
}

export function readPassphrase(env: Environment): Passphrases {
  const file = readPathVariable(env, 'QUORUMBLE_PASSPHRASE_FILE')
  if (!file) return env.QUORUMBLE_PASSPHRASE ? fromVariable(env.QUORUMBLE_PASSPHRASE) : { passphrase: null }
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

/**
 * The passphrase is the variable's exact text. The key also opens with the same words in other quotes
 * or none, so that one settings file works under both systemd and Docker.
 */
function fromVariable(passphrase: string): Passphrases {
  if (passphrase !== passphrase.trim()) {
    printError(
      'Warning: QUORUMBLE_PASSPHRASE starts or ends with a space or a carriage return, which counts as part of it. ' +
        'If the key is already encrypted with it, start once with --open-key before you remove it.'
    )
    return { passphrase }
  }
  warnOfQuotedSecret('QUORUMBLE_PASSPHRASE', passphrase, 'Remove them; the key will still open.')
  const words = unquote(passphrase)
  return { passphrase, legacyPassphrases: [words, `"${words}"`, `'${words}'`].filter(each => each !== passphrase) }
}
