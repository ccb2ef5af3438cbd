/** Submits the transactions of a testnet's accounts and validators, and follows them to finality. */
import type { TransactionIntent } from '#shared/api'
import type { BlockEntry } from '#core/chain/blockTree'
import { createSigner } from '#core/crypto/ed25519'
import { cachedHex, toHex } from '#core/encoding/bytes'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { Rehearsal } from '#node/transactions/rehearsal'
import { writeKeyFile } from '#node/storage/keyFile'
import { accountIdentity } from '#node/testnet/testnetKeys'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import { AccountSender } from './accountSender.ts'
import type { Job } from './accountSender.ts'
import type { Cluster } from './cluster.ts'
import { droppedError, receiptOf, refusedError } from './outcomes.ts'
import { badOption } from './testnetError.ts'
import type { FullReceipt, TestnetAccount } from './types.ts'
import type { Validator } from './validator.ts'
import type { Waiters } from './waiters.ts'

/** How often pending transactions are sent to the nodes that lack them. */
const RESEND_INTERVAL_MS = 200

interface Timeout {
  timeoutMs: number
  /** Whether time behind the account's earlier transactions counts even while they are moving. */
  countsQueue: boolean
}

export class Submitter {
  readonly cluster: Cluster
  readonly waiters: Waiters
  readonly accounts: readonly TestnetAccount[]
  /** By public key. */
  readonly #senders = new Map<string, AccountSender>()
  readonly #busy = new Set<AccountSender>()
  readonly #timer = setInterval(() => this.#resend(), RESEND_INTERVAL_MS)

  constructor(cluster: Cluster, waiters: Waiters) {
    this.cluster = cluster
    this.waiters = waiters
    const { settings, networkId } = cluster.plan
    this.accounts = Array.from({ length: settings.accounts }, (_, index) => {
      const identity = accountIdentity(settings.seed, index)
      const signer = createSigner(identity.secretKey, nodeFastSign)
      const publicKey = toHex(signer.publicKey)
      this.#senders.set(publicKey, new AccountSender(signer, cluster, this.#busy))
      const key = writeKeyFile(identity, networkId, { height: 0, promises: 0 })
      return { name: identity.name, publicKey, secretKey: toHex(identity.secretKey), key }
    })
  }

  /**
   * Registers the accounts, which earns each the initial balance, and marks them as inactive. An
   * inactive agent is never ranked as a proposer, chosen as a validator, rewarded or fined.
   */
  async fundAccounts(timeoutMs: number): Promise<void> {
    const { state } = this.cluster.chain.tip
    await Promise.all(
      this.accounts.flatMap(({ name, publicKey }) => {
        const intents: TransactionIntent[] = [
          { kind: 'register', name },
          { kind: 'profile', status: 'inactive' }
        ]
        // A chain that resumes has some or all of them already.
        const done = state!.agent(this.#senders.get(publicKey)!.signer.publicKey)?.nonce ?? 0
        return intents
          .slice(done)
          .map(intent => this.submit(publicKey, intent, undefined, { timeoutMs, countsQueue: false }))
      })
    )
  }

  async submit(
    from: string,
    intent: TransactionIntent,
    via: number | undefined,
    timeout: Timeout
  ): Promise<FullReceipt> {
    const sender = this.#senders.get(from)
    if (sender !== undefined) return this.#submitAsAccount(sender, intent, via, timeout)
    const validator = this.cluster.validators.find(({ publicKey }) => publicKey === from)
    if (validator === undefined)
      throw badOption(`This testnet has no key for ${from}. Send from one of its accounts or nodes.`)
    if (via !== undefined && via !== validator.index)
      throw badOption(`Node ${validator.index} sends its own transactions. Omit via, or send from an account.`)
    return this.#submitAsNode(validator, intent, timeout.timeoutMs)
  }

  async #submitAsAccount(
    sender: AccountSender,
    intent: TransactionIntent,
    via: number | undefined,
    { timeoutMs, countsQueue }: Timeout
  ): Promise<FullReceipt> {
    if (intent.kind === 'profile' && intent.status === 'active')
      throw badOption('An account cannot become active, because it has no node that could propose or vote.')
    if (via !== undefined) this.cluster.validators[via]!.requireRuntime()
    const calledAt = performance.now()
    let job: Job | null = null
    const remainingMs = (): number => {
      const since = Math.max(calledAt, job === null || countsQueue ? 0 : sender.progressOf(job))
      return Math.max(0, timeoutMs - Math.floor(performance.now() - since))
    }
    const receipt = await this.waiters.limit(
      remainingMs,
      () => this.#timeoutMessage(intent, timeoutMs, !sender.withdraw(job!)),
      () => new Promise<FullReceipt>((resolve, reject) => sender.enqueue((job = { intent, via, resolve, reject })))
    )
    // The receiving node may finalise the block a moment later than the first one. Waiting for it
    // lets the caller read the result there. The transaction is final even if this wait fails.
    const hasCaughtUp = (): true | null =>
      (this.cluster.entry(via)?.runtime!.chain.tree.final.height ?? Infinity) >= receipt.height || null
    if (hasCaughtUp() === null) await this.waiters.until(remainingMs(), () => '', hasCaughtUp).catch(() => undefined)
    return receipt
  }

