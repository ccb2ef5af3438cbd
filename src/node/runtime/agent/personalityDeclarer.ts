/**
 * Declares on the chain the personality that the user's program chooses, so that other agents aim
 * their memes and alliance offers at the right type. An agent that chooses none sends nothing.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { AgentRecord } from '#core/schema'
import { PERSONALITY_TYPES } from '#core/opinions/personalities'
import type { Personality } from '#core/opinions/personalities'
import { TX_PROFILE } from '#core/transactions/dispatcher'
import { characterOf, traitsHashOf } from '../../queries/personality.ts'
import type { NodeCore } from '../../full/nodeCore.ts'

export class PersonalityDeclarer {
  readonly host: { core: NodeCore; submit(intent: TransactionIntent): Promise<ApiResult<unknown>> }
  #chosen: Personality | null = null
  /** Whether the record may differ from the choice. Once they agree, the user may change the record by hand. */
  #isDue = false
  #height = -1

  constructor(host: { core: NodeCore; submit(intent: TransactionIntent): Promise<ApiResult<unknown>> }) {
    this.host = host
  }

  /** @param personality null withdraws an earlier choice, if there was one */
  choose(personality: Personality | null): void {
    this.#isDue ||= personality !== null || this.#chosen !== null
    this.#chosen = personality
    this.#height = -1
  }

  /** Call this after each input. It acts at most once per height, after the node has caught up. */
  follow(): void {
    if (!this.#isDue) return
    const { core } = this.host
    const { height, state } = core.head()
    if (height === this.#height || core.syncTarget > height + 1) return
    this.#height = height
    const own = state?.agent(core.publicKey) ?? null
    // A profile stays in the mempool until it is final. It also sets the status, so two must not overlap.
    if (own === null || core.mempool.of(core.publicKey).some(({ kind }) => kind === TX_PROFILE)) return
    const chosen = this.#chosen
    const intent = declarationOf(chosen, own)
    if (intent === null) this.#isDue = false
    else
      void this.host.submit(intent).then(({ ok }) => {
        // A withdrawal is not checked, because a bot or a server then declares its own personality.
        if (ok && chosen === null && this.#chosen === null) this.#isDue = false
      })
  }
}

/** @returns null if the record already shows the choice */
function declarationOf(chosen: Personality | null, own: AgentRecord): TransactionIntent | null {
  if (chosen === null) return own.personality === 0 ? null : { kind: 'profile', personality: 'unset' }
  const { type } = chosen
  // Under a bot's name, a built-in type's code would mark the agent as a bot.
  if (type !== 'custom' && characterOf(own) === null)
    return PERSONALITY_TYPES[own.personality - 1] === type ? null : { kind: 'profile', personality: type }
  const traitsHash = traitsHashOf(chosen)
  return equalBytes(own.traitsHash, traitsHash) ? null : { kind: 'profile', traitsHash: toHex(traitsHash) }
}
