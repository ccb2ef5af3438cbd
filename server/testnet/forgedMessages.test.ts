/**
 * Runs real nodes against a server that is the room's only validator, and puts into its blocks what nobody has signed.
 * @module-tag slow
 */
import { expect, it, onTestFinished, vi } from 'vitest'
import { Mempool } from '#core/chain/mempool'
import { PostPayload } from '#core/channels/schema'
import { fromHex, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { fail } from '#core/result'
import { TRANSACTION_KINDS, TX_POST, TX_TRANSFER } from '#core/transactions/dispatcher'
import { ChannelQueries } from '#node/runtime/lookups/channelQueries'
import { startNode, startTestnet } from '../library/library.ts'

vi.setConfig({ testTimeout: 180_000 })

const LOG = { channel: 'log', initial: [], apply: (log, entry) => void log.push(entry) }
const SOON = { timeout: 60_000 }

async function setUp() {
  const net = await startTestnet({ nodes: 1, accounts: 1 })
  onTestFinished(() => net.stop())
  onTestFinished(() => void vi.restoreAllMocks())
  const join = async () => {
    const node = await startNode({ join: net.url, role: 'light' })
    onTestFinished(() => node.stop())
    return node
  }
  /** Makes the server propose an unsigned transaction in the name of the testnet's account. */
  const forge = async (kind: number, payload: Uint8Array): Promise<void> => {
    const { publicKey } = net.accounts[0]
    const nonce = (await net.nodes[0].account(publicKey)).value.nextNonce
    const forged = { kind, sender: fromHex(publicKey), nonce, fee: 0n, payload, signature: new Uint8Array(64) }
    const { ordered } = Mempool.prototype
    vi.spyOn(Mempool.prototype, 'ordered').mockImplementation(function () {
      return [forged, ...ordered.call(this)]
    })
  }
  return { net, join, forge }
}

const FORGED_POST = encode(PostPayload, { channel: utf8('log'), text: utf8('"forged"') })

it('stops a reader and a newcomer at a message that its sender has not signed', async () => {
  const { join, forge } = await setUp()
  const log = await (await join()).app(LOG)
  await log.send('genuine')
  await forge(TX_POST, FORGED_POST)
  await vi.waitFor(() => expect(log.failure).toMatchObject({ code: 'bad-signature' }), SOON)
  expect(log.state).toEqual(['genuine'])
  await expect((await join()).app(LOG)).rejects.toMatchObject({ code: 'bad-signature' })
})

it('does not let a server hide a forgery from a reader or a newcomer by withholding the signatures', async () => {
  const { join, forge } = await setUp()
  const log = await (await join()).app(LOG)
  await log.send('genuine')
  vi.spyOn(ChannelQueries.prototype, 'answer').mockResolvedValue(fail('unknown-kind'))
  await forge(TX_POST, FORGED_POST)
  await expect((await join()).app(LOG)).rejects.toMatchObject({ code: 'signatures-unavailable' })
  await vi.waitFor(() => expect(log.failure).toMatchObject({ code: 'signatures-unavailable' }), SOON)
  expect(log.state).toEqual(['genuine'])
})

it('ends a stream of payments at one that its sender has not signed', async () => {
  const { net, join, forge } = await setUp()
  const to = net.nodes[0].publicKey
  const payments = (await join()).payments({ to, fromHeight: net.nodes[0].status().finalHeight })
  await forge(TX_TRANSFER, encode(TRANSACTION_KINDS.transfer.rule.payload, { to: fromHex(to), amount: 5n }))
  await expect(payments[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: 'bad-signature' })
})
