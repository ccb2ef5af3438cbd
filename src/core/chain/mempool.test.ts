/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex, u32le } from '../encoding/bytes.ts'
import { taggedHash } from '../crypto/hash.ts'
import { MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_TRANSACTIONS } from '../limits.ts'
import { Transaction } from '../schema.ts'
import { transactionId } from '../crypto/signing.ts'
import { Mempool, MIN_MEMPOOL_TRANSACTIONS } from './mempool.ts'

const sender = (number: number) => taggedHash('sender', u32le(number))
const make = (from: number, nonce: number, fee = 0n, payloadBytes = 40): Transaction => ({
  kind: 2,
  sender: sender(from),
  nonce,
  fee,
  payload: new Uint8Array(payloadBytes),
  signature: new Uint8Array(64)
})
const idOf = (transaction: Transaction) => toHex(transactionId(transaction))
const rateOf = (transaction: Transaction) =>
  (transaction.fee * 1000n) / BigInt(Transaction.value_serializedSize(transaction))
const byPriority = (a: Transaction, b: Transaction) => Number(rateOf(b) - rateOf(a)) || (idOf(a) < idOf(b) ? -1 : 1)
const filled = (transactions: Transaction[]) => {
  const pool = new Mempool()
  for (const transaction of transactions) pool.add(transaction)
  return pool
}

const distinct = fc.uniqueArray(
  fc.record({
    from: fc.nat({ max: 9 }),
    nonce: fc.nat({ max: 5 }),
    fee: fc.bigInt({ min: 0n, max: 6n }),
    size: fc.constantFrom(0, 40, 100)
  }),
  { selector: ({ from, nonce }) => `${from}/${nonce}`, maxLength: 40 }
)

describe('Mempool ordering', () => {
  it('produces the same order regardless of the order of arrival', async () => {
    await fc.assert(
      fc.property(distinct, fc.nat(), (drawn, turn) => {
        const transactions = drawn.map(({ from, nonce, fee, size }) => make(from, nonce, fee, size))
        const rotated = transactions.map((_, i) => transactions[(i + turn) % transactions.length]!)
        const order = filled(transactions).ordered().map(idOf)
        expect(filled(rotated).ordered().map(idOf)).toEqual(order)
        expect(
          filled([...transactions].reverse())
            .ordered()
            .map(idOf)
        ).toEqual(order)
      }),
      { numRuns: 200 }
    )
  })

  it('sorts by descending fee per byte, then by id', async () => {
    await fc.assert(
      fc.property(distinct, drawn => {
        const ordered = filled(drawn.map(({ from, nonce, fee, size }) => make(from, nonce, fee, size))).ordered()
        expect(ordered).toEqual(ordered.toSorted(byPriority))
      }),
      { numRuns: 200 }
    )
  })
})

