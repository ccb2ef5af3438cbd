import type { Connection } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { describe, expect, it } from 'vitest'
import { EstablishedLinks } from './establishedLinks.ts'

const connection = (address: string, change: Partial<Connection> = {}) =>
  ({ remoteAddr: multiaddr(address), status: 'open', direction: 'inbound', ...change }) as Connection

describe('EstablishedLinks', () => {
  it('counts an inbound WebRTC connection only after the peer has answered on it', () => {
    const links = new EstablishedLinks()
    const [silent, identified] = [connection('/webrtc'), connection('/webrtc')]
    links.recordIdentify(identified)
    expect([silent, identified, connection('/webrtc', { rtt: 3 })].map(each => links.has(each))).toEqual([
      false,
      true,
      true
    ])
  })

  it('counts connections whose handshake proves them, until they close', () => {
    const links = new EstablishedLinks()
    expect(links.has(connection('/webrtc', { direction: 'outbound' }))).toBe(true)
    expect(links.has(connection('/ip4/127.0.0.1/tcp/80/ws/p2p-circuit'))).toBe(true)
    expect(links.has(connection('/ip4/127.0.0.1/tcp/80/ws', { status: 'closed' }))).toBe(false)
  })
})
