/**
 * Adversaries that censor transactions when they propose. No rule can detect this, because they
 * propose one valid block per turn and vote honestly. Members stay in the validator set by sending
 * heartbeat transactions. Without further protection, the node that proposes most blocks would
 * therefore control the set.
 *
 * - `censor` includes only its own transactions, and equivocates once it is the only validator.
 * - `starve` censors one validator at a time, always the first in the set other than itself. The
 *   remaining validators stay active.
 * - `upstart` is a `censor` that joins a stake-weighted room with a new key and no funds. It
 *   registers a plot, earns a deposit, and takes over the validator set.
 */
import { equalBytes, cachedHex } from '#core/encoding/bytes'
import { plotRoot } from '#core/families/spacetime/plot'
import { MAX_COMPUTED_PAGE_LEAVES } from '#core/families/spacetime/proofSource'
import { DepositPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { TX_DEPOSIT, TX_PLOT } from '#core/transactions/dispatcher'
import type { Intent } from '#node/base/messages'
import type { Topic } from '#node/ports'
import { composeIntent } from '#node/transactions/payloads'
import { Adversary } from './adversary.ts'
import type { OutgoingMessage } from './adversary.ts'
import { leafFunctionFor } from '#core/plots/leafFunctions'

/**
 * The size of a censor's proof-of-space plot, in leaves. It is 16 times the default, and the largest
 * that a node can prove without a miner. With a larger plot, a simulated censor would win no block.
 */
export const LARGE_PLOT_LEAVES = MAX_COMPUTED_PAGE_LEAVES
const PLOT_SEED = new Uint8Array(32).fill(7)
/** The smallest stake deposit that gives an agent voting rights, in thousandths of a coin. */
const DEPOSIT = 1_000_000n

export class Censor extends Adversary {
  #root: Uint8Array | null = null

  override react(): OutgoingMessage[] {
    const victim =
      this.kind === 'starve' ? this.#members.find(key => key !== cachedHex(this.signer.publicKey)) : undefined
    const isAllowed = ({ sender }: Transaction): boolean =>
      equalBytes(sender, this.signer.publicKey) || (this.kind === 'starve' && cachedHex(sender) !== victim)
    if (this.core.mempool.size > 0) this.core.mempool.prune(transaction => !isAllowed(transaction))
    return []
  }

  get #members(): readonly string[] {
    const { rounds } = this.core
    return [...(rounds.setAt(rounds.round)?.weights.keys() ?? [])]
  }

  override onPublish(topic: Topic, bytes: Uint8Array): OutgoingMessage[] {
    const isAlone = this.isActive && this.#members.length === 1 && this.core.rounds.isValidator(this.core.rounds.round)
    return isAlone ? this.equivocate(topic, bytes) : [{ topic, bytes, to: this.others }]
  }

  override nextIntent(): Intent | null {
    const { publicKey } = this.signer
    const own = this.kind === 'upstart' ? this.core.agent(publicKey) : null
    if (own === null || this.core.mempool.of(publicKey).some(({ kind }) => kind === TX_PLOT || kind === TX_DEPOSIT))
      return null
    const { state } = this.core.head()
    const plots = state?.plots() ?? []
    const leafFunction = leafFunctionFor(state?.features)
    if (!plots.some(({ owner, leaves }) => leaves === LARGE_PLOT_LEAVES && equalBytes(owner, publicKey)))
      return {
        kind: 'plot',
        seed: PLOT_SEED,
        leaves: LARGE_PLOT_LEAVES,
        leafFunction,
        root: (this.#root ??= plotRoot(publicKey, PLOT_SEED, LARGE_PLOT_LEAVES, leafFunction))
      }
    return own.deposit === 0n && own.balance >= DEPOSIT
      ? composeIntent(TX_DEPOSIT, DepositPayload, { amount: DEPOSIT })
      : null
  }
}
