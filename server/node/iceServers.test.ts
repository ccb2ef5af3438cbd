import { expect, it } from 'vitest'
import { parseIceServers } from '#shared/iceServers'
import { iceServerNotice, issueIceServers } from './iceServers.ts'

const SETTINGS = [
  { url: 'stun:a' },
  { url: 'turn:b', username: 'class', credential: 'hunter2' },
  { url: 'turn:c', secret: 'shared' }
]

it('gives pages a fixed password as it is, and a credential for 12 hours instead of a shared secret', () => {
  const issued = issueIceServers(SETTINGS, 1_700_000_000_500)
  expect(issued).toEqual([
    { urls: ['stun:a'] },
    { urls: ['turn:b'], username: 'class', credential: 'hunter2' },
    // printf 1700043200:quorumble | openssl dgst -sha1 -hmac shared -binary | base64
    { urls: ['turn:c'], username: '1700043200:quorumble', credential: 'AQNL5aevrA5T5bSrJIeYwJ+EN/s=' }
  ])
  expect(parseIceServers(issued)).toEqual(issued)
})

it('prints the servers without their credentials', () =>
  expect(iceServerNotice(SETTINGS)).toBe('Direct links use stun:a, turn:b, turn:c'))
