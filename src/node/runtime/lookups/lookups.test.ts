/**
 * Tests look-ups of transactions and agents on real nodes, with a virtual clock and network.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { ApiResult } from '#shared/apiResult'
import { createGenesis } from '#core/chain/genesis'
import { MIN_MEMPOOL_TRANSACTIONS } from '#core/chain/mempool'
import { createSigner } from '#core/crypto/ed25519'
import { signTransaction } from '#core/crypto/signing'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { RECENT_HASHES, RETAINED_FINAL_BLOCKS } from '#core/limits'
import { Genesis, RegisterPayload, Transaction, TransferPayload } from '#core/schema'
import { TEST_TIME } from '#core/testing/network'
import { TX_REGISTER, TX_TRANSFER } from '#core/transactions/dispatcher'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { NodeRuntime } from '../nodeRuntime.ts'
import { nameToBytes } from '#core/names'
import { idOf } from '../../transactions/journal.ts'
import { NONCE_GAP_BLOCKS } from '../../transactions/mempoolKeeper.ts'
import { FinalIndex } from './finalIndex.ts'
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'

const fast = createNodeFastVerifier()
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const signerOf = (index: number) => createSigner(secretOf(index), nodeFastSign)
const [FOUNDER, ALICE, BOB, COFOUNDER] = [0, 1, 2, 3]
const keyOf = (index: number): string => toHex(signerOf(index).publicKey)

function valueOf<T>(result: ApiResult<T>): T {
  if (!result.ok) throw new Error(`${result.code}: ${result.message}`)
  return result.value
}

/** The founders are the validators. Alice and Bob run no node, and sign their transactions outside. */
class Room {
  readonly founders: number[]
  readonly clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  readonly hub = new Hub(this.clock)
  readonly databases = new Map<number, MemoryDatabase>()
  /** The node that receives transactions and answers look-ups. */
  node!: NodeRuntime

  constructor(founders: number[]) {
    this.founders = founders
  }

  async open(index = FOUNDER, role = 'archive'): Promise<NodeRuntime> {
    const founders = this.founders.map(each => ({ publicKey: signerOf(each).publicKey, name: `Founder ${each}` }))
    const genesis = createGenesis({ name: 'look-ups', time: TEST_TIME, salt: new Uint8Array(32), founders })
    if (!this.databases.has(index)) this.databases.set(index, new MemoryDatabase())
    this.node = await NodeRuntime.open({
      store: new MemoryStore(this.databases.get(index)),
      network: this.hub.member(`peer ${index}`),
      identity: { secretKey: secretOf(index), name: `Founder ${index}` },
      genesis: encode(Genesis, genesis),
      role,
      clock: this.clock,
      verifier: createAsyncVerifier({
        cache: new VerificationCache(),
        fast: { verify: async check => fast.verify(check) }
      }),
      fastSign: nodeFastSign,
      version: 'test'
    })
    return this.node
  }

  async finalise(blocks: number): Promise<void> {
    const target = this.node.status().finalHeight + blocks
    for (let seconds = 0; this.node.status().finalHeight < target; seconds++) {
      if (seconds > 30 * blocks) throw new Error(`block ${target} did not become final`)
      await this.clock.runFor(1000)
    }
  }

  async handIn(from: number, kind: number, payload: Uint8Array, nonce: number, fee: bigint): Promise<string> {
    const signer = signerOf(from)
    const networkId = Uint8Array.from(Buffer.from(this.node.networkId, 'hex'))
    const signed = signTransaction(networkId, { kind, sender: signer.publicKey, nonce, fee, payload }, signer)
    return valueOf(await this.node.handIn(encode(Transaction, signed))).id
  }

  transfer(from: number, nonce: number, amount: bigint, fee = 0n): Promise<string> {
    return this.handIn(
      from,
      TX_TRANSFER,
      encode(TransferPayload, { to: signerOf(FOUNDER).publicKey, amount }),
      nonce,
      fee
    )
  }

