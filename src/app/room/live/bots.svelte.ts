/** Starts bots on the server or, in a room without a server, in this tab. */
import { untrack } from 'svelte'
import { botName, castMemberOf, type PracticeNodesView } from '#shared/social/bots'
import type { Status } from '#shared/views/status'
import { companyText } from '../../i18n/room/company.ts'
import { liveText } from '../../i18n/room/live.ts'
import { browserStorage } from '../../session/browserStorage.ts'
import { declaredServer } from '../../session/declaredServer.ts'
import { ExtraNodes, type ExtraNode } from '../../session/node/extraNodes.svelte.ts'
import { StoredBots, type StoredBot } from '../../session/node/storedBots.ts'
import type { Session } from '../../session/session.svelte.ts'
import { isCutOff } from '../nodeCondition.ts'
import { openClass } from '../../session/openClass.svelte.ts'
import { companyStep, countMembers, botsHost, type CompanyStep, type BotsHost } from './companyStep.ts'

/** The longest wait for the server's answer, which needs no work before it is sent. */
const REQUEST_TIMEOUT_MS = 10_000
/** How often a returning visitor asks for the server's bots, which it refuses while the room is paused. */
const RECALL_INTERVAL_MS = 5000

const storedBotsOf = (networkId: string): StoredBots => new StoredBots(browserStorage(), networkId)

/** The user's last request. It is held here because a light node restarts to become a full node. */
export const botsRequest = $state<{ networkId: string; height: number | null; failure: string | null }>({
  networkId: '',
  height: null,
  failure: null
})

/** Returns where bots would run, or null if this tab should not add any. */
function botsHostOf({ node, tab, settings }: Session): BotsHost | null {
  const { status, peers, servers } = node
  if (status === null || isCutOff(peers) || settings.isInTestnet || openClass.board?.isOver === false) return null
  const isServersRoom =
    tab.server?.networkId === status.networkId && servers.has(status.room.authority?.publicKey ?? '')
  return botsHost({ status, ownNetwork: tab.ownNetwork, isServersRoom })
}

/** Returns what the Live screen offers or reports about bots, if anything. */
export function companyOf(session: Session): { status: Status; host: BotsHost; step: CompanyStep } | null {
  const { status, agents } = session.node
  const host = botsHostOf(session)
  if (status === null || host === null) return null
  const step = companyStep(status, agents, botsRequest.networkId === status.networkId ? botsRequest.height : null)
  if (step?.kind === 'offer' && host === 'server' && session.tab.server?.practiceNodes !== true)
    return { status, host, step: { kind: 'invite', missing: status.registration.membersNeeded - countMembers(agents) } }
  return step && { status, host, step }
}

