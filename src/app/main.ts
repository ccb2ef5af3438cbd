/**
 * The entry point of the app. It renders the shell first and then starts the simulation, or the
 * node if this browser ran one last time.
 */
import './shell/font.css'
import './shell/tokens.css'
import './shell/base.css'
import './shell/blockFrame.css'
import './shell/forcedColours.css'
import './shell/print.css'
import './ui/safeArea.css'
import { mount, unmount } from 'svelte'
import { roomInPath } from '#shared/rooms/roomInPath'
import { workerBackend } from '#shared/workers/client'
import App from './App.svelte'
import { isSavingData, registerOfflineWorker } from './offline/registration.ts'
import { createBootstrap, fetchRoomHeight, NO_SERVER } from './session/bootstrap.ts'
import { declaredServer, wasServedToClass, wasServedWithRooms } from './session/declaredServer.ts'
import { showUncaughtErrors } from './shell/errorNotice.ts'
import { showServerWaits } from './shell/serverWaitNotice.ts'
import { createConsoleApi, type QuorumbleConsole } from './session/consoleApi.ts'
import { supportPrinting } from './shell/printing.ts'
import { pageKindOf } from './session/navigation/pageKind.ts'
import { repairHash } from './session/navigation/repairHash.ts'
import { takeNewAgentMark } from './session/navigation/newAgentLink.ts'
import { parseRoute } from './session/navigation/routes.ts'
import type { ClassPresence } from './session/environment.ts'
import { takeInvitation } from './session/offeredCode.svelte.ts'
import { openClass } from './session/openClass.svelte.ts'
import { openRtcWire } from './session/rtcWire.ts'
import { suspendsHiddenPages } from './session/node/hiddenPages.ts'
import { Session } from './session/session.svelte.ts'
import { browserStorage, originStorage, pageFolder } from './session/browserStorage.ts'
import { Settings } from './session/settings.svelte.ts'
import { noteResponse, thisRoom } from './session/thisRoom.svelte.ts'
import { rulesFromQuery, seedFromQuery } from './session/simulation/simState.svelte.ts'
import { ignoreRepeatedPresses } from './ui/repeatedPresses.ts'

declare global {
  interface Window {
    quorumble: QuorumbleConsole
  }
}

/** Whether the device is a phone or the user has asked to save data. */
function isSmallDevice(): boolean {
  return isSavingData() || matchMedia('(pointer: coarse) and (max-width: 719px)').matches
}

async function askForOwnClass(): Promise<string | null> {
  const { findOwnClass } = await import('./class/joining/findClass.ts')
  return findOwnClass()
}

async function askForClass(): Promise<ClassPresence> {
  const { classPresence } = await import('./class/joining/lookForClass.ts')
  return classPresence()
}

takeInvitation()
const pageKind = pageKindOf(location.hash)
const isApp = pageKind === 'app'
showUncaughtErrors({ hasLoadBanner: isApp })
addEventListener('hashchange', takeInvitation)
const mayBeNewAgent = takeNewAgentMark()
const storage = browserStorage()
const settings = new Settings(storage, location.search, browserStorage('sessionStorage'), originStorage())
const askServer = createBootstrap(declaredServer(), location.protocol === 'https:', noteResponse)
const session = new Session({
  backend: workerBackend,
  bootstrap: async keepWaiting => (settings.isInTestnet ? NO_SERVER : askServer(keepWaiting)),
  rtcWire: async () => openRtcWire(),
  page: {
    secureContext: isSecureContext,
    origin: location.origin,
    hasWebRtc: typeof RTCPeerConnection === 'function',
    debug: new URLSearchParams(location.search).get('debug')
  },
  requestPersistence:
    'storage' in navigator && 'persist' in navigator.storage ? () => navigator.storage.persist() : null,
  settings,
  programs: async () => new (await import('./session/node/agentPrograms.ts')).AgentPrograms(storage),
  isSmallDevice: isSmallDevice(),
  suspendsHiddenPages: suspendsHiddenPages(navigator),
  findClass: () => askForOwnClass().catch(() => null),
  classPresence: () => askForClass().catch(() => 'unknown'),
  roomHeight: () => fetchRoomHeight(declaredServer()),
  seed: seedFromQuery(location.search),
  rules: rulesFromQuery(location.search)
})
window.quorumble = createConsoleApi(session)
for (const id of ['unstarted', 'downloading', 'unloaded']) document.getElementById(id)?.remove()
showServerWaits()
supportPrinting()
ignoreRepeatedPresses(window)
const target = document.body
onhashchange = () => pageKindOf(location.hash) !== pageKind && location.reload()
// A static host cannot refuse frames with a header, so the page leaves them itself. The embedded
// view shows the lab and the lessons, and offers a new tab for everything else.
const isFramed = window.top !== window.self
// If the page was opened through a room link, the node starts only after the user confirms. The link
// may lead to a different network than last time. A student who follows a class may already have a
// tab at this address.
const { screen } = parseRoute(location.hash)
const resumesNode = settings.wasNode && screen !== 'room' && !location.hash.includes('returning-as=')
/** A whole class shares one Wi-Fi, so a student's page downloads only what it shows. */
const isStudentsPage = (wasServedToClass() || openClass.isAwaited) && screen === 'now' && isApp

