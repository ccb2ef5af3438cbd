/**
 * Runs one server with default settings, lets real nodes arrive in stages, and sends the parent
 * process one result per stage. Every link passes through the server, so the bytes on the loopback
 * interface are its traffic. It must therefore run in its own network namespace.
 */
import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { HallOrder, HallReport } from '#scripts/test/fixtures/hallNodes'
import type { BlockDetail } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import {
  adopt,
  giveUp,
  loopbackBytes,
  POLL_INTERVAL_MS,
  SERVER_URL,
  SETTLING_MS,
  startServer
} from '../measuredRoom.ts'
import { readMetrics } from '../metrics.ts'

/** The numbers of nodes that the room grows to. The server is one of the full nodes. */
export interface Stage {
  full: number
  light: number
}

export interface HallPlan {
  serverProgram: string
  seats: number
  stages: Stage[]
  seconds: number
}

export interface StageResult extends Stage {
  /** For each node of this stage, the time from its start until its registration was final on it. */
  joinMs: number[]
  /** How long it took to start the nodes of this stage, and how many of them never joined. */
  arrivalMs: number
  missing: number
  /** For each block, the time from its timestamp until the first node had it final. */
  finalityMs: number[]
  /** For each block and node, how long after the first it had the block final. */
  lagMs: number[]
  elapsedMs: number
  minValidators: number
  peersPerLightNode: number
  server: { cpuMs: number; bytes: number; memoryBytes: number }
  generatorCpuMs: number
}

/** Full nodes arrive at this interval, and light nodes as fast as it takes to arrive within a minute. */
const ARRIVAL_INTERVAL_MS = 200
const MAX_ARRIVAL_MS = 55_000
/** How long after the last arrival a node may take to join, and the committee to fill. */
const JOIN_TIMEOUT_MS = 60_000
/** The time allowed for a stage besides its measurement. */
const STAGE_TIMEOUT_MS = 240_000

const plan = JSON.parse(process.argv[2]!) as HallPlan

const limitMs = plan.stages.length * (STAGE_TIMEOUT_MS + 1000 * plan.seconds)
setTimeout(() => giveUp(`The hall did not finish within ${limitMs / 1000} s.`), limitMs)

// A busy server may close an idle connection just as it is reused.
const get = (path: string): Promise<Response> => fetch(`${SERVER_URL}${path}`, { headers: { connection: 'close' } })
const status = async (): Promise<Status> => (await (await get('/api/status')).json()) as Status

async function startHost(): Promise<ChildProcess> {
  const host = adopt(fork(new URL('../../scripts/test/fixtures/hallNodes.ts', import.meta.url), [SERVER_URL]))
  await once(host, 'message')
  return host
}

async function tell<T>(host: ChildProcess, order: HallOrder): Promise<T> {
  host.send(order)
  return (await once(host, 'message'))[0] as T
}

startServer(plan.serverProgram, ['--committee', String(plan.seats)])
while (((await status().catch(() => null))?.finalHeight ?? 0) === 0) await pause(500)
const fullHosts = await Promise.all([startHost(), startHost()])
const lightHosts = plan.stages.some(({ light }) => light > 0) ? await Promise.all([startHost(), startHost()]) : []

async function sample() {
  const reports = await Promise.all(
    [...fullHosts, ...lightHosts].map(host => tell<HallReport>(host, { order: 'report' }))
  )
  return { cpuMs: reports.reduce((sum, { cpuMs }) => sum + cpuMs, 0), hosts: reports.map(({ nodes }) => nodes) }
}

async function serverUsage() {
  const metric = await readMetrics(SERVER_URL)
  return {
    cpuMs: 1000 * metric('process_cpu_seconds_total'),
    memoryBytes: metric('process_resident_memory_bytes'),
    bytes: loopbackBytes(),
    height: (await status()).finalHeight,
    at: Date.now()
  }
}

/** Starts the nodes that the stage adds, and returns their times to join. */
async function arrive(before: Stage, stage: Stage): Promise<Pick<StageResult, 'joinMs' | 'arrivalMs' | 'missing'>> {
  const start = (hosts: ChildProcess[], role: keyof Stage): Promise<unknown>[] => {
    const total = stage[role] - before[role]
    const withinMs = Math.min(MAX_ARRIVAL_MS, total * ARRIVAL_INTERVAL_MS)
    const shareOf = (index: number): number => Math.floor((total + index) / hosts.length)
    return hosts.map((host, index) => tell(host, { order: 'start', role, count: shareOf(index), withinMs }))
  }
  const earlier = (await sample()).hosts.map(nodes => nodes.length)
  const startedAt = Date.now()
  await Promise.all([...start(fullHosts, 'full'), ...start(lightHosts, 'light')])
  const arrivalMs = Date.now() - startedAt
  const expected = stage.full + stage.light - before.full - before.light
  for (;;) {
    await pause(SETTLING_MS)
    const joinMs = (await sample()).hosts.flatMap((nodes, i) =>
      nodes.slice(earlier[i]).flatMap(node => node.joinMs ?? [])
    )
    const isSeated = (await status()).quorum.validators === Math.min(plan.seats, stage.full)
    if ((isSeated && joinMs.length === expected) || Date.now() > startedAt + arrivalMs + JOIN_TIMEOUT_MS)
      return { joinMs, arrivalMs, missing: expected - joinMs.length }
  }
}

async function measure(): Promise<Omit<StageResult, keyof Stage | 'joinMs' | 'arrivalMs' | 'missing'>> {
  const first = await sample()
  await pause(SETTLING_MS)
  const before = await serverUsage()
  let minValidators = Infinity
  while (Date.now() < before.at + 1000 * plan.seconds) {
    await pause(POLL_INTERVAL_MS)
    minValidators = Math.min(minValidators, (await status()).quorum.validators)
  }
  const after = await serverUsage()
  await pause(POLL_INTERVAL_MS)
  const endedAt = Date.now()
  const last = await sample()
  const nodes = last.hosts.flat()
  const times = nodes.map(({ finals }) => new Map(finals))
  const [finalityMs, lagMs]: [number[], number[]] = [[], []]
  for (let height = before.height + 1; height <= after.height; height++) {
    // A node that still lacks the block counts with the time that it has waited so far.
    const finalAt = times.map(finals => finals.get(height) ?? endedAt)
    const earliest = Math.min(...finalAt)
    finalityMs.push(earliest - ((await (await get(`/api/blocks/${height}`)).json()) as BlockDetail).timestamp)
    lagMs.push(...finalAt.map(at => at - earliest))
  }
  const light = nodes.filter(({ role }) => role === 'light')
  const elapsedMs = after.at - before.at
  return {
    finalityMs,
    lagMs,
    elapsedMs,
    minValidators,
    peersPerLightNode: light.reduce((sum, { peers }) => sum + peers, 0) / Math.max(1, light.length),
    server: { cpuMs: after.cpuMs - before.cpuMs, bytes: after.bytes - before.bytes, memoryBytes: after.memoryBytes },
    generatorCpuMs: ((last.cpuMs - first.cpuMs) * elapsedMs) / (elapsedMs + SETTLING_MS + POLL_INTERVAL_MS)
  }
}

let before: Stage = { full: 1, light: 0 }
for (const stage of plan.stages) {
  const result: StageResult = { ...stage, ...(await arrive(before, stage)), ...(await measure()) }
  await new Promise(resolve => process.send!(result, resolve))
  before = stage
}
process.exit(0)
