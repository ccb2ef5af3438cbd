/** Sends transactions through a light node of the built library. */
import assert from 'node:assert/strict'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import type { RunningLightNode } from '#library/runningLightNode'
import type * as Library from '#server/library/library'
import type { TransactionIntent } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { withServer } from './inputs.ts'
import { listOf, timed } from './job.ts'
import type { Job } from './job.ts'

const LIBRARY = new URL('../../program/library.mjs', import.meta.url)
/** A testnet's default. At a room's, 2,000 payments from one key would wait for blocks for minutes. */
const BLOCK_INTERVAL_MS = 200

function valueOf<T>(result: ApiResult<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

/** Runs `work` with a light node that has caught up with a new server. */
export const withLightNode = <T>(work: (node: RunningLightNode, url: string) => Promise<T>): Promise<T> =>
  withServer({ args: ['--block-interval', String(BLOCK_INTERVAL_MS)] }, async ({ url }) => {
    const { startNode } = (await import(LIBRARY.href)) as typeof Library
    const node = await startNode({ join: url, role: 'light' })
    try {
      await node.until(({ registration }) => registration.registeredAt !== null)
      return await work(node, url)
    } finally {
      await node.stop()
    }
  })

/** Keeps as many transactions pending as one key may, until all are final. */
export async function sendAll(node: RunningLightNode, intents: readonly TransactionIntent[]): Promise<void> {
  const unsent = intents.values()
  async function sendInTurn(): Promise<void> {
    for (const intent of unsent) valueOf(await node.waitForTransaction(valueOf(await node.submit(intent)).id))
  }
  await Promise.all(listOf(MAX_MEMPOOL_PER_SENDER, sendInTurn))
}

async function pay(node: RunningLightNode, count: number): Promise<number> {
  const to = node.status().room.authority!.publicKey
  const before = valueOf(await node.account())
  const payments = listOf(count, (): TransactionIntent => ({ kind: 'transfer', to, amount: '1' }))
  const [ms] = await timed(() => sendAll(node, payments))
  assert.equal(BigInt(before.balance) - BigInt(valueOf(await node.account()).balance), BigInt(count))
  return ms
}

export const LIBRARY_JOBS: Record<string, Job> = {
  payments: {
    usual: [200, 'payments'],
    measure: async count => ({
      [`a light node pays, ${BLOCK_INTERVAL_MS} ms blocks`]: await withLightNode(node => pay(node, count))
    })
  }
}
