/**
 * Measures the bytes and CPU time that an empty block costs in rooms of real libp2p nodes, next to
 * the minimum: every message of the protocol delivered once to every other node, without framing.
 * The bytes include TCP, UDP and IP headers.
 *
 * `QUORUMBLE_ROOMS=30:relayed:600` selects rooms as voters:links:seconds, optionally followed by
 * :block interval in ms, and by :seconds for which the room is then split in halves.
 * `QUORUMBLE_RELEASE` names the folder of a built release. Each relayed room without a split then also
 * runs with that release's server and voters. The voters of one process share their signature checks.
 */
import { fileURLToPath } from 'node:url'
import { findRelease } from '#e2e/support/release'
import type { Release } from '#e2e/support/release'
import { programFile } from '#scripts/build/testPrograms'
import { hasNamespaces, runInNamespace } from '../namespace.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'
import type { RoomPlan, RoomResult } from './measureRoom.ts'
import { simulateTraffic } from './simulatedRoom.ts'

const DEFAULT_ROOMS =
  '4:relayed:40,10:relayed:40,30:relayed:60,4:direct:40,10:direct:40,30:direct:60:4000,100:simulated'
const DEFAULT_BLOCK_INTERVAL_MS = 2000

const kB = (bytes: number): string => `${formatNumber(bytes / 1000)} kB`

async function measureRoom(plan: RoomPlan): Promise<RoomResult> {
  const program = fileURLToPath(new URL('measureRoom.ts', import.meta.url))
  const results = await runInNamespace<RoomResult>(program, plan)
  if (results[0] === undefined) throw new Error(`The room of ${plan.voters} voters with ${plan.links} links failed.`)
  return results[0]
}

const detail = (what: string, absolute: string, ratio = ''): Row => ({ what: `  ${what}`, absolute, ratio })

/** Runs the same room with an earlier release, and relates the current costs to its costs. */
async function comparisonRows({ version, ...programs }: Release, plan: RoomPlan, current: RoomResult): Promise<Row[]> {
  console.error(`Measuring the same room with release ${version} …`)
  const released = await measureRoom({ ...plan, ...programs })
  const compare = (
    what: string,
    field: 'bytesPerBlock' | `${'server' | 'voter'}MsPerBlock` | 'finalityMs',
    format = formatDuration
  ): Row =>
    detail(
      `  ${what}`,
      `${format(released[field])} → ${format(current[field])}`,
      formatRatio(current[field] / released[field])
    )
  return [
    detail(`from release ${version}, in ${released.blocks} blocks, to the current code`, '', `of ${version}`),
    compare('CPU of the server', 'serverMsPerBlock'),
    compare('CPU per voter', 'voterMsPerBlock'),
    compare('traffic', 'bytesPerBlock', kB),
    compare('time to finality, median', 'finalityMs'),
    detail('  smallest validator set', `${released.minValidators} → ${current.minValidators}`)
  ]
}

async function rowsOf(room: string, release: Release | null): Promise<Row[]> {
  const [size, links, seconds, interval, split = '0'] = room.split(':')
  const [voters, blockIntervalMs] = [Number(size), Number(interval ?? DEFAULT_BLOCK_INTERVAL_MS)]
  if (!(voters >= 4 && (links === 'simulated' || ((links === 'direct' || links === 'relayed') && Number(seconds) > 0))))
    throw new Error(`"${room}" in QUORUMBLE_ROOMS must have the form 10:relayed:40, 10:direct:40 or 100:simulated.`)
  if (!(blockIntervalMs > 0 && Number(split) >= 0))
    throw new Error(`The block interval and the split of "${room}" must be numbers, as in 30:relayed:60:2000:45.`)
  const title = `${voters} voters, ${links}, a block every ${blockIntervalMs / 1000} s`
  console.error(`Measuring ${title} …`)
  const minimum = simulateTraffic(voters, blockIntervalMs)
  const traffic = (bytes: number): string => `${kB(bytes)}, ${kB(bytes / voters)} per node`
  if (links === 'simulated')
    return [
      { what: title, absolute: traffic(minimum.bytesPerBlock), ratio: formatRatio(1) },
      detail('CPU per node, with shared signature checks', formatDuration(minimum.msPerBlock))
    ]
  const serverProgram = await programFile('server')
  const durations = { seconds: Number(seconds), splitSeconds: Number(split) }
  // The library offers neither WebRTC nor a way to split a room.
  const library = links === 'relayed' && durations.splitSeconds === 0 ? await programFile('library') : null
  const plan: RoomPlan = { serverProgram, library, voters, links, blockIntervalMs, ...durations }
  const result = await measureRoom(plan)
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
        ]),
    ...(release === null || library === null ? [] : await comparisonRows(release, plan, result))
  ]
}

export async function traffic(): Promise<Report> {
  const rooms = (process.env['QUORUMBLE_ROOMS'] ?? DEFAULT_ROOMS).split(',')
  const runsRealRooms = hasNamespaces()
  if (!runsRealRooms) console.error('Real rooms are skipped: they need Linux with network namespaces and iproute2.')
  const release = findRelease()
  const rows: Row[] = []
  for (const room of rooms) if (runsRealRooms || room.includes('simulated')) rows.push(...(await rowsOf(room, release)))
  return { title: 'Cost of an empty final block', ratioOf: 'of the minimum', rows }
}
