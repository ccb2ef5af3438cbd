import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { PeerBook } from '../../base/peerBook.ts'
import { peerIdOfPublicKey } from '../../peerIds.ts'
import { PeerLinks } from './peerLinks.ts'

it('names and counts a server’s followers, of which the core knows nothing', () => {
  const key = new Uint8Array(32).fill(7)
  const links = new PeerLinks()
  links.update([
    { peerId: 'member', transport: 'websocket', since: 0 },
    { peerId: peerIdOfPublicKey(key), transport: 'websocket', since: 0, feed: 'headers', isFollower: true }
  ])
  expect(links.followers()).toEqual({ blocks: 0, headers: 1 })
  expect(links.view(0, new PeerBook(), () => 'Ada')).toMatchObject([
    { publicKey: null, name: null },
    { publicKey: toHex(key), name: 'Ada', finalHeight: null }
  ])
})
