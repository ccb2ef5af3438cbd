/**
 * End-to-end tests of the Agent screen: starting an agent, changing its configuration, running
 * ordinary and hostile scripts, sharing an agent, and running several nodes in one tab. They use
 * the built page, the real server and real workers.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { sharedBrowser } from '../support/chromium.ts'
import { openDisclosure } from '../support/disclosure.ts'
import { status, waitForStatus } from '../support/node.ts'
import { consoleOf, openPage } from '../support/page.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { reporter } from '../support/report.ts'
import { startServer } from '../support/server.ts'
import type { RunningServer } from '../support/server.ts'
import { waitFor } from '../support/wait.ts'

const BLOCK_INTERVAL_MS = 1000
const JOIN_MS = 30_000
/**
 * The timeout for a few blocks, or for loading the interpreter and running a script once, on a busy
 * machine.
 */
const SOON_MS = 40_000

/**
 * The agent data that `subscribe` reports. The type is deliberately repeated here, because it is a
 * public contract.
 */
interface AgentSlice {
  program: string
  fromHeight: number
  script: {
    state: string
    problem: string | null
    decisions: number
    failures: number
    fuelMilli: number
    note: string
  } | null
  attempts: {
    height: number
    outcome: string
    transactions: number
    maxTransactions: number
    maxBytes: number
    scripted: boolean
    note: string
  }[]
}

/** A script that takes a few very slow steps, so that only the fuel for built-ins stops it. */
const SLOW_STEPS =
  'function decide() { let n = 3n; for (let i = 0; i < 17; i++) n *= n; for (let i = 0; i < 6000; i++) n * n; return { produce: true } }'

/**
 * Scripts that try to exhaust CPU time or memory. The unit tests run such scripts in a Node worker
 * thread.
 */
const HOSTILE: Record<string, string> = {
  spin: 'function decide() { for (;;); }',
  'spin while loading': 'for (;;);',
  heap: 'function decide() { const a = []; for (;;) a.push(new Array(1000).fill(1)) }',
  'string growth': 'function decide() { let s = "x"; for (;;) s += s }',
  'typed arrays': 'function decide() { const a = []; for (;;) a.push(new Uint8Array(1 << 20)) }',
  regex: 'function decide() { return /^(a+)+$/.test("a".repeat(64) + "b") }',
  recursion: 'function decide() { return decide() }',
  prototypes: 'Object.prototype.toJSON = () => { for (;;); }; function decide() { return { produce: true } }',
  getters: 'function decide() { return { get produce() { for (;;); } } }',
  microtasks: 'async function spin() { for (;;) await 0 } function decide() { spin(); for (;;); }',
  toPrimitive: 'function decide() { return { produce: true, note: `${{ [Symbol.toPrimitive]() { for (;;); } }}` } }',
  'JSON bomb': 'function decide() { let o = []; for (let i = 0; i < 24; i++) o = [o, o]; return o }',
  generator: 'function* all() { for (;;) yield 1 } function decide() { return [...all()] }',
  constructor: '(() => {}).constructor("for (;;);")(); function decide() { return { produce: true } }'
}

let server: RunningServer
const contexts: BrowserContext[] = []
const pages: Page[] = []

beforeAll(async () => {
  // Use the chaos consensus family, in which proposers rotate. Every node then gets a block
  // accepted, and no test depends on a random choice of proposer.
  server = await startServer({ intervalMs: BLOCK_INTERVAL_MS, env: { QUORUMBLE_FAMILY: 'chaos' } })
})
afterAll(async () => {
  await Promise.all(contexts.map(context => context.close()))
  await server?.stop()
})

const report = reporter(
  () => pages,
  () => server.output()
)

async function newContext(): Promise<BrowserContext> {
  const browser = await sharedBrowser()
  const context = await browser.newContext({
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
    permissions: ['clipboard-read', 'clipboard-write']
  })
  contexts.push(context)
  return context
}

async function visit(path: string, context?: BrowserContext): Promise<Page> {
  const page = await openPage(context ?? (await newContext()), `${server.url}/${path}`)
  pages.push(page)
  return page
}

/**
 * Returns the named part (slice) of the data that the node publishes for display, from the next
 * update that contains it.
 */
async function sliceOf<T>(page: Page, name: string): Promise<T> {
  return page.evaluate(
    wanted =>
      new Promise<T>(resolve => {
        type Updates = { subscribe(listener: (update: { slices: Record<string, T | undefined> }) => void): () => void }
        const stop = (window.quorumble as unknown as Updates).subscribe(({ slices }) => {
          const slice = slices[wanted]
          if (slice === undefined) return
          stop()
          resolve(slice)
        })
      }),
    name
  )
}

