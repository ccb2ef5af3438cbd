/**
 * Signs transactions for `POST /api/transactions` with a key file alone, without a node or a
 * network connection.
 */
import { getRandomValues } from 'node:crypto'
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { fromHex, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { createSigner, publicKeyOf } from '#core/crypto/ed25519'
import { freshNoise } from '#core/crypto/secretKey'
import { Transaction } from '#core/schema'
import { signTransaction as sign } from '#core/crypto/signing'
import { checkDisplayName } from '#core/text/displayName'
import { readKeyFile, writeKeyFile } from '#node/storage/keyFile'
import { payloadOf } from '#node/transactions/payloads'
import { parseIntent } from '#node/intents/intents'
import { badOption } from '#library/failures'
import { warnOfShortenedName } from './warnings/shortenedName.ts'
import { warnOfUnknownFields } from './warnings/unknownFields.ts'

/**
 * The error returned for a transaction that only a running node can build, because it refers to
 * blocks or depends on the chain state.
 */
const NEEDS_NODE: ApiResult<never> = {
  ok: false,
  code: 'needs-node',
  message: 'This transaction depends on the chain, so only a node can sign it. Submit it through a running node.'
}

const BAD_NETWORK: ApiResult<never> = {
  ok: false,
  code: 'bad-network',
  message: 'The network id must have 64 hex digits. You can get it from /api/status.'
}

export interface Newcomer {
  name: string
  networkId: string
}

/** @returns the text of a key file for a new key that has not signed anything */
export function newKey({ name, networkId }: Partial<Newcomer> = {}): ApiResult<string> {
  if (typeof name !== 'string') return { ...badOption('name', 'a string', name), code: 'bad-name' }
  const checked = checkDisplayName(name)
  if (!checked.ok) return { ok: false, code: 'bad-name', message: `This name cannot be used: ${checked.detail}.` }
  if (typeof networkId !== 'string' || fromHex(networkId)?.length !== 32) return BAD_NETWORK
  warnOfShortenedName(name, checked.onChain)
  const secretKey = getRandomValues(new Uint8Array(32))
  return { ok: true, value: writeKeyFile({ secretKey, name: checked.onChain }, networkId, { height: 0, promises: 0 }) }
}

export interface Unsigned {
  /** The text of an agent's key file. */
  key: string
  networkId: string
  /**
   * The nonce of the agent's next transaction, as `/api/agents` reports it, or 0 for an
   * unregistered agent.
   */
  nonce: number
  intent: TransactionIntent
}

/**
 * Each call gives other bytes and another id, so that two holders of one key can tell whose transaction has executed.
 * @returns the signed transaction, hex-encoded
 */
export function signTransaction({ key, networkId, nonce, intent }: Unsigned): ApiResult<string> {
  warnOfUnknownFields(intent)
  if (typeof key !== 'string') return badOption('key', 'the text of a key file, read as UTF-8', key)
  const file = readKeyFile(key)
  if (!file.ok) return { ok: false, code: file.code, message: file.detail }
  const network = typeof networkId === 'string' ? fromHex(networkId) : null
  if (network?.length !== 32) return BAD_NETWORK
  const { secretKey } = file.value.identity
  const sender = publicKeyOf(secretKey)
  const parsed = parseIntent(intent, { publicKey: sender, record: null, stateAt: () => null })
  if (!parsed.ok) return parsed
  const { kind } = parsed.value
  if (kind === 'heartbeat' || kind === 'configure' || kind === 'plot' || kind === 'reanchor') return NEEDS_NODE
  // The transaction kinds that reach this point refer to no block or epoch, so placeholders are
  // safe for those arguments.
  const composed = payloadOf(parsed.value, null as unknown as BlockEntry, 0)
  if (!composed.ok) return { ok: false, code: composed.code, message: composed.detail }
  const { transaction, fee = 0n, payload } = composed.value
  const signed = sign(
    network,
    { kind: transaction, sender, nonce, fee, payload },
    createSigner(secretKey),
    freshNoise()
  )
  return { ok: true, value: toHex(encode(Transaction, signed)) }
}
