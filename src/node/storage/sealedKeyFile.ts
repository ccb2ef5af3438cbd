/** Encrypts key files with a passphrase. It is apart from keyFile.ts, so that the browser library carries no cipher. */
import { seal, unseal } from '#core/crypto/seal'
import { fromHex, fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import { extractPastedJson } from '#core/encoding/pastedText'
import { fail } from '#core/result'
import type { Result } from '#core/result'
import { readKeyFile, SEALED_FORMAT } from './keyFile.ts'
import type { KeyFile } from './keyFile.ts'

/**
 * Encrypts a whole key file. The agent's name and id stay readable, so that its owner can tell files apart.
 * @param random SEAL_RANDOM_BYTES fresh random bytes
 */
export function sealKeyFile(text: string, passphrase: string, random: Uint8Array): string {
  const { name, agentId } = JSON.parse(text) as Record<string, unknown>
  const sealed = toHex(seal(utf8(text), passphrase, random))
  return JSON.stringify({ format: SEALED_FORMAT, name, agentId, sealed }, null, 2)
}

/**
 * Reads a key file, whether it is encrypted or not.
 * @param passphrase null if the user gave none
 * @returns the file with the passphrase that it needed, or the error `bad-key`, `needs-passphrase` or `wrong-passphrase`
 */
export function openKeyFile(text: string, passphrase: string | null): Result<KeyFile & { passphrase: string | null }> {
  const sealed = sealedPartOf(text)
  if (sealed === undefined) return withPassphrase(readKeyFile(text), null)
  if (passphrase === null)
    return fail('needs-passphrase', 'This key file is encrypted. Enter the passphrase that it was saved with.')
  const opened = sealed && unseal(sealed, passphrase)
  if (opened?.ok) return withPassphrase(readKeyFile(fromUtf8(opened.value.plaintext) ?? ''), passphrase)
  return opened?.code === 'wrong-passphrase'
    ? opened
    : fail(
        'bad-key',
        'The encrypted key in this file is incomplete or has been modified. Use the file as it was saved.'
      )
}

const withPassphrase = (file: Result<KeyFile>, passphrase: string | null): ReturnType<typeof openKeyFile> =>
  file.ok ? { ok: true, value: { ...file.value, passphrase } } : file

/** @returns undefined if the text is no encrypted key file, and null if its encrypted part is not hex */
function sealedPartOf(text: string): Uint8Array | null | undefined {
  try {
    const { format, sealed } = JSON.parse(extractPastedJson(text)) as Record<string, unknown>
    return format === SEALED_FORMAT ? fromHex(String(sealed)) : undefined
  } catch {
    return undefined
  }
}
