import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { MAX_ICE_SERVERS } from '#shared/iceServers'
import { readOptions } from './options.ts'
import { StartError } from '../../startError.ts'

const read = (urls: string[], env = {}) =>
  readOptions(
    urls.flatMap(url => ['--ice-server', url]),
    env
  )!.iceServers

function refusalOf(url: string): string {
  try {
    read([url])
  } catch (error) {
    if (error instanceof StartError) return error.message
  }
  throw new Error(`${url} was not refused`)
}

describe('--ice-server', () => {
  it('names no server by default', () => expect(read([])).toEqual([]))

  it('takes repeated flags, lists and the environment variable', () => {
    const both = [{ url: 'stun:a.example' }, { url: 'stuns:b.example:5349' }]
    expect(read(['stun:a.example', 'stuns:b.example:5349'])).toEqual(both)
    expect(read(['stun:a.example, stuns:b.example:5349,'])).toEqual(both)
    expect(read([], { QUORUMBLE_ICE_SERVER: 'stun:a.example stuns:b.example:5349' })).toEqual(both)
    expect(read(['stun:c.example'], { QUORUMBLE_ICE_SERVER: 'stun:a.example' })).toEqual([{ url: 'stun:c.example' }])
  })

  it.each([
    ['STUN:Turn.Example:03478', 'stun:turn.example:3478'],
    ['stun:[2001:db8::1]:3478', 'stun:[2001:db8::1]:3478'],
    ['stun:203.0.113.10', 'stun:203.0.113.10'],
    ['stun:bücher.example', 'stun:xn--bcher-kva.example']
  ])('passes %s to browsers as %s', (given, url) => expect(read([given])).toEqual([{ url }]))

  it.each([
    ['class:secret', 'class', 'secret'],
    ['class:a@b:c,d?e/f', 'class', 'a@b:c,d?e/f'],
    ['1700000000%3Aada:100%25', '1700000000:ada', '100%']
  ])('separates the login %s from the URL', (login, username, credential) =>
    expect(read([`turns:${login}@turn.example:443?transport=TCP`])).toEqual([
      { url: 'turns:turn.example:443?transport=tcp', username, credential }
    ])
  )

  it.each([
    ['turn.example:3478', /must start with stun:/],
    ['https://class:hunter2@turn.example', /must start with stun:/],
    ['stun://turn.example', /Leave out the slashes/],
    ['turn://class:hunter2@turn.example', /Leave out the slashes/],
    ['turn:turn.example:3478', /without credentials.*QUORUMBLE_TURN_SECRET/],
    ['turn:hunter2@turn.example', /both a user and a password/],
    ['turn:class:hunter2', /no valid host/],
    ['turn:turn.example:3478:class:hunter2', /no valid host/],
    ['turn:turn.example?credential=hunter2', /unknown parameter/],
    ['turn:class:hunter2%@turn.example', /%25/],
    ['turn:class:hunter2@turn.example:70000', /out of range/],
    [`turn:class:${'hunter2'.repeat(80)}@turn.example`, /more than 508 bytes/],
    ['stun:class:hunter2@turn.example', /takes no user/],
    ['stun:turn.example?transport=udp', /takes no user/],
    ['stun:turn.example/', /no valid host/],
    ['stun:203.0.113', /no valid host/],
    ['stun:a.example,b.example', /no valid host/],
    ['stun:2001:db8::1', /without brackets/],
    ['stun:a.example,turn:class:hunter2@', /^Entry 2 of --ice-server/],
    ['stun:a.example,'.repeat(MAX_ICE_SERVERS + 1), /at most 16/]
  ])('refuses %s without repeating the password', (url, message) => {
    expect(refusalOf(url)).toMatch(message)
    expect(refusalOf(url)).not.toContain('hunter2')
  })
})

describe('the TURN secret', () => {
  it('applies to TURN servers that have no password', () =>
    expect(read(['stun:a,turn:b,turn:user:password@c'], { QUORUMBLE_TURN_SECRET: 'shared' })).toEqual([
      { url: 'stun:a' },
      { url: 'turn:b', secret: 'shared' },
      { url: 'turn:c', username: 'user', credential: 'password' }
    ]))

  it('is read from the first line of a file', () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorumble-turn-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const env = { QUORUMBLE_TURN_SECRET_FILE: join(folder, 'secret') }
    expect(() => read(['turn:b'], env)).toThrow(/ENOENT.*QUORUMBLE_TURN_SECRET_FILE/)
    writeFileSync(env.QUORUMBLE_TURN_SECRET_FILE, 'shared\r\na note\r\n')
    expect(read(['turn:b'], env)).toEqual([{ url: 'turn:b', secret: 'shared' }])
    expect(() => read(['turn:b'], { ...env, QUORUMBLE_TURN_SECRET: 'other' })).toThrow(/both set/)
  })

  it('is refused if no server uses it', () =>
    expect(() => read(['stun:a'], { QUORUMBLE_TURN_SECRET: 'shared' })).toThrow(/no TURN server uses it/))
})
