import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createGenesis } from '#core/chain/genesis'
import { networkIdOf } from '#core/crypto/signing'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { Genesis } from '#core/schema'
import { RULES_VERSION } from '#core/state/version'
import { signerAt, TEST_TIME } from '#core/testing/network'
import { MAX_RELAYS } from '#platform/libp2p/limits'
import type { JoinOptions } from '../joinOptions.ts'
import { findPinnedRoom, MAX_JOIN_SERVERS } from './pinnedRoom.ts'

function room(name: string) {
  const founders = [{ publicKey: signerAt(0).publicKey, name }]
  const genesis = createGenesis({ name, time: TEST_TIME, salt: new Uint8Array(32), founders })
  return { networkId: toHex(networkIdOf(genesis)), genesis: toHex(encode(Genesis, genesis)), relays: ['/p2p/Relay'] }
}

const ours = room('Ours')
const ANSWERS: Record<string, object> = {
  'ours.test': ours,
  'other.test': room('Other'),
  'newer.test': { ...ours, version: '99.0.0', rules: RULES_VERSION + 1 }
}
const HASH = 'ab'.repeat(32)
let aborted: string[]

beforeEach(() => {
  aborted = []
  vi.stubGlobal('fetch', async (url: URL, { signal }: { signal: AbortSignal }) => {
    if (url.host === 'silent.test')
      await new Promise(resolve => signal.addEventListener('abort', () => resolve(aborted.push(url.host))))
    if (!(url.host in ANSWERS)) throw new TypeError('Failed to fetch')
    return { url: url.href, status: 200, text: async () => JSON.stringify(ANSWERS[url.host]) }
  })
})
afterEach(() => vi.unstubAllGlobals())

const find = (options: JoinOptions) => findPinnedRoom(options, '1.0.0')

describe('finding a light node’s room', () => {
  it('needs one server, waits for no other, and lists the relays of all', async () => {
    expect(await find({ join: ['silent.test', 'down.test', 'ours.test'] })).toMatchObject({
      networkId: ours.networkId,
      relays: ['/dns4/ours.test/tcp/80/ws/p2p/Relay', '/dns4/silent.test/tcp/80/ws', '/dns4/down.test/tcp/80/ws']
    })
    expect(aborted).toEqual(['silent.test'])
    expect(MAX_JOIN_SERVERS).toBe(MAX_RELAYS)
  })

  it.each([
    { join: ['other.test', 'ours.test'], networkId: ours.networkId.toUpperCase() },
    { join: ['other.test', `ours.test/#/room/${ours.networkId}`] }
  ])('passes over a server of another room than the pinned one', async options => {
    expect((await find(options)).networkId).toBe(ours.networkId)
  })

  it('gives the cause for each server', async () => {
    await expect(find({ join: ['down.test', 'other.test'], networkId: ours.networkId })).rejects.toMatchObject({
      code: 'other-room',
      message: expect.stringMatching(/^No server responds at http:\/\/down.test.*\n.*other.test hosts room/) as string
    })
  })

  it('says that a room with newer rules needs a newer version', async () => {
    await expect(find({ join: 'newer.test' })).rejects.toThrow(/Quorumble 99\.0\.0.*Upgrade it/)
  })

  it('prefers the checkpoint of the options to that of a link', async () => {
    const join = `ours.test/#/room/${ours.networkId}?checkpoint=7-${HASH}`
    const checkpoint = { height: 9, hash: HASH }
    expect((await find({ join })).checkpoint).toEqual({ height: 7, hash: HASH })
    expect((await find({ join, checkpoint })).checkpoint).toEqual({ ...checkpoint, isRequired: true })
  })

  it.each([
    { networkId: 'ab' },
    { checkpoint: `7-${HASH}` },
    { checkpoint: { height: 0, hash: HASH } },
    { join: Array.from({ length: MAX_JOIN_SERVERS + 1 }, () => 'ours.test') }
  ])('refuses the option in %j', async mistake => {
    await expect(find({ join: 'ours.test', ...(mistake as object) })).rejects.toMatchObject({
      code: 'bad-option',
      message: expect.stringContaining(`'${Object.keys(mistake)[0]}'`) as string
    })
  })
})
