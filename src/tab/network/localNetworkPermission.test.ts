import { expect, it, vi } from 'vitest'
import { neededPermissions, checkLocalNetworkPermission } from './localNetworkPermission.ts'

const LAN_RELAYS = ['/ip4/192.168.0.7/tcp/8080/ws']
const fakePermissions = (states: Record<string, string>) => ({
  query: async ({ name }: { name: string }) => {
    if (states[name] === undefined) throw new TypeError(`no permission ${name}`)
    return { state: states[name] } as PermissionStatus
  }
})

it.each([
  ['https://class.example', LAN_RELAYS, ['local-network']],
  ['https://class.example', ['/ip4/172.20.1.1/tcp/8080/ws'], ['local-network']],
  ['https://class.example', ['/dns4/teacher.local/tcp/8080/ws'], ['local-network']],
  ['https://class.example', ['/ip6/fd12::7/tcp/8080/ws'], ['local-network']],
  [
    'https://class.example',
    ['/dns4/room.example/tcp/443/tls/ws', '/ip4/172.32.1.1/tcp/80/ws', '/ip4/100.1.2.3/tcp/80/ws'],
    []
  ],
  ['https://class.example', ['/ip4/127.0.0.1/tcp/8080/ws', '/ip6/::1/tcp/8080/ws'], ['loopback-network']],
  ['https://class.example', ['/dns4/localhost/tcp/8080/ws', ...LAN_RELAYS], ['loopback-network', 'local-network']],
  ['https://class.example', ['/dns4/127.room.example/tcp/443/tls/ws'], []],
  ['http://192.168.0.7:8080', LAN_RELAYS, []],
  ['http://[::1]:8080', LAN_RELAYS, []],
  ['http://localhost:8080', LAN_RELAYS, []],
  ['https://class.example', [], []]
])('finds that a page at %s needs, to reach the relays %s, the permissions %j', (origin, relays, expected) =>
  expect(neededPermissions(origin, relays)).toEqual(expected)
)

it('tells the user how to grant local network access only if it is needed and not yet granted', async () => {
  const check = (states: Record<string, string>, relays = LAN_RELAYS) =>
    checkLocalNetworkPermission('https://class.example', relays, fakePermissions(states))
  expect((await check({ 'local-network': 'prompt' }))?.remedy).toContain('when the browser asks')
  expect((await check({ 'local-network': 'denied' }))?.remedy).toContain('beside the address')
  expect(await check({ 'local-network': 'granted' })).toBeNull()
  expect(await check({})).toBeNull()
  expect(await check({ 'local-network': 'denied' }, ['/dns4/room.example/tcp/443/tls/ws'])).toBeNull()
  expect(await checkLocalNetworkPermission('https://class.example', LAN_RELAYS, undefined)).toBeNull()
})

it('asks only about the permission that the relay needs, and never by the name that crashes Chrome', async () => {
  const query = vi.fn(fakePermissions({ 'local-network': 'granted', 'loopback-network': 'denied' }).query)
  const advice = await checkLocalNetworkPermission('https://class.example', ['/ip4/127.0.0.1/tcp/80/ws'], { query })
  expect(advice?.remedy).toContain('allow access to this device')
  expect(query.mock.calls).toEqual([[{ name: 'loopback-network' }]])
})
