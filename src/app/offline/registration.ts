/** Installs the service worker that keeps the lab and the lessons available offline. */
import { isClassRunningAt } from '#shared/classroom/runningClass'
import { trustedWorkerUrl } from '#shared/workers/trustedWorker'
import { pageServer } from '../rooms/pageAddress.ts'
import { wasServedToClass } from '../session/declaredServer.ts'
import { thisRoom } from '../session/thisRoom.svelte.ts'

/** The worker downloads the whole build, so it starts once the first screen has had the network. */
const REGISTRATION_DELAY_MS = 3000
/** How often a page asks whether its class has ended. The spread keeps the phones from all downloading at once. */
const CLASS_POLL_MS = { from: 60_000, spread: 120_000 }

export const isSavingData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true

async function register(): Promise<void> {
  try {
    // All rooms of a server share the worker of its front page, and so one stored copy.
    const url = trustedWorkerUrl(new URL('offline.worker.js', pageServer()))
    const registration = await navigator.serviceWorker.register(url, { updateViaCache: 'none' })
    if (registration.active === null) return
    registration.active.postMessage('store')
    // Browsers look for a new build after a navigation too, but at a time of their own choosing.
    await registration.update()
  } catch {
    // Plain http, blocked storage and sandboxed frames have no service workers. The page then needs
    // the network, like any other.
  }
}

const spreadPause = () =>
  new Promise(resolve => setTimeout(resolve, CLASS_POLL_MS.from + Math.random() * CLASS_POLL_MS.spread))

/** A whole class passes through the front page on the way to its room, so only a visitor who stays starts the download. */
async function registerOutsideClass(): Promise<void> {
  if (thisRoom.info?.name === null && thisRoom.info.hasOtherRooms) await spreadPause()
  await register()
}

/** The worker stores nothing during a class, so a tab that stays open starts it afterwards. */
async function registerAfterClass(): Promise<void> {
  do await spreadPause()
  while (await isClassRunningAt(document.baseURI).catch(() => true))
  await register()
}

export function registerOfflineWorker(): void {
  if (!import.meta.env.PROD || isSavingData() || !isSecureContext) return
  if (wasServedToClass()) void registerAfterClass()
  else setTimeout(() => void registerOutsideClass(), REGISTRATION_DELAY_MS)
}
