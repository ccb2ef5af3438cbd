/**
 * Measures the bytes and CPU time that an empty block costs in rooms of real libp2p nodes, next to
 * the minimum: every message of the protocol delivered once to every other node, without framing.
 * The bytes include TCP, UDP and IP headers.
 *
 * `QUORUMBLE_ROOMS=30:relayed:600` selects rooms as voters:links:seconds, optionally followed by
 * :block interval in ms, and by :seconds for which the room is then split in halves.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { programFile } from '../../scripts/build/testPrograms.mjs'
import { formatDuration, formatNumber, formatRatio } from '../report'
import type { Report, Row } from '../report'
import type { RoomPlan, RoomResult } from './measureRoom'
import { simulateTraffic } from './simulatedRoom'

const DEFAULT_ROOMS =
  '4:relayed:40,10:relayed:40,30:relayed:60,4:direct:40,10:direct:40,30:direct:60:4000,100:simulated'
const DEFAULT_BLOCK_INTERVAL_MS = 2000
/** Sets up a network namespace. WebRTC ignores loopback, so it also gets an ordinary interface. */
const NETWORK_SETUP = [
  'ip link set lo up',
  'ip link add room0 type veth peer name room1',
  'ip address add 10.99.0.1/24 dev room0',
  'ip link set room0 up',
  'ip link set room1 up'
].join(' && ')
const inNamespace = (...command: string[]): string[] => [
  '-rn',
  'sh',
  '-c',
  `${NETWORK_SETUP} && exec "$@"`,
  'sh',
  ...command
]

const kB = (bytes: number): string => `${formatNumber(bytes / 1000)} kB`

async function measureRoom(plan: RoomPlan): Promise<RoomResult> {
  const program = fileURLToPath(new URL('measureRoom.ts', import.meta.url))
  const child = spawn('unshare', inNamespace(process.execPath, '--import', 'tsx', program, JSON.stringify(plan)), {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc']
  })
  const results: RoomResult[] = []
  child.on('message', result => results.push(result as RoomResult))
  await once(child, 'close')
  if (results[0] === undefined) throw new Error(`The room of ${plan.voters} voters with ${plan.links} links failed.`)
  return results[0]
}

async function rowsOf(room: string): Promise<Row[]> {
  const [size, links, seconds, interval, split = '0'] = room.split(':')
  const [voters, blockIntervalMs] = [Number(size), Number(interval ?? DEFAULT_BLOCK_INTERVAL_MS)]
  if (!(voters >= 4 && (links === 'simulated' || ((links === 'direct' || links === 'relayed') && Number(seconds) > 0))))
    throw new Error(`"${room}" in QUORUMBLE_ROOMS must have the form 10:relayed:40, 10:direct:40 or 100:simulated.`)
  if (!(blockIntervalMs > 0 && Number(split) >= 0))
    throw new Error(`The block interval and the split of "${room}" must be numbers, as in 30:relayed:60:2000:45.`)
  const title = `${voters} voters, ${links}, a block every ${blockIntervalMs / 1000} s`
  console.error(`Measuring ${title} …`)
  const minimum = simulateTraffic(voters, blockIntervalMs)
  const detail = (what: string, absolute: string): Row => ({ what: `  ${what}`, absolute, ratio: '' })
  const traffic = (bytes: number): string => `${kB(bytes)}, ${kB(bytes / voters)} per node`
  if (links === 'simulated')
    return [
      { what: title, absolute: traffic(minimum.bytesPerBlock), ratio: formatRatio(1) },
      detail('CPU per node, with shared signature checks', formatDuration(minimum.msPerBlock))
    ]
  const serverProgram = await programFile('server')
  const durations = { seconds: Number(seconds), splitSeconds: Number(split) }
  const result = await measureRoom({ serverProgram, voters, links, blockIntervalMs, ...durations })
  return [
    {
      what: title,
      absolute: traffic(result.bytesPerBlock),
      ratio: formatRatio(result.bytesPerBlock / minimum.bytesPerBlock)
    },
    detail('minimum', traffic(minimum.bytesPerBlock)),
    detail(
      'CPU per voter, and of the server',
      `${formatDuration(result.voterMsPerBlock)}, ${formatDuration(result.serverMsPerBlock)}`
    ),
    detail('time to finality, median', formatDuration(result.finalityMs)),
    detail(`smallest validator set in ${result.blocks} blocks`, String(result.minValidators)),
    detail('links between voters that use WebRTC', `${Math.round(100 * result.directShare)} %`),
    ...(result.split === null
      ? []
      : [
          detail(
            `split for ${split} s: traffic, and CPU of all nodes`,
            `${kB(result.split.bytesPerSecond)}/s, ${formatNumber(result.split.cores)} cores`
          ),
          detail('from healing to the next final block', formatDuration(result.split.resumedMs))
        ])
  ]
}

export async function traffic(): Promise<Report> {
  const rooms = (process.env['QUORUMBLE_ROOMS'] ?? DEFAULT_ROOMS).split(',')
  const hasNamespaces = spawnSync('unshare', inNamespace('true')).status === 0
  if (!hasNamespaces) console.error('Real rooms are skipped: they need Linux with network namespaces and iproute2.')
  const rows: Row[] = []
  for (const room of rooms) if (hasNamespaces || room.includes('simulated')) rows.push(...(await rowsOf(room)))
  return { title: 'Cost of an empty final block', ratioOf: 'of the minimum', rows }
}