  lookUp = async (id: string) => valueOf(await this.node.transaction(id))
  account = async (key: string) => valueOf(await this.node.account(key))
}

let room: Room
let nodes: NodeRuntime[]
async function openRoom(founders: number[]): Promise<void> {
  room = new Room(founders)
  nodes = []
  for (const founder of founders) nodes.push(await room.open(founder))
  for (const agent of [ALICE, BOB]) {
    const payload = { name: nameToBytes(`Agent ${agent}`), personality: 0, traitsHash: new Uint8Array(32) }
    await room.handIn(agent, TX_REGISTER, encode(RegisterPayload, payload), 0, 0n)
  }
  await room.finalise(2)
}

it('describes every recent block in full, in memory or in the store', async () => {
  // With one of four validators absent, a certificate's weight differs from the weight of its set.
  room = new Room([FOUNDER, COFOUNDER, 4, 5])
  for (const founder of [FOUNDER, COFOUNDER, 4]) {
    const node = await room.open(founder)
    onTestFinished(() => node.stop())
  }
  await room.finalise(RETAINED_FINAL_BLOCKS + 10)
  let checkedWithFour = 0
  for (let height = 1; height <= RETAINED_FINAL_BLOCKS + 10; height++) {
    const block = valueOf(await room.node.block(height))
    expect(block.rules, `rules of block ${height}`).not.toBeNull()
    const winner = block.candidates.find(({ proposer }) => proposer === block.proposer)
    expect(winner.hash, `winner of block ${height}`).toBe(block.hash)
    const total = block.validators.reduce((sum, { weight }) => sum + weight, 0)
    expect(block.finalisation.totalWeight, `weight of block ${height}`).toBe(total)
    expect(3 * winner.votes, `votes for block ${height}`).toBeGreaterThan(2 * total)
    if (block.finalisation.weight === 3 && total === 4) checkedWithFour++
    expect(valueOf(await room.node.block(block.hash))).toEqual(block)
  }
  expect(checkedWithFour).toBeGreaterThanOrEqual(10)
})

