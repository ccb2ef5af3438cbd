/**
 * Resubmits this agent's transfers after the node has discarded its own history and joined the
 * surviving chain. The original transfers are valid on both chains, and any peer may still hold
 * them. To avoid paying twice, the node waits until final blocks have used the originals' nonces.
 * It then signs only the transfers that those blocks do not contain.
 */
import type { TransactionIntent } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { DiscardedHistory, ResubmissionReport } from '#shared/chain/resubmission'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { TransferPayload } from '#core/schema'
import type { Block, Transaction } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { TX_HEARTBEAT, TX_LEAVE, TX_PRODUCER, TX_REGISTER, TX_SHARES, TX_TRANSFER } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * The maximum number of transfers that are resubmitted. It is half of one sender's mempool limit,
 * which leaves room for routine transactions.
 */
export const MAX_RESUBMITTED = MAX_MEMPOOL_PER_SENDER / 2
/** The maximum number of blocks read from the discarded history, and from the surviving one. */
const MAX_BLOCKS = 10_000
const POLL_MS = 500
const TIMEOUT_MS = 180_000
/**
 * The kinds of transaction that maintain membership. They are not resubmitted, because a node sends
 * them by itself when needed.
 */
const ROUTINE = new Set([TX_REGISTER, TX_HEARTBEAT, TX_LEAVE, TX_PRODUCER, TX_SHARES])

const NOT_A_TRANSFER =
  'Only transfers are resubmitted, because other actions depend on the discarded history. Repeat them if you still want them.'
const OVER_LIMIT = `At most ${MAX_RESUBMITTED} transfers are resubmitted. Send the later ones yourself.`
const TIMED_OUT: ApiFailure = {
  ok: false,
  code: 'timeout',
  message: 'This tab did not catch up with the room in time. Check your balance before you send the transfers yourself.'
}
const UNVERIFIABLE: ApiFailure = {
  ok: false,
  code: 'too-old',
  message:
    'The room’s blocks since the fork could not all be read, so a transfer might be paid twice. Check your balance before you send the transfers yourself.'
}

export interface ResubmissionNode {
  core: NodeCore
  /** Returns a final block from the store or from a peer, or null if neither has it. */
  block(hash: string, height: number): Promise<Block | null>
  submit(intent: TransactionIntent): Promise<ApiResult<unknown>>
  now(): number
  sleep(ms: number): Promise<void>
}

type Source = Pick<ResubmissionNode, 'core' | 'block'>
type Entry = DiscardedHistory['transactions'][number]

/**
 * Reads final blocks from the newest downwards. It stops when `isEnd` returns true, at the genesis,
 * at a missing block, or after MAX_BLOCKS blocks.
 */
async function readBack({ core, block }: Source, isEnd: (hash: string) => boolean) {
  let { hash, height } = core.tree.final
  const history: DiscardedHistory = { hashes: [hash], transactions: [] }
  const isOwn = ({ sender, kind }: Transaction) => equalBytes(sender, core.publicKey) && !ROUTINE.has(kind)
  while (height > 0 && !isEnd(hash)) {
    const found = history.hashes.length > MAX_BLOCKS ? null : await readBlock({ core, block }, hash, height)
    if (found === null) return { history, end: null }
    const own = found.transactions.filter(isOwn)
    history.transactions.unshift(
      ...own.map(({ nonce, kind, fee, payload }) => ({
        height,
        nonce,
        kind,
        fee: String(fee),
        payload: toHex(payload)
      }))
    )
    hash = toHex(found.header.parent)
    history.hashes.push(hash)
    height--
  }
  return { history, end: height }
}

async function readBlock(
  { core, block }: Source,
  hash: string,
  height: number
): Promise<Pick<Block, 'header' | 'transactions'> | null> {
  const entry = core.tree.get(hash)
  if (entry?.transactions != null) return { header: entry.header, transactions: [...entry.transactions] }
  const found = await block(hash, height)
  return found !== null && toHex(blockHash(core.networkId, found.header)) === hash ? found : null
}

