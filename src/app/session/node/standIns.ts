/**
 * Keeps a room or testnet that a tab founded running when tabs close. A closing tab rarely has time
 * to store and send a goodbye, and with its bots it may hold most of the votes. Their keys and vote
 * records are still in this browser, so when the room stalls, an open tab runs those nodes as
 * *stand-ins* until they have left properly (R13). That is as safe as a reload of the closed tab.
 *
 * The authority's stand-in stays, because later departures need it too. Every stand-in gives its
 * identity up to a tab that wants it, so a tab that reloads or opens gets the same agent as ever.
 */
import type { Status } from '#shared/views/status'
import type { Session } from '../session.svelte.ts'
import { ExtraNodes, MAX_EXTRA_NODES, type ExtraNode } from './extraNodes.svelte.ts'
import { loadStoredNodes, rememberNode } from './storedNodes.ts'
import type { TabNode } from './tabNode.svelte.ts'

/** How often the room and each stand-in are checked. A hidden tab gets no updates that it could react to. */
const POLL_INTERVAL_MS = 500
/** The longest wait for a final block, after which a stand-in leaves so that others can have their turn. */
const RESUME_TIMEOUT_MS = 30_000
/** The starts of one node in one stall. After these, the stall has another cause, and its banner offers a restart. */
const MAX_ATTEMPTS = 3

const sleep = (): Promise<void> => new Promise(resolve => setTimeout(resolve, POLL_INTERVAL_MS))

/**
 * Call this when the tab's node has started.
 * @returns a function that ends it
 */
export function standInForClosedTabs(session: Session): () => void {
  const { tab, settings } = session
  const standIns = (tab.standIns = new ExtraNodes(session.backend))
  let stall = { finalHeight: -1, attempts: new Map<string, number>() }
  const attemptsAt = (place: string): number => stall.attempts.get(place) ?? 0

  function mayStart(): boolean {
    const isStarting = [...standIns.list, ...(tab.extras?.list ?? [])].some(({ phase }) => phase === 'starting')
    return tab.standIns === standIns && !isStarting && !tab.visibility.mayBeSuspended
  }

  async function check(): Promise<void> {
    const own = tab.view.status
    if (own === null || own.networkId === tab.server?.networkId) return
    rememberRunningNodes(tab)
    for (const failed of standIns.list.filter(({ phase }) => phase === 'failed')) await standIns.remove(failed)
    const stored = loadStoredNodes()
    const isFoundedHere = settings.isInTestnet || Object.values(stored).includes(own.room.authority?.publicKey)
    if (!isFoundedHere || !mayStart()) return
    const awaited = (await tab.query(api => api.awaitedPlaces(stored))) ?? []
    const status = awaited.length === 0 ? null : await tab.query(api => api.status())
    if (status !== null && mayStart()) start(awaited, status)
  }

  function start(awaited: string[], { finalHeight, height, room }: Status): void {
    if (finalHeight !== stall.finalHeight) stall = { finalHeight, attempts: new Map() }
    // Every open tab sees the stall. One that gets the first node also starts the others.
    const isInCharge = room.authority?.mine === true || standIns.list.length > 0
    const places = awaited
      .filter(place => attemptsAt(place) < MAX_ATTEMPTS)
      .sort((a, b) => attemptsAt(a) - attemptsAt(b))
      .slice(0, isInCharge ? MAX_EXTRA_NODES - standIns.list.length : 1)
    for (const place of places) {
      stall.attempts.set(place, attemptsAt(place) + 1)
      // The agent may be a person's, for whom a stand-in must not answer alliance offers.
      void standIns
        .add({ ...tab.extraNodeOptions!, place, isStandIn: true, isUnattended: false })
        .then(node => node && dismiss(standIns, node, height))
    }
  }

  void (async () => {
    for (; tab.standIns === standIns; await sleep()) await check().catch(() => undefined)
  })()
  return () => {
    standIns.terminateAll()
    if (tab.standIns === standIns) tab.standIns = null
  }
}

function rememberRunningNodes(tab: TabNode): void {
  for (const { place, view } of [tab, ...(tab.extras?.list ?? [])])
    if (place !== null && view.status?.role === 'full') rememberNode(place, view.status.publicKey)
}

/**
 * Stops a stand-in as soon as the room can do without it.
 * @param stalledAt the height of the stalled room's newest block
 */
async function dismiss(standIns: ExtraNodes, node: ExtraNode, stalledAt: number): Promise<void> {
  const { view, connection } = node
  const isRunning = (): boolean => node.phase === 'live' && standIns.list.includes(node)
  const hasAuthority = (): boolean =>
    view.agents.some(({ publicKey, online }) => online && publicKey === view.status!.room.authority?.publicKey)
  if (!isRunning() || view.status!.room.authority?.mine === true) return
  // A new final block shows that the node has caught up, without which its goodbye would not count.
  for (let waited = 0; view.status!.finalHeight <= stalledAt && waited < RESUME_TIMEOUT_MS; waited += POLL_INTERVAL_MS)
    await sleep()
  // Without an authority nobody uses a goodbye, so the node votes until a set without it begins (R9).
  if (isRunning() && !hasAuthority()) await connection.api.submit({ kind: 'leave' })
  while (isRunning() && view.status!.validator && !hasAuthority()) await sleep()
  if (isRunning()) await standIns.remove(node)
}
