/** Proves the records of several agents against one state header, for a light node that shows their names. */
import { memo } from '../memo.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { State } from '../schema.ts'
import type { AgentRecord } from '../schema.ts'
import type { WorldState } from '../state/worldState.ts'
import type { Claim } from './proofSchema.ts'
import { AGENTS_PATH, proveValue } from './prove.ts'
import { formatPath } from './subject.ts'
import { openClaim } from './verifyProof.ts'

/** Every tab asks for the same validators, so each state's claims are built once. */
const claimsOf = memo((_state: WorldState) => new Map<number, Claim>())

export function proveAgents(state: WorldState, keys: readonly Uint8Array[]): Claim[] {
  const claims = claimsOf(state)
  return keys.flatMap(key => {
    const position = state.positionOf(key)
    if (position === null) return []
    if (!claims.has(position)) {
      const claim = proveValue(State, state.view.node, [...AGENTS_PATH, position])
      if (claim.ok) claims.set(position, claim.value)
    }
    return claims.get(position) ?? []
  })
}

export function openAgents(claims: readonly Claim[], stateRoot: Uint8Array): Result<AgentRecord[]> {
  const records: AgentRecord[] = []
  for (const claim of claims) {
    const opened = openClaim(State, claim, stateRoot)
    if (!opened.ok) return opened
    if (formatPath(opened.value.path.slice(0, -1)) !== formatPath(AGENTS_PATH))
      return fail('other-subject', 'the value is not an agent’s record')
    records.push(opened.value.value as AgentRecord)
  }
  return ok(records)
}