/**
 * The longest wait for the first paint before the node or simulation starts anyway. A tab may never
 * get an animation frame.
 */
const FIRST_PAINT_TIMEOUT_MS = 3000
/** The longest time for which the page stays empty while it asks for the class, or loads the field for its code. */
const CLASS_TIMEOUT_MS = 3000

/** Follows the room for as long as this component is the page. */
function watchRoom(page: Record<string, unknown>): void {
  if (declaredServer().kind !== 'own') return
  void import('./rooms/followRoom.svelte.ts').then(({ followRoom }) => followRoom(session, () => void unmount(page)))
}

let hasStarted = false
function start(simulate: () => Promise<void>): void {
  if (hasStarted) return
  hasStarted = true
  // Storing the page involves asking the room about its class, which would wake the room.
  if (pageKind !== 'rooms') registerOfflineWorker()
  if (isApp) void (resumesNode ? session.tab.joinAgain(mayBeNewAgent) : simulate())
  void import('./shell/browserTranslation.ts').then(({ supportBrowserTranslation }) =>
    supportBrowserTranslation(document.body, () =>
      [...session.node.agents, ...session.sim.agents].map(({ name }) => name)
    )
  )
}

/**
 * Loads the workers after the first paint, which is complete two frames from now. Browsers restore
 * most tabs hidden, and a hidden tab gets no frames. A fallback timer resumes the node in such a tab.
 */
function startAfterPaint(simulate: () => Promise<void> = () => session.simulation.open()): void {
  requestAnimationFrame(() => requestAnimationFrame(() => start(simulate)))
  setTimeout(() => start(simulate), document.hidden ? 0 : FIRST_PAINT_TIMEOUT_MS)
}

async function openOnJoinForm(): Promise<void> {
  const arrival = import('./class/joining/classArrival.svelte.ts').then(
    async ({ lookForClass, simulateWhenShown }) => lookForClass().then(() => simulateWhenShown),
    () => null
  )
  await Promise.race([arrival, new Promise(resolve => setTimeout(resolve, CLASS_TIMEOUT_MS))])
  watchRoom(mount(App, { target, props: { session } }))
  startAfterPaint(async () => {
    const simulateWhenShown = await arrival
    // If its code did not load, the front page is shown.
    return simulateWhenShown === null ? session.simulation.open() : simulateWhenShown(session)
  })
}

/** A student who has typed the projector's address sees the field for the code first, and not the main room's form. */
async function openOnCodeField(): Promise<void> {
  thisRoom.info = { name: null, title: null, expiresAt: null, hasOtherRooms: true, visitorsMakeRooms: false }
  thisRoom.leadsToOthers = true
  const field = import('./rooms/OtherRooms.svelte').catch(() => null)
  const otherRoomsPart = await Promise.race([
    field,
    new Promise<null>(resolve => setTimeout(resolve, CLASS_TIMEOUT_MS, null))
  ])
  watchRoom(mount(App, { target, props: { session, otherRoomsPart } }))
  startAfterPaint()
}
// The rooms share the front page's offline copy.
const asksForCode = wasServedWithRooms() && roomInPath(pageFolder()).name === null && screen === 'now' && isApp

if (isFramed) location.replace(`embed.html${location.search}${location.hash}`)
else if (isStudentsPage && !resumesNode) void openOnJoinForm()
else if (asksForCode) void openOnCodeField()
else {
  if (pageKind === 'class')
    void import('./class/ClassPage.svelte').then(({ default: ClassPage }) =>
      watchRoom(mount(ClassPage, { target, props: { hash: repairHash(location.hash).path } }))
    )
  else if (pageKind === 'rooms')
    void import('./shell/RoomsPage.svelte').then(({ default: RoomsPage }) =>
      mount(RoomsPage, { target, props: { session } })
    )
  else watchRoom(mount(App, { target, props: { session } }))
  startAfterPaint()
}
