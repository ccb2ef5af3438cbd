/**
 * Measures the browser library in Chromium, from the import of `/quorumble.js` on another origin until
 * the newest final block is verified. The first run takes minutes to generate the long chain, which is
 * then cached in `.cache/`.
 */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { chromium } from 'playwright-core'
import { launchOptions } from '#e2e/support/chromium'
import { longChain } from '#e2e/support/longChain'
import { startServer } from '#e2e/support/server'
import type { ServerOptions } from '#e2e/support/server'
import { startUserSite } from '#e2e/support/userSite'
import { median } from './measure.ts'
import { formatDuration, formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const CHAIN = { blocks: 10_001, agents: 100, validators: 32, changes: 0, replaced: 0, rotates: true }
/** The number of fresh browser profiles per room. Each makes a first visit and a return visit. */
const PROFILES = 5

interface Visit {
  ms: number
  height: number
  /** The size of the server's replies. */
  bytes: number
}

const visitScript = (server: string): string => `(async () => {
  const began = performance.now()
  const { startNode } = await import('${server}/quorumble.js')
  const node = await startNode({ join: '${server}' })
  const { value: { height } } = await node.finalHeads()[Symbol.asyncIterator]().next()
  const ms = performance.now() - began
  const { slices } = await new Promise(resolve => node.subscribe(resolve))
  await node.stop()
  return { ms, height, bytes: slices.info.light.bytesRead }
})()`

async function visitTwice(site: string, server: string): Promise<Visit[]> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-profile-'))
  const context = await chromium.launchPersistentContext(folder, await launchOptions([]))
  const page = context.pages()[0]!
  const visit = async (): Promise<Visit> => {
    await page.goto(site)
    return page.evaluate<Visit>(visitScript(server))
  }
  try {
    return [await visit(), await visit()]
  } finally {
    await context.close()
    await rm(folder, { recursive: true, force: true, maxRetries: 5 })
  }
}

async function measureRoom(name: string, options: ServerOptions, minHeight: number): Promise<Row[]> {
  await using server = await startServer(options)
  await using site = await startUserSite()
  const profiles: Visit[][] = []
  // The first profile is not counted, because it waits for a final block and for the server to compress the module.
  for (let i = 0; i <= PROFILES; i++) profiles.push(await visitTwice(`http://localhost:${site.port}/`, server.url))
  if (profiles.flat().some(({ height }) => height < minHeight)) throw new Error('a page did not reach the newest block')
  const medianOf = (index: number, field: 'ms' | 'bytes') => median(profiles.slice(1).map(each => each[index]![field]))
  return ['first visit', 'return visit'].map((visit, index) => ({
    what: `${name}, ${visit} (${formatNumber(medianOf(index, 'bytes') / 1024)} KiB of replies)`,
    absolute: formatDuration(medianOf(index, 'ms')),
    ratio: formatRatio(medianOf(index, 'ms') / medianOf(0, 'ms'))
  }))
}

export async function library(): Promise<Report> {
  const { length } = gzipSync(await readFile(new URL('../dist/quorumble.js', import.meta.url)), { level: 9 })
  const rows = await measureRoom('new room', {}, 1)
  const { dataDir, height } = await longChain(CHAIN)
  try {
    const name = `${height} blocks, ${CHAIN.validators} seats rotating among ${CHAIN.agents} members`
    rows.push(...(await measureRoom(name, { dataDir }, height)))
  } finally {
    await rm(dataDir, { recursive: true, force: true })
  }
  return {
    title: `Browser library (${formatNumber(length / 1000)} kB gzipped): from the import to a verified head, medians of ${PROFILES} profiles`,
    ratioOf: 'vs first visit',
    rows
  }
}
