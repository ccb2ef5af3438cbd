/**
 * Runs the four agent presets in four Chromium tabs, with a server as the fifth proposer, until
 * each preset has enough final blocks. Each preset is selected on the agent screen, as a user would
 * select it. The results are counts rather than times, so they do not depend on machine load.
 */
import type { Browser, Page } from 'playwright-core'
import type { PresetName } from '../src/agent/config/presets'
import { PRESETS } from '../src/agent/config/presets'
import { launchBrowser } from '../e2e/support/chromium'
import { waitForStatus } from '../e2e/support/node'
import { consoleOf, openPage } from '../e2e/support/page'
import { startServer } from '../e2e/support/server'
import { waitFor } from '../e2e/support/wait'

const BLOCK_INTERVAL_MS = 1000
const JOIN_MS = 60_000
/**
 * The timeout for every preset to get enough final blocks, counted from the start of the last tab.
 * The slower presets propose a block only every ten seconds.
 */
const TIMEOUT_MS = 900_000
/** How often each tab sends a transfer during the run. */
const TRANSFER_INTERVAL_MS = 1500

export interface TabStats {
  readonly preset: PresetName
  readonly made: number
  readonly accepted: number
  readonly lost: number
  /**
   * The acceptance rate of the agent's block proposals, in parts per thousand. Pending proposals do
   * not count. Null until the first proposal has been accepted or rejected.
   */
  readonly acceptanceMilli: number | null
  readonly fillPermille: number | null
  readonly memes: number
  readonly proposed: number
  readonly formed: number
  readonly gestures: number
  readonly influence: number
}

export interface PresetTabs {
  readonly stats: readonly TabStats[]
  readonly heights: number
  /** The number of WebRTC connections of each tab at the end. */
  readonly direct: readonly number[]
}

/** The fields that this benchmark reads from the node's status data about its agent. */
interface AgentSlice {
  program: string
  metrics: {
    blocksMade: number
    accepted: number
    lost: number
    acceptanceMilli: number | null
    fillTransactionsMilli: number | null
  }
  social: { influence: number; counts: { memes: number; proposed: number; accepted: number; gestures: number } } | null
}

const readAgentSlice = (page: Page): Promise<AgentSlice> =>
  page.evaluate(
    () =>
      new Promise<AgentSlice>(resolve => {
        type Updates = { subscribe(listener: (update: { slices: { agent?: AgentSlice } }) => void): () => void }
        const stop = (window.quorumble as unknown as Updates).subscribe(({ slices: { agent } }) => {
          if (agent === undefined) return
          stop()
          resolve(agent)
        })
      })
  )

async function startTab(browser: Browser, url: string, preset: PresetName): Promise<Page> {
  const page = await openPage(await browser.newContext({ reducedMotion: 'reduce' }), `${url}/#/agent`)
  await page.getByRole('radio', { name: new RegExp(`^${preset}`, 'i') }).check({ force: true })
  await page.getByRole('button', { name: 'Join and run it' }).click()
  await waitForStatus(page, `a live node for ${preset}`, ({ agentId }) => agentId !== '', JOIN_MS)
  await waitFor(
    `the ${preset} preset to run`,
    () => readAgentSlice(page),
    ({ program }) => program === 'own',
    JOIN_MS
  )
  return page
}

/**
 * Sends a small transfer to another agent, if there is one. A rejection, such as for an empty
 * balance, is ignored.
 */
const transfer = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    type Api = {
      submit(intent: { kind: 'transfer'; to: string; amount: string }): Promise<unknown>
      subscribe(listener: (update: Update) => void): () => void
    }
    interface Update {
      slices: { agents?: { publicKey: string; mine: boolean }[] }
    }
    const api = window.quorumble as unknown as Api
    const to = await new Promise<string | null>(resolve => {
      const stop = api.subscribe(({ slices: { agents } }) => {
        if (agents === undefined) return
        stop()
        resolve(agents.find(({ mine }) => !mine)?.publicKey ?? null)
      })
    })
    if (to !== null) await api.submit({ kind: 'transfer', to, amount: '0.01' })
  })

function statsOf(preset: PresetName, { metrics, social }: AgentSlice): TabStats {
  const { memes, proposed, accepted, gestures } = social?.counts ?? { memes: 0, proposed: 0, accepted: 0, gestures: 0 }
  return {
    preset,
    made: metrics.blocksMade,
    accepted: metrics.accepted,
    lost: metrics.lost,
    acceptanceMilli: metrics.acceptanceMilli,
    fillPermille: metrics.fillTransactionsMilli,
    memes,
    proposed,
    formed: accepted,
    gestures,
    influence: social?.influence ?? 0
  }
}

/**
 * @param blocks The number of final blocks that each preset must reach.
 * @throws Error if the run times out
 */
export async function runPresetTabs(blocks: number, log: (line: string) => void): Promise<PresetTabs> {
  const server = await startServer({ env: { QUORUMBLE_BLOCK_INTERVAL: String(BLOCK_INTERVAL_MS) } })
  const browser = await launchBrowser()
  try {
    const pages: Page[] = []
    for (const preset of PRESETS) pages.push(await startTab(browser, server.url, preset))
    let sent = 0
    const agentSlices = await waitFor(
      `${blocks} final blocks from each preset`,
      async () => {
        const now = Date.now()
        if (now - sent >= TRANSFER_INTERVAL_MS) {
          sent = now
          await Promise.all(pages.map(transfer))
          log(
            (await Promise.all(pages.map(readAgentSlice)))
              .map(({ metrics }, i) => `${PRESETS[i]!} ${metrics.accepted}`)
              .join(', ')
          )
        }
        return Promise.all(pages.map(readAgentSlice))
      },
      agents => agents.every(({ metrics }) => metrics.accepted >= blocks),
      TIMEOUT_MS
    )
    const states = await Promise.all(
      pages.map(page => waitForStatus(page, 'the status at the end of the run', () => true, JOIN_MS))
    )
    const errors = pages.flatMap(page => consoleOf(page).filter(line => /^(error|uncaught)/.test(line)))
    if (errors.length > 0) throw new Error(`A tab logged an error: ${errors[0]!}`)
    return {
      stats: agentSlices.map((agent, i) => statsOf(PRESETS[i]!, agent)),
      heights: Math.max(...states.map(({ finalHeight }) => finalHeight)),
      direct: states.map(({ peers }) => peers.filter(({ transport }) => transport === 'webrtc').length)
    }
  } finally {
    await browser.close()
    await server.stop()
  }
}
