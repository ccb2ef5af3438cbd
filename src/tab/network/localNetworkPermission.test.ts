import { expect, it } from 'vitest'
import { needsLocalNetworkAccess, checkLocalNetworkPermission } from './localNetworkPermission'

const LAN_RELAYS = ['/ip4/192.168.0.7/tcp/8080/ws']
const fakePermissions = (states: Record<string, string>) => ({
  query: async ({ name }: { name: string }) => {
    if (states[name] === undefined) throw new TypeError(`no permission ${name}`)
    return { state: states[name] } as PermissionStatus
  }
})

it.each([
  ['https://class.example', LAN_RELAYS, true],
  ['https://class.example', ['/ip4/172.20.1.1/tcp/8080/ws'], true],
  ['https://class.example', ['/dns4/teacher.local/tcp/8080/ws'], true],
  ['https://class.example', ['/ip6/fd12::7/tcp/8080/ws'], true],
  [
    'https://class.example',
    ['/dns4/room.example/tcp/443/tls/ws', '/ip4/172.32.1.1/tcp/80/ws', '/ip4/100.1.2.3/tcp/80/ws'],
    false
  ],
  ['http://192.168.0.7:8080', LAN_RELAYS, false],
  ['http://[::1]:8080', LAN_RELAYS, false],
  ['http://localhost:8080', LAN_RELAYS, false],
  ['https://class.example', [], false]
])(
  'decides whether a page at %s needs the local network permission to reach the relays %s (expected: %s)',
  (origin, relays, expected) => expect(needsLocalNetworkAccess(origin, relays)).toBe(expected)
)

it('tells the user how to grant local network access only if it is needed and not yet granted', async () => {
  const check = (states: Record<string, string>, relays = LAN_RELAYS) =>
    checkLocalNetworkPermission('https://class.example', relays, fakePermissions(states))
  expect((await check({ 'local-network-access': 'prompt' }))?.remedy).toContain('when the browser asks')
  expect((await check({ 'local-network': 'denied' }))?.remedy).toContain('beside the address')
  expect(await check({ 'local-network-access': 'granted' })).toBeNull()
  expect(await check({})).toBeNull()
  expect(await check({ 'local-network': 'denied' }, ['/dns4/room.example/tcp/443/tls/ws'])).toBeNull()
  expect(await checkLocalNetworkPermission('https://class.example', LAN_RELAYS, undefined)).toBeNull()
})