const agentOf = (page: Page) => sliceOf<AgentSlice>(page, 'agent')
const waitForAgent = (page: Page, what: string, accept: (agent: AgentSlice) => boolean) =>
  waitFor(what, () => agentOf(page), accept, SOON_MS)
/**
 * Waits until the block at which the agent's program started is final, and returns the agent. Tests
 * identify a program by its start height (`fromHeight`), so the next program must start at a
 * greater height.
 */
async function settledAgent(page: Page): Promise<AgentSlice> {
  const agent = await agentOf(page)
  await waitForStatus(
    page,
    'the program’s first height to become final',
    ({ finalHeight }) => finalHeight >= agent.fromHeight,
    SOON_MS
  )
  return agent
}
const waitForNode = (page: Page) => waitForStatus(page, 'a running node', each => each.agentId !== '', JOIN_MS)
async function openEditorTab(page: Page, name: 'Form' | 'TOML' | 'Script'): Promise<void> {
  const editor = page.getByRole('region', { name: 'Settings and script' })
  await editor.getByRole('group', { name: 'Edit as' }).getByText(name).click()
}
const runButton = (page: Page) => page.getByRole('button', { name: 'Run in the room', exact: true })

/** Replaces the editor's content by pasting from the clipboard, as a user would. */
async function pasteIntoEditor(page: Page, label: string, text: string): Promise<void> {
  const editor = page.locator('.cm-content').and(page.getByLabel(label))
  await editor.click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.evaluate(content => navigator.clipboard.writeText(content), text)
  await page.keyboard.press('ControlOrMeta+v')
}

async function runScript(page: Page, source: string): Promise<void> {
  await openEditorTab(page, 'Script')
  await pasteIntoEditor(page, 'Script', source)
  await runButton(page).click()
}