describe('look-ups on a node', () => {
  beforeEach(() => openRoom([FOUNDER]))
  afterEach(() => room.node.stop())

  it('reports a transaction as pending, and then as final with its position', async () => {
    const id = await room.transfer(ALICE, 1, 5n)
    const pending = valueOf(await room.node.list('transactions', null)).items
    expect(pending).toMatchObject([{ id, kind: 'transfer', fields: { to: keyOf(FOUNDER), amount: '5' } }])
    const [transaction] = pending
    expect(await room.lookUp(id.toUpperCase())).toEqual({ id, status: 'pending', tentative: null, transaction })
    await room.finalise(2)
    const found = await room.lookUp(id)
    if (found.status !== 'final') throw new Error(`the transaction is ${found.status}`)
    const block = valueOf(await room.node.block(found.height))
    expect(block).toMatchObject({ hash: found.blockHash, status: 'final' })
    expect([block.transactionList[found.index], found.transaction]).toEqual([transaction, transaction])
  })

  it('reports a replacement, which is permanent only once the other transaction is final', async () => {
    const id = await room.transfer(ALICE, 1, 5n)
    const replacedBy = await room.transfer(ALICE, 1, 5n, 100n)
    expect(await room.lookUp(id)).toMatchObject({ status: 'dropped', reason: 'replaced', replacedBy, permanent: false })
    await room.finalise(2)
    expect(await room.lookUp(id)).toMatchObject({ status: 'dropped', reason: 'replaced', permanent: true })
  })

  it('reports a transaction whose funds an earlier one has spent', async () => {
    const most = BigInt((await room.account(keyOf(ALICE))).balance) - 10n
    await room.transfer(ALICE, 1, most)
    const id = await room.transfer(ALICE, 2, most)
    await room.finalise(3)
    expect(await room.lookUp(id)).toMatchObject({ status: 'dropped', reason: 'insufficient-balance', permanent: false })
  })

  it('refuses fees behind a nonce gap that the sender cannot pay together', async () => {
    const half = BigInt((await room.account(keyOf(ALICE))).balance) / 2n
    await room.transfer(ALICE, 5, 1n, half)
    await expect(room.transfer(ALICE, 6, 1n, half + 1n)).rejects.toThrow('insufficient-balance')
    await room.transfer(ALICE, 6, 1n, half)
  })

  it('drops a transaction whose missing nonce never arrives, and names that nonce', async () => {
    const id = await room.transfer(ALICE, 2, 5n)
    await room.finalise(NONCE_GAP_BLOCKS - 2)
    expect((await room.lookUp(id)).status).toBe('pending')
    await room.finalise(4)
    expect(await room.lookUp(id)).toMatchObject({
      status: 'dropped',
      reason: 'expired',
      permanent: false,
      message: expect.stringContaining('nonce 1 ')
    })
  })

  it('has stored its own transaction when `submit` resolves, and lists it with its outcome', async () => {
    const { id } = valueOf(await room.node.submit({ kind: 'transfer', to: keyOf(ALICE), amount: '5' }))
    expect((await new MemoryStore(room.databases.get(FOUNDER)).load()).journal).toContain(id)
    expect(room.node.transactions()).toMatchObject([{ id, status: 'pending', byAgent: false }])
    await room.node.stop()
    await room.open()
    await room.finalise(3)
    const { height } = await room.lookUp(id)
    expect(room.node.transactions()).toMatchObject([{ id, status: 'final', height, transaction: { kind: 'transfer' } }])
  })

  it.each(['{"version":1', '{"version":2}', '{"version":1,"nextNonce":3,"entries":[{}]}'])(
    'starts and sends although its stored journal is %s',
    async text => {
      await room.node.stop()
      await new MemoryStore(room.databases.get(FOUNDER)).keepJournal(text)
      await room.open()
      await room.finalise(2)
      const { id } = valueOf(await room.node.submit({ kind: 'transfer', to: keyOf(ALICE), amount: '5' }))
      await room.finalise(3)
      expect((await room.lookUp(id)).status).toBe('final')
    }
  )

  it('repeats a failed write of the journal, and says so if that takes too long', async () => {
    await room.finalise(2)
    const keepJournal = vi.spyOn(MemoryStore.prototype, 'keepJournal').mockRejectedValue(new Error('disk full'))
    onTestFinished(() => keepJournal.mockRestore())
    const send = async (amount: string) => {
      const sent = room.node.submit({ kind: 'transfer', to: keyOf(ALICE), amount })
      await room.clock.runFor(2500)
      return valueOf(await sent)
    }
    const first = await send('5')
    expect(first.isStored).toBe(false)
    keepJournal.mockReset().mockRejectedValueOnce(new Error('disk full'))
    const second = await send('6')
    expect(second).not.toHaveProperty('isStored')
    keepJournal.mockRejectedValue(new Error('disk full'))
    const third = await send('7')
    keepJournal.mockReset()
    await room.node.stop()
    await room.open()
    expect(room.node.transactions().map(({ id }) => id)).toEqual(
      expect.arrayContaining([first.id, second.id, third.id])
    )
  })

  it('reports the eviction of a transaction from a full mempool', async () => {
    valueOf(await room.node.agent.run({ toml: 'max_transactions = 6', script: null }))
    await room.finalise(2)
    const ids: string[] = []
    for (let nonce = 1; room.node.status().mempool < MIN_MEMPOOL_TRANSACTIONS; nonce++)
      ids.push(await room.transfer(ALICE, nonce, 1n))
    await room.transfer(BOB, 1, 1n, 100n)
    const dropped = (await Promise.all(ids.map(room.lookUp))).filter(({ status }) => status === 'dropped')
    expect(dropped).toMatchObject([{ reason: 'evicted', permanent: false }])
  })

  it('does not look at the other pending transactions when one replaces another', async () => {
    for (let nonce = 1; nonce <= 20; nonce++) await room.transfer(ALICE, nonce, 1n)
    const has = vi.spyOn(room.node.chain.mempool, 'has')
    await room.transfer(ALICE, 20, 1n, 100n)
    expect(has).toHaveBeenCalledTimes(1)
  })

  it('accepts an evicted transaction that is resent unchanged, and finalises it', async () => {
    valueOf(await room.node.agent.run({ toml: 'max_transactions = 6', script: null }))
    await room.finalise(2)
    // Only the first transfer pays no fee, so that it is the one to be evicted.
    const id = await room.transfer(ALICE, 1, 1n)
    for (let nonce = 2; room.node.status().mempool < MIN_MEMPOOL_TRANSACTIONS; nonce++)
      await room.transfer(ALICE, nonce, 1n, 1n)
    await room.transfer(BOB, 1, 1n, 100n)
    expect(await room.lookUp(id)).toMatchObject({ status: 'dropped', reason: 'evicted' })
    await expect(room.transfer(ALICE, 1, 1n)).rejects.toThrow(/^mempool-full/)
    await room.finalise(2)
    expect(await room.transfer(ALICE, 1, 1n)).toBe(id)
    await room.finalise(2)
    expect(await room.lookUp(id)).toMatchObject({ status: 'final' })
  })

  it('accepts a refused transaction once its sender can pay for it', async () => {
    const amount = BigInt((await room.account(keyOf(ALICE))).balance) + 1n
    await expect(room.transfer(ALICE, 1, amount)).rejects.toThrow(/^insufficient-balance/)
    await room.handIn(BOB, TX_TRANSFER, encode(TransferPayload, { to: signerOf(ALICE).publicKey, amount: 1n }), 1, 0n)
    await room.finalise(2)
    expect(await room.lookUp(await room.transfer(ALICE, 1, amount))).toMatchObject({ status: 'pending' })
  })

  it('calls a resent transaction a duplicate only if it is pending or final', async () => {
    await room.transfer(ALICE, 1, 5n)
    await expect(room.transfer(ALICE, 1, 5n)).rejects.toThrow(/^duplicate/)
    await room.finalise(2)
    await expect(room.transfer(ALICE, 1, 5n)).rejects.toThrow(/^duplicate/)
    for (let attempt = 0; attempt < 2; attempt++)
      await expect(room.transfer(ALICE, 1, 6n)).rejects.toThrow(/^nonce-used/)
  })

  it('finds a final transaction in the store after a restart', async () => {
    const id = await room.transfer(ALICE, 1, 5n)
    await room.finalise(RETAINED_FINAL_BLOCKS + 4)
    const before = await room.lookUp(id)
    await room.node.stop()
    await room.open()
    expect(before).toMatchObject({ status: 'final', transaction: { id, fields: { amount: '5' } } })
    expect(await room.lookUp(id)).toEqual(before)
  })

  it('says that it has searched every block for an unknown id, and refuses a malformed one', async () => {
    expect(await room.node.transaction('0'.repeat(64))).toMatchObject({
      code: 'unknown-transaction',
      message: expect.not.stringContaining('older block')
    })
    expect(await room.node.transaction('abc')).toMatchObject({ code: 'bad-transaction-id' })
  })

  it('reads an account at the final block, by key or id, and counts pending nonces separately', async () => {
    const before = await room.account(keyOf(ALICE))
    await room.transfer(ALICE, 1, 5n)
    expect(await room.account(before.agentId)).toEqual({ ...before, nonce: 1, nextNonce: 2 })
    await room.finalise(2)
    const { balance } = room.node.slices().agents.find(({ publicKey }) => publicKey === keyOf(ALICE))!
    expect(await room.account(keyOf(ALICE))).toMatchObject({ balance, nonce: 2, nextNonce: 2 })
    expect(await room.node.account(keyOf(9))).toMatchObject({ code: 'unknown-agent' })
    expect(await room.node.account('Alice')).toMatchObject({ code: 'bad-agent-key' })
  })

  it('ends a wait for finality when a block is final, the signal aborts or the node stops', async () => {
    const { finalHeight } = room.node.status()
    const abort = new AbortController()
    const waits = [0, 50].map(ahead => room.node.finalAbove(finalHeight + ahead))
    const aborted = room.node.finalAbove(finalHeight, abort.signal)
    abort.abort()
    await room.finalise(1)
    await room.node.stop()
    expect(await Promise.all([...waits, aborted])).toEqual([true, false, false])
  })
})

