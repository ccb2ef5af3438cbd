/** Runs a server with many rooms in its own process, and watches its rooms from outside. */
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { RunningServer } from '#e2e/support/server'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import type { ClassUpdate } from '#shared/classroom/classroom'
import type { MadeRoom } from '#shared/rooms/roomsApi'
import type { Status } from '#shared/views/status'
import { readUpdate } from '../classApi.ts'
import { readMetrics } from '../metrics.ts'

/** The default pace of a room, to which the targets refer. */
export const INTERVAL_MS = 2000
/** The pause between two checks of a condition. */
const POLL_MS = 500
/** A benchmark fails if a condition takes longer. */
const MAX_WAIT_MS = 180_000

export interface BenchRoom {
  name: string
  /** Without a closing slash. */
  url: string
  secret: string
}

export async function makeRoom({ dataDir, url }: RunningServer, title: string): Promise<BenchRoom> {
  const response = await fetch(`${url}/api/rooms`, {
    method: 'POST',
    headers: { [CREDENTIAL_HEADER]: (await readFile(join(dataDir, 'operator'), 'utf8')).trim() },
    body: JSON.stringify({ kind: 'make', settings: { title, blockIntervalMs: INTERVAL_MS }, requestId: randomUUID() })
  })
  if (!response.ok) throw new Error(await response.text())
  const { name, secret } = (await response.json()) as MadeRoom
  return { name, secret, url: `${url}/r/${name}` }
}

export async function statusOf({ url }: { url: string }): Promise<Status> {
  const response = await fetch(`${url}/api/status`)
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as Status
}

/** Asks as the teacher's screen does, which opens the class. */
export const teach = ({ secret, url }: BenchRoom, command?: object): Promise<ClassUpdate> =>
  fetch(`${url}/api/class`, { method: 'POST', body: JSON.stringify({ teacher: secret, do: command }) }).then(readUpdate)

export async function until(what: string, isTrue: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + MAX_WAIT_MS
  while (!(await isTrue())) {
    if (performance.now() > deadline) throw new Error(`The benchmark has waited in vain for ${what}.`)
    await sleep(POLL_MS)
  }
}

/** The delay of the event loop is the longest since the previous reading. */
export async function usageOf({ url }: RunningServer) {
  const metric = await readMetrics(url)
  return {
    cpuMs: 1000 * metric('process_cpu_seconds_total'),
    megabytes: metric('process_resident_memory_bytes') / 1e6,
    loopDelayMs: 1000 * metric('nodejs_eventloop_lag_max_seconds')
  }
}

/** Yields the time at which each of a room's final blocks is announced. */
export async function* finalBlockTimes({ url }: BenchRoom, signal: AbortSignal): AsyncGenerator<number> {
  const response = await fetch(`${url}/api/blocks/stream`, { signal })
  if (!response.ok) throw new Error(await response.text())
  for await (const text of response.body!.pipeThrough(new TextDecoderStream()))
    for (const _ of text.matchAll(/^id: /gm)) yield performance.now()
}

/** Returns the gaps between the final blocks of this period. The waits at both of its ends count too. */
export async function gapsDuring(room: BenchRoom, ms: number): Promise<number[]> {
  const times = [performance.now()]
  const signal = AbortSignal.timeout(ms)
  try {
    for await (const time of finalBlockTimes(room, signal)) times.push(time)
  } catch (error) {
    if (!signal.aborted) throw error
  }
  times.push(performance.now())
  return times.slice(1).map((time, i) => time - times[i]!)
}