describe('an agent', () => {
  let page: Page

  it('starts with one tap on the Agent screen and gets a block accepted', () =>
    report('agent in one tap', async () => {
      page = await visit('#/agent')
      await page.getByRole('button', { name: 'Run Basic' }).click()
      await waitForNode(page)
      const { fromHeight } = await waitForAgent(page, 'the custom program to run', ({ program }) => program === 'own')
      const isOwnBlock = ({ outcome, height }) => outcome === 'accepted' && height >= fromHeight
      const { attempts } = await waitForAgent(page, 'an accepted block from this agent', each =>
        each.attempts.some(isOwnBlock)
      )
      expect(attempts.find(isOwnBlock)).toMatchObject({ maxTransactions: 100, maxBytes: 128 * 1024 })
    }))

  it('switches to another preset configuration without a node restart, and uses it for its next block', () =>
    report('preset while running', async () => {
      const highlighted = page.getByRole('main').locator('li[aria-current="true"] strong')
      expect(await highlighted.allInnerTexts()).toEqual(['Basic'])
      const before = await settledAgent(page)
      await page.getByRole('button', { name: 'Run Performance' }).click()
      const { fromHeight } = await waitForAgent(
        page,
        'the new program to run',
        each => each.fromHeight > before.fromHeight
      )
      const { attempts } = await waitForAgent(page, 'a block under the new limits', each =>
        each.attempts.some(
          ({ height, maxTransactions, outcome }) =>
            height >= fromHeight && maxTransactions === 500 && outcome !== 'waiting'
        )
      )
      expect(
        attempts
          .filter(({ height, outcome }) => height > fromHeight && outcome === 'accepted')
          .every(each => each.maxTransactions === 500)
      ).toBe(true)
      // Block proposals made under the old preset are still listed, which shows that the node did
      // not restart.
      expect(attempts.some(({ maxTransactions }) => maxTransactions === 100)).toBe(true)
      expect(await highlighted.allInnerTexts()).toEqual(['Performance'])
      await (await openDisclosure(page, 'Attempts to propose')).getByText('/ 500').first().waitFor()
    }))

  it('obeys a limit of one transaction per block after the user sets that limit in the configuration form', () =>
    report('limit in the block', async () => {
      await openEditorTab(page, 'Form')
      await page.getByLabel('Block interval').fill('')
      await page.getByLabel('Block interval').pressSequentially('2,5')
      await openEditorTab(page, 'TOML')
      await page.locator('.cm-content').getByText('block_interval = 2.5', { exact: true }).waitFor()
      await openEditorTab(page, 'Form')
      await page.getByLabel('Block interval').pressSequentially(',')
      await page.getByText('Enter a number from 0 to 3600, with at most 3 decimal places.').waitFor()
      await openEditorTab(page, 'TOML')
      await page.locator('.cm-content').getByText('block_interval = 2.5', { exact: true }).waitFor()
      await openEditorTab(page, 'Form')
      await page.getByLabel('Block interval').fill('0')
      await page.getByLabel('Max transactions').fill('0')
      await page.getByText('Enter a whole number from 1 to 512.').waitFor()
      await page.getByLabel('Max transactions').fill('1')
      await openEditorTab(page, 'TOML')
      await page.locator('.cm-content').getByText('max_transactions = 1', { exact: true }).waitFor()
      const before = await settledAgent(page)
      await runButton(page).click()
      const { fromHeight } = await waitForAgent(
        page,
        'the program with a limit of one transaction',
        each => each.fromHeight > before.fromHeight
      )
      const agents = await sliceOf<{ publicKey: string; mine: boolean }[]>(page, 'agents')
      const { publicKey } = agents.find(({ mine }) => !mine)!
      await page.evaluate(async to => {
        const api = window.quorumble as unknown as {
          submit(intent: { kind: 'transfer'; to: string; amount: string }): Promise<{ ok: boolean }>
        }
        for (let i = 0; i < 12; i++) await api.submit({ kind: 'transfer', to, amount: '1' })
      }, publicKey)
      const { attempts } = await waitForAgent(page, 'a block from this agent with exactly one transaction', each =>
        each.attempts.some(({ height, transactions }) => height > fromHeight && transactions === 1)
      )
      expect(attempts.filter(({ height }) => height > fromHeight).every(({ transactions }) => transactions <= 1)).toBe(
        true
      )
    }))

  it('cannot be run with a misspelt configuration key, and the page shows the line of the mistake', () =>
    report('problems', async () => {
      await openEditorTab(page, 'TOML')
      await pasteIntoEditor(page, 'Configuration as TOML', 'name = "x"\nmax_transaction = 3\n')
      await page.getByRole('button', { name: 'line 2, max_transaction' }).waitFor()
      expect(await runButton(page).isDisabled()).toBe(true)
      await page.getByRole('button', { name: 'Undo', exact: true }).click()
      await page.getByText('No problems').waitFor()
    }))

  it('tries an example script on past blocks in a dry run, and then runs it live', () =>
    report('script', async () => {
      await openEditorTab(page, 'Script')
      await page.getByRole('button', { name: 'Starter' }).click()
      await page.getByRole('button', { name: 'Dry run' }).click()
      const rows = page.getByRole('region', { name: 'Dry run' }).locator('tbody tr')
      await rows.first().waitFor()
      expect(await rows.count()).toBeGreaterThan(3)
      expect(await rows.first().innerText()).toMatch(/propose, a meme/)
      expect((await agentOf(page)).script).toBeNull()
      await runButton(page).click()
      const agent = await waitForAgent(page, 'an accepted block that the script decided on', each =>
        each.attempts.some(({ scripted, outcome }) => scripted && outcome === 'accepted')
      )
      expect(agent.script).toMatchObject({ state: 'running', problem: null, failures: 0 })
      await page.getByRole('meter', { name: 'Fuel' }).waitFor()
    }))

  it('restores the previous program with Undo', () =>
    report('undo', async () => {
      await page.getByRole('button', { name: 'Undo the run' }).click()
      await waitForAgent(page, 'the previous program, which has no script', ({ script }) => script === null)
    }))

  it('still has its running script and its draft script after a page reload', () =>
    report('refresh', async () => {
      await runScript(page, 'function decide() { return { produce: true, note: "I am back" } }')
      await waitForAgent(page, 'the script to run', ({ script }) => script?.note === 'I am back')
      await page.reload()
      await waitForNode(page)
      await waitForAgent(page, 'the script to run after the reload', ({ script }) => script?.note === 'I am back')
      await openEditorTab(page, 'Script')
      await page.locator('.cm-content').getByText('I am back').waitFor()
    }))

  it('keeps to its spend limit after a page reload, until the user runs it again', () =>
    report('spend limit', async () => {
      const to = (await status(page)).room.authority!.publicKey
      const hasNote = (note: string) => (agent: AgentSlice) => agent.script?.note === note
      await openEditorTab(page, 'TOML')
      await pasteIntoEditor(page, 'Configuration as TOML', '[script_config]\nspend_limit = 0.002')
      await runScript(
        page,
        `function decide({ limits: { spendLeft }, memory }) {
          const paid = (memory ?? 0) + spendLeft
          const transfers = spendLeft > 0 ? [{ to: '${to}', amount: spendLeft }] : []
          return { produce: true, transfers, memory: paid, note: spendLeft > 0 ? '' : 'paid ' + paid }
        }`
      )
      await waitForAgent(page, 'the script to spend its limit', hasNote('paid 2'))
      await page.reload()
      await waitForNode(page)
      await waitForAgent(page, 'the script to find nothing left', hasNote('paid 0'))
      await openEditorTab(page, 'Script')
      await runButton(page).click()
      await waitForAgent(page, 'the script to spend its renewed limit', hasNote('paid 2'))
      await page.getByRole('button', { name: 'Undo the run' }).click()
      await waitForAgent(page, 'the script to find nothing left after Undo', hasNote('paid 0'))
    }))

  const hostile = Object.entries(HOSTILE).map(([name, source]) => ({ name, source }))
  it.each(hostile)(
    'records a failure for the hostile script $name, while its node keeps finalising blocks',
    ({ name, source }) =>
      report(`hostile ${name}`, async () => {
        const before = await settledAgent(page)
        await runScript(page, source)
        const agent = await waitForAgent(
          page,
          'the script’s first decision or failure',
          each =>
            each.fromHeight > before.fromHeight &&
            each.script !== null &&
            each.script.decisions + each.script.failures > 0
        )
        // A script that returned a decision would not have tested the sandbox's limits.
        expect(agent.script!.failures).toBeGreaterThan(0)
        const { finalHeight } = await status(page)
        await waitForStatus(page, 'two more final blocks', each => each.finalHeight >= finalHeight + 2, SOON_MS)
      })
  )

  it('stops a script inside a built-in three times and then disables it, while its node keeps finalising blocks', () =>
    report('unstoppable', async () => {
      // The previous test's script may have been stopped too.
      const before = await settledAgent(page)
      await runScript(page, SLOW_STEPS)
      const agent = await waitForAgent(
        page,
        'a stopped script',
        ({ fromHeight, script }) => fromHeight > before.fromHeight && script?.state === 'stopped'
      )
      expect(agent.script!.failures).toBe(3)
      const { finalHeight } = await status(page)
      await waitForStatus(page, 'two more final blocks', each => each.finalHeight >= finalHeight + 2, SOON_MS)
    }))

  it('is only previewed when it arrives in a shared link, and does not run until the user starts it', () =>
    report('shared', async () => {
      await runScript(page, 'function decide() { return { produce: true, note: "shared" } }')
      await page.getByRole('button', { name: 'Share', exact: true }).click()
      await waitFor(
        'a link on the clipboard',
        () => page.evaluate(() => navigator.clipboard.readText()),
        text => text.includes('#/agent/shared/'),
        SOON_MS
      )
      const link = await page.evaluate(() => navigator.clipboard.readText())
      const guest = await visit(link.slice(link.indexOf('#')))
      const region = guest.getByRole('region', { name: 'An agent was shared with you' })
      await region.locator('.cm-content').getByText('note: "shared"').waitFor()
      expect(await guest.evaluate(() => window.quorumble!.status())).toBeNull()
      expect(await guest.getByRole('button', { name: 'Run in the room' }).count()).toBe(0)
      await region.getByRole('button', { name: 'Open in the editor' }).click()
      await guest.locator('.cm-content').getByText('note: "shared"').waitFor()
      expect(await guest.evaluate(() => window.quorumble!.status())).toBeNull()
      await guest.getByRole('button', { name: 'Run in the room' }).click()
      await waitForNode(guest)
      await waitForAgent(guest, 'the shared script to run', ({ script }) => script?.note === 'shared')
      await guest.close()
    }))

  it('is not loaded from a damaged link, and the page reports the damage', () =>
    report('damaged link', async () => {
      const guest = await visit('#/agent/shared/AAAA')
      await guest.getByText('This link is damaged').waitFor()
      await guest.close()
    }))

  it('has a screen without accessibility violations, overflow or console errors, in both themes and at all widths', () =>
    report('agent screen', async () => {
      await page.evaluate(() => void (location.hash = '#/agent'))
      await page.getByRole('heading', { name: 'Agent', exact: true }).waitFor()
      const found: string[] = []
      for (const name of ['Form', 'TOML', 'Script'] as const) {
        await openEditorTab(page, name)
        if (name !== 'Form') await page.locator('.cm-content').first().waitFor()
        found.push(...(await audit(page, name)))
      }
      expect(found).toEqual([])
      expect(consoleOf(page).filter(line => /^(error|the tab crashed)/.test(line))).toEqual([])
    }))
})

