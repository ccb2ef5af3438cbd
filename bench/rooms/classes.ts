/**
 * Runs three classes of thirty at once. Each is the scripted crowd in a process of its own, whose students all join,
 * report and answer a question. Every student votes with a full libp2p node. Those of one class share their signature
 * checks, because two cores cannot stand in for ninety devices.
 */
import { fork } from 'node:child_process'
import { startServer } from '#e2e/support/server'
import { median } from '../measure.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Row } from '../report.ts'
import { OPTIONS } from '../tenfold/inputs.ts'
import { listOf } from '../tenfold/job.ts'
import { gapsDuring, INTERVAL_MS, makeRoom, statusOf, teach, until, usageOf } from './measuredServer.ts'
import type { BenchRoom } from './measuredServer.ts'

const CLASSES = 3
const STUDENTS = 30
/** The length of the measurement. */
const MEASURED_MS = 60_000

const CROWD = new URL('../../scripts/test/fixtures/crowd.ts', import.meta.url)

function startCrowd({ secret, url }: BenchRoom): Disposable {
  const options = ['--students', STUDENTS, '--members', STUDENTS, '--nodes', STUDENTS, '--within', 30].map(String)
  return fork(CROWD, [`${url}/#/class/teacher=${secret}`, ...options], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc']
  })
}

async function hasGathered(room: BenchRoom): Promise<boolean> {
  const { pupils } = (await teach(room)).board!
  return pupils.length === STUDENTS && pupils.filter(({ votes }) => votes).length === STUDENTS
}

async function rowOf(room: BenchRoom, index: number): Promise<Row> {
  await teach(room, { kind: 'ask', text: 'Which one?', options: OPTIONS })
  const gaps = await gapsDuring(room, MEASURED_MS)
  const { validators } = (await statusOf(room)).quorum
  const longest = Math.max(...gaps)
  return {
    what: `class ${index + 1} of ${STUDENTS}, ${validators} validators: final blocks; median and longest gap`,
    absolute: `${gaps.length - 1}; ${formatDuration(median(gaps))}, ${formatDuration(longest)}`,
    ratio: formatRatio(longest / (2 * INTERVAL_MS))
  }
}

export async function classes(program: string): Promise<Row[]> {
  await using server = await startServer({ program })
  using crowds = new DisposableStack()
  const rooms = await Promise.all(listOf(CLASSES, i => makeRoom(server, `Class ${i + 1}`)))
  for (const room of rooms) crowds.use(startCrowd(room))
  for (const room of rooms) await until('a class to gather', () => hasGathered(room))
  const before = await usageOf(server)
  const rows = await Promise.all(rooms.map(rowOf))
  const { cpuMs, loopDelayMs, megabytes } = await usageOf(server)
  const cores = (cpuMs - before.cpuMs) / MEASURED_MS
  const absolute = `${formatDuration(loopDelayMs)}, ${formatNumber(cores)}, ${formatNumber(megabytes)} MB`
  return [...rows, { what: '  server: longest delay of the event loop, cores, memory', absolute, ratio: '' }]
}
