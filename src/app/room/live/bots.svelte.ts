/** Starts practice nodes on the server or, in a room without a server, in this tab. */
import { untrack } from 'svelte'
import { botName, type PracticeNodesView } from '#shared/social/bots'
import type { Status } from '#shared/views/status'
import { companyText } from '../../i18n/room/company'
import { liveText } from '../../i18n/room/live'
import { browserStorage, loadFields, saveFields } from '../../session/browserStorage'
import { declaredServer } from '../../session/declaredServer'
import { ExtraNodes, type ExtraNode } from '../../session/node/extraNodes.svelte'
import type { Session } from '../../session/session.svelte'
import { isCutOff } from '../nodeCondition'
import { openClass } from '../../session/openClass.svelte'
import { companyStep, countMembers, botsHost, type CompanyStep, type BotsHost } from './companyStep'

/**
 * Records the browser-only room that has practice nodes, their number and, once they have started,
 * their stored identities (`places`). `serverRoom` is the last room whose server ran them on request.
 */
const STORAGE_KEY = 'quorumble.practice'
/** The longest wait for the server's answer, which needs no work before it is sent. */
const REQUEST_TIMEOUT_MS = 10_000

/** The user's last request. It is held here because a light node restarts to become a full node. */
export const botsRequest = $state<{ networkId: string; height: number | null; failure: string | null }>({
  networkId: '',
  height: null,
  failure: null
})

/** Returns where practice nodes would run, or null if this tab should not add any. */
function botsHostOf({ node, tab, settings }: Session): BotsHost | null {
  const { status, peers, servers } = node
  if (status === null || isCutOff(peers) || settings.isInTestnet || openClass.board?.isOver === false) return null
  const isServersRoom =
    tab.server?.networkId === status.networkId && servers.has(status.room.authority?.publicKey ?? '')
  return botsHost({ status, ownNetwork: tab.ownNetwork, isServersRoom })
}

/** Returns what the Live screen offers or reports about practice nodes, if anything. */
export function companyOf(session: Session): { status: Status; host: BotsHost; step: CompanyStep } | null {
  const { status, agents } = session.node
  const host = botsHostOf(session)
  if (status === null || host === null) return null
  const step = companyStep(status, agents, botsRequest.networkId === status.networkId ? botsRequest.height : null)
  if (step?.kind === 'offer' && host === 'server' && session.tab.server?.practiceNodes !== true)
    return { status, host, step: { kind: 'invite', missing: status.registration.membersNeeded - countMembers(agents) } }
  if (step?.kind === 'offer' && loadFields(browserStorage(), STORAGE_KEY).serverRoom === status.networkId)
    step.haveBotsLeft = true
  return step && { status, host, step }
}

/** Adds all the nodes that the room lacks, and makes this tab a full node so that it can vote. */
export async function addBots(session: Session, host: BotsHost): Promise<void> {
  const { networkId, height, role, registration } = session.node.status!
  const running = session.tab.extras?.list.filter(({ phase }) => phase === 'live').length ?? 0
  const count = Math.min(
    registration.membersNeeded - 1,
    running + registration.membersNeeded - countMembers(session.node.agents)
  )
  Object.assign(botsRequest, { networkId, height, failure: null })
  let failure = host === 'server' ? await askServer() : null
  if (failure === null && host === 'server') saveFields(browserStorage(), STORAGE_KEY, { serverRoom: networkId })
  if (failure === null && role === 'light') await session.tab.changeRole('full')
  if (host === 'tab') {
    saveFields(browserStorage(), STORAGE_KEY, { networkId, count, places: [] })
    failure = await startInTab(session, count)
  }
  if (failure !== null) Object.assign(botsRequest, { height: null, failure })
}

/** @returns the reason for a failure, or null */
async function askServer(): Promise<string | null> {
  try {
    const response = await fetch(new URL('api/practice-nodes', declaredServer().folder), {
      method: 'POST',
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS)
    })
    const { running, message } = (await response.json()) as Partial<PracticeNodesView & { message: string }>
    if (!response.ok) return message ?? companyText.unreachable
    return running === 0 ? companyText.notConnected : null
  } catch {
    return companyText.unreachable
  }
}

/**
 * Starts the nodes one after another, and records which stored identities they hold.
 * @param places the identities from before a reload, whose keys the validator set expects. A node
 *   without one takes the first that is free.
 * @returns the reason for a failure, or null
 */
async function startInTab({ tab, backend }: Session, count: number, places: string[] = []): Promise<string | null> {
  const extras = (tab.extras ??= new ExtraNodes(backend))
  const options = tab.extraNodeOptions
  if (options === null) return null
  for (const failed of extras.list.filter(({ phase }) => phase === 'failed')) await extras.remove(failed)
  for (let index = extras.list.length; index < count; index++) {
    const added = await extras.add({ ...options, name: botName(index + 1), place: places[index] ?? null })
    if (added?.phase === 'failed') return liveText.practiceFailed(added.failure)
  }
  savePlaces(
    options.networkId,
    extras.list.flatMap(({ place }) => place ?? [])
  )
  return null
}

function savePlaces(networkId: unknown, places: string[]): void {
  saveFields(browserStorage(), STORAGE_KEY, { networkId, count: places.length, places })
}

function loadSaved(): { networkId: unknown; count: number; places: string[] } {
  const { networkId, count, places } = loadFields(browserStorage(), STORAGE_KEY)
  return {
    networkId,
    count: typeof count === 'number' ? count : 0,
    places: Array.isArray(places) ? places.filter((place): place is string => typeof place === 'string') : []
  }
}

/** Keeps a node that the user stops from returning after a reload. The others still return. */
export function forgetBot(node: ExtraNode): void {
  const { networkId, places } = loadSaved()
  savePlaces(
    networkId,
    places.filter(place => place !== node.place)
  )
}

/**
 * Restarts the practice nodes of a browser-only room after a reload, because the room may have no
 * quorum without them. Call it while a component that lives as long as the node initialises.
 */
export function resumeBots(session: Session): void {
  let hasRun = false
  $effect(() => {
    const { status } = session.node
    // Nodes that the user stops later must stay stopped.
    hasRun ||= (session.tab.extras?.list.length ?? 0) > 0
    if (hasRun || !session.full || !session.tab.ownNetwork || status?.room.authority?.mine !== true) return
    hasRun = true
    const { networkId, count, places } = loadSaved()
    if (networkId === status.networkId && count > 0)
      untrack(() => void startInTab(session, Math.min(count, status.registration.membersNeeded - 1), places))
  })
}

/** Keeps this tab's bots quiet during a class. Call it like `resumeBots`. */
export function quietenBotsInClass({ tab }: Session): void {
  const isSociable = $derived(openClass.board?.isOver !== false)
  $effect(() => {
    for (const { phase, isBot, connection } of tab.extras?.list ?? [])
      if (phase === 'live' && isBot) void connection.api.setSociable(isSociable)
  })
}
