/**
 * Computes the Merkle root of a block body. The result equals the SSZ root of `TransactionList`,
 * but each tree level is hashed for all transactions in one batch. A block of 500 transfers needs
 * about 9,000 hashes. The SSZ library computes them one by one, whereas a batch in a single buffer
 * runs four at a time with SIMD.
 */
import { hashInto } from '@chainsafe/as-sha256'
import { MAX_BLOCK_TRANSACTIONS, MAX_PAYLOAD_BYTES } from '../limits.ts'
import { TransactionList, UnsignedTransaction } from '../schema.ts'
import type { Transaction } from '../schema.ts'

/** The size of one SSZ Merkle leaf (a chunk), and the size of a pair of leaves. */
const CHUNK_BYTES = 32
const PAIR_BYTES = 2 * CHUNK_BYTES
/**
 * The depth of the Merkle tree of one transaction's payload, and the depth of the Merkle tree of a
 * block's transactions.
 */
const PAYLOAD_LEVELS = 32 - Math.clz32(MAX_PAYLOAD_BYTES / CHUNK_BYTES - 1)
const LIST_LEVELS = 32 - Math.clz32(MAX_BLOCK_TRANSACTIONS - 1)
/**
 * The minimum number of transactions for which batch hashing is used. The SSZ library hashes
 * smaller block bodies.
 */
const MIN_BATCH_SIZE = 8

/** Roots of all-zero subtrees, indexed by subtree height. */
const ZERO_ROOTS: Uint8Array[] = [new Uint8Array(CHUNK_BYTES)]
for (let level = 0; level < Math.max(PAYLOAD_LEVELS, LIST_LEVELS); level++) {
  const pair = new Uint8Array(PAIR_BYTES)
  pair.set(ZERO_ROOTS[level]!)
  pair.set(ZERO_ROOTS[level]!, CHUNK_BYTES)
  ZERO_ROOTS.push(hashPairs(pair))
}

/** Hashes each 64-byte pair of the input to 32 bytes and returns the concatenated hashes. */
function hashPairs(pairs: Uint8Array): Uint8Array {
  const hashes = new Uint8Array(pairs.length / 2)
  hashInto(pairs, hashes)
  return hashes
}

/** Pairs each chunk of `lefts` with the same `right` chunk and returns the concatenated pairs. */
function pairedWith(lefts: Uint8Array, right: Uint8Array): Uint8Array {
  const pairs = new Uint8Array(lefts.length * 2)
  for (let from = 0, to = 0; from < lefts.length; from += CHUNK_BYTES, to += PAIR_BYTES) {
    pairs.set(lefts.subarray(from, from + CHUNK_BYTES), to)
    pairs.set(right, to + CHUNK_BYTES)
  }
  return pairs
}

/**
 * Returns the concatenated SSZ roots of the payloads. Each root covers two data chunks, the zero
 * padding up to the maximum payload size, and the length.
 */
function payloadRoots(transactions: readonly Transaction[]): Uint8Array {
  const chunks = new Uint8Array(transactions.length * PAIR_BYTES)
  transactions.forEach(({ payload }, i) => {
    if (payload.length <= PAIR_BYTES) chunks.set(payload, i * PAIR_BYTES)
  })
  let roots = hashPairs(chunks)
  for (let level = 1; level < PAYLOAD_LEVELS; level++) roots = hashPairs(pairedWith(roots, ZERO_ROOTS[level]!))
  const withLengths = pairedWith(roots, ZERO_ROOTS[0]!)
  const view = new DataView(withLengths.buffer)
  transactions.forEach(({ payload }, i) => view.setUint32(i * PAIR_BYTES + CHUNK_BYTES, payload.length, true))
  roots = hashPairs(withLengths)
  // Payloads longer than two chunks (evidence and configurations) are rare, so the library hashes
  // them.
  transactions.forEach(({ payload }, i) => {
    if (payload.length > PAIR_BYTES)
      roots.set(UnsignedTransaction.fields.payload.hashTreeRoot(payload), i * CHUNK_BYTES)
  })
  return roots
}

