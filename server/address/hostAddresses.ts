/** Ranks this machine's addresses by how likely it is that a student's device can reach them. */
import { isIP } from 'node:net'
import type { AddressKind } from '#shared/classroom/classAddress'
import type { Adapters, Routing } from './systemNetwork.ts'

export interface HostAddress {
  /** The host as a URL spells it, so an IPv6 address is in brackets. */
  host: string
  /** The adapter's name, or an empty string if it is unknown. */
  adapter: string
  kind: AddressKind
  /** Lower is likelier. Addresses with the same rank are equally good. */
  rank: number
}

type AdapterAddress = NonNullable<Adapters[string]>[number]

/** The maximum number of addresses offered. A host of containers can have hundreds. */
const MAX_ADDRESSES = 16
const KINDS: readonly AddressKind[] = ['network', 'link-local', 'vpn', 'virtual', 'loopback']
const LOOPBACK: HostAddress = { host: '127.0.0.1', adapter: '', kind: 'loopback', rank: Infinity }

const VPN_NAME =
  /^(u?tun|tap|wg|ppp|ipsec|gpd|cscotun|zt|ham\d|feth|nordlynx|proton|nebula|wt\d)|vpn|tailscale|zerotier|wireguard|wintun|hamachi|anyconnect|globalprotect|pangp|forti|mullvad|warp|teredo|isatap/i
/** Tunnels have no MAC address. The others are TAP-Windows, Cisco, GlobalProtect and Fortinet. */
const VPN_MAC = /^(00:00:00:00:00:00|00:ff:|00:05:9a|02:50:41|00:09:0f)/i
/** Carrier-grade NAT, which Tailscale uses and some Wi-Fi networks do too, and Tailscale's IPv6. */
const OVERLAY_RANGE = /^100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|^fd7a:115c:a1e0:/
/** The benchmarking range, which local proxies use, and Teredo. */
const TUNNEL_RANGE = /^198\.1[89]\.|^2001:(0:|:)/

const VIRTUAL_NAME =
  /^(docker|br-[\da-f]{12}|veth|virbr|vboxnet|vmnet|vmenet|vnet|vnic|lx[cd]br|incusbr|mpqemubr|podman|cni|flannel|cali|cilium|kube|waydroid|bridge\d{3}|awdl|llw|anpi)|virtualbox|vmware|hyper-v|wsl|bluetooth|loopback/i
/** VirtualBox, VMware, Hyper-V, QEMU, Xen and Parallels. */
const VIRTUAL_MAC = /^(0[8a]:00:27|00:50:56|00:0c:29|00:05:69|00:15:5d|52:54:00|00:16:3e|00:1c:42)/i
/** The host's side of the default networks of Docker, WSL, Podman and the hypervisors. */
const VIRTUAL_RANGE =
  /^(172\.(1[7-9]|2\d|3[01])\.\d+\.1|192\.168\.(49|56|64|99|122)\.1|10\.(88\.0|0\.3|0\.75)\.1|10\.(211\.55|37\.129)\.2)$/
const WIRELESS_NAME = /^wl|wi-?fi|wlan/i
/**
 * A browser cannot open a link-local IPv6 address, because a URL has no place for its zone. The
 * IPv4 address that an IPv6-only network lends to a device (464XLAT) exists only on that device.
 */
const UNUSABLE = /^fe[89ab][\da-f]:|%|^192\.0\.0\.[0-7]$/i

/** Spells a host as a URL does, which also gives each IP address a single spelling. */
export function urlHost(name: string): string {
  const host = isIP(name) === 6 ? `[${name}]` : name
  return URL.canParse(`http://${host}`) ? new URL(`http://${host}`).hostname : host
}

export const listensEverywhere = (listenHost: string): boolean => ['0.0.0.0', '[::]'].includes(urlHost(listenHost))

/** @param host a host as a URL spells it */
export const isLoopbackHost = (host: string): boolean => /^(127(\.\d+){3}|\[::1\]|(.+\.)?localhost\.?)$/.test(host)