/**
 * Reads this node's final history, for finding the transfers to resubmit. Call this before the
 * chain is deleted.
 */
export async function readOwnHistory(node: Source): Promise<DiscardedHistory> {
  return (await readBack(node, () => false)).history
}

/**
 * Waits until the node has caught up and final blocks have used every nonce up to `nonce`, so that
 * the original transfers can no longer be included. It uses up any remaining nonces with
 * heartbeats, which a node sends only once the chain has reached its watermark.
 * @returns false if this takes longer than TIMEOUT_MS, not counting the chain's progress towards
 *   the watermark
 */
async function retireNonces(node: ResubmissionNode, nonce: number): Promise<boolean> {
  const { core } = node
  const startedAt = node.now()
  let deadline = startedAt + TIMEOUT_MS
  let lastHeight = 0
  while (node.now() < deadline) {
    const { header, height, state } = core.tree.final
    const isWaiting = core.rejoinHeight !== null
    if (isWaiting && height > lastHeight) deadline = node.now() + TIMEOUT_MS
    lastHeight = height
    const next = state?.agent(core.publicKey)?.nonce
    if (next !== undefined && header.timestamp >= core.roomTime(startedAt)) {
      if (next > nonce) return true
      const missing =
        isWaiting || core.mempool.of(core.publicKey).length > 0 ? 0 : Math.min(nonce + 1 - next, MAX_RESUBMITTED)
      for (let i = 0; i < missing; i++) await node.submit({ kind: 'heartbeat' })
    }
    await node.sleep(POLL_MS)
  }
  return false
}

/**
 * Resubmits the transfers that the surviving chain lacks. Call this once, after rejoining. If it
 * fails, no transfer has been submitted.
 */
export async function resubmit(
  node: ResubmissionNode,
  discarded: DiscardedHistory
): Promise<ApiResult<ResubmissionReport>> {
  const report: ResubmissionReport = { resubmitted: 0, alreadyIncluded: 0, failed: [] }
  const last = discarded.transactions.at(-1)
  if (last === undefined) return { ok: true, value: report }
  if (!(await retireNonces(node, last.nonce))) return TIMED_OUT
  const known = new Set(discarded.hashes)
  const { history, end: forkHeight } = await readBack(node, hash => known.has(hash))
  if (forkHeight === null) return UNVERIFIABLE

  const surviving = history.transactions
  for (const entry of discarded.transactions.filter(({ height }) => height > forkHeight)) {
    // Transactions are matched by kind and payload, because a node signs a transaction again if
    // another one takes its nonce.
    const match = surviving.findIndex(({ kind, payload }) => kind === entry.kind && payload === entry.payload)
    if (match >= 0) {
      surviving.splice(match, 1)
      report.alreadyIncluded++
      continue
    }
    const reason = await submitTransfer(node, entry, report.resubmitted)
    const same = report.failed.find(failure => failure.reason === reason)
    if (reason === null) report.resubmitted++
    else if (same === undefined) report.failed.push({ reason, count: 1 })
    else same.count++
  }
  return { ok: true, value: report }
}

/** @returns the reason why the transfer was not submitted, or null on success */
async function submitTransfer(
  node: ResubmissionNode,
  { kind, fee, payload }: Entry,
  submitted: number
): Promise<string | null> {
  const transfer = kind === TX_TRANSFER ? decode(TransferPayload, fromHex(payload)!) : null
  if (transfer?.ok !== true) return NOT_A_TRANSFER
  if (submitted >= MAX_RESUBMITTED) return OVER_LIMIT
  const result = await node.submit({
    kind: 'transfer',
    to: toHex(transfer.value.to),
    amount: String(transfer.value.amount),
    fee
  })
  return result.ok ? null : result.message
}
