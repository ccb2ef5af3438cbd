/** @module-tag slow */
import 'fake-indexeddb/auto'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { databaseName } from './databaseName.ts'
import { takeSlot } from './identitySlots.ts'
import type { HeldSlot } from './identitySlots.ts'
import { withOriginDatabase } from './originDb.ts'

/** A fake of the `LockManager` methods that tabs use to reserve a stored identity. */
class FakeLocks {
  readonly held = new Set<string>()
  attempts = 0
  onAttempt: () => void = () => undefined

  query = async () => ({ held: [...this.held].map(name => ({ name })) })

  async request(name: string, options: { ifAvailable: true }, use: (lock: object | null) => unknown): Promise<unknown> {
    expect(options).toEqual({ ifAvailable: true })
    this.attempts++
    this.onAttempt()
    if (this.held.has(name)) return use(null)
    this.held.add(name)
    try {
      return await use({ name })
    } finally {
      this.held.delete(name)
    }
  }
}

let networks = 0
let network = ''
const open: HeldSlot[] = []
const take = async (onLost: () => void = () => undefined, own: string | null = null): Promise<HeldSlot> => {
  const held = await takeSlot(network, { onLost, own })
  open.push(held)
  return held
}
const release = async (held: HeldSlot | undefined): Promise<void> => {
  open.splice(open.indexOf(held as HeldSlot), 1)
  await held?.release()
}

beforeEach(() => {
  network = (++networks).toString(16).padStart(16, 'c')
})
afterEach(async () => {
  await Promise.all(open.splice(0).map(held => held.release()))
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
  vi.useRealTimers()
})

describe.each(['lock', 'lease'] as const)('stored identities (slots) that tabs reserve with a %s', by => {
  beforeEach(() => vi.stubGlobal('navigator', by === 'lock' ? { locks: new FakeLocks() } : {}))

  it('lends a free slot, but neither a held one nor any other', async () => {
    const { name } = await take()
    await expect(takeSlot(network, { own: name, isBorrowed: true })).rejects.toThrow('Another tab')
    await expect(takeSlot(network, { own: 'of another network', isBorrowed: true })).rejects.toThrow()
    open.push(await takeSlot(network, { own: databaseName(network, 2), isBorrowed: true }))
    expect(open.at(-1)!.slot).toBe(2)
  })

  it('makes a borrower give its slot up to a tab that wants it, but not to another borrower', async () => {
    const own = databaseName(network, 0)
    const onLost = vi.fn(() => void borrowed.release())
    const borrowed = await takeSlot(network, { own, isBorrowed: true, onLost })
    await expect(takeSlot(network, { own, isBorrowed: true })).rejects.toThrow('Another tab')
    expect(onLost).not.toHaveBeenCalled()
    expect((await take()).slot).toBe(0)
    expect(onLost).toHaveBeenCalledOnce()
  })

  it('gives the first tab the first stored identity (slot 0), and each further tab the next free one', async () => {
    expect(await take()).toMatchObject({ slot: 0, by })
    expect((await take()).slot).toBe(1)
    expect((await take()).slot).toBe(2)
  })

  it('gives a stored identity to the next tab once its previous tab has released it', async () => {
    await take()
    const second = await take()
    await take()
    await release(second)
    expect((await take()).slot).toBe(1)
  })

  it('gives different stored identities to tabs that open concurrently', async () => {
    const held = await Promise.all([take(), take(), take(), take()])
    expect(new Set(held.map(({ slot }) => slot)).size).toBe(4)
  })

  it('gives each tab its previous identity when several tabs reload together', async () => {
    const names = (await Promise.all([take(), take(), take()])).map(({ name }) => name)
    await Promise.all([...open].map(release))
    const again = await Promise.all(names.toReversed().map(name => take(undefined, name)))
    expect(again.map(({ name }) => name)).toEqual(names.toReversed())
  })

  it('gives a tab another identity if its previous one is in use or belongs to another network', async () => {
    const { name } = await take()
    expect((await take(undefined, name)).slot).toBe(1)
    network = network.replace('c', 'e')
    expect((await take(undefined, name.replace(/0$/, '5'))).slot).toBe(0)
  })

  it('numbers the stored identities of each network separately', async () => {
    await take()
    network = network.replace('c', 'd')
    expect((await take()).slot).toBe(0)
  })
})

