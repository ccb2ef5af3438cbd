/** Creates a tab's initial identity, which consists of a random key and a name. */
import { defaultName } from '../agent/names'
import { publicKeyOf } from '../core/crypto/ed25519'
import { checkName } from '../core/names'
import type { Identity } from '../node/ports'
import { StartFailure } from './startFailure'

/**
 * @param name the agent's name, or null to derive one from the key
 * @throws StartFailure `bad-name`
 */
export function createIdentity(name: string | null): Identity {
  const secretKey = crypto.getRandomValues(new Uint8Array(32))
  return { secretKey, name: name === null ? defaultName(publicKeyOf(secretKey)) : validateName(name) }
}

/** @throws StartFailure `bad-name` */
export function validateName(name: string): string {
  const checked = checkName(name)
  if (!checked.ok)
    throw new StartFailure(checked.code, `“${name.slice(0, 64)}” is not a valid name: ${checked.detail}.`)
  return checked.value
}
