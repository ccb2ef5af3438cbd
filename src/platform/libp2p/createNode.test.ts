import { Resolver } from 'node:dns/promises'
import { webSockets } from '@libp2p/websockets'
import { multiaddr } from '@multiformats/multiaddr'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createNode } from './createNode.ts'

async function countLookups(connectionManager) {
  const lookup = vi.spyOn(Resolver.prototype, 'resolveTxt').mockRejectedValue(new Error('no DNS in this test'))
  onTestFinished(() => lookup.mockRestore())
  const secretKey = new Uint8Array(32).fill(7)
  const { libp2p } = await createNode({
    secretKey,
    networkId: 'dns',
    listen: [],
    announce: [],
    transports: [webSockets()],
    gater: {},
    connectionManager,
    services: {}
  })
  await libp2p.start()
  await expect(libp2p.dial(multiaddr('/dnsaddr/room.invalid'))).rejects.toThrow(/./)
  await libp2p.stop()
  return lookup.mock.calls.length
}

it('does not resolve a /dnsaddr address, unlike the libp2p default', async () => {
  expect(await countLookups({})).toBe(0)
  expect(await countLookups({ resolvers: undefined })).toBeGreaterThan(0)
})
