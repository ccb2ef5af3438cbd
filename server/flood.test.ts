/** @module-tag slow */
import { mkdtemp, rm } from 'node:fs/promises'
import { request } from 'node:http'
import type { IncomingMessage } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { createSigner } from '#core/crypto/ed25519'
import { transactionId } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '#core/limits'
import { Transaction } from '#core/schema'
import { compose } from '#core/testing/network'
import { nodeFastSign } from '#platform/crypto/nodeFast'
import { readOptions } from './cli/options/options.ts'
import { openNode } from './room/openNode.ts'
import { startServer } from './listener/server.ts'

/** Enough senders to overflow the mempool. */
const FLOODERS = Math.ceil(MAX_MEMPOOL_TRANSACTIONS / MAX_MEMPOOL_PER_SENDER) + 1
/** The number of requests that the flood has in flight. */
const CONNECTIONS = 16
const WAIT = { timeout: scaledTimeout(120_000), interval: 200 }

it(
  'a flood over HTTP gets 429, and the room still finalises a newcomer’s transfers',
  { timeout: 2 * WAIT.timeout },
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'quorumble-flood-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    // The senders have no deposit, so they do not become validators. Their funds are rewards, which
    // all of them share only while the room has a seat for each.
    const options = readOptions(
      ['--data', join(folder, 'data'), '--block-interval', '300', '--membership', 'stake', '--committee', '128'],
      {}
    )!
    const server = await startServer({ ...options, port: 0 }, openNode, join(folder, 'no page'))
    onTestFinished(() => server.stop())
    const url = `http://127.0.0.1:${server.port}/api/transactions`
    const networkId = fromHex(server.networkId)!
    const refusals = new Set<string>()

    /** @returns whether the server accepted it. This uses `node:http`, which is much cheaper than `fetch`. */
    async function post(transaction: Transaction): Promise<boolean> {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        request(url, { method: 'POST' }, resolve)
          .on('error', reject)
          .end(toHex(encode(Transaction, transaction)))
      })
      const { code } = (await json(response)) as { code: string }
      if (response.statusCode === 202) return true
      expect([response.statusCode, response.headers['retry-after']], code).toEqual([429, '1'])
      refusals.add(code)
      return false
    }
    const untilFinal = (transaction: Transaction) =>
      vi.waitFor(async () => {
        const response = await fetch(`${url}/${toHex(transactionId(transaction))}`)
        expect(await response.json()).toMatchObject({ status: 'final' })
      }, WAIT)

    const signers = Array.from({ length: FLOODERS + 1 }, (_, i) =>
      createSigner(new Uint8Array(32).fill(i), nodeFastSign)
    )
    const registrations = signers.map((signer, i) => compose.register(networkId, signer, `Sender ${i}`))
    for (const registration of registrations) await post(registration)
    for (const registration of registrations) await untilFinal(registration)

    const newcomer = signers.pop()!
    // Rewards begin only with a later epoch, and a fast machine fills the mempool before that.
    await vi.waitFor(async () => {
      const response = await fetch(`http://127.0.0.1:${server.port}/api/agents/${toHex(newcomer.publicKey)}`)
      expect(Number(((await response.json()) as { balance: string }).balance)).toBeGreaterThan(0)
    }, WAIT)
    let isFlooding = true
    // The flood skips a nonce, so that no block makes room, however slowly this machine sends.
    let sent = 0
    const flood = Array.from({ length: CONNECTIONS }, async () => {
      while (isFlooding) {
        const [signer, nonce] = [signers[sent % FLOODERS]!, 2 + Math.floor(sent++ / FLOODERS)]
        await post(compose.transfer(networkId, signer, nonce, newcomer.publicKey, 1n))
      }
    })
    async function transferDuringFlood(): Promise<void> {
      await vi.waitFor(() => expect(refusals).toContain('mempool-full'), WAIT)
      for (const nonce of [1, 2]) {
        const transfer = compose.transfer(networkId, newcomer, nonce, signers[0]!.publicKey, 1n)
        while (!(await post(transfer))) continue
        await untilFinal(transfer)
      }
    }
    await Promise.all([...flood, transferDuringFlood()].map(work => work.finally(() => (isFlooding = false))))
  }
)
