/**
 * Benchmarks encoding and decoding a large block, including the cost of checking that its encoding
 * is canonical.
 */
import { decode, encode } from '../src/core/encoding/codec'
import { taggedHash } from '../src/core/crypto/hash'
import { Block } from '../src/core/schema'
import { compose, createNetwork, makeBlock } from '../src/core/testing/network'
import { timeInterleaved } from './measure'
import { formatDuration, formatNumber, formatRatio } from './report'
import type { Report } from './report'

const TRANSACTIONS = 500
const MEMBERS = 20
const BUDGET_MS = 4_000

export function codec(): Report {
  const network = createNetwork(MEMBERS)
  const { networkId, signers } = network
  const transactions = Array.from({ length: TRANSACTIONS }, (_, i) => {
    const to = signers[(i + 1) % MEMBERS]!.publicKey
    return compose.transfer(networkId, signers[i % MEMBERS]!, Math.floor(i / MEMBERS), to, 10n, 1n)
  })
  const { header, signature, transactions: included } = makeBlock(network, network.tree.final, { transactions })
  if (included?.length !== TRANSACTIONS) throw new Error('the sample block does not contain all transactions')
  const block = { header, signature, transactions: included }
  const bytes = encode(Block, block)
  const cases: [what: string, run: () => unknown][] = [
    ['encode', () => encode(Block, block)],
    ['decode, library only', () => Block.deserialize(bytes)],
    ['decode and check that the encoding is canonical', () => decode(Block, bytes)],
    ['SHA-256 of the bytes, for scale', () => taggedHash('bench', bytes)]
  ]
  const measured = timeInterleaved(
    cases.map(([, run]) => run),
    BUDGET_MS
  )
  return {
    title: `Codec: a block of ${TRANSACTIONS} transactions, ${formatNumber(bytes.length / 1000)} kB`,
    ratioOf: 'vs encode',
    rows: cases.map(([what], i) => ({
      what,
      absolute: formatDuration(measured[i]!),
      ratio: formatRatio(measured[i]! / measured[0]!)
    }))
  }
}
