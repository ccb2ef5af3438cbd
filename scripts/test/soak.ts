/**
 * Runs a real server for many fast blocks while visitors come and go. Its disk fills twice, and it is
 * killed, backed up and restored into an empty folder. It needs Linux with user namespaces.
 *
 * Usage: `npm run soak [-- --blocks N --minutes M]`
 *
 * The exit code is 1 if a block that the server called final is missing at the end, if its memory keeps
 * growing, or if the time limit ends the run early.
 */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { serverStatus } from '#e2e/support/node'
import { startServer } from '#e2e/support/server'
import { waitFor } from '#e2e/support/wait'
import { exportOrImport } from '#server/backup/exportImport'
import { readOptions } from '#server/cli/options/options'
import { startNode } from '#server/library/library'
import { createSmallDisk } from '#scripts/test/fixtures/smallDisk'
import { parseFlags } from '../build/parseFlags.ts'

/** The disk holds two copies of the chain and its backup. */
const DISK_MEGABYTES = 512
/** The number of visitors at a time. Three are full nodes, so that the validators keep changing. */
const ROLES = ['full', 'full', 'full', 'light'] as const
/** A visitor stays for at most this long. */
const MAX_STAY_MS = 20_000
/** The next visitor comes at most this much later. */
const MAX_GAP_MS = 10_000
/** How often the final block is noted. It is one block interval. */
const POLL_MS = 100
/** How long the disk stays full. */
const FULL_MS = 20_000
/** How long the server may take to report a full disk. */
const REPORT_TIMEOUT_MS = 60_000
/** The run is cut into this many parts, each with one figure for the memory. */
const PARTS = 20
/** The memory has levelled off if its least figure in the last quarter is at most this multiple of that in the third. */
const MAX_GROWTH = 1.1

const { values } = parseFlags({
  options: { blocks: { type: 'string', default: '20000' }, minutes: { type: 'string', default: '120' } }
})
const blocks = Number(values.blocks)
const deadline = Date.now() + Number(values.minutes) * 60_000
if (!(blocks >= PARTS && deadline > Date.now())) {
  console.error(`--blocks must be a number of at least ${PARTS}, and --minutes one above 0.`)
  process.exit(2)
}

const args = ['--block-interval', '100']
const disk = await createSmallDisk(DISK_MEGABYTES)
let server = await startServer({ dataDir: join(disk.path, 'first'), args })
const { port, url } = server
/** The hash of each block that the server has called its newest final one. */
const finals = new Map<number, string>()
let visits = 0
let isOver = false

async function visit(role: (typeof ROLES)[number]): Promise<void> {
  const node = await (role === 'light' ? startNode({ join: url, role }) : startNode({ join: url }))
  try {
    await node.submit({ kind: 'transfer', to: node.status().room.authority!.publicKey, amount: '1' })
    await sleep(Math.random() * MAX_STAY_MS)
    visits++
  } finally {
    await node.stop()
  }
}

async function receiveVisitors(role: (typeof ROLES)[number]): Promise<void> {
  while (!isOver) {
    // A visitor who comes while the server is down simply fails.
    await visit(role).catch(() => undefined)
    await sleep(Math.random() * MAX_GAP_MS)
  }
}

async function fillDisk(): Promise<void> {
  disk.fill()
  const read = () => serverStatus(url)
  await waitFor('the server to report a full disk', read, ({ storage }) => storage?.state === 'full', REPORT_TIMEOUT_MS)
  await sleep(FULL_MS)
  disk.free()
}

async function restart(signal: NodeJS.Signals, meanwhile = async () => server.dataDir): Promise<void> {
  await server.kill(signal)
  console.log(server.output().trim().replaceAll(/^/gm, '  | '))
  const dataDir = await meanwhile()
  const isRestore = dataDir !== server.dataDir
  server = await startServer({ port, dataDir, args: isRestore ? [...args, '--re-anchor'] : args })
}