describe('the stored identity (slot) of a killed or frozen tab', () => {
  it('is taken over by another tab once the tab that leased it is gone', async () => {
    vi.stubGlobal('navigator', {})
    await withOriginDatabase(db => db.put('leases', { name: databaseName(network, 0), token: 'of a dead tab' }))
    expect((await take()).slot).toBe(0)
    expect((await take()).slot).toBe(1)
  })

  it('goes to only one of several competing tabs', async () => {
    vi.stubGlobal('navigator', {})
    await withOriginDatabase(db => db.put('leases', { name: databaseName(network, 0), token: 'of a dead tab' }))
    const slots = (await Promise.all([take(), take(), take()])).map(({ slot }) => slot)
    expect(slots.sort()).toEqual([0, 1, 2])
  })

  it('is taken over by another tab as soon as the browser has freed its Web Lock', async () => {
    const locks = new FakeLocks()
    vi.stubGlobal('navigator', { locks })
    locks.held.add(databaseName(network, 0))
    locks.onAttempt = () => {
      if (locks.attempts === 3) locks.held.delete(databaseName(network, 0))
    }
    expect((await take()).slot).toBe(0)
    expect(locks.attempts).toBe(3)
  })

  it('is reported as lost to the frozen tab after another tab has taken over the lease', async () => {
    vi.stubGlobal('navigator', {})
    const lost = new Promise<void>(resolve => void take(resolve))
    await vi.waitFor(() => expect(open).toHaveLength(1))
    await withOriginDatabase(db => db.put('leases', { name: databaseName(network, 0), token: 'of another tab' }))
    await lost
    // Releasing a lost lease must not take it from its new holder.
    await release(open[0])
    expect((await withOriginDatabase(db => db.get('leases', databaseName(network, 0))))?.token).toBe('of another tab')
  })
})

/** Runs the probe timers at full speed while IndexedDB and BroadcastChannel work as usual. */
async function fastForward<T>(work: () => Promise<T>): Promise<T> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  let isSettled = false
  const result = work().finally(() => (isSettled = true))
  result.catch(() => undefined)
  const pump = async (): Promise<void> => {
    await vi.advanceTimersByTimeAsync(100)
    await new Promise(resolve => setImmediate(resolve))
    if (!isSettled) await pump()
  }
  await pump()
  vi.useRealTimers()
  return result
}

describe.each(['lock', 'lease'] as const)(
  'an unresponsive tab that has reserved a stored identity (slot) with a %s',
  by => {
    beforeEach(() => {
      vi.stubGlobal('navigator', by === 'lock' ? { locks: new FakeLocks() } : {})
      vi.spyOn(BroadcastChannel.prototype, 'postMessage').mockImplementation(() => undefined)
    })

    it('keeps its identity when further tabs open', async () => {
      const onLost = vi.fn()
      await take(onLost)
      expect((await fastForward(take)).slot).toBe(1)
      expect((await fastForward(take)).slot).toBe(2)
      expect(onLost).not.toHaveBeenCalled()
    })

    it('makes the reloaded page wait until the identity is released, and the page then gets that identity', async () => {
      const holder = await take()
      const onWaiting = vi.fn(() => void release(holder))
      const successor = await fastForward(() => takeSlot(network, { own: holder.name, onWaiting }))
      open.push(successor)
      expect(successor.name).toBe(holder.name)
      expect(onWaiting).toHaveBeenCalledOnce()
    })

    it('makes the reloaded page fail to start, rather than take another identity, if it never releases its own', async () => {
      const { name } = await take()
      await expect(fastForward(() => take(undefined, name))).rejects.toThrow('holds this agent and does not respond')
    })
  }
)

describe('a browser that blocks a feature', () => {
  const deny = () => Promise.reject(new DOMException('refused', 'SecurityError'))

  it('uses leases when Web Locks are blocked', async () => {
    vi.stubGlobal('navigator', { locks: { query: deny, request: deny } })
    expect(await take()).toMatchObject({ slot: 0, by: 'lease' })
  })

  it('gives each tab its own identity even if BroadcastChannel is unavailable', async () => {
    vi.stubGlobal('navigator', {})
    vi.stubGlobal('BroadcastChannel', undefined)
    expect([(await take()).slot, (await fastForward(take)).slot]).toEqual([0, 1])
  })
})

it('leaves no database behind for a lease that was released', async () => {
  vi.stubGlobal('navigator', {})
  const held = await take()
  const { token } = (await withOriginDatabase(db => db.get('leases', held.name)))!
  const hasGuard = async () => (await indexedDB.databases()).some(({ name }) => name?.includes(token))
  expect(await hasGuard()).toBe(true)
  await release(held)
  await vi.waitFor(async () => expect(await hasGuard()).toBe(false))
})
