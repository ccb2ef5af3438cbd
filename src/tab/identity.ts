/** Creates a tab's initial identity, which consists of a random key and a name. */
import { defaultName } from '#agent/names'
import { publicKeyOf } from '#core/crypto/ed25519'
import { checkName } from '#core/names'
import type { Identity } from '#node/ports'
import { StartFailure } from './startFailure.ts'
import { isolate } from '#core/text/direction'
import { checkDisplayName } from '#core/text/displayName'
import { abbreviate } from '#core/text/graphemes'

/**
 * @param name the agent's name, or null to derive one from the key
 * @throws StartFailure `bad-name`
 */
export function createIdentity(name: string | null): Identity {
  const secretKey = crypto.getRandomValues(new Uint8Array(32))
  return { secretKey, name: name === null ? defaultName(publicKeyOf(secretKey)) : validateName(name) }
}

/**
 * @returns the on-chain name for a typed name. A name that the chain accepts is not checked
 *   further, because it may belong to an agent that is already registered.
 * @throws StartFailure `bad-name`
 */
export function validateName(name: string): string {
  const exact = checkName(name)
  if (exact.ok) return exact.value
  const checked = checkDisplayName(name)
  if (!checked.ok)
    throw new StartFailure(checked.code, `“${isolate(abbreviate(name, 64))}” is not a valid name: ${checked.detail}.`)
  return checked.onChain
}
