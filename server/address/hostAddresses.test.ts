import { describe, expect, it } from 'vitest'
import { adapter } from '../testing/adapters.ts'
import { hostAddresses } from './hostAddresses.ts'
import { listAdapters, NO_ROUTING, parseLinuxRouting, parseMacRouting, parseWindowsRouting } from './systemNetwork.ts'
import type { Adapters } from './systemNetwork.ts'

const hostsOf = (listenHost: string, adapters: Adapters, routing = NO_ROUTING): string[] =>
  hostAddresses(listenHost, adapters, routing).map(({ host }) => host)
const likeliest = (adapters: Adapters, ...defaults: string[]) =>
  hostAddresses('0.0.0.0', adapters, { defaults, shortLived: [] })[0]!
const withMac = (address: string, mac: string, netmask = '255.255.255.0') => [
  { address, mac, netmask, internal: false }
]

describe('the likeliest address', () => {
  it.each([
    ...['docker0', 'br-0123456789ab', 'virbr0', 'vboxnet0', 'lxdbr0', 'podman0', 'tun0', 'wg0', 'tailscale0', 'ztabc'],
    ...['utun4', 'bridge100', 'vmnet8', 'vnic0', 'ipsec0'],
    ...[
      'vEthernet (WSL)',
      'VirtualBox Host-Only Network',
      'VMware Network Adapter VMnet1',
      'OpenVPN Wintun',
      'NordLynx'
    ]
  ])('is not that of the adapter named %s', name => {
    expect(likeliest({ [name]: adapter('10.1.1.5'), en0: adapter('10.2.2.5') }).host).toBe('10.2.2.5')
  })

  it.each([
    ['172.17.0.1', 'virtual'],
    ['192.168.56.1', 'virtual'],
    ['100.101.1.2', 'vpn'],
    ['198.18.0.1', 'vpn'],
    ['169.254.3.4', 'link-local']
  ])('is not %s, which its range shows to be %s', (address, kind) => {
    const [first, second] = hostAddresses(
      '::',
      { Ethernet: adapter(address), 'Ethernet 2': adapter('10.2.2.5') },
      NO_ROUTING
    )
    expect([first!.host, second!.kind]).toEqual(['10.2.2.5', kind])
  })

  it.each(['0a:00:27:00:00:05', '00:50:56:c0:00:08', '00:15:5d:01:02:03', '00:05:9a:3c:7a:00', '00:00:00:00:00:00'])(
    'is not that of the adapter with the MAC address %s',
    mac => {
      expect(likeliest({ Ethernet: withMac('10.1.1.5', mac), 'Ethernet 2': adapter('10.2.2.5') }).host).toBe('10.2.2.5')
    }
  )

  it('follows the preferred default route, given by name or by address', () => {
    const adapters = { eth0: adapter('10.1.1.5'), eth1: adapter('10.2.2.5'), wlan0: adapter('10.3.3.5') }
    expect(likeliest(adapters, 'eth1', 'wlan0').host).toBe('10.2.2.5')
    expect(likeliest(adapters, '10.1.1.5').host).toBe('10.1.1.5')
    expect(likeliest(adapters).host).toBe('10.3.3.5')
  })

  it('is the Wi-Fi even if a VPN has taken the default route', () => {
    expect(likeliest({ tun0: adapter('10.8.0.2'), wlan0: adapter('192.168.1.5') }, 'tun0').host).toBe('192.168.1.5')
  })

  it.each<[string, Adapters]>([
    ['a carrier-grade NAT', { en0: adapter('100.70.1.2') }],
    ['a school that uses Docker’s range', { eth0: adapter('172.17.4.1') }],
    ['a bridged virtual machine', { ens33: withMac('192.168.1.5', '00:0c:29:01:02:03') }],
    ['an external Hyper-V switch', { 'vEthernet (External)': adapter('192.168.1.5') }]
  ])('trusts the default route of %s', (_, adapters) => {
    expect(likeliest(adapters, ...Object.keys(adapters)).kind).toBe('network')
  })

  it.each([
    ['a container', withMac('172.17.0.2', '02:42:ac:11:00:02')],
    ['WSL 2', withMac('172.25.3.4', '00:15:5d:01:02:03', '255.255.240.0')],
    ['VirtualBox’s NAT', withMac('10.0.2.15', '08:00:27:01:02:03')]
  ])('is marked as virtual inside %s', (_, eth0) => {
    expect(likeliest({ eth0 }, 'eth0').kind).toBe('virtual')
  })
})

