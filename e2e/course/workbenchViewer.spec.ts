/** Tests how the workbench's viewer shows a store's operations and the faults of hand-written runs. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openPage } from '../support/page.ts'
import { startStaticServer, type StaticServer } from '../support/staticServer.ts'

/** Each node keeps a store of its own. */
const UNREPLICATED = `export const model = 'crash', nodes = 3, goal = 'store'
export function start() {}
export function receive(node, from, { id, op, key, value }) {
  if (op !== 'get') node.disk[key] = (op === 'put' ? '' : (node.disk[key] ?? '')) + value
  node.send(from, { type: 'reply', id, value: node.disk[key] })
}`
/** Its invariant fails when the nodes wake up after three days. */
const SLEEPY = `export const model = 'byzantine', nodes = 4, goal = 'value'
export function start(node) {
  if (node.id === 0) node.broadcast({ type: 'hello', round: 1 })
  node.setTimer('wake', 3 * 86_400_000)
}
export function receive() {}
export function timeout(node) { node.state.isAwake = true }
export const invariant = nodes => nodes.filter(node => node.state.isAwake).length < 2 || 'Two nodes are awake.'`

let host: StaticServer
let context: BrowserContext
beforeAll(async () => {
  host = await startStaticServer()
  context = await (await sharedBrowser()).newContext({ reducedMotion: 'reduce' })
})
afterAll(async () => {
  await context?.close()
  await host?.stop()
})

async function open(source: string, twins: number[], faults: object[]): Promise<Page> {
  const page = await openPage(context, `${host.url}#/lab/workbench`)
  await viewer(page).waitFor()
  const file = `${source}\n// quorumble-scenario: ${JSON.stringify({ version: 2, seed: 1, twins, faults })}`
  await page
    .getByLabel('Open file')
    .setInputFiles({ name: 'run.js', mimeType: 'text/plain', buffer: Buffer.from(file) })
  return page
}
const viewer = (page: Page) => page.getByRole('region', { name: 'The run' })
const narration = (page: Page) => viewer(page).getByRole('status').innerText()

describe('the viewer of a workbench run', () => {
  it('leads to the operations that are not linearizable', async () => {
    const page = await open(UNREPLICATED, [], [])
    await page.getByText('Linearizability violated').waitFor()
    expect(await narration(page)).toMatch(/^Client \d completes get\(\w\) → "/)
    await page
      .getByRole('list', { name: 'The operations that no order can explain' })
      .getByRole('button')
      .first()
      .click()
    expect(await narration(page)).toMatch(/^Client \d completes (put|append)\(/)
    expect(await viewer(page).getByRole('columnheader').count()).toBe(4)
    expect(await audit(page, 'the run')).toEqual([])
  })

  it('explains each kind of fault, and a broken invariant days later', async () => {
    const filter = { at: 0, type: 'hello', from: [0] }
    const page = await open(
      SLEEPY,
      [0],
      [
        { kind: 'alter', ...filter, to: [1], until: null, variant: 1 },
        { kind: 'hold', ...filter, to: [2], until: null, releaseAt: null },
        { kind: 'duplicate', ...filter, to: [3], until: 1, afterMs: 100 },
        { kind: 'drift', node: 3, at: 0, until: 1_000_000_000, percent: 50 }
      ]
    )
    await page.getByText('Invariant violated').waitFor()
    await page.getByRole('button', { name: 'Node 2 at 3 days' }).waitFor()
    await page.getByRole('button', { name: /Byzantine node 0 omits “hello” messages to node 2/ }).click()
    await page.getByRole('button', { name: 'hello to node 2' }).click()
    await page.getByText('Its Byzantine sender chose not to send it.').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'hello to node 1' }).click()
    await page.getByText(/^The sender changed round from 1 to \d\.$/).waitFor()
    await page
      .getByRole('list', { name: /legend/i })
      .getByText('duplicate')
      .waitFor()
    expect(await audit(page, 'the run')).toEqual([])
  })
})

describe('what the code does not show', () => {
  it('includes top-level variables, and an invisible character', async () => {
    const source = `export const model = 'crash', nodes = 3, goal = 'value'
let seen = [] // \u200B\u2060
export const start = node => node.broadcast({ type: 'offer', value: node.nextValue() })
export function receive(node, from, { value }) {
  if (seen.push(value) === node.n) node.decide(0, seen[0])
}`
    const page = await open(source, [], [])
    await viewer(page).getByRole('rowheader', { name: 'file.seen' }).waitFor()
    await expect.poll(() => page.locator('.cm-specialChar').count()).toBe(2)
  })
})
