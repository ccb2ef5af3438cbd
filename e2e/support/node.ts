/** Helpers that query and control a tab's node through the public console API. */
import type { BrowserContext, Page } from 'playwright-core'
import { consoleOf, openPage } from './page.ts'
import type { TabVisibility } from './page.ts'
import { scaleTimeout, waitFor, withinMs } from './wait.ts'

/**
 * The timeout from joining to having an identity. Four tabs may be loading the node's code on two
 * cores at the same time.
 */
const JOIN_MS = 60_000
/** The timeout for reading the text of a tab that may be hung. */
const DUMP_MS = 5_000
/** The timeout for a submitted transaction to become final. */
const FINAL_EVENT_MS = 60_000

/**
 * The part of `quorumble.status()` and `GET /api/status` that the specs rely on. It is declared
 * again here on purpose, as an independent statement of the public contract.
 */
export interface NodeStatus {
  networkId: string
  publicKey: string
  agentId: string
  role: 'light' | 'full' | 'archive'
  peerId: string
  name: string
  /** The consensus family (the rule that ranks proposers) for the next block. */
  family: string
  mode: string
  height: number
  headHash: string
  finalHeight: number
  finalHash: string
  stateRoot: string
  peers: { peerId: string; transport: 'webrtc' | 'websocket' | 'tab' | 'relayed' }[]
  eligible: boolean
  reason: string
  reasonCode: string
  validator: boolean
  registration: { registeredAt: number | null }
  quorum: { validators: number; weight: number; present: number; needed: number }
  finalisedBy?: { signers: number; validators: number } | null
  anchor?: 'seated' | 'awaited' | 'handed-over'
  mempool: number
  storage?: { state: 'ok' | 'low' | 'full' | 'failing' }
}

/** The part of `quorumble.mining()` that the specs rely on. */
export interface MiningStatus {
  next_height: number
  current_winner: string | null
  backups: string[]
  my_node_id: string
  eligible: boolean
  in_pool: boolean
  recent_claims: [number, { slot_idx: number; status: string }][]
}

/** The part of `window.quorumble` that the specs call. */
interface ConsoleApi {
  /** Resolves to null while the tab is not a node. */
  status(): Promise<NodeStatus | null>
  log(): Promise<unknown[]>
  cut(peerIds: string[]): Promise<void>
  join(): Promise<unknown>
  mining(): Promise<MiningStatus | null>
  block(id: number | string): Promise<
    | {
        ok: true
        value: {
          hash: string
          height: number
          stateRoot: string
          parent: string
          proposer: string
          rank: number
          timestamp: number
          status: string
          rules: { family: string; mode: string } | null
          candidates: { proposer: string; rank: number }[]
          notarisation: { signatures: { voter: string }[] } | null
        }
      }
    | { ok: false; code: string; message: string }
  >
  simulate(options: {
    family: string
    seed: number
    nodes: number
    virtualSeconds: number
    byzantine?: number
    faults?: boolean
    blockIntervalMs?: number
  }): Promise<
    | {
        ok: true
        value: {
          finalHeight: number
          logHash: string
          messages: number
          signaturesVerified: number
          virtualMs: number
          wallMs: number
        }
      }
    | { ok: false; code: string; message: string }
  >
  submit(intent: { kind: 'leave' }): Promise<{ ok: boolean }>
  exportNode(options: {
    withKey: boolean
    passphrase?: string
  }): Promise<{ ok: true; value: Uint8Array } | { ok: false; code: string; message: string }>
  importNode(
    file: Uint8Array,
    passphrase?: string
  ): Promise<
    | { ok: true; value: { networkId: string; finalHeight: number; agentId: string } }
    | { ok: false; code: string; message: string }
  >
  exportKey(): Promise<{ ok: true; value: string } | { ok: false; code: string; message: string }>
  importKey(
    text: string
  ): Promise<{ ok: true; value: { agentId: string } } | { ok: false; code: string; message: string }>
  changePassphrase(
    current: string | null,
    next: string | null
  ): Promise<{ ok: true; value: string } | { ok: false; code: string; message: string }>
  restart(): Promise<unknown>
  subscribe(
    listener: (update: {
      slices: {
        status?: { at: number }
        social?: { alliances: { status: string }[] } | null
        agent?: { script: { decisions: number } | null }
        peers?: { peerId: string; transport: string; sinceS: number }[]
        storage?: { problems: { what: string }[]; usedBytes: number | null }
      }
    }) => void
  ): () => void
}