describe('the addresses of a server', () => {
  const wlan0 = adapter('fe80::1', '2001:db8::aa', '2001:db8::1', 'fd00::1', '169.254.1.1', '192.168.1.5', '192.0.0.2')

  it('include IPv6 only on ::, with temporary addresses last and link-local ones left out', () => {
    const routing = { defaults: ['wlan0'], shortLived: ['2001:db8::aa'] }
    expect(hostsOf('0.0.0.0', { wlan0 }, routing)).toEqual(['192.168.1.5', '169.254.1.1', '127.0.0.1'])
    for (const any of ['::', '::0', '0:0:0:0:0:0:0:0'])
      expect(hostsOf(any, { wlan0 }, routing).join(' ')).toBe(
        '192.168.1.5 [fd00::1] [2001:db8::1] [2001:db8::aa] 169.254.1.1 127.0.0.1'
      )
  })

  it.each([
    ['192.168.1.5', '192.168.1.5', 'network'],
    ['2001:DB8:0::1', '[2001:db8::1]', 'network'],
    ['::1', '[::1]', 'loopback'],
    ['localhost', 'localhost', 'loopback'],
    ['127.example', '127.example', 'network'],
    ['Bücher.local', 'xn--bcher-kva.local', 'network']
  ])('are only the one given by --host %s', (listenHost, host, kind) => {
    expect(hostAddresses(listenHost, { wlan0 }, NO_ROUTING)).toMatchObject([{ host, kind }])
  })

  it('are loopback alone if the system refuses to list its adapters', () => {
    const adapters = listAdapters(() => {
      throw new Error('uv_interface_addresses returned Unknown system error 13')
    })
    expect(hostsOf('::', adapters)).toEqual(['127.0.0.1'])
  })

  it('are limited in number, and keep the likeliest', () => {
    const bridges = Object.fromEntries(Array.from({ length: 200 }, (_, i) => [`docker${i}`, adapter(`10.9.${i}.1`)]))
    const hosts = hostsOf('0.0.0.0', { ...bridges, eth0: adapter('192.168.1.5') })
    expect([hosts.length, hosts[0], hosts.at(-1)]).toEqual([17, '192.168.1.5', '127.0.0.1'])
  })
})

describe('routing tables', () => {
  it('reads Linux’s, without the half routes of a VPN', () => {
    const route = `Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT
tun0\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0
wlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000\t0\t0\t0
eth0\t00000000\t0100000A\t0003\t0\t0\t100\t00000000\t0\t0\t0\n`
    const zero = '0'.repeat(32)
    const ipv6Route = ['eth1', 'lo'].map(
      name => `${zero} 00 ${zero} 00 ${zero} 00000400 00000001 00000000 00000003 ${name}`
    )
    const addresses = `20010db80000000000000000000000aa 02 40 00 01 eth1\n20010db8000000000000000000000001 02 40 00 00 eth1\n`
    expect(parseLinuxRouting(route, ipv6Route.join('\n'), addresses)).toEqual({
      defaults: ['eth0', 'wlan0', 'eth1'],
      shortLived: ['2001:db8::aa']
    })
    expect(parseLinuxRouting('', '', '')).toEqual(NO_ROUTING)
  })

  it('reads macOS’s, without the scoped route of a virtual machine’s bridge', () => {
    const table = `Destination  Gateway  Flags  Netif Expire
default  192.168.1.1  UGScg  en0
default  link#22  UCSIg  bridge100  !
default  10.0.0.1  UGSc  34  0  en5
127  127.0.0.1  UCS  lo0`
    expect(parseMacRouting(table).defaults).toEqual(['en0', 'en5'])
  })

  it('reads Windows’s in any language, without its persistent routes', () => {
    const table = [
      '  0.0.0.0  0.0.0.0  192.168.1.1  192.168.1.20  35',
      '  0.0.0.0  0.0.0.0  Auf Verbindung  10.8.0.2  5',
      '  127.0.0.0  255.0.0.0  Auf Verbindung  127.0.0.1  331',
      '  0.0.0.0  0.0.0.0  10.0.0.1  1'
    ]
    expect(parseWindowsRouting(table.join('\r\n')).defaults).toEqual(['10.8.0.2', '192.168.1.20'])
  })
})
