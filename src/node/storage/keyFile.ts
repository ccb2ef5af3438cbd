/**
 * Reads and writes key files, which hold an agent's secret key as JSON.
 *
 * Anyone who has the file can act as the agent. The file also holds the key's signing watermark for
 * its network (R6), so that a node that imports the key does not vote again at heights where it has
 * already signed.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import { checkName } from '#core/names'
import { extractPastedJson } from '#core/encoding/pastedText'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { agentIdText } from './watermarkFileName.ts'
import type { Identity, SigningWatermark } from '../ports.ts'

/** The supported values of the `format` field. Version 1 has no signing watermark. */
const FORMATS = ['quorumble-key-1', 'quorumble-key-2'] as const
/** The format of an encrypted key file, which sealedKeyFile.ts reads. */
export const SEALED_FORMAT = 'quorumble-key-3'
/** The maximum length of a key file. A real one has about 400 characters, or 1,000 if it is encrypted. */
const MAX_KEY_FILE_CHARS = 2000
/**
 * A key with an unknown signing history must not vote for this many heights above this node's head.
 * While there is a quorum, rounds never run further ahead of finality than this. Without a quorum,
 * no conflicting blocks can be finalised.
 */
export const UNKNOWN_HISTORY_MARGIN_HEIGHTS = 16

export interface KeyFile {
  identity: Identity
  /**
   * The key's highest signed height and vote count in one network (its signing watermark), or null
   * for a version 1 file.
   */
  promised: (SigningWatermark & { networkId: string }) | null
}

export function writeKeyFile(identity: Identity, networkId: string, { height, promises }: SigningWatermark): string {
  const { secretKey, name } = identity
  const promised = { networkId, height, promises }
  return JSON.stringify(
    { format: FORMATS[1], name, agentId: agentIdText(identity), secretKey: toHex(secretKey), promised },
    null,
    2
  )
}

/**
 * Parses and validates a key file.
 * @returns the error `bad-key`, with a message that gives the cause and the remedy, if the file is
 *   invalid
 */
export function readKeyFile(pasted: string): Result<KeyFile> {
  const reject = (message: string) => fail('bad-key', message)
  const text = extractPastedJson(pasted)
  if (text.length > MAX_KEY_FILE_CHARS)
    return reject('This is too long to be a key file. Choose a key file exported from Quorumble.')
  let raw: Record<string, unknown> | null
  try {
    raw = JSON.parse(text) as typeof raw
  } catch {
    return reject('This is not a key file, because it is not JSON. Paste the whole text, including the braces.')
  }
  if (raw?.format === SEALED_FORMAT)
    return reject('This key file is encrypted. Import it on the Node screen, remove the passphrase and save it again.')
  if (typeof raw !== 'object' || raw === null || !FORMATS.some(format => format === raw.format))
    return reject(`This is not a key file: its format field must be “${FORMATS[1]}”.`)
  const secretKey = typeof raw.secretKey === 'string' ? fromHex(raw.secretKey) : null
  if (secretKey?.length !== 32) return reject('The secret key in this file must be 64 hex digits.')
  const name = typeof raw.name === 'string' ? checkName(raw.name) : null
  if (!name?.ok) return reject('The name in this file is invalid: it must be 1 to 32 bytes of visible characters.')
  const identity = { secretKey, name: name.value }
  if (raw.agentId !== agentIdText(identity))
    return reject(
      'The agent id in this file does not belong to its key, so the file has been modified. Export the key again.'
    )
  if (raw.format === FORMATS[0]) return ok({ identity, promised: null })
  const promised = parseWatermark(raw.promised)
  return promised === null
    ? reject(
        'The signing history in this file (the “promised” field) is invalid, so the file has been modified. Export the key again.'
      )
    : ok({ identity, promised })
}

function parseWatermark(value: unknown): KeyFile['promised'] {
  const { networkId, height, promises } = Object(value) as Record<string, unknown>
  const isCount = (count: unknown): count is number => Number.isSafeInteger(count) && (count as number) >= 0
  if (typeof networkId !== 'string' || fromHex(networkId)?.length !== 32 || !isCount(height) || !isCount(promises))
    return null
  return { networkId, height, promises }
}

/**
 * Returns the watermark up to which an imported key must abstain. It is never below this node's
 * head, because the key may have kept signing elsewhere after the file was written.
 * @param headHeight the height of this node's head
 */
export function importWatermark({ promised }: KeyFile, networkId: string, headHeight: number): SigningWatermark {
  if (promised === null) return { height: headHeight + UNKNOWN_HISTORY_MARGIN_HEIGHTS, promises: 0 }
  return promised.networkId === networkId
    ? { height: Math.max(promised.height, headHeight), promises: promised.promises }
    : { height: headHeight + UNKNOWN_HISTORY_MARGIN_HEIGHTS, promises: 0 }
}