/** Adds all the nodes that the room lacks, and makes this tab a full node so that it can vote. */
export async function addBots(session: Session, host: BotsHost): Promise<void> {
  const { networkId, height, role, registration } = session.node.status!
  const missing = Math.max(0, registration.membersNeeded - countMembers(session.node.agents))
  Object.assign(botsRequest, { networkId, height, failure: null })
  let failure = host === 'server' ? await askServer() : null
  if (failure === null && host === 'server') storedBotsOf(networkId).noteServerRequest()
  if (failure === null && role === 'light') await session.tab.changeRole('full')
  if (host === 'tab') failure = await addBotsInTab(session, absentNames(session).slice(0, missing))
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

/** Lists enough names for a full room, without those of the bots that this tab runs. */
function absentNames({ node, tab }: Session): string[] {
  const { networkId, registration } = node.status!
  const places = tab.extras?.list.filter(({ phase }) => phase !== 'failed').map(({ place }) => place) ?? []
  const running = storedBotsOf(networkId).list.filter(({ place }) => places.includes(place))
  const names = Array.from({ length: registration.membersNeeded - 1 }, (_, index) => botName(index + 1))
  return names.filter(name => running.every(bot => bot.name !== name))
}

/**
 * Starts bots in this tab. One that this browser has run in this room before returns with its key.
 * @param names null stands for a bot with a generated name
 * @returns the reason for a failure, or null
 */
export async function addBotsInTab(session: Session, names: readonly (string | null)[]): Promise<string | null> {
  const { tab } = session
  const networkId = tab.view.status?.networkId
  if (networkId === undefined) return null
  const stored = storedBotsOf(networkId)
  // All are recorded first, so that a reload in between starts the rest.
  const bots = names.map(name => stored.claim(name, tab.place))
  return startBots(session, stored, bots)
}

/** Starts the bots one after another. @returns the reason for the first failure, or null */
async function startBots({ tab, backend }: Session, stored: StoredBots, bots: StoredBot[]): Promise<string | null> {
  const extras = (tab.extras ??= new ExtraNodes(backend))
  let failure: string | null = null
  for (const bot of bots) {
    const earlier = extras.list.find(({ place }) => place === bot.place)
    if (earlier?.phase === 'failed') await extras.remove(earlier)
    else if (earlier !== undefined) continue
    const options = tab.extraNodeOptions
    if (options === null || options.networkId !== stored.networkId) break
    const added = await extras.add({ ...options, name: bot.name, place: bot.place })
    if (added === null) stored.release(bot.place)
    else if (added.phase === 'failed') failure ??= liveText.botFailed(added.failure)
    else if (added.place === bot.place && extras.list.includes(added)) {
      // A stored identity keeps its own name, whichever was asked for.
      const { name } = added.view.status!
      stored.save({ ...bot, name: castMemberOf(name) === null ? null : name })
    }
  }
  return failure
}

/** Starts a failed bot again, under the same key. */
export function restartBot(session: Session, node: ExtraNode): void {
  const stored = storedBotsOf(session.node.status!.networkId)
  const bots = stored.list.filter(({ place }) => place === node.place)
  void startBots(session, stored, bots)
}

/** Stops a bot, and keeps it from returning after a reload. The others still return. */
export function stopBot({ node, tab }: Session, bot: ExtraNode): void {
  storedBotsOf(node.status!.networkId).release(bot.place)
  void tab.extras?.remove(bot)
}

/**
 * Brings back the bots that the user had in this room, whether this tab or the server ran them. The room may have no
 * quorum without them. Call it while a component that lives as long as the node initialises.
 */
export function resumeBots(session: Session): void {
  const { tab } = session
  const room = $derived(session.live ? session.node.status?.networkId : undefined)
  const isFull = $derived(session.full)
  $effect(() => {
    if (room === undefined || !isFull) return
    const stored = storedBotsOf(room)
    untrack(() => {
      const own = stored.list.filter(({ owner }) => owner !== null && owner === tab.place)
      if (own.length > 0) void startBots(session, stored, own)
    })
  })

  const lacksServerBots = $derived.by(() => {
    const company = companyOf(session)
    return company?.host === 'server' && ['offer', 'joining'].includes(company.step.kind)
  })
  $effect(() => {
    if (room === undefined || !lacksServerBots) return
    const recall = (): void => void recallServerBots(session, room)
    untrack(recall)
    const timer = setInterval(recall, RECALL_INTERVAL_MS)
    return () => clearInterval(timer)
  })
}

/** A failure is not shown, because the user has pressed nothing and the offer of bots remains. */
async function recallServerBots({ node }: Session, networkId: string): Promise<void> {
  if (!storedBotsOf(networkId).hasAskedServer || (await askServer()) !== null) return
  // The report of a request promises a vote, which a light node does not get.
  if (node.status?.role === 'full' && botsRequest.height === null)
    Object.assign(botsRequest, { networkId, height: node.status.height, failure: null })
}

/** Keeps this tab's bots quiet during a class. Call it like `resumeBots`. */
export function quietenBotsInClass({ tab }: Session): void {
  const isSociable = $derived(openClass.board?.isOver !== false)
  $effect(() => {
    for (const { phase, isBot, connection } of tab.extras?.list ?? [])
      if (phase === 'live' && isBot) void connection.api.setSociable(isSociable)
  })
}