describe('look-ups with two validators', () => {
  beforeEach(() => openRoom([FOUNDER, COFOUNDER]))
  afterEach(() => Promise.all(nodes.map(node => node.stop())))

  it('names the rival when each node accepts a different transaction with the same nonce', async () => {
    const ids: string[] = []
    for (const node of nodes) {
      room.node = node
      ids.push(await room.transfer(ALICE, 1, BigInt(ids.length + 1)))
    }
    await room.finalise(3)
    const found = await Promise.all(nodes.map(async (node, i) => valueOf(await node.transaction(ids[i]!))))
    const winner = found.find(({ status }) => status === 'final')!
    expect(found.filter(each => each !== winner)).toMatchObject([
      { status: 'dropped', reason: 'nonce-used', replacedBy: winner.id, permanent: true }
    ])
  })

  it('reports a transaction in a block without a quorum as pending, and leaves the account as it is', async () => {
    await nodes[0]!.stop()
    await room.clock.runFor(1000)
    const before = await room.account(keyOf(ALICE))
    const id = await room.transfer(ALICE, 1, 5n)
    await room.clock.runFor(30_000)
    const found = await room.lookUp(id)
    expect(found).toMatchObject({ status: 'pending', tentative: { height: expect.any(Number) } })
    expect(await room.account(keyOf(ALICE))).toMatchObject({ balance: before.balance, nonce: 1, nextNonce: 2 })
  })
})

