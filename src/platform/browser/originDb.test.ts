import 'fake-indexeddb/auto'
import { deleteDB } from 'idb'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  forgetOriginGenesis,
  clearPendingFounder,
  MAX_KNOWN_NETWORKS,
  knownNetworks,
  originGenesis,
  rememberNetwork,
  pendingFounder
} from './originDb.ts'

beforeEach(() => deleteDB('quorumble'))

describe('originGenesis', () => {
  it('returns the same genesis to concurrent tabs and to later ones', async () => {
    const [a, b] = await Promise.all([originGenesis(() => Uint8Array.of(1)), originGenesis(() => Uint8Array.of(2))])
    expect(a).toEqual(b)
    expect(await originGenesis(() => Uint8Array.of(3))).toEqual(a)
  })

  it('does not create a genesis when one is already stored', async () => {
    await originGenesis(() => Uint8Array.of(1))
    let calls = 0
    await originGenesis(() => {
      calls++
      return Uint8Array.of(2)
    })
    expect(calls).toBe(0)
  })

  it('keeps the key that created the stored genesis until a tab adopts that key', async () => {
    const identity = (byte: number) => ({ secretKey: new Uint8Array(32).fill(byte), name: `tab ${byte}` })
    const [genesis] = await Promise.all([1, 2].map(tab => originGenesis(() => Uint8Array.of(tab), identity(tab))))
    expect(await pendingFounder()).toEqual(identity(genesis![0]!))
    await clearPendingFounder()
    expect(await pendingFounder()).toBeNull()
  })

  it('stores no genesis if its founder’s key cannot be stored with it', async () => {
    const founder = { secretKey: new Uint8Array(32), name: 'Ada', uncloneable: () => undefined }
    await expect(originGenesis(() => Uint8Array.of(1), founder)).rejects.toMatchObject({ code: 'unavailable' })
    expect(await originGenesis(() => Uint8Array.of(2))).toEqual(Uint8Array.of(2))
  })

  it('creates a new genesis after the old one was forgotten', async () => {
    await originGenesis(() => Uint8Array.of(1))
    await forgetOriginGenesis()
    expect(await originGenesis(() => Uint8Array.of(2))).toEqual(Uint8Array.of(2))
  })
})

describe('the list of known networks', () => {
  it('is empty in a new browser', async () => {
    expect(await knownNetworks()).toEqual([])
  })

  it('lists each network once, the latest first', async () => {
    await rememberNetwork('aa', Uint8Array.of(1), 1)
    await rememberNetwork('bb', Uint8Array.of(2), 2)
    await rememberNetwork('aa', Uint8Array.of(1), 3)
    expect((await knownNetworks())[0]).toEqual({ networkId: 'aa', genesis: Uint8Array.of(1), usedAt: 3 })
    expect((await knownNetworks()).map(network => network.networkId)).toEqual(['aa', 'bb'])
  })

  it('evicts the oldest networks beyond MAX_KNOWN_NETWORKS (S10)', async () => {
    for (let i = 0; i < MAX_KNOWN_NETWORKS + 2; i++) await rememberNetwork(i.toString(16), Uint8Array.of(i), i)
    const known = await knownNetworks()
    expect(known).toHaveLength(MAX_KNOWN_NETWORKS)
    expect(known.at(-1)?.usedAt).toBe(2)
  })
})