describe('the reference', () => {
  it('shows the current room’s values on the Learn screen', () =>
    report('concepts', async () => {
      const page = await visit('#/learn/concepts')
      await page.getByText('live values from the simulation').waitFor()
      await page.evaluate(() => window.quorumble!.join())
      const { networkId } = await waitForNode(page)
      await page.getByText(/live values from your room, which uses the Chaos family of rules/).waitFor()
      const money = page.getByRole('region', { name: 'Money, deposits, influence' })
      const flow = page.getByRole('region', { name: 'The life of a block' })
      expect(await flow.locator('dd').allInnerTexts()).toContain(`${server.intervalMs! / 1000} s`)
      const { quorum } = await sliceOf<{ quorum: { needed: number; weight: number } }>(page, 'status')
      await flow.getByText(new RegExp(`^${quorum.needed} of ${quorum.weight} votes?$`)).waitFor()
      expect(await money.locator('dd').first().innerText()).toMatch(/^[\d.]+ units$/)
      expect(networkId).toHaveLength(64)
      await page.getByRole('link', { name: 'Message formats' }).click()
      await page.getByLabel('Find').fill('finalHash')
      await page.getByRole('link', { name: 'presence', exact: true }).click()
      await page.getByRole('heading', { name: 'A real example, byte by byte' }).waitFor()
      expect(await page.getByRole('row', { name: /^\d+ finalHash/ }).count()).toBe(1)
      await page.close()
    }))
})