declare global {
  interface Window {
    quorumble?: ConsoleApi
  }
}

/** Returns the result of `quorumble.status()`. Rejects while the tab is not a node. */
export async function status(page: Page): Promise<NodeStatus> {
  return page.evaluate(async () => {
    if (!window.quorumble) throw new Error('window.quorumble is not defined')
    const own = await window.quorumble.status()
    if (own === null) throw new Error('the tab is not a node')
    return own
  })
}

/**
 * Polls `quorumble.status()` until the predicate holds. The timeout error includes the last status.
 */
export async function waitForStatus(
  page: Page,
  what: string,
  predicate: (status: NodeStatus) => boolean,
  timeoutMs: number
): Promise<NodeStatus> {
  return waitFor(what, () => status(page), predicate, timeoutMs)
}

/** Waits until all given nodes report the same final block and state root, at or above `height`. */
export async function waitForAgreement(
  read: readonly (() => Promise<NodeStatus>)[],
  height: number,
  timeoutMs: number
): Promise<NodeStatus[]> {
  return waitFor(
    `${read.length} nodes to agree on a final block at or above height ${height}`,
    () => Promise.all(read.map(each => each())),
    all =>
      all.every(
        each =>
          each.finalHeight >= height && each.finalHash === all[0]!.finalHash && each.stateRoot === all[0]!.stateRoot
      ),
    timeoutMs
  )
}

/**
 * Makes the tab a node, as the "Take part" button does.
 * @returns the first status that has an identity
 */
export async function join(page: Page): Promise<NodeStatus> {
  const limit = scaleTimeout(JOIN_MS)
  await withinMs(
    limit,
    page.evaluate(() => window.quorumble!.join())
  ).catch(async (error: unknown) => {
    const shown = await withinMs(
      DUMP_MS,
      page.evaluate(() => document.body.textContent)
    ).catch(String)
    throw new Error(
      `A tab did not become a node within ${(limit / 1000).toFixed(0)} s (${String(error)}). Page text: ${shown}\nConsole:\n${consoleOf(page).join('\n')}`
    )
  })
  return waitForStatus(page, 'a node with an identity', each => each.agentId !== '', JOIN_MS)
}

/** Opens a new tab and makes it a node. */
export async function joinTab(context: BrowserContext, url: string, visibility?: TabVisibility): Promise<Page> {
  const page = await openPage(context, url, visibility)
  await join(page)
  return page
}

/** Returns the hash of the tab's block at `height`, or null if it has none. */
export const hashAt = (page: Page, height: number): Promise<string | null> =>
  page.evaluate(async at => {
    const found = await window.quorumble!.block(at)
    return found.ok ? found.value.hash : null
  }, height)

/** Returns the node's log as one JSON string. */
export const logOf = async (page: Page): Promise<string> =>
  JSON.stringify(await page.evaluate(() => window.quorumble!.log()))

/** Waits until the node logs an event, which it does once the event's block is final. */
export async function waitForFinalEvent(page: Page, text: string): Promise<void> {
  await waitFor(`"${text}" in the log`, async () => (await logOf(page)).includes(text), Boolean, FINAL_EVENT_MS)
}

/** Returns the server's response to `GET /api/status`. */
export async function serverStatus(serverUrl: string): Promise<NodeStatus> {
  const response = await fetch(`${serverUrl}/api/status`)
  if (!response.ok) throw new Error(`/api/status returned HTTP ${response.status}`)
  return (await response.json()) as NodeStatus
}