describe('Mempool admission', () => {
  it('rejects duplicates, and replaces a transaction with the same nonce only for a higher fee per byte', () => {
    const pool = new Mempool()
    expect(pool.add(make(1, 0, 5n))).toBeNull()
    expect(pool.add(make(1, 0, 5n))).toMatchObject({ code: 'duplicate' })
    expect(pool.add(make(1, 0, 4n))).toMatchObject({ code: 'nonce-taken' })
    expect(pool.add(make(1, 0, 6n, 4000)), 'a higher fee, but less per byte').toMatchObject({ code: 'nonce-taken' })
    expect(pool.add(make(1, 0, 6n))).toBeNull()
    expect(pool.ordered()).toEqual([make(1, 0, 6n)])
    expect(pool.has(idOf(make(1, 0, 5n)))).toBe(false)
  })

  it('limits the number of pending transactions per sender, but lets a sender at the limit replace a transaction (S10)', () => {
    const pool = filled(Array.from({ length: MAX_MEMPOOL_PER_SENDER }, (_, nonce) => make(1, nonce)))
    expect(pool.add(make(1, MAX_MEMPOOL_PER_SENDER))).toMatchObject({ code: 'mempool-sender-full' })
    expect(pool.add(make(1, 3, 9n))).toBeNull()
    expect(pool.size).toBe(MAX_MEMPOOL_PER_SENDER)
    expect(pool.add(make(2, 0))).toBeNull()
  })

  it('lets a sender at the limit fill a nonce gap, at the cost of its highest nonce (L2)', () => {
    const pool = filled(Array.from({ length: MAX_MEMPOOL_PER_SENDER }, (_, i) => make(1, i + 1)))
    expect(pool.add(make(1, 0))).toBeNull()
    expect([pool.size, pool.nextNonce(sender(1), 0)]).toEqual([MAX_MEMPOOL_PER_SENDER, MAX_MEMPOOL_PER_SENDER])
  })

  it('a full mempool evicts its lowest-paying transaction for one that pays more, and rejects one that pays less (S10)', () => {
    const pool = filled(
      Array.from({ length: MAX_MEMPOOL_TRANSACTIONS }, (_, i) => make(Math.floor(i / 50), i % 50, BigInt(i + 1000)))
    )
    expect(pool.size).toBe(MAX_MEMPOOL_TRANSACTIONS)
    expect(pool.add(make(7, 50, 1n))).toMatchObject({ code: 'mempool-full' })
    const worst = pool.ordered().at(-1)!
    expect(pool.add(make(7, 50, 1_000_000n))).toBeNull()
    expect(pool.size).toBe(MAX_MEMPOOL_TRANSACTIONS)
    expect(pool.has(idOf(worst))).toBe(false)
  })

  it('reserves an equal part of a full mempool for each member’s transactions, even if they pay no fee (R9)', () => {
    const members = new Set([1000, 1001].map(number => toHex(sender(number))))
    const pool = new Mempool({ transactions: 200, perSender: 150 }, () => members)
    for (const transaction of [
      make(1000, 0),
      ...Array.from({ length: 199 }, (_, i) => make(Math.floor(i / 64), i % 64, 1000n))
    ])
      pool.add(transaction)
    expect(pool.size).toBe(200)
    for (let nonce = 0; nonce < 100; nonce++)
      expect(pool.add(make(1001, nonce)), 'each of two members has half of the pool').toBeNull()
    expect(pool.add(make(1001, 100)), 'beyond the quota, fees decide').toMatchObject({ code: 'mempool-full' })
    for (let nonce = 0; nonce < 60; nonce++) pool.add(make(2000, nonce, 9000n))
    for (let i = 0; i < 60; i++) pool.add(make(3000 + i, 0))
    expect([pool.size, pool.of(sender(1000)).length, pool.of(sender(1001)).length]).toEqual([200, 1, 100])
    pool.resize(MIN_MEMPOOL_TRANSACTIONS)
    expect([pool.size, pool.of(sender(1000)).length]).toEqual([MIN_MEMPOOL_TRANSACTIONS, 1])
  })
})

/** The admission and eviction rules on a plain list, which is sorted whenever the order matters. */
class ModelPool {
  capacity: number
  readonly perSender: number
  pending: Transaction[] = []
  members: ReadonlySet<string> = new Set()

  constructor(capacity: number, perSender: number) {
    this.capacity = capacity
    this.perSender = perSender
  }

  add(added: Transaction): string | undefined {
    const own = this.#of(added).sort((a, b) => b.nonce - a.nonce)
    let removed = own.find(({ nonce }) => nonce === added.nonce)
    if (removed !== undefined) {
      if (idOf(removed) === idOf(added)) return 'duplicate'
      if (rateOf(removed) >= rateOf(added)) return 'nonce-taken'
    } else if (own.length >= this.perSender) {
      removed = own[0]!
      if (removed.nonce < added.nonce) return 'mempool-sender-full'
    } else if (this.pending.length >= this.capacity) {
      const count = (transaction: Transaction) => this.#of(transaction).length
      const cheapestFirst = (a: Transaction, b: Transaction) => Number(rateOf(a) - rateOf(b)) || b.nonce - a.nonce
      const [worst] = this.pending
        .filter(other => !this.#isReserved(other, 0) && this.#of(other).sort(cheapestFirst)[0] === other)
        .sort((a, b) => Number(rateOf(a) - rateOf(b)) || count(b) - count(a) || byPriority(b, a))
      const evicts =
        worst !== undefined &&
        (this.#isReserved(added, 1) || (Number(rateOf(added) - rateOf(worst)) || count(worst) - count(added) - 1) > 0)
      const blocked = own.filter(other => other.nonce > added.nonce && rateOf(other) <= rateOf(added))
      removed = evicts ? worst : blocked.sort(cheapestFirst)[0]
      if (removed === undefined) return 'mempool-full'
    }
    this.pending = [...this.pending.filter(other => other !== removed), added]
    return undefined
  }

  #of({ sender: key }: Transaction): Transaction[] {
    return this.pending.filter(other => equalBytes(other.sender, key))
  }

  #isReserved(transaction: Transaction, extra: number): boolean {
    const quota = Math.max(1, Math.floor(this.capacity / this.members.size))
    return this.members.has(toHex(transaction.sender)) && this.#of(transaction).length + extra <= quota
  }
}