  async #submitAsNode(validator: Validator, intent: TransactionIntent, timeoutMs: number): Promise<FullReceipt> {
    if (intent.kind === 'reanchor' || (intent.kind === 'meme' && intent.attach))
      throw badOption(`This transaction bypasses the mempool and has no receipt. Use nodes[${validator.index}].submit.`)
    const deadline = performance.now() + timeoutMs
    const node = validator.requireRuntime()
    const sent = await node.submit(intent)
    if (!sent.ok) throw refusedError(intent.kind, sent)
    const { id } = sent.value
    const transaction = node.chain.mempool.get(id)
    for (;;) {
      const entry = this.cluster.entry(validator.index)?.runtime
      const height = entry?.chain.tree.final.height ?? 0
      const found = await entry?.transaction(id)
      const status = found?.ok === true ? found.value : null
      if (status?.status === 'final') {
        const included = transaction ?? entry!.chain.tree.get(status.blockHash)!.transactions![status.index]!
        return receiptOf(included, status, this.cluster.plan.networkId)
      }
      if (status?.status === 'dropped' && status.permanent)
        throw droppedError(intent.kind, { code: status.reason, message: status.message })
      await this.waiters.until(
        Math.max(0, deadline - performance.now()),
        () => this.#timeoutMessage(intent, timeoutMs, true),
        () => (this.cluster.entry(validator.index)?.runtime!.chain.tree.final.height ?? 0) > height || null
      )
    }
  }

  #timeoutMessage({ kind }: TransactionIntent, timeoutMs: number, wasSent: boolean): string {
    const fate = wasSent ? 'It is still pending and may become final later.' : 'It was not sent, and never will be.'
    return `The ${kind} transaction was not final within ${timeoutMs} ms. ${fate} ${this.cluster.describe()}`
  }

  /** @param fresh the blocks that have just become final for the first time */
  onFinal(fresh: readonly BlockEntry[]): void {
    for (const block of fresh)
      for (const [index, transaction] of (block.transactions ?? []).entries())
        this.#senders.get(cachedHex(transaction.sender))?.settle(transaction, block, index)
    const chain = this.cluster.entry()?.runtime!.chain
    let rehearsal: Rehearsal | null = null
    for (const sender of this.#senders.values()) {
      if (chain !== undefined && fresh.length > 0)
        sender.replaceInvalid(chain.rules, transaction => (rehearsal ??= this.#rehearse(chain)).hasApplied(transaction))
      void sender.send()
    }
  }

  #rehearse({ rules, mempool }: NodeRuntime['chain']): Rehearsal {
    const rehearsal = new Rehearsal({ rules, tip: this.cluster.chain.tip })
    const ofNodes = mempool.ordered().filter(({ sender }) => !this.#senders.has(cachedHex(sender)))
    rehearsal.tryInAnyOrder([...ofNodes, ...[...this.#busy].flatMap(sender => sender.pending)])
    return rehearsal
  }

  #resend(): void {
    for (const sender of this.#senders.values()) void sender.resend().then(() => sender.send())
  }

  stop(): void {
    clearInterval(this.#timer)
  }
}