/**
 * Returns the concatenated SSZ roots of the transactions. A transaction has six fields, which are
 * padded to a tree of eight leaves.
 */
function transactionRoots(transactions: readonly Transaction[]): Uint8Array {
  const signatures = new Uint8Array(transactions.length * PAIR_BYTES)
  transactions.forEach(({ signature }, i) => signatures.set(signature, i * PAIR_BYTES))
  const signatureRoots = hashPairs(signatures)
  const payloads = payloadRoots(transactions)
  // Each transaction forms three pairs: (kind, sender), (nonce, fee) and (payload, signature).
  const fields = new Uint8Array(transactions.length * 3 * PAIR_BYTES)
  const view = new DataView(fields.buffer)
  transactions.forEach(({ kind, sender, nonce, fee }, i) => {
    const at = i * 3 * PAIR_BYTES
    fields[at] = kind
    fields.set(sender, at + CHUNK_BYTES)
    view.setUint32(at + PAIR_BYTES, nonce, true)
    view.setBigUint64(at + PAIR_BYTES + CHUNK_BYTES, fee, true)
    fields.set(payloads.subarray(i * CHUNK_BYTES, (i + 1) * CHUNK_BYTES), at + 2 * PAIR_BYTES)
    fields.set(signatureRoots.subarray(i * CHUNK_BYTES, (i + 1) * CHUNK_BYTES), at + 2 * PAIR_BYTES + CHUNK_BYTES)
  })
  const quarters = hashPairs(fields)
  const halves = new Uint8Array(transactions.length * 2 * PAIR_BYTES)
  transactions.forEach((_, i) => {
    halves.set(quarters.subarray(i * 3 * CHUNK_BYTES, (i + 1) * 3 * CHUNK_BYTES), i * 2 * PAIR_BYTES)
    halves.set(ZERO_ROOTS[1]!, i * 2 * PAIR_BYTES + 3 * CHUNK_BYTES)
  })
  return hashPairs(hashPairs(halves))
}

/** The competing blocks of a height share most of their transactions, which are never modified. */
const rootCache = new WeakMap<Transaction, Uint8Array>()

/** Like `transactionRoots`, but hashes only the transactions that it has not seen before. */
function cachedRoots(transactions: readonly Transaction[]): Uint8Array {
  const missing = transactions.filter(transaction => !rootCache.has(transaction))
  if (missing.length > 0) {
    const fresh = transactionRoots(missing)
    missing.forEach((transaction, i) => rootCache.set(transaction, fresh.slice(i * CHUNK_BYTES, (i + 1) * CHUNK_BYTES)))
  }
  const roots = new Uint8Array(transactions.length * CHUNK_BYTES)
  transactions.forEach((transaction, i) => roots.set(rootCache.get(transaction)!, i * CHUNK_BYTES))
  return roots
}

/**
 * @param transactions at most `MAX_BLOCK_TRANSACTIONS` transactions
 * @returns the same root as `TransactionList.hashTreeRoot`
 */
export function bodyRoot(transactions: readonly Transaction[]): Uint8Array {
  if (transactions.length < MIN_BATCH_SIZE || transactions.length > MAX_BLOCK_TRANSACTIONS)
    return TransactionList.hashTreeRoot([...transactions])
  let nodes = cachedRoots(transactions)
  for (let level = 0; level < LIST_LEVELS; level++) {
    const padded = new Uint8Array(Math.ceil(nodes.length / PAIR_BYTES) * PAIR_BYTES)
    padded.set(nodes)
    if (padded.length > nodes.length) padded.set(ZERO_ROOTS[level]!, nodes.length)
    nodes = hashPairs(padded)
  }
  const withLength = new Uint8Array(PAIR_BYTES)
  withLength.set(nodes)
  new DataView(withLength.buffer).setUint32(CHUNK_BYTES, transactions.length, true)
  return hashPairs(withLength)
}
