/**
 * Runs one room with a server and real libp2p voters, and sends the result to the parent process.
 * It counts every byte on the loopback interface, so it must run in its own network namespace.
 */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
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
import { DEFAULT_COMMITTEE_SIZE } from '#core/limits'
import { median } from '../measure.ts'
import type { VoterAnswers } from '#scripts/test/fixtures/voters'
import { readMetrics } from '../metrics.ts'

export interface RoomPlan {
  serverProgram: string
  /** The built library from which the voters start, or null for the sources. */
  library: string | null
  /** The number of validators, including the server. */
  voters: number
  links: 'direct' | 'relayed'
  blockIntervalMs: number
  seconds: number
  /** For how long the room is split in halves afterwards, or 0. */
  splitSeconds: number
}

export interface RoomResult {
  blocks: number
  bytesPerBlock: number
  serverMsPerBlock: number
  voterMsPerBlock: number
  finalityMs: number
  /** The smallest validator set seen during the measurement. */
  minValidators: number
  /** The fraction of the links between voters that use WebRTC. */
  directShare: number
  /** The cost of the split, and the time from its end until the server has a new final block. */
  split: { bytesPerSecond: number; cores: number; resumedMs: number } | null
}

/** The time allowed for all nodes to start and link, and for the blocks that make them validators. */
const JOIN_TIMEOUT_MS = 180_000
const JOIN_TIMEOUT_MS_PER_VOTER = 4000
const JOIN_TIMEOUT_BLOCKS = 16
/** The time allowed for timing finality and for resuming after a split. */
const FINISH_TIMEOUT_MS = 300_000
/** The resolution of the time that a room needs to resume. */
const RESUME_POLL_MS = 250

const plan = JSON.parse(process.argv[2]!) as RoomPlan

const status = async (): Promise<Status> => (await (await fetch(`${SERVER_URL}/api/status`)).json()) as Status

const joinTimeoutMs =
  JOIN_TIMEOUT_MS + JOIN_TIMEOUT_MS_PER_VOTER * plan.voters + JOIN_TIMEOUT_BLOCKS * plan.blockIntervalMs
const limitMs = joinTimeoutMs + 1000 * (plan.seconds + plan.splitSeconds) + FINISH_TIMEOUT_MS
setTimeout(() => giveUp(`The room did not finish within ${limitMs / 1000} s.`), limitMs)

async function untilValidators(count: number): Promise<void> {
  const deadline = Date.now() + joinTimeoutMs
  const validators = () =>
    status()
      .then(({ quorum }) => quorum.validators)
      .catch(() => 0)
  while ((await validators()) < count) {
    if (Date.now() > deadline) throw new Error(`The room has ${await validators()} validators instead of ${count}.`)
    await pause(1000)
  }
}

const options = ['--block-interval', String(plan.blockIntervalMs)]
// Without recovery, a split ends in votes and not in a checkpoint.
if (plan.splitSeconds > 0) options.push('--recovery', 'none')
// Every voter needs a seat. Earlier releases have no committee, and would reject the flag.
const env = { ...process.env, QUORUMBLE_COMMITTEE: String(Math.max(DEFAULT_COMMITTEE_SIZE, plan.voters)) }
startServer(plan.serverProgram, options, env)
await untilValidators(1)
const library = plan.library === null ? [] : [plan.library]
const hosts = [Math.floor((plan.voters - 1) / 2), Math.ceil((plan.voters - 1) / 2)].map(count =>
  adopt(
    fork(new URL('../../scripts/test/fixtures/voters.ts', import.meta.url), [
      SERVER_URL,
      plan.links,
      String(count),
      ...library
    ])
  )
)
await untilValidators(plan.voters)
await pause(SETTLING_MS)

const ask = <K extends keyof VoterAnswers>(question: K, asked = hosts): Promise<VoterAnswers[K][]> =>
  Promise.all(
    asked.map(async host => {
      host.send(question)
      return (await once(host, 'message'))[0] as VoterAnswers[K]
    })
  )
async function cpuMs(): Promise<{ server: number; voters: number }> {
  const server = 1000 * (await readMetrics(SERVER_URL))('process_cpu_seconds_total')
  return { server, voters: (await ask('cpuMs')).reduce((sum, ms) => sum + ms) }
}

/** Cuts off the larger process, which holds half of the room. */
async function measureSplit(): Promise<RoomResult['split']> {
  const sample = async () => ({ ...(await cpuMs()), bytes: loopbackBytes(), at: Date.now() })
  await ask('split', hosts.slice(1))
  const start = await sample()
  await pause(1000 * plan.splitSeconds)
  const end = await sample()
  const { finalHeight } = await status()
  await ask('heal', hosts.slice(1))
  while ((await status()).finalHeight === finalHeight) await pause(RESUME_POLL_MS)
  return {
    bytesPerSecond: (1000 * (end.bytes - start.bytes)) / (end.at - start.at),
    cores: (end.server + end.voters - start.server - start.voters) / (end.at - start.at),
    resumedMs: Date.now() - end.at
  }
}

const before = { cpu: await cpuMs(), height: (await status()).finalHeight, bytes: loopbackBytes() }
let minValidators = plan.voters
for (const end = Date.now() + 1000 * plan.seconds; Date.now() < end;) {
  await pause(POLL_INTERVAL_MS)
  minValidators = Math.min(minValidators, (await status()).quorum.validators)
}
const after = { bytes: loopbackBytes(), height: (await status()).finalHeight, cpu: await cpuMs() }
const blocks = after.height - before.height
if (blocks === 0) throw new Error(`No block became final in ${plan.seconds} s.`)
const transports = (await ask('transports')).flat()
const result: RoomResult = {
  blocks,
  bytesPerBlock: (after.bytes - before.bytes) / blocks,
  serverMsPerBlock: (after.cpu.server - before.cpu.server) / blocks,
  voterMsPerBlock: (after.cpu.voters - before.cpu.voters) / blocks / (plan.voters - 1),
  finalityMs: median((await ask('finalityMs')).flat()),
  minValidators,
  directShare: transports.filter(transport => transport === 'webrtc').length / transports.length,
  split: plan.splitSeconds > 0 ? await measureSplit() : null
}
process.send!(result, () => process.exit(0))
