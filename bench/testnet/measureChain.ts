/** Starts one development chain as a process, measures it over HTTP and stops it. */
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { findFreePort } from '#platform/server/freePort'
import { median } from '../measure.ts'
import { CLIENTS } from './contender.ts'
import type { Chain, Contender, SignedTransfer } from './contender.ts'
import { closeConnections } from './httpClient.ts'

/** The number of single transfers whose time to a final receipt is measured. */
const LATENCY_SAMPLES = 10
/** Single transfers start at even steps across this period, so they meet every phase of a block. */
const LATENCY_SPREAD_MS = 200
/** The polling interval while waiting for start-up or for a single receipt. */
const FINE_POLL_MS = 5
/** The polling interval under load, where frequent polling would slow the chain down. */
const LOAD_POLL_MS = 50
/**
 * A client asks for one receipt per batch of this many transfers, and has at most two batches
 * pending. Nonces are consecutive, so that receipt shows that the whole batch is final.
 */
const BATCH_TRANSFERS = 24
/** The most batches that a client sends, which bounds the time spent on signing. */
const MAX_BATCHES = 16
/** After this long under load, clients start no further batch. */
const LOAD_MS = 6000
/** A chain that takes longer than this to start, or to finalise a transfer, has failed. */
const WAIT_TIMEOUT_MS = 20_000
/** The length of a clock tick in /proc, which is the same on all Linux systems. */
const TICK_MS = 10

/** Memory and CPU figures are NaN on systems without /proc. */
export interface Measurement extends Partial<LoadMeasurement> {
  startMs: number
  idleBytes: number
  receiptMs: number
}

interface LoadMeasurement {
  transfers: number
  transfersPerSecond: number
  cpuMsPerTransfer: number
  peakBytes: number
}

export async function measureChain(contender: Contender): Promise<Measurement> {
  const port = await findFreePort()
  const [file, ...args] = contender.command(port)
  const startedAt = performance.now()
  const child = spawn(file, args, {
    cwd: contender.cwd,
    env: { PATH: process.env.PATH, ...contender.env },
    stdio: ['ignore', 'pipe', 'inherit']
  })
  const ended = new Promise(resolve => child.once('close', resolve).once('error', resolve))
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  try {
    await poll(FINE_POLL_MS, `${contender.name} to start`, () => {
      if (child.exitCode !== null) throw new Error(`${contender.name} exited with code ${child.exitCode}.`)
      return contender.isReady(port, output).catch(() => false)
    })
    const startMs = performance.now() - startedAt
    const idleBytes = usageOf(child.pid!).bytes
    const chain = await contender.connect(port, output)
    const receiptMs = await measureLatency(chain)
    return { startMs, idleBytes, receiptMs, ...(!contender.skipsLoad && (await measureLoad(chain, child.pid!))) }
  } finally {
    child.kill('SIGTERM')
    await ended
  }
}

/** Sends one transfer from each of the first clients, which `signBatches` takes into account. */
async function measureLatency(chain: Chain): Promise<number> {
  const times: number[] = []
  for (let client = 0; client < LATENCY_SAMPLES; client++) {
    const transfer = chain.sign(client, 0)
    await pause((client * LATENCY_SPREAD_MS) / LATENCY_SAMPLES)
    const sentAt = performance.now()
    await chain.submit(transfer)
    await untilFinal(chain, transfer, FINE_POLL_MS)
    times.push(performance.now() - sentAt)
  }
  return median(times)
}

async function measureLoad(chain: Chain, pid: number): Promise<LoadMeasurement> {
  // Signing blocks this process for seconds, in which the chain may close idle connections.
  closeConnections()
  const batches = signBatches(chain)
  await pause(LOAD_POLL_MS)
  const [before, startedAt] = [usageOf(pid), performance.now()]
  const counts = await Promise.all(batches.map(own => runClient(chain, own, startedAt + LOAD_MS)))
  const [after, seconds] = [usageOf(pid), (performance.now() - startedAt) / 1000]
  const transfers = counts.reduce((sum, count) => sum + count)
  return {
    transfers,
    transfersPerSecond: transfers / seconds,
    cpuMsPerTransfer: (after.cpuMs - before.cpuMs) / transfers,
    peakBytes: after.peakBytes
  }
}

/** @returns each client's batches of transfers */
function signBatches(chain: Chain): SignedTransfer[][][] {
  return Array.from({ length: CLIENTS }, (_, client) => {
    let index = client < LATENCY_SAMPLES ? 1 : 0
    return Array.from({ length: MAX_BATCHES }, () =>
      Array.from({ length: BATCH_TRANSFERS }, () => chain.sign(client, index++))
    )
  })
}

/** @returns the number of transfers sent, once all of them are final */
async function runClient(chain: Chain, batches: SignedTransfer[][], stopAt: number): Promise<number> {
  const sent: SignedTransfer[] = []
  for (const batch of batches) {
    if (performance.now() >= stopAt) break
    const blocking = sent.at(-1 - BATCH_TRANSFERS)
    if (blocking !== undefined) await untilFinal(chain, blocking, LOAD_POLL_MS)
    for (const transfer of batch) await chain.submit(transfer)
    sent.push(...batch)
  }
  await untilFinal(chain, sent.at(-1)!, LOAD_POLL_MS)
  return sent.length
}

const untilFinal = (chain: Chain, transfer: SignedTransfer, intervalMs: number): Promise<void> =>
  poll(intervalMs, `transfer ${transfer.id} to become final`, () => chain.isFinal(transfer))

async function poll(intervalMs: number, what: string, isDone: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + WAIT_TIMEOUT_MS
  while (!(await isDone())) {
    if (performance.now() > deadline) throw new Error(`Waited ${WAIT_TIMEOUT_MS / 1000} s for ${what}.`)
    await pause(intervalMs)
  }
}

/** Reads the resident memory of a process, and the CPU time of all its threads. */
function usageOf(pid: number): { bytes: number; peakBytes: number; cpuMs: number } {
  if (process.platform !== 'linux') return { bytes: NaN, peakBytes: NaN, cpuMs: NaN }
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  const bytesOf = (field: string) => 1024 * Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(status)?.[1])
  const [userTicks, systemTicks] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ').slice(11)
  const cpuMs = (Number(userTicks) + Number(systemTicks)) * TICK_MS
  return { bytes: bytesOf('VmRSS'), peakBytes: bytesOf('VmHWM'), cpuMs }
}