describe('Mempool eviction', () => {
  it('admits and evicts the same transactions as a sorted list, while the members change', async () => {
    const from = fc.nat({ max: 11 })
    const step = fc.oneof(
      { weight: 12, arbitrary: fc.record({ from, nonce: fc.nat({ max: 5 }), fee: fc.bigInt({ min: 0n, max: 4n }) }) },
      { weight: 1, arbitrary: fc.record({ remove: fc.nat() }) },
      { weight: 1, arbitrary: fc.record({ members: fc.array(from, { maxLength: 12 }) }) }
    )
    const steps = fc.array(step, { maxLength: 120, size: 'max' })
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 16 }), steps, (capacity, drawn) => {
        const model = new ModelPool(capacity, 3)
        const pool = new Mempool({ transactions: capacity, perSender: 3 }, () => model.members)
        for (const next of drawn) {
          if ('members' in next) model.members = new Set(next.members.map(number => toHex(sender(number))))
          else if ('remove' in next)
            for (const removed of model.pending.splice(next.remove % capacity, 1)) pool.remove(idOf(removed))
          else {
            const transaction = make(next.from, next.nonce, next.fee)
            const [foreseen, code] = [pool.checkSpace(transaction)?.code, model.add(transaction)]
            expect(pool.add(transaction)?.code).toBe(code)
            expect(foreseen).toBe(code?.endsWith('-full') === true ? code : undefined)
          }
          expect(pool.inArrivalOrder().map(idOf).join()).toBe(model.pending.map(idOf).join())
        }
      }),
      { numRuns: 60 }
    )
  })

  it('refuses a flood of equal fees, but admits a newcomer and leaves no nonce gap', () => {
    const pool = new Mempool({ transactions: 100, perSender: 64 })
    const removed: number[] = []
    pool.onRemove = (_id, { nonce }) => removed.push(nonce)
    for (let i = 0; i < 600; i++) pool.add(make(i % 10, Math.floor(i / 10)))
    expect([pool.size, removed]).toEqual([100, []])
    expect(pool.add(make(10, 0))).toBeNull()
    expect(removed).toEqual([9])
  })

  it('lets a sender fill a nonce gap in a full pool', () => {
    const pool = new Mempool({ transactions: 3, perSender: 64 })
    for (const nonce of [1, 2, 3, 0]) expect(pool.add(make(1, nonce))).toBeNull()
    expect(pool.nextNonce(sender(1), 0)).toBe(3)
  })

  it('applies the larger quotas after its capacity has grown', () => {
    const members = new Set([1, 2].map(number => toHex(sender(number))))
    const pool = new Mempool(undefined, () => members)
    pool.resize(64)
    for (let nonce = 0; nonce < 40; nonce++) pool.add(make(1, nonce))
    for (let i = 0; i < 25; i++) pool.add(make(100 + i, 0, 9n))
    expect(pool.of(sender(1))).toHaveLength(39)
    pool.resize(80)
    for (let i = 0; i < 40; i++) pool.add(make(200 + i, 0, 99n))
    expect([pool.size, pool.of(sender(1)).length]).toEqual([80, 39])
  })

  it('does not examine the other senders for each insertion into a full pool', () => {
    let quotaChecks = 0
    const members = new (class extends Set<string> {
      override has(key: string): boolean {
        quotaChecks++
        return super.has(key)
      }
    })(Array.from({ length: 200 }, (_, i) => toHex(sender(i))))
    const pool = new Mempool({ transactions: 400, perSender: 64 }, () => members)
    for (let i = 0; i <= 400; i++) pool.add(make(i, 0, BigInt(i)))
    quotaChecks = 0
    expect(pool.add(make(401, 0, 1000n))).toBeNull()
    expect(quotaChecks).toBeLessThanOrEqual(3)
  })
})

