/** Reads trust and disputes for a light node, with a proof of each record and of each key that it refers to. */
import type { AgentTrust, DisputeList } from '#shared/chain/lookups'
import { fromUtf8 } from '#core/encoding/bytes'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import type { AgentRecord, ConflictRecord, Relation } from '#core/schema'
import type { LookupResult } from '../../light/messages.ts'
import { describeDisputes, describeTrust } from '../lookups/socialState.ts'
import type { KeyAt } from '../lookups/socialState.ts'

type LookUp = (subject: string) => Promise<Result<LookupResult>>

export class ProvedSocialState {
  readonly lookUp: LookUp
  readonly lookUpCurrent: LookUp
  /** The keys by position in the registry, which never changes. It holds at most one entry per agent. */
  readonly #keys = new Map<number, Uint8Array>()

  /** @param lookUpCurrent for the values that change, so that they include every transaction known to be final */
  constructor(lookUp: LookUp, lookUpCurrent: LookUp) {
    this.lookUp = lookUp
    this.lookUpCurrent = lookUpCurrent
  }

  async trust(publicKey: string): Promise<Result<AgentTrust>> {
    const agent = await this.lookUp(`agent/${publicKey}`)
    if (!agent.ok) return agent
    // The path of the verified claim ends in the agent's position.
    const position = fromUtf8(agent.value.proof.claim[0]!.path)!.split('/').at(-1)!
    const found = await this.lookUpCurrent(`state/social/relationships/${position}`)
    if (!found.ok) return found
    const relations = found.value.value as Relation[]
    const keyAt = await this.#keysAt(relations.map(({ from }) => from))
    const record = agent.value.value as AgentRecord
    return keyAt.ok ? ok(describeTrust(record.publicKey, relations, found.value.height, keyAt.value)) : keyAt
  }

  async disputes(): Promise<Result<DisputeList>> {
    const found = await this.lookUpCurrent('state/social/conflicts')
    if (!found.ok) return found
    const records = found.value.value as ConflictRecord[]
    const keyAt = await this.#keysAt(records.flatMap(({ ballots }) => ballots.map(({ agent }) => agent)))
    return keyAt.ok ? ok(describeDisputes(records, found.value.height, keyAt.value)) : keyAt
  }

  async #keysAt(positions: readonly number[]): Promise<Result<KeyAt>> {
    for (const position of positions) {
      if (this.#keys.has(position)) continue
      const found = await this.lookUp(`state/agents/records/${position}`)
      if (!found.ok) return found
      this.#keys.set(position, (found.value.value as AgentRecord).publicKey)
    }
    return ok(position => this.#keys.get(position)!)
  }
}
