/**
 * Looks up a value in a state that includes every transaction which the light node knows to be final.
 * A proof alone does not ensure that: a peer may lag, and the state after the last block of an epoch can
 * be proved only once the next block is final.
 */
import { transactionRoot } from '#core/crypto/signing'
import { equalBytes } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Result } from '#core/result'
import type { Header } from '#core/schema'
import type { Clock } from '../../clock.ts'
import type { LightCore } from '../../light/lightCore.ts'
import type { LookupResult } from '../../light/messages.ts'

/** How long a lookup waits for a newer proof. It is as long as it may wait for a peer. */
const MAX_WAIT_MS = 15_000
/** How often a waiting lookup checks whether to ask again, and so the least pause between its requests. */
const CHECK_INTERVAL_MS = 100
/** The pause before a lookup asks again although nothing has changed, because the last peer lagged. */
const LAGGING_PEER_MS = 500

export interface LookupHost<S = string> {
  core: Pick<LightCore, 'head' | 'trust' | 'stalledSince'>
  /** Its timers must outlive the node, so that a waiting lookup ends. */
  clock: Clock
  hasStopped(): boolean
  lookUp(subject: S): Promise<Result<LookupResult>>
}

/** Returns the height of the last of the blocks that has transactions, or 0. */
function lastWithTransactions(headers: readonly Header[]): number {
  const emptyRoot = transactionRoot([])
  return headers.findLast(({ txRoot }) => !equalBytes(txRoot, emptyRoot))?.height ?? 0
}

/**
 * If the room stalls at the end of an epoch, the result is that of the block before, the newest that
 * anyone can prove. It fails with `not-current` rather than be older than a state that the node has verified.
 */
export async function lookUpCurrent<S>(host: LookupHost<S>, subject: S): Promise<Result<LookupResult>> {
  const { core, clock } = host
  const deadline = clock.now() + MAX_WAIT_MS
  const provedHeight = core.head.height
  const finalHeaders = core.trust.headerChain.blocks.map(({ header }) => header)
  const sleep = (ms: number) => new Promise<void>(resolve => clock.after(ms, resolve))
  const mayWait = (): boolean => clock.now() < deadline && !host.hasStopped()

  let found = await host.lookUp(subject)
  if (!found.ok) return found
  // A node that has just started learns of the newest final block only from this reply.
  const { descendants } = found.value.proof.header
  const neededHeight = Math.max(provedHeight, lastWithTransactions(finalHeaders), lastWithTransactions(descendants))

  while (found.value.height < neededHeight && mayWait()) {
    if (core.head.height >= neededHeight) await sleep(LAGGING_PEER_MS)
    while (core.head.height < neededHeight && core.stalledSince === null && mayWait()) await sleep(CHECK_INTERVAL_MS)
    const isProvable = core.head.height >= neededHeight
    if (!isProvable) break
    found = await host.lookUp(subject)
    if (!found.ok) return found
  }
  if (host.hasStopped()) return fail('stopped')
  return found.value.height >= provedHeight ? found : fail('not-current')
}
