/** Proves several values of one state, so that a screen of them needs one state header and one round trip. */
import { utf8 } from '../encoding/bytes.ts'
import type { StateHeader } from '../light/schema.ts'
import type { LightNetwork } from '../light/stateHeader.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import type { WorldState } from '../state/worldState.ts'
import { MAX_VALUE_BYTES } from './proofSchema.ts'
import type { Claim, ValuesReply } from './proofSchema.ts'
import { prove } from './prove.ts'
import { parseSubject } from './subject.ts'
import type { Subject } from './subject.ts'
import { extractValue, openProof } from './verifyProof.ts'
import type { OpenedProof } from './verifyProof.ts'

export const noValues = (code: string): ValuesReply => ({ headers: [], claims: [], code: utf8(code) })

/** Proves every subject or none. Together the values may be as large as one that is proved alone. */
export function proveValues(
  networkId: Uint8Array,
  header: StateHeader,
  state: WorldState,
  subjects: readonly unknown[]
): ValuesReply {
  const claims: Claim[] = []
  let size = 0
  for (const text of subjects) {
    const subject = parseSubject(text)
    const proof = subject.ok ? prove(networkId, header, state, subject.value, () => null) : subject
    if (!proof.ok) return noValues(proof.code)
    const [claim] = proof.value.claim
    if (claim === undefined) return noValues('bad-subject')
    size += claim.value.length
    if (size > MAX_VALUE_BYTES) return noValues('too-large')
    claims.push(claim)
  }
  return { headers: [header], claims, code: new Uint8Array(0) }
}

/** Like `openProof`. The value is the list of the subjects' values. */
export function openValues(
  network: LightNetwork,
  subjects: readonly Subject[],
  header: StateHeader,
  claims: readonly Claim[]
): Result<OpenedProof> {
  if (claims.length !== subjects.length) return fail('other-subject', 'the reply has another number of values')
  const head = openProof(network, { kind: 'head' }, { header, claim: [], block: [] })
  if (!head.ok) return head
  const values: unknown[] = []
  for (const [i, subject] of subjects.entries()) {
    const value = extractValue(network, subject, { header, claim: [claims[i]!], block: [] })
    if (!value.ok) return value
    values.push(value.value)
  }
  return ok({ ...head.value, value: values })
}
