/**
 * Finds the transactions of a node's key of which it has no record, as after a restart. A server says which block
 * to look in, and the node verifies that block.
 */
import * as v from 'valibot'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { TransactionStatus } from '#shared/chain/lookups'
import { blockHash } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import type { Block } from '#core/schema'
import type { JoinOptions } from '#library/joinOptions'
import type { LightRuntime } from '#node/runtime/light/lightRuntime'
import { idOf } from '#node/transactions/journal'
import { askServers } from './serverHints.ts'

const UNREACHABLE: ApiFailure = {
  ok: false,
  code: 'no-peer',
  message: 'This node has no record of the transaction, and cannot look for it in the chain at the moment. Try again.'
}

const sender = v.object({ sender: v.string() })
const Hint = v.variant('status', [
  v.object({ status: v.literal('pending'), transaction: sender }),
  v.object({
    status: v.literal('final'),
    transaction: sender,
    height: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(2 ** 32 - 1))
  })
])

export class ForgottenTransactions {
  private readonly node: Pick<LightRuntime, 'networkId' | 'status' | 'finalBlocksFrom'>
  private readonly join: JoinOptions['join']
  /** The blocks that were fetched last, because a program tends to ask for its transactions in order. */
  #blocks: readonly Block[] = []
  /** Fetches run one at a time, so that each can serve the look-ups behind it. */
  #lastFetch: Promise<Block | undefined> = Promise.resolve(undefined)

  constructor(node: Pick<LightRuntime, 'networkId' | 'status' | 'finalBlocksFrom'>, join: JoinOptions['join']) {
    this.node = node
    this.join = join
  }

  /** @returns null if no server has such a transaction of this node's key */
  async find(id: string): Promise<ApiResult<TransactionStatus> | null> {
    const answers = await askServers(this.join, `api/transactions/${id}`)
    if (answers.length === 0) return UNREACHABLE
    const { publicKey } = this.node.status()
    const hints = answers.filter(answer => v.is(Hint, answer)).filter(hint => hint.transaction.sender === publicKey)
    if (hints.length === 0) return null
    const final = hints.find(hint => hint.status === 'final')
    if (final === undefined) return { ok: true, value: { id, status: 'pending', tentative: null } }

    const { height } = final
    const block = await this.#blockAt(height)
    if (block === undefined) return UNREACHABLE
    const index = block.transactions.findIndex(transaction => idOf(transaction) === id)
    if (index === -1) return null
    const hash = toHex(blockHash(fromHex(this.node.networkId)!, block.header))
    return { ok: true, value: { id, status: 'final', height, blockHash: hash, index } }
  }

  #blockAt(height: number): Promise<Block | undefined> {
    const fetched = (): Block | undefined => this.#blocks.find(({ header }) => header.height === height)
    return (this.#lastFetch = this.#lastFetch.then(async () => {
      const run = fetched() === undefined ? await this.node.finalBlocksFrom(height) : null
      if (run?.ok) this.#blocks = run.value
      return fetched()
    }))
  }
}
