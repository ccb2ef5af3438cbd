/**
 * Builds the detailed view of a block for the Block screen and the console, with its transactions
 * described in sentences, its certificates and the validators' opinions.
 */
import { toHex } from '#core/encoding/bytes'
import { Block } from '#core/schema'
import type { Certificate, Genesis, Transaction } from '#core/schema'
import { blockHash, transactionId } from '#core/crypto/signing'
import { reasonName } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import type {
  BlockDetail,
  BlockView,
  Candidate,
  OpinionView,
  SignatureView,
  TransactionView
} from '#shared/views/chain'
import type { NodeCore } from '../full/nodeCore.ts'
import { memeIdOf } from '../social/socialSentences.ts'
import { signingSet, validatorVotes } from './blockVotes.ts'
import { blockLender, blockView, candidatesOn, rulesAfter } from './nodeViews.ts'
import { finalChain } from '../queries/findBlock.ts'
import { distinctNameOf, nameOf } from '../queries/agentName.ts'
import { transactionContent } from './transactionContent.ts'
import { describeTransaction } from './transactionSentences.ts'
import type { FoundBlock } from '../queries/findBlock.ts'

export const transactionView = (core: NodeCore, transaction: Transaction): TransactionView =>
  namedTransactionView(
    transaction,
    core.networkId,
    core.genesis,
    key => nameOf(core, key),
    key => distinctNameOf(core, key)
  )

export function namedTransactionView(
  transaction: Transaction,
  networkId: Uint8Array,
  { epochLength }: Pick<Genesis, 'epochLength'>,
  nameOfKey: (publicKey: Uint8Array) => string,
  nameInText: (publicKey: Uint8Array) => string
): TransactionView {
  return {
    id: toHex(transactionId(transaction)),
    ...transactionContent(transaction, networkId),
    sender: toHex(transaction.sender),
    senderName: nameOfKey(transaction.sender),
    nonce: transaction.nonce,
    fee: String(transaction.fee),
    text: describeTransaction(transaction, nameInText, epochLength),
    meme: memeIdOf(transaction),
    signature: toHex(transaction.signature)
  }
}

function signaturesView(core: NodeCore, certificate: Certificate): SignatureView[] {
  const ballot = core.rounds.peek(certificate.height)?.ballot(certificate.kind, toHex(certificate.hash))
  return certificate.signatures.map(({ voter, signature }) => ({
    voter: toHex(voter),
    name: nameOf(core, voter),
    signature: toHex(signature),
    heardAt: ballot?.receivedAt(toHex(voter)) ?? null
  }))
}

function certificateView(
  core: NodeCore,
  certificate: Certificate,
  { parent }: FoundBlock
): NonNullable<BlockDetail['notarisation']> {
  const set = signingSet(core, certificate, parent)
  const weight = certificate.signatures.reduce((sum, { voter }) => sum + (set?.weights.get(toHex(voter)) ?? 1), 0)
  return { signatures: signaturesView(core, certificate), weight, totalWeight: set?.total ?? weight }
}

function opinionsOn(core: NodeCore, height: number, hash: string): OpinionView[] {
  return core.opinions.forBlock(height, hash).map(opinion => {
    const { score, verdict, reasons } = decodeOpinion(opinion)
    return {
      judge: toHex(opinion.agent),
      name: nameOf(core, opinion.agent),
      verdict,
      score,
      reasons: reasons.map(({ code, points }) => ({ name: reasonName(code) ?? `reason ${code}`, points })),
      signature: toHex(opinion.signature)
    }
  })
}

export function blockDetail(core: NodeCore, found: FoundBlock): BlockDetail {
  const { block, notarisation, finalisation } = found
  const { header } = block
  const hash = toHex(blockHash(core.networkId, header))
  const entry = core.tree.get(hash)
  const parent = core.tree.get(toHex(header.parent)) ?? found.parent
  const view =
    entry === undefined
      ? {
          ...storedBlockView(block, hash, key => nameOf(core, key)),
          ...blockLender(core, header),
          totalWeight: core.rounds.setAt(header.height)?.total ?? 0
        }
      : blockView(core, entry, finalChain(core))
  const validators = validatorVotes(core, found)
  const votes = validators.reduce(
    (sum, { vote, weight }) => sum + (vote === 'commit' || vote === 'notarise' ? weight : 0),
    0
  )
  // The ranking knows only the blocks and votes in memory, and this block may be from the store.
  const withThisBlock = (candidate: Candidate): Candidate =>
    candidate.proposer === view.proposer && (candidate.hash ?? hash) === hash
      ? { ...candidate, hash, votes: Math.max(candidate.votes, votes) }
      : candidate
  return {
    ...view,
    ...blockContents(core.networkId, block),
    transactionList: block.transactions.map(transaction => transactionView(core, transaction)),
    rules: parent?.state == null ? null : rulesAfter(core, parent.state),
    candidates: parent?.state == null ? [] : candidatesOn(core, parent, parent.state).map(withThisBlock),
    opinions: opinionsOn(core, header.height, hash),
    validators,
    notarisation: notarisation === null ? null : certificateView(core, notarisation, found),
    finalisation:
      finalisation === null
        ? null
        : {
            ...certificateView(core, finalisation, found),
            height: finalisation.height,
            hash: toHex(finalisation.hash)
          },
    children: entry === undefined ? [] : [...entry.children]
  }
}

export const blockContents = (
  networkId: Uint8Array,
  block: Block
): Pick<BlockDetail, 'networkId' | 'txRoot' | 'stateRoot' | 'seed' | 'signature' | 'sizeBytes'> => ({
  networkId: toHex(networkId),
  txRoot: toHex(block.header.txRoot),
  stateRoot: toHex(block.header.stateRoot),
  seed: toHex(block.header.seed),
  signature: toHex(block.signature),
  sizeBytes: Block.value_serializedSize(block)
})

/** Builds the view of a block from a store or a peer, which must be final. */
export function storedBlockView(
  { header, transactions }: Block,
  hash: string,
  nameOfKey: (publicKey: Uint8Array) => string
): BlockView {
  return {
    hash,
    height: header.height,
    parent: toHex(header.parent),
    status: 'final',
    proposer: toHex(header.proposer),
    proposerName: header.height === 0 ? 'genesis' : nameOfKey(header.proposer),
    rank: header.rank,
    timestamp: header.timestamp,
    transactions: transactions.length,
    notarisedWeight: 0,
    finalisedWeight: 0,
    totalWeight: 0,
    acceptance: 'accepted'
  }
}
