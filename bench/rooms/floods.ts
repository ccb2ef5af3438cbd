/**
 * Floods one room in each way that is open to a client, and watches another. That one has four validators, so its
 * blocks need votes that arrive over the relay's sockets.
 */
import { fork } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import type { FloodCounts, FloodKind, FloodOrder } from '#scripts/test/fixtures/floodClient'
import { median } from '../measure.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Row } from '../report.ts'
import { gapsDuring, INTERVAL_MS, makeRoom, statusOf, teach, until, usageOf } from './measuredServer.ts'
import type { BenchRoom } from './measuredServer.ts'

const KINDS: FloodKind[] = ['transactions', 'forgeries', 'reads', 'greetings', 'handshakes', 'gossip', 'peer-requests']
/** The length of each measurement. */
const MEASURED_MS = 20_000
/** The pause between two requests to the watched room. */
const REQUEST_INTERVAL_MS = 200
/** With the server, these make the smallest set of validators that needs the others' votes. */
const VOTERS = 3

async function answerTimes(room: BenchRoom): Promise<number[]> {
  const times: number[] = []
  for (const end = performance.now() + MEASURED_MS; performance.now() < end; await sleep(REQUEST_INTERVAL_MS)) {
    const askedAt = performance.now()
    await statusOf(room)
    times.push(performance.now() - askedAt)
  }
  return times
}

const hasVoters = async (room: BenchRoom): Promise<boolean> => (await statusOf(room)).quorum.validators > VOTERS

async function watch(what: string, server: RunningServer, room: BenchRoom): Promise<Row[]> {
  const [before, startedAt] = [await usageOf(server), performance.now()]
  const [gaps, answers] = await Promise.all([gapsDuring(room, MEASURED_MS), answerTimes(room)])
  const after = await usageOf(server)
  const cores = (after.cpuMs - before.cpuMs) / (performance.now() - startedAt)
  const longest = Math.max(...gaps)
  return [
    {
      what: `${what}: the other room’s longest gap between final blocks`,
      absolute: formatDuration(longest),
      ratio: formatRatio(longest / (2 * INTERVAL_MS))
    },
    {
      what: '  its answers: median, slowest',
      absolute: `${formatDuration(median(answers))}, ${formatDuration(Math.max(...answers))}`,
      ratio: ''
    },
    {
      what: '  server: longest delay of the event loop, cores',
      absolute: `${formatDuration(after.loopDelayMs)}, ${formatNumber(cores)}`,
      ratio: ''
    }
  ]
}

async function ask<Answer>(client: ChildProcess, message: FloodOrder | 'counts'): Promise<Answer> {
  client.send(message)
  const ended = once(client, 'exit').then(() => Promise.reject(new Error('The flooding process has ended early.')))
  const [answer] = (await Promise.race([once(client, 'message'), ended])) as [Answer]
  return answer
}

async function flood(kind: FloodKind, server: RunningServer, watched: BenchRoom): Promise<Row[]> {
  const room = await makeRoom(server, kind)
  using client = fork(new URL('../../scripts/test/fixtures/floodClient.ts', import.meta.url))
  await ask(client, { kind, room })
  const rows = await watch(kind, server, watched)
  const counts = Object.entries(await ask<FloodCounts>(client, 'counts'))
  const outcomes = counts.map(([outcome, count]) => `${count} × ${outcome}`).join(', ')
  return [...rows, { what: '  the flood’s outcomes', absolute: outcomes, ratio: '' }]
}

/** `QUORUMBLE_FLOODS=reads,gossip` selects floods. */
export async function floods(program: string): Promise<Row[]> {
  const chosen = process.env['QUORUMBLE_FLOODS']?.split(',') ?? KINDS
  const kinds = KINDS.filter(kind => chosen.includes(kind))
  if (kinds.length < chosen.length) throw new Error(`QUORUMBLE_FLOODS must list some of: ${KINDS.join(', ')}.`)
  await using server = await startServer({ program })
  const watched = await makeRoom(server, 'Watched')
  await teach(watched)
  await teach(watched, { kind: 'simulate', count: VOTERS })
  await until('the votes', () => hasVoters(watched))
  const rows = await watch('no flood', server, watched)
  for (const kind of kinds) rows.push(...(await flood(kind, server, watched)))
  if (!(await hasVoters(watched))) throw new Error('The watched room has lost its validators.')
  return rows
}
