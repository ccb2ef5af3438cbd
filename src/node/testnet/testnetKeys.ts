/** Derives a testnet's keys from its seed. Anyone who knows the seed knows every key. */
import { taggedHash } from '#core/crypto/hash'
import { u32le, utf8 } from '#core/encoding/bytes'
import type { Identity } from '../ports.ts'

/** The names of the first accounts. Later accounts are numbered. */
const ACCOUNT_NAMES = ['Alice', 'Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi', 'Ivan', 'Judy']

export function validatorIdentity(seed: string, index: number): Identity {
  return { secretKey: taggedHash('testnet-validator', u32le(index), utf8(seed)), name: `Node ${index}` }
}

export function accountIdentity(seed: string, index: number): Identity {
  return {
    secretKey: taggedHash('testnet-account', u32le(index), utf8(seed)),
    name: ACCOUNT_NAMES[index] ?? `Account ${index}`
  }
}
