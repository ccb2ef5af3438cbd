/** Measures what a thousand sleeping rooms cost a server, and how soon one of them works again. */
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startServer } from '#e2e/support/server'
import type { RunningServer } from '#e2e/support/server'
import { median } from '../measure.ts'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Row } from '../report.ts'
import { listOf, timed, withFolder } from '../tenfold/job.ts'
import { finalBlockTimes, INTERVAL_MS, makeRoom, statusOf, until, usageOf } from './measuredServer.ts'
import type { BenchRoom } from './measuredServer.ts'

const ROOMS = 1000
/** The starts of each server, of which the median counts. */
const STARTS = 5
/** The rooms that are woken, one after another. */
const WAKINGS = 10
/** The delay in which a server collects the garbage of its start. */
const SETTLING_MS = 30_000
/** Processor time is measured over this long, which includes one search for expired rooms. */
const MEASURED_MS = 60_000
/** The pause between two attempts to reach a starting server. */
const START_POLL_MS = 10
const TARGETS = { megabytes: 30, startMs: 500, answerMs: 1000, finalMs: 3 * INTERVAL_MS }

const sleepingServer = (program: string, dataDir: string, port = 0): Promise<RunningServer> =>
  startServer({ program, dataDir, port, args: ['--sleep-after', '1'] })

const isAsleep = async ({ url }: { url: string }): Promise<boolean> =>
  'asleep' in ((await (await fetch(`${url}/healthz`)).json()) as object)

async function nextFinalBlock(room: BenchRoom): Promise<void> {
  for await (const _ of finalBlockTimes(room, AbortSignal.timeout(MEASURED_MS))) return
}

/** Makes rooms that have had a block and sleep. */
async function usedRooms(server: RunningServer, count: number): Promise<BenchRoom[]> {
  const rooms = await Promise.all(listOf(count, i => makeRoom(server, `Room ${i}`)))
  await Promise.all(rooms.map(nextFinalBlock))
  for (const room of rooms) await until('a room to sleep', () => isAsleep(room))
  return rooms
}

/** `startServer` notices a start only at its next check, which is too coarse here. */
async function timeStart(program: string, dataDir: string, port: number): Promise<number> {
  const starting = sleepingServer(program, dataDir, port)
  const isUp = async () => (await fetch(`http://127.0.0.1:${port}/api/room`).catch(() => null))?.ok === true
  let hasFailed = false
  starting.catch(() => (hasFailed = true))
  const [ms] = await timed(async () => {
    while (!hasFailed && !(await isUp())) await sleep(START_POLL_MS)
  })
  await (await starting).stop()
  return ms
}

async function restingUsage(program: string, dataDir: string) {
  await using server = await sleepingServer(program, dataDir)
  await sleep(SETTLING_MS)
  const before = await usageOf(server)
  await sleep(MEASURED_MS)
  const { cpuMs, megabytes } = await usageOf(server)
  return { megabytes, percent: (100 * (cpuMs - before.cpuMs)) / MEASURED_MS }
}

/** The rooms are copies of one, because a server reads only two small files of a sleeping room. */
async function fill(program: string, dataDir: string, count: number): Promise<number> {
  await using server = await sleepingServer(program, dataDir)
  if (count === 0) return server.port
  const [original] = await usedRooms(server, 1)
  const folderOf = (name: string) => join(dataDir, 'rooms', name)
  for (let i = 1; i < count; i++)
    await cp(folderOf(original!.name), folderOf(original!.name.replace('room-0', `room-${i}`)), { recursive: true })
  return server.port
}

async function compare(program: string, empty: string, full: string): Promise<Row[]> {
  await fill(program, empty, 0)
  const port = await fill(program, full, ROOMS)
  const [emptyStarts, fullStarts]: [number[], number[]] = [[], []]
  for (let i = 0; i < STARTS; i++) {
    emptyStarts.push(await timeStart(program, empty, port))
    fullStarts.push(await timeStart(program, full, port))
  }
  const [none, many] = await Promise.all([restingUsage(program, empty), restingUsage(program, full)])
  const addedMs = median(fullStarts) - median(emptyStarts)
  const addedMegabytes = many.megabytes - none.megabytes
  return [
    {
      what: `${ROOMS} sleeping rooms: start with none, and with them`,
      absolute: `${formatDuration(median(emptyStarts))}, ${formatDuration(median(fullStarts))}`,
      ratio: formatRatio(addedMs / TARGETS.startMs)
    },
    {
      what: '  memory',
      absolute: `${formatNumber(none.megabytes)} MB, ${formatNumber(many.megabytes)} MB`,
      ratio: formatRatio(addedMegabytes / TARGETS.megabytes)
    },
    {
      what: '  share of a core',
      absolute: `${formatNumber(none.percent)} %, ${formatNumber(many.percent)} %`,
      ratio: ''
    }
  ]
}

export const sleeping = (program: string): Promise<Row[]> =>
  withFolder(empty => withFolder(full => compare(program, empty, full)))

export const waking = (program: string): Promise<Row[]> =>
  withFolder(async dataDir => {
    await using server = await sleepingServer(program, dataDir)
    const [answers, finals]: [number[], number[]] = [[], []]
    for (const room of await usedRooms(server, WAKINGS)) {
      const askedAt = performance.now()
      await statusOf(room)
      answers.push(performance.now() - askedAt)
      await nextFinalBlock(room)
      finals.push(performance.now() - askedAt)
    }
    const row = (what: string, times: number[], targetMs: number): Row => ({
      what: `a sleeping room’s ${what}: median, slowest of ${WAKINGS}`,
      absolute: `${formatDuration(median(times))}, ${formatDuration(Math.max(...times))}`,
      ratio: formatRatio(Math.max(...times) / targetMs)
    })
    return [row('answer', answers, TARGETS.answerMs), row('next final block', finals, TARGETS.finalMs)]
  })