describe('Mempool indexes', () => {
  it('keeps its indexes consistent under any sequence of additions, removals and pruning', async () => {
    const steps = fc.array(
      fc.record({
        act: fc.constantFrom('add', 'add', 'add', 'remove', 'prune'),
        from: fc.nat({ max: 3 }),
        nonce: fc.nat({ max: 4 }),
        fee: fc.bigInt({ min: 0n, max: 3n })
      }),
      { maxLength: 60 }
    )
    await fc.assert(
      fc.property(steps, drawn => {
        const pool = new Mempool()
        for (const { act, from, nonce, fee } of drawn) {
          if (act === 'add') pool.add(make(from, nonce, fee))
          else if (act === 'remove') pool.remove(idOf(make(from, nonce, fee)))
          else pool.prune(transaction => toHex(transaction.sender) === toHex(sender(from)) && transaction.nonce < nonce)
          const ordered = pool.ordered()
          expect(ordered).toHaveLength(pool.size)
          expect(new Set(ordered.map(({ sender: key, nonce: turn }) => `${toHex(key)}/${turn}`)).size).toBe(pool.size)
          const bySender = [0, 1, 2, 3].flatMap(number => pool.of(sender(number)))
          expect(bySender.map(idOf).sort()).toEqual(ordered.map(idOf).sort())
        }
      }),
      { numRuns: 150 }
    )
  })

  it('finds a pending transaction only by a copy that equals it in every field', () => {
    const pending = make(1, 4, 2n)
    const pool = filled([pending])
    expect(pool.find(make(1, 4, 2n))).toBe(pending)
    const changes: Partial<Transaction>[] = [
      { kind: 3 },
      { sender: sender(2) },
      { nonce: 5 },
      { fee: 3n },
      { payload: new Uint8Array(40).fill(1, 39) },
      { signature: new Uint8Array(64).fill(1, 63) }
    ]
    for (const change of changes) expect(pool.find({ ...pending, ...change })).toBeNull()
  })

  it('returns a sender’s first unused nonce as that sender’s next nonce', () => {
    const pool = filled([make(1, 4), make(1, 5), make(1, 7)])
    expect(pool.nextNonce(sender(1), 4)).toBe(6)
    expect(pool.nextNonce(sender(1), 7)).toBe(8)
    expect(pool.nextNonce(sender(1), 0)).toBe(0)
    expect(pool.nextNonce(sender(9), 3)).toBe(3)
  })
})

describe('Mempool resizing and arrival order', () => {
  it('evicts the lowest-paying transactions when its capacity is reduced, and still admits better-paying ones', () => {
    const pool = new Mempool()
    for (let i = 0; i < 200; i++) pool.add(make(i, 0, BigInt(i)))
    pool.resize(100)
    expect(pool.size).toBe(100)
    expect(pool.ordered().map(({ fee }) => fee)).toEqual(Array.from({ length: 100 }, (_, i) => BigInt(199 - i)))
    expect(pool.add(make(300, 0, 1n))?.code).toBe('mempool-full')
    expect(pool.add(make(301, 0, 500n))).toBeNull()
    expect(pool.size).toBe(100)
    pool.resize(1_000_000)
    expect(pool.capacity).toBe(MAX_MEMPOOL_TRANSACTIONS)
    pool.resize(1)
    expect(pool.size).toBe(MIN_MEMPOOL_TRANSACTIONS)
  })

  it('lists transactions in order of arrival', () => {
    const transactions = [make(1, 0, 1n), make(2, 0, 9n), make(3, 0, 5n)]
    expect(filled(transactions).inArrivalOrder()).toEqual(transactions)
  })
})
