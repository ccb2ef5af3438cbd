/** Checks each way in which a page can meet a room whose rules are newer than its own. */
import 'fake-indexeddb/auto'
import { IDBFactory } from 'fake-indexeddb'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { StartOptions } from '#shared/api'
import { createGenesis } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { networkIdOf, networkIdOfBytes } from '#core/crypto/signing'
import { concat, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { encodeMessage } from '#core/encoding/wire'
import { Genesis } from '#core/schema'
import { RULES_VERSION } from '#core/state/version'
import type { Network, PeerLink } from '#node/ports'
import { originGenesis, rememberNetwork } from '#platform/browser/originDb'
import { createIdentity } from '../identity.ts'
import { StorageWait } from '../storage/storageWait.ts'
import { chooseNetwork } from './chooseNetwork.ts'
import { DeferredNetwork } from './deferredNetwork.ts'

const NEWER = RULES_VERSION + 1
const OUTDATED = {
  code: 'outdated',
  message: expect.stringContaining(
    `it uses rules ${NEWER}, and the page supports rules up to ${RULES_VERSION}`
  ) as string
}
/** A genesis whose layout has changed. */
const newer = Uint8Array.of(NEWER, 0, 1, 2, 3)
const newerId = toHex(networkIdOfBytes(newer))
const current = createGenesis({
  name: 'Room',
  time: 1,
  salt: new Uint8Array(32),
  founders: [{ publicKey: publicKeyOf(new Uint8Array(32)), name: 'Ada' }]
})
const currentReply = encodeMessage('genesisReply', { genesis: [current] })
const newerReply = concat(currentReply.slice(0, -encode(Genesis, current).length), newer)

const choose = (options: Partial<StartOptions>) =>
  chooseNetwork(
    { rules: null, genesis: null, networkId: null, name: null, ...options } as StartOptions,
    [],
    new StorageWait(vi.fn(), vi.fn())
  )

function networkOf(...replies: Uint8Array[]): DeferredNetwork {
  const adapter: Partial<Network> = {
    start: async () => undefined,
    links: () => replies.map((_, index) => ({ peerId: String(index) }) as PeerLink),
    request: async peer => replies[Number(peer)]!
  }
  return new DeferredNetwork(adapter as Network)
}

it('refuses a server’s room by its rules or by its genesis', async () => {
  await expect(choose({ rules: NEWER })).rejects.toMatchObject(OUTDATED)
  await expect(choose({ genesis: toHex(newer), networkId: newerId })).rejects.toMatchObject(OUTDATED)
})

it.each([{ family: 99 }, { mode: 99 }])('refuses a room whose genesis has the unknown %j', async change => {
  const genesis = toHex(encode(Genesis, { ...current, config: { ...current.config, ...change } }))
  await expect(choose({ genesis })).rejects.toMatchObject({
    code: 'outdated',
    message: expect.stringContaining(' 99') as string
  })
})

it('refuses the room of a link, but believes only a peer whose genesis has the link’s hash', async () => {
  await expect(networkOf(newerReply).fetchGenesis(networkIdOfBytes(newer))).rejects.toMatchObject(OUTDATED)
  expect(await networkOf(newerReply, currentReply).fetchGenesis(networkIdOf(current))).toEqual(encode(Genesis, current))
})

it('refuses the rooms that a newer page has stored, and keeps them', async () => {
  vi.stubGlobal('indexedDB', new IDBFactory())
  onTestFinished(() => void vi.unstubAllGlobals())
  const founder = createIdentity(null)
  await originGenesis(() => newer, founder)
  await rememberNetwork(newerId, newer, 1)
  await expect(choose({ networkId: newerId })).rejects.toMatchObject(OUTDATED)
  await expect(choose({})).rejects.toMatchObject(OUTDATED)
  expect(await originGenesis(() => encode(Genesis, current), founder)).toEqual(newer)
})
