/** Reads this machine's adapters and routing table. Nothing here opens a socket or sends a packet. */
import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { networkInterfaces } from 'node:os'
import type { NetworkInterfaceInfo } from 'node:os'
import { join } from 'node:path'

/** The time allowed for the system's command that prints the routing table. */
const ROUTE_COMMAND_TIMEOUT_MS = 3000
/** Linux's flags for an IPv6 address that is temporary, a duplicate, deprecated or tentative. */
const SHORT_LIVED_FLAGS = 0x01 | 0x08 | 0x20 | 0x40

export type Adapters = NodeJS.Dict<Pick<NetworkInterfaceInfo, 'address' | 'internal' | 'mac' | 'netmask'>[]>

export interface Routing {
  /** The adapters with a default route, preferred first. Windows identifies them by address. */
  defaults: readonly string[]
  /** The IPv6 addresses that will soon be replaced. Only Linux reports them. */
  shortLived: readonly string[]
}

export const NO_ROUTING: Routing = { defaults: [], shortLived: [] }

/** Returns no adapters if the system refuses to list them, as Android and some sandboxes do. */
export function listAdapters(list: () => Adapters = networkInterfaces): Adapters {
  try {
    return list()
  } catch {
    return {}
  }
}

/** Never rejects: whatever cannot be read counts as empty. */
export async function readRouting(): Promise<Routing> {
  if (process.platform === 'win32') {
    const program = join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'route.exe')
    return parseWindowsRouting(await outputOf(program, ['print', '-4']))
  }
  if (process.platform === 'darwin') return parseMacRouting(await outputOf('/usr/sbin/netstat', ['-rn']))
  // Under systemd's ProcSubset=pid, /proc/net is hidden but /proc/self/net is not.
  const table = (name: string): Promise<string> => readFile(`/proc/self/net/${name}`, 'utf8').catch(() => '')
  return parseLinuxRouting(await table('route'), await table('ipv6_route'), await table('if_inet6'))
}

function outputOf(program: string, args: string[]): Promise<string> {
  return new Promise<string>(resolve => {
    execFile(program, args, { timeout: ROUTE_COMMAND_TIMEOUT_MS, windowsHide: true }, (_, output) => resolve(output))
  }).catch(() => '')
}

const rowsOf = (table: string): string[][] => table.split('\n').map(line => line.trim().split(/\s+/))

const byMetric = (routes: { adapter: string; metric: number }[]): string[] =>
  routes.toSorted((a, b) => a.metric - b.metric).map(({ adapter }) => adapter)

export function parseLinuxRouting(route: string, ipv6Route: string, ipv6Addresses: string): Routing {
  const ipv4 = rowsOf(route)
    .filter(row => row[1] === '00000000' && row[7] === '00000000')
    .map(row => ({ adapter: row[0]!, metric: Number(row[6]) }))
  const ipv6 = rowsOf(ipv6Route)
    .filter(row => row.length === 10 && row[1] === '00' && row[9] !== 'lo')
    .map(row => ({ adapter: row[9]!, metric: Number.parseInt(row[5]!, 16) }))
  const shortLived = rowsOf(ipv6Addresses)
    .filter(row => /^[\da-f]{32}$/.test(row[0]!) && (Number.parseInt(row[4] ?? '', 16) & SHORT_LIVED_FLAGS) !== 0)
    .map(row => new URL(`http://[${row[0]!.match(/.{4}/g)!.join(':')}]`).hostname.slice(1, -1))
  return { defaults: [...byMetric(ipv4), ...byMetric(ipv6)], shortLived }
}

/** Parses `netstat -rn`. Older versions of macOS print two counters before the adapter. */
export function parseMacRouting(table: string): Routing {
  const defaults = rowsOf(table)
    .filter(([destination, gateway = '']) => destination === 'default' && !gateway.startsWith('link#'))
    .flatMap(row => row.slice(3).find(cell => /^[a-z]+\d+$/.test(cell)) ?? [])
  return { defaults, shortLived: [] }
}

/** Parses `route print -4` without relying on its words, which Windows translates. */
export function parseWindowsRouting(table: string): Routing {
  const routes = rowsOf(table)
    .filter(row => row.length >= 5 && row[0] === '0.0.0.0' && row[1] === '0.0.0.0' && /^\d+$/.test(row.at(-1)!))
    .map(row => ({ adapter: row.at(-2)!, metric: Number(row.at(-1)) }))
  return { defaults: byMetric(routes), shortLived: [] }
}