async function backUpAndRestore(): Promise<string> {
  const file = join(disk.path, 'node.file')
  const restored = join(disk.path, 'restored')
  console.log(await exportOrImport(readOptions(['--data', server.dataDir, '--export', file, '--with-key'], {})!))
  console.log(await exportOrImport(readOptions(['--data', restored, '--import', file], {})!))
  return restored
}

/** The restarts come early, so that one process runs long enough to show a leak. */
const FAULT_AFTER_PART: Record<number, [name: string, inject: () => Promise<void>]> = {
  1: ['full disk', fillDisk],
  2: ['kill', () => restart('SIGKILL')],
  4: ['backup and restore', () => restart('SIGTERM', backUpAndRestore)],
  10: ['full disk', fillDisk]
}

/** @returns the memory of the server's objects and buffers, and that of its whole process, in MB */
async function readMemory(): Promise<{ used: number; resident: number }> {
  const metrics = await (await fetch(`${url}/metrics`)).text()
  const megabytes = (name: string) => Number(new RegExp(`^${name} (\\d+)`, 'm').exec(metrics)![1]) / 1e6
  return {
    used: megabytes('nodejs_heap_size_used_bytes') + megabytes('nodejs_external_memory_bytes'),
    resident: megabytes('process_resident_memory_bytes')
  }
}

/** @returns the least memory in use meanwhile, which is close to what a garbage collection leaves */
async function runTo(height: number): Promise<number> {
  let least = Infinity
  for (let polls = 0; Date.now() < deadline; polls++) {
    const { finalHash, finalHeight } = await serverStatus(url)
    if ((finals.get(finalHeight) ?? finalHash) !== finalHash) throw new Error(`Final block ${finalHeight} has changed.`)
    finals.set(finalHeight, finalHash)
    if (polls % 20 === 0) least = Math.min(least, (await readMemory()).used)
    if (finalHeight >= height) return least
    await sleep(POLL_MS)
  }
  throw new Error(`The time ran out before block ${height}. Give more --minutes.`)
}

/** Counts the heights whose block is missing, differs from the one that was called final, or does not follow its parent. */
async function countLostBlocks(): Promise<number> {
  let lost = 0
  let parent: string | undefined
  const newest = [...finals.keys()].reduce((a, b) => Math.max(a, b))
  for (let height = 1; height <= newest; height++) {
    const block = (await (await fetch(`${url}/api/blocks/${height}`)).json()) as { hash?: string; parent?: string }
    const isSame = block.hash !== undefined && block.hash === (finals.get(height) ?? block.hash)
    if (!isSame || block.parent !== (parent ?? block.parent)) lost++
    parent = block.hash
  }
  return lost
}

const visitors = Promise.all(ROLES.map(receiveVisitors))
try {
  const memory: number[] = []
  for (let part = 1; part <= PARTS; part++) {
    const height = Math.round((blocks * part) / PARTS)
    const used = await runTo(height)
    memory.push(used)
    const { resident } = await readMemory()
    const [fault = '', inject] = FAULT_AFTER_PART[part] ?? []
    console.log(
      `block ${height}: ${visits} visits, ${used.toFixed(0)} MB in use, ${resident.toFixed(0)} MB resident  ${fault}`
    )
    await inject?.()
  }
  isOver = true
  await visitors
  // With the visitors gone, only the server's own disk can supply a block.
  await restart('SIGTERM')
  const lost = await countLostBlocks()
  const growth = Math.min(...memory.slice(-PARTS / 4)) / Math.min(...memory.slice(-PARTS / 2, -PARTS / 4))
  console.log(
    `${lost} final blocks were lost. In the last quarter, the memory grew by a factor of ${growth.toFixed(2)}.`
  )
  process.exitCode = lost === 0 && growth <= MAX_GROWTH ? 0 : 1
} finally {
  isOver = true
  await server.stop()
  await disk.remove()
}
