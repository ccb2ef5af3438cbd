/**
 * Compares a new room with one that 146,000 people have visited and left. Both run at the same time,
 * so other load on the machine affects them alike. Each server is measured alone, and then with a
 * visible tab that runs a full node. Newcomers keep registering throughout.
 *
 * The results are CPU times from /proc, so this runs on Linux only.
 */
import { mkdtempDisposable, readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import { taggedHash } from '#core/crypto/hash'
import { networkIdOf } from '#core/crypto/signing'
import { toHex, u32le } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { nameToBytes } from '#core/names'
import { Transaction } from '#core/schema'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import { serverStatus, status, waitForStatus } from '#e2e/support/node'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import { SNAPSHOT_EVERY } from '#node/storage/snapshotManager'
import { writeOldRoom } from '#scripts/test/fixtures/oldRoom'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'
import { processesOf, threadTimes } from './threads.ts'
import { Windows } from './windows.ts'
import { readMetrics } from './metrics.ts'

/** A hundred visitors a day for four years. */
const DEFAULT_VISITORS = 146_000
/** Each measurement includes two snapshots and four audits of the state. */
const DEFAULT_BLOCKS = 2 * SNAPSHOT_EVERY
const BLOCK_INTERVAL_MS = 2000
/** A light node registers this often, in blocks, which is fifty times the rate that made the room old. */
const ARRIVAL_EVERY = 8
/** The blocks before each measurement, in which a process finishes its start and collects that garbage. */
const SETTLING_BLOCKS = 24
const JOIN_TIMEOUT_MS = 300_000

interface Room {
  server: RunningServer
  networkId: Uint8Array
  newcomers: number
  /** The process that runs the tab's page and workers, once it has joined. */
  renderer: number | null
}

interface Usage {
  msPerBlock: number
  megabytes: number
}

const cpuMsOf = (id: number): number =>
  [...threadTimes([{ id, type: '' }]).values()].reduce((sum, { ms }) => sum + ms, 0)

async function megabytesOf(pid: number): Promise<number> {
  const kibibytes = /^VmRSS:\s+(\d+)/m.exec(await readFile(`/proc/${pid}/status`, 'utf8'))![1]
  return (Number(kibibytes) * 1024) / 1e6
}

async function bytesSentBy({ url }: RunningServer): Promise<number> {
  return (await readMetrics(url))('quorumble_relay_sent_bytes_total')
}

async function openRoom(dataDir: string, visitors: number): Promise<Room> {
  const { genesis } = await writeOldRoom(dataDir, { visitors, blockIntervalMs: BLOCK_INTERVAL_MS })
  return { server: await startServer({ dataDir }), networkId: networkIdOf(genesis), newcomers: 0, renderer: null }
}

async function registerNewcomer(room: Room): Promise<void> {
  const { server, networkId } = room
  const number = room.newcomers++
  const signer = createInsecureSigner(taggedHash('newcomer', u32le(number)))
  const registration = signMarkedRegistration(networkId, nameToBytes(`Newcomer ${number}`), signer)
  const body = toHex(encode(Transaction, registration))
  const response = await fetch(`${server.url}/api/transactions`, { method: 'POST', body })
  if (!response.ok) throw new Error(`The server refused a registration: ${await response.text()}`)
}

/** @returns the number of blocks that became final, which is at least `count` */
async function passBlocks(room: Room, count: number): Promise<number> {
  const from = (await serverStatus(room.server.url)).finalHeight
  for (let passed = 0; ; passed = (await serverStatus(room.server.url)).finalHeight - from) {
    if (passed >= count) return passed
    await registerNewcomer(room)
    await sleep(Math.min(ARRIVAL_EVERY, count - passed) * BLOCK_INTERVAL_MS)
  }
}

/** @returns the usage of the server, followed by that of the tab if it has joined */
async function measure(room: Room, count: number): Promise<Usage[]> {
  await passBlocks(room, SETTLING_BLOCKS)
  const processes = room.renderer === null ? [room.server.pid] : [room.server.pid, room.renderer]
  const before = processes.map(cpuMsOf)
  const blocks = await passBlocks(room, count)
  return Promise.all(
    processes.map(async (pid, i) => ({
      msPerBlock: (cpuMsOf(pid) - before[i]!) / blocks,
      megabytes: await megabytesOf(pid)
    }))
  )
}

async function renderersWithWorkers(windows: Windows): Promise<number[]> {
  const threads = [...threadTimes(await processesOf(windows.browser))]
  return threads.filter(([, { thread }]) => thread.startsWith('DedicatedWorker')).map(([id]) => Number.parseInt(id, 10))
}

/** @returns the bytes that the server sent until the tab was registered */
async function joinWithTab(room: Room, windows: Windows, host: string): Promise<number> {
  const others = await renderersWithWorkers(windows)
  // Each site gets its own process.
  const page = await windows.openWindow(`${room.server.url.replace('127.0.0.1', host)}/?role=full`)
  await page.waitForFunction(() => window.quorumble !== undefined)
  await page.evaluate(() => window.quorumble!.join())
  await waitForStatus(page, 'the tab to register', each => each.registration.registeredAt !== null, JOIN_TIMEOUT_MS)
  if ((await status(page)).role !== 'full') throw new Error('The tab did not start a full node.')
  room.renderer = (await renderersWithWorkers(windows)).find(pid => !others.includes(pid))!
  return bytesSentBy(room.server)
}

const compared = (what: string, [young, old]: number[], format: (value: number) => string): Row => ({
  what,
  absolute: `${format(young!)} and ${format(old!)}`,
  ratio: formatRatio(old! / young!)
})

const formatMegabytes = (value: number): string => `${formatNumber(value)} MB`

function rowsOf(who: string, usages: Usage[]): Row[] {
  const times = usages.map(({ msPerBlock }) => msPerBlock)
  const memory = usages.map(({ megabytes }) => megabytes)
  return [compared(`${who}: CPU per block`, times, formatDuration), compared(`${who}: memory`, memory, formatMegabytes)]
}

export async function oldRoom(options: { visitors?: string; blocks?: string }): Promise<Report> {
  const visitors = Number(options.visitors ?? DEFAULT_VISITORS)
  const blocks = Number(options.blocks ?? DEFAULT_BLOCKS)
  await using folder = await mkdtempDisposable(join(tmpdir(), 'quorumble-old-room-'))
  const rooms: Room[] = []
  try {
    rooms.push(await openRoom(join(folder.path, 'new'), 0))
    rooms.push(await openRoom(join(folder.path, 'old'), visitors))
    const alone = await Promise.all(rooms.map(room => measure(room, blocks)))
    await using windows = await Windows.open()
    const downloads: number[] = []
    for (const [i, room] of rooms.entries())
      downloads.push((await joinWithTab(room, windows, `room-${i}.localhost`)) / 1e6)
    const withTab = await Promise.all(rooms.map(room => measure(room, blocks)))
    const column = (usages: Usage[][], index: number): Usage[] => usages.map(each => each[index]!)
    return {
      title: `A new room and one with ${visitors.toLocaleString('en')} departed visitors, ${blocks} blocks each`,
      ratioOf: 'old ÷ new',
      rows: [
        ...rowsOf('server alone', column(alone, 0)),
        ...rowsOf('server with a tab', column(withTab, 0)),
        ...rowsOf('full tab', column(withTab, 1)),
        compared('full tab: download to join', downloads, formatMegabytes)
      ]
    }
  } finally {
    await Promise.all(rooms.map(({ server }) => server.stop()))
  }
}
