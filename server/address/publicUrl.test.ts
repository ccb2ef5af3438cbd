import { expect, it } from 'vitest'
import { readOptions } from '../cli/options/options.ts'
import { publicMultiaddrs } from './publicMultiaddrs.ts'
import { adapter } from '../testing/adapters.ts'
import { typedAddress } from './publicUrl.ts'

const read = (text: string) => readOptions(['--public-url', text], {})!.publicUrl!

it.each([
  ['http://192.168.1.5:8080', 'http://192.168.1.5:8080/', '192.168.1.5:8080'],
  ['HTTP://Class.Example:80/', 'http://class.example/', 'class.example'],
  ['https://class.example:443', 'https://class.example/', 'https://class.example'],
  ['https://class.example:8443/a/b', 'https://class.example:8443/a/b/', 'https://class.example:8443/a/b/'],
  [' http://class.example/a/index.html ', 'http://class.example/a/', 'class.example/a/'],
  ['http://class.example/a%20b/', 'http://class.example/a%20b/', 'class.example/a%20b/'],
  ['http://[FD00:0::7]:8080', 'http://[fd00::7]:8080/', '[fd00::7]:8080'],
  ['https://bücher.example/größe', 'https://xn--bcher-kva.example/gr%C3%B6%C3%9Fe/', 'https://bücher.example/größe/']
])('accepts --public-url %s', (text, url, typed) => {
  expect([read(text), typedAddress(read(text))]).toEqual([url, typed])
})

it('has no default, and reads the environment unless the flag is given', () => {
  const env = { QUORUMBLE_PUBLIC_URL: 'https://a.example' }
  expect(readOptions([], { QUORUMBLE_PUBLIC_URL: '' })!.publicUrl).toBeUndefined()
  expect(readOptions([], env)!.publicUrl).toBe('https://a.example/')
  expect(readOptions(['--public-url', 'https://b.example'], env)!.publicUrl).toBe('https://b.example/')
})

it.each([
  ['class.example:8080', 'does not start with http'],
  ['wss://class.example', 'does not start with http'],
  ['https://', 'invalid host or port'],
  ['https://*.example', 'invalid host or port'],
  ['http://class.example:99999', 'invalid host or port'],
  ['http://class.example:0', 'invalid host or port'],
  ['http://fd00::7', 'square brackets'],
  ['http://[fe80::1%25eth0]:8080', 'link-local'],
  ['http://0.0.0.0:8080', 'only a server can listen on'],
  ['http://[::]', 'only a server can listen on'],
  ['https://class.example/a b', 'a space'],
  ['https://ada:hunter2@class.example', 'password'],
  ['https://class.example/#/class/teacher=hunter2', 'after ? or #'],
  [`https://class.example/${'a'.repeat(300)}`, 'longer than 300']
])('refuses --public-url %s', (text, reason) => {
  expect(() => read(text)).toThrow(reason)
  expect(() => read(text)).not.toThrow('hunter2')
})

it('accepts --host in brackets, and refuses a link-local one', () => {
  expect(readOptions(['--host', '[::]'], {})!.host).toBe('::')
  expect(() => readOptions(['--host', 'fe80::1%eth0'], {})).toThrow('browsers cannot open')
})

it('announces the public URL and the machine’s addresses to peers, and loopback only as a last resort', () => {
  const adapters = { eth0: adapter('fd00::7', '10.0.0.7') }
  expect(publicMultiaddrs({ host: '::', port: 8080, publicUrl: 'https://class.example/' }, adapters)).toEqual([
    '/dns4/class.example/tcp/443/tls/ws',
    '/ip4/10.0.0.7/tcp/8080/ws',
    '/ip6/fd00::7/tcp/8080/ws'
  ])
  expect(publicMultiaddrs({ host: '0.0.0.0', port: 80 }, {})).toEqual(['/ip4/127.0.0.1/tcp/80/ws'])
})
