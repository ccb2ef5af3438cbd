/**
 * Builds a light node's view of a final block. It lists no votes, because a block's hash covers none
 * and the node does not know the validators of an earlier height.
 */
import type { BlockDetail } from '#shared/views/chain'
import { blockHash } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import type { Block } from '#core/schema'
import type { LightCore } from '../light/lightCore.ts'
import { blockContents, namedTransactionView, storedBlockView } from './blockDetail.ts'
import { lenderView } from './lenderView.ts'

export function lightBlockDetail(
  { network: { networkId }, genesis, config }: LightCore,
  block: Block,
  nameOf: (publicKey: Uint8Array) => string
): BlockDetail {
  const { header, transactions } = block
  const hash = toHex(header.height === 0 ? networkId : blockHash(networkId, header))
  return {
    ...storedBlockView(block, hash, nameOf),
    ...lenderView(config, header, nameOf),
    ...blockContents(networkId, block),
    transactionList: transactions.map(each => namedTransactionView(each, networkId, genesis, nameOf, nameOf)),
    rules: null,
    candidates: [],
    opinions: [],
    validators: [],
    notarisation: null,
    finalisation: null,
    children: []
  }
}
