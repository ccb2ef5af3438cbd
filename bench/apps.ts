/**
 * Measures applications in a room with default settings: the time until an action is final, the actions
 * per second of many light nodes in this process, and what a newcomer in Chromium needs to catch up.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { chromium } from 'playwright-core'
import type { Browser } from 'playwright-core'
import { INSECURE_HOST, launchOptions } from '#e2e/support/chromium'
import { startServer } from '#e2e/support/server'
import { startUserSite } from '#e2e/support/userSite'
import { ensurePackageBuilt } from '#scripts/build/buildPackage'
import type * as Library from '#server/library/library'
import type { App, RunningLightNode } from '#server/library/library'
import { appStateRows } from './appState.ts'
import { median } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const LIBRARY_URL = new URL('../program/library.mjs', import.meta.url).href
const loadLibrary = async () => (await import(LIBRARY_URL)) as typeof Library

const LIGHT_NODES = 100
/** The actions that each of them keeps pending, which together overfill a block. */
const PENDING_PER_NODE = 8
const LENGTHS = [1000, 10_000]
/** A page on plain http, as in a classroom, has no WebCrypto and verifies signatures in WebAssembly. */
const SITES = [
  { host: 'localhost', verifier: 'WebCrypto' },
  { host: INSECURE_HOST, verifier: 'plain http' }
]
/** The number of single actions that are timed, and of newcomers to each channel. */
const SENDS = 15
const NEWCOMERS = 3

interface Stroke {
  at: number
  colour: number
}

/** A wall of 1,024 pixels. The page evaluates the same text. */
const WALL = `{ initial: new Array(1024).fill(0), apply: (wall, { at, colour }) => wall.with(at, colour) }`
const wall = (channel: string) => ({
  channel,
  initial: new Array<number>(1024).fill(0),
  apply: (pixels: number[], { at, colour }: Stroke) => pixels.with(at, colour)
})

async function paint(app: App<number[], Stroke>, count: number): Promise<void> {
  const result = await app.send({ at: count % 1024, colour: count % 16 })
  if (!result.ok) throw new Error(`an action failed: ${result.message}`)
}

/** Sends actions one by one, evenly spread over the block interval. */
async function timeToFinal(url: string, intervalMs: number): Promise<number[]> {
  const { startNode } = await loadLibrary()
  const node = await startNode({ join: url, role: 'light' })
  const app = await node.app(wall('single'))
  await paint(app, 0)
  const times: number[] = []
  for (let i = 0; i < SENDS; i++) {
    await pause((intervalMs * i) / SENDS)
    const began = performance.now()
    await paint(app, i)
    times.push(performance.now() - began)
  }
  await node.stop()
  return times
}

/** @returns the actions per second until every node has applied them all */
async function fill(nodes: readonly RunningLightNode[], length: number): Promise<number> {
  const copies = await Promise.all(nodes.map(node => node.app(wall(`wall-${length}`))))
  const began = performance.now()
  let sent = 0
  const keepSending = async (app: App<number[], Stroke>): Promise<void> => {
    while (sent < length) await paint(app, sent++)
  }
  await Promise.all(Array.from({ length: PENDING_PER_NODE }, () => copies.map(keepSending)).flat())
  while (copies.some(app => app.length < length)) await pause(20)
  const seconds = (performance.now() - began) / 1000
  if (new Set(copies.map(({ state }) => state.join())).size !== 1) throw new Error('the copies differ')
  for (const { stop } of copies) stop()
  return length / seconds
}

interface Visit {
  ms: number
  bytes: number
  length: number
}

const visitScript = (server: string, length: number): string => `(async () => {
  const { startNode } = await import('${server}/quorumble.js')
  const node = await startNode({ join: '${server}' })
  await node.waitUntilCurrent()
  const bytesRead = async () => (await new Promise(resolve => node.subscribe(resolve))).slices.info.light.bytesRead
  const before = await bytesRead()
  const began = performance.now()
  const { length } = await node.app({ channel: 'wall-${length}', ...${WALL} })
  const ms = performance.now() - began
  const bytes = (await bytesRead()) - before
  await new Promise(resolve => setTimeout(resolve, 1000))
  await node.stop()
  return { ms, bytes, length }
})()`

/** Opens the channel in a new browser profile, and again after a reload. */
async function visitTwice(browser: Browser, site: string, server: string, length: number): Promise<Visit[]> {
  const page = await browser.newPage()
  const visits: Visit[] = []
  while (visits.length < 2) {
    await page.goto(site)
    visits.push(await page.evaluate<Visit>(visitScript(server, length)))
  }
  await page.close()
  if (visits.some(visit => visit.length !== length)) throw new Error('a newcomer did not get every message')
  return visits
}

async function newcomerRows(server: string): Promise<Row[]> {
  const options = await launchOptions([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`])
  await using browser = await chromium.launch(options)
  await using site = await startUserSite()
  const rows: Row[] = []
  const cases = SITES.flatMap(each => LENGTHS.map(length => ({ ...each, length })))
  let firstMs: number | null = null
  for (const { host, verifier, length } of cases) {
    const all: Visit[][] = []
    while (all.length < NEWCOMERS) all.push(await visitTwice(browser, `http://${host}:${site.port}/`, server, length))
    for (const [i, who] of ['a newcomer', 'a returning tab'].entries()) {
      const [ms, bytes] = (['ms', 'bytes'] as const).map(field => median(all.map(visits => visits[i]![field])))
      const what = `${formatNumber(length)} messages, ${who} (${verifier}, ${formatNumber(bytes! / 1024)} KiB of replies)`
      rows.push({ what, absolute: formatDuration(ms!), ratio: formatRatio(ms! / (firstMs ??= ms!)) })
    }
  }
  return rows
}

const timesRow = (what: string, times: number[]): Row => ({
  what: `send to final, ${what} (at most ${formatDuration(Math.max(...times))})`,
  absolute: formatDuration(median(times)),
  ratio: ''
})

export async function apps(): Promise<Report> {
  await ensurePackageBuilt()
  const { startNode, startTestnet } = await loadLibrary()
  const rows = appStateRows()
  const net = await startTestnet()
  rows.push(timesRow('testnet', await timeToFinal(net.url, 200).finally(() => net.stop())))
  const server = await startServer()
  const nodes: RunningLightNode[] = []
  try {
    rows.push(timesRow('room', await timeToFinal(server.url, 2000)))
    while (nodes.length < LIGHT_NODES) nodes.push(await startNode({ join: server.url, role: 'light' }))
    await Promise.all(nodes.map(node => node.until(({ registration }) => registration.registeredAt !== null)))
    for (const length of LENGTHS) {
      const what = `${formatNumber(length)} actions from ${LIGHT_NODES} light nodes, which all read them`
      rows.push({ what, absolute: `${formatNumber(await fill(nodes, length))}/s`, ratio: '' })
    }
    await Promise.all(nodes.splice(0).map(node => node.stop()))
    rows.push(...(await newcomerRows(server.url)))
  } finally {
    await Promise.all([server, ...nodes].map(each => each.stop()))
  }
  return { title: 'Applications, medians', ratioOf: 'vs the first of its kind', rows }
}