// These tests use a separate room, because stopped nodes remain members for a while and the other
// nodes would wait for them.
describe('several nodes in one tab', () => {
  let page: Page

  beforeAll(async () => {
    await Promise.all(contexts.splice(0).map(context => context.close()))
    await server.stop()
    server = await startServer({ intervalMs: BLOCK_INTERVAL_MS })
    page = await visit('')
    await page.evaluate(() => window.quorumble!.join())
    await waitForNode(page)
  })

  const bots = () => page.getByRole('region', { name: 'Bots in this tab' })

  async function stopExtraNode(): Promise<void> {
    const listed = bots().locator('li')
    await listed.getByRole('button', { name: /^Stop/ }).click()
    await waitFor(
      'an empty list',
      () => listed.count(),
      count => count === 0,
      SOON_MS
    )
  }

  it('starts an extra node with its own identity, and keeps the first node running after the extra node stops', () =>
    report('extra node', async () => {
      await page.evaluate(() => void (location.hash = '#/node?open=bots'))
      const card = bots()
      await card.getByRole('button', { name: 'Add a bot' }).click()
      await card.locator('li[data-phase="live"]').waitFor()
      const { name, finalHeight } = await status(page)
      await card
        .locator('li')
        .getByText(/final #\d+/)
        .waitFor()
      expect(await card.locator('li strong').innerText()).not.toBe(name)
      await card.locator('li select').selectOption('performance')
      await waitFor(
        'the second node to catch up with the first',
        async () => Number(/final #(\d+)/.exec(await card.locator('li').innerText())?.[1] ?? 0),
        height => height > finalHeight,
        SOON_MS
      )
      await stopExtraNode()
      const after = (await status(page)).finalHeight
      await waitForStatus(page, 'a new final block on the first node', each => each.finalHeight > after, SOON_MS)
    }))

  it('names an extra node that has crashed and lets the user restart it, while the first node keeps running', () =>
    report('crashed node', async () => {
      allowPageError(/simulated worker crash/)
      const card = bots()
      const before = new Set(page.workers())
      await card.getByRole('button', { name: 'Add a bot' }).click()
      await card.locator('li[data-phase="live"]').waitFor()
      const name = await card.locator('li strong').innerText()
      const [worker] = page.workers().filter(each => !before.has(each) && each.url().includes('node'))
      await worker!.evaluate(
        () =>
          void setTimeout(() => {
            throw new Error('simulated worker crash')
          })
      )
      const failed = card.locator('li[data-phase="failed"]')
      await failed.getByText('simulated worker crash').waitFor()
      expect(await failed.locator('strong').innerText()).toBe(name)
      const after = (await status(page)).finalHeight
      await waitForStatus(page, 'a new final block on the first node', each => each.finalHeight > after, SOON_MS)
      await failed.getByRole('button', { name: 'Start again' }).click()
      await card.locator('li[data-phase="live"]').waitFor()
      expect(await card.locator('li strong').innerText(), 'the restarted node must reuse its stored key').toBe(name)
      await stopExtraNode()
    }))
})
