/**
 * The entry point of embed.html, which shows the lab and the lessons in a frame of another page. It
 * starts no node and stores no settings.
 */
import '../shell/font.css'
import '../shell/tokens.css'
import '../shell/base.css'
import '../shell/blockFrame.css'
import '../shell/forcedColours.css'
import '../shell/print.css'
import './embed.css'
import { mount } from 'svelte'
import { workerBackend } from '#shared/workers/client'
import { registerOfflineWorker } from '../offline/registration.ts'
import { NO_SERVER } from '../session/bootstrap.ts'
import { Session } from '../session/session.svelte.ts'
import { Settings } from '../session/settings.svelte.ts'
import { seedFromQuery } from '../session/simulation/simState.svelte.ts'
import { showUncaughtErrors } from '../shell/errorNotice.ts'
import { supportPrinting } from '../shell/printing.ts'
import { showServerWaits } from '../shell/serverWaitNotice.ts'
import { ignoreRepeatedPresses } from '../ui/repeatedPresses.ts'
import EmbedApp from './EmbedApp.svelte'

const refuseNode = (): never => {
  throw new Error('The embedded view does not run a node.')
}

showUncaughtErrors({ hasLoadBanner: true })
const session = new Session({
  backend: { ...workerBackend, openNode: refuseNode },
  bootstrap: async () => NO_SERVER,
  rtcWire: async () => null,
  page: { secureContext: isSecureContext, origin: location.origin, hasWebRtc: false, debug: null },
  requestPersistence: null,
  settings: new Settings(null, ''),
  programs: refuseNode,
  isSmallDevice: false,
  suspendsHiddenPages: false,
  findClass: async () => null,
  classPresence: async () => 'none',
  roomHeight: async () => 0,
  seed: seedFromQuery(''),
  rules: null
})

const theme = new URLSearchParams(location.search).get('theme')
if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme
document.getElementById('unstarted')?.remove()
showServerWaits()
supportPrinting()
ignoreRepeatedPresses(window)
mount(EmbedApp, { target: document.body, props: { session } })
registerOfflineWorker()
