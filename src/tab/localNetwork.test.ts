import { expect, it } from 'vitest'
import { leadsHome, missingPermission } from './localNetwork'

const HOME = ['/ip4/192.168.0.7/tcp/8080/ws']
const answering = (states: Record<string, string>) => ({
  query: async ({ name }: { name: string }) => {
    if (states[name] === undefined) throw new TypeError(`no permission ${name}`)
    return { state: states[name] } as PermissionStatus
  }
})

it.each([
  ['https://class.example', HOME, true],
  ['https://class.example', ['/ip4/172.20.1.1/tcp/8080/ws'], true],
  ['https://class.example', ['/dns4/teacher.local/tcp/8080/ws'], true],
  ['https://class.example', ['/ip6/fd12::7/tcp/8080/ws'], true],
  ['https://class.example', ['/dns4/room.example/tcp/443/tls/ws', '/ip4/172.32.1.1/tcp/80/ws', '/ip4/100.1.2.3/tcp/80/ws'], false],
  ['http://192.168.0.7:8080', HOME, false],
  ['http://[::1]:8080', HOME, false],
  ['http://localhost:8080', HOME, false],
  ['https://class.example', [], false]
])('a page at %s with relays %s needs local network access: %s', (origin, relays, leads) => expect(leadsHome(origin, relays)).toBe(leads))

it('tells the user what to press only if the permission is needed and not yet granted', async () => {
  const ask = (states: Record<string, string>, relays = HOME) => missingPermission('https://class.example', relays, answering(states))
  expect((await ask({ 'local-network-access': 'prompt' }))?.remedy).toContain('when the browser asks')
  expect((await ask({ 'local-network': 'denied' }))?.remedy).toContain('beside the address')
  expect(await ask({ 'local-network-access': 'granted' })).toBeNull()
  expect(await ask({})).toBeNull()
  expect(await ask({ 'local-network': 'denied' }, ['/dns4/room.example/tcp/443/tls/ws'])).toBeNull()
  expect(await missingPermission('https://class.example', HOME, undefined)).toBeNull()
})