it('asks peers for the skipped block in which its own transaction became final', async () => {
  await openRoom([FOUNDER])
  // Alice and Bob never vote, so they must be absent before a fourth agent completes a committee.
  await room.finalise(20)
  const server = room.node
  const tab = await room.open(COFOUNDER, 'full')
  await room.finalise(4)
  const { id } = valueOf(await tab.submit({ kind: 'transfer', to: keyOf(ALICE), amount: '5' }))
  await room.clock.runFor(100)
  await tab.stop()
  room.node = server
  await room.finalise(RECENT_HASHES + 80)
  const { height } = await room.lookUp(id)
  await room.open(COFOUNDER, 'full')
  expect((await room.lookUp(id)).status).toBe('pending')
  await room.clock.runFor(20_000)
  expect(room.node.counters.stateSync).toBeGreaterThan(0)
  expect(await room.lookUp(id)).toMatchObject({ status: 'final', height })
  await Promise.all([server.stop(), room.node.stop()])
})

describe('the index of final transactions', () => {
  const signer = signerOf(ALICE)
  const blocks = [1, 2, 3, 4].map(height => {
    const unsigned = { kind: TX_TRANSFER, sender: signer.publicKey, fee: 0n, payload: new Uint8Array() }
    const transactions = [0, 1].map(i =>
      signTransaction(new Uint8Array(32), { ...unsigned, nonce: 2 * height + i }, signer)
    )
    return { height, hash: String(height), parent: String(height - 1), transactions } as BlockEntry
  })
  const indexAt = (height: number, limits: FinalIndex['limits']): FinalIndex => {
    const tree = { final: { height, hash: String(height) }, get: (hash: string) => blocks[Number(hash) - 1] }
    return new FinalIndex(tree as BlockTree, limits)
  }

  it.each([
    { blocks: 2, transactions: 100 },
    { blocks: 100, transactions: 5 }
  ])('keeps the newest blocks within %o, whenever it is opened', limits => {
    const [early, late] = [indexAt(0, limits), indexAt(4, limits)]
    for (const block of blocks) early.append(block)
    for (const index of [early, late]) {
      const heights = blocks.map(block => index.get(idOf(block.transactions![1]!))?.height)
      expect(heights).toEqual([undefined, undefined, 3, 4])
    }
  })
})