/** Returns the host at which this machine reaches its own server, whichever network it is on. */
export const localHost = (listenHost: string): string =>
  listensEverywhere(listenHost) ? LOOPBACK.host : urlHost(listenHost)

/** Returns the addresses at which a server on `listenHost` answers, likeliest first. Never empty. */
export function hostAddresses(listenHost: string, adapters: Adapters, routing: Routing): HostAddress[] {
  const host = urlHost(listenHost)
  const all = rankAddresses(adapters, routing)
  if (listensEverywhere(listenHost)) {
    // A server on :: also accepts IPv4, but one on 0.0.0.0 does not accept IPv6.
    const served = all.filter(each => host === '[::]' || isIP(each.host) === 4)
    return [...served.slice(0, MAX_ADDRESSES), LOOPBACK]
  }
  const kind = isLoopbackHost(host) ? 'loopback' : 'network'
  return [all.find(each => each.host === host) ?? { host, adapter: '', kind, rank: 0 }]
}

function rankAddresses(adapters: Adapters, routing: Routing): HostAddress[] {
  const ranked = Object.entries(adapters).flatMap(([adapter, addresses = []]) => {
    // Linux lists a labelled second address of eth0 under eth0:1.
    const names = new Set([adapter.replace(/:\w+$/, ''), ...addresses.map(({ address }) => address)])
    const route = routing.defaults.findIndex(name => names.has(name))
    return addresses
      .filter(({ address, internal }) => !internal && !UNUSABLE.test(address))
      .map(entry => {
        const { address } = entry
        const kind = kindOf(adapter, entry, route !== -1)
        const criteria = [isIP(address) === 6, route === -1, routing.shortLived.includes(address)]
        return {
          address: {
            host: urlHost(address),
            adapter,
            kind,
            rank: criteria.reduce((rank, isWorse) => 2 * rank + Number(isWorse), KINDS.indexOf(kind))
          },
          route,
          isWired: Number(!WIRELESS_NAME.test(adapter)),
          // A private or unique local address outlasts a change of the provider's addresses.
          isPublic: Number(!/^(10\.|172\.(1[6-9]|2\d|3[01])\.|192\.168\.|f[cd][\da-f]{2}:)/i.test(address))
        }
      })
  })
  return ranked
    .toSorted(
      (a, b) => a.address.rank - b.address.rank || a.route - b.route || a.isWired - b.isWired || a.isPublic - b.isPublic
    )
    .map(({ address }) => address)
    .filter(({ host }, index, all) => all.findIndex(each => each.host === host) === index)
}

function kindOf(adapter: string, entry: AdapterAddress, hasDefaultRoute: boolean): AddressKind {
  const { address, mac } = entry
  // A VPN often takes the default route, so the route does not clear it.
  if (VPN_NAME.test(adapter) || VPN_MAC.test(mac) || TUNNEL_RANGE.test(address)) return 'vpn'
  if (isBehindHostNat(entry)) return 'virtual'
  // A virtual adapter with a default route is a bridge to the real network, or a guest's only link.
  if (!hasDefaultRoute && !WIRELESS_NAME.test(adapter)) {
    if (VIRTUAL_NAME.test(adapter) || VIRTUAL_MAC.test(mac) || VIRTUAL_RANGE.test(address)) return 'virtual'
    if (OVERLAY_RANGE.test(address)) return 'vpn'
  }
  return address.startsWith('169.254.') ? 'link-local' : 'network'
}

/** Recognises Docker's bridge, WSL 2, and the NAT of VirtualBox and QEMU, from either side. */
const isBehindHostNat = ({ address, mac, netmask }: AdapterAddress): boolean =>
  mac.startsWith('02:42:') ||
  (mac.startsWith('00:15:5d') && netmask === '255.255.240.0') ||
  (address === '10.0.2.15' && VIRTUAL_MAC.test(mac))
