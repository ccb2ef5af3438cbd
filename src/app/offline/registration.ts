/** Installs the service worker that keeps the lab and the lessons available offline. */
import { isClassRunningAt } from '#shared/classroom/runningClass'
import { trustedWorkerUrl } from '#shared/workers/trustedWorker'
import { wasServedToClass } from '../session/declaredServer.ts'

/** The worker downloads the whole build, so it starts once the first screen has had the network. */
const REGISTRATION_DELAY_MS = 3000
/** How often a page asks whether its class has ended. The spread keeps the phones from all downloading at once. */
const CLASS_POLL_MS = { from: 60_000, spread: 120_000 }

export const isSavingData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true

async function register(): Promise<void> {
  try {
    const url = trustedWorkerUrl(new URL('offline.worker.js', location.href))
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

/** The worker stores nothing during a class, so a tab that stays open starts it afterwards. */
async function registerAfterClass(): Promise<void> {
  do await new Promise(resolve => setTimeout(resolve, CLASS_POLL_MS.from + Math.random() * CLASS_POLL_MS.spread))
  while (await isClassRunningAt(document.baseURI).catch(() => true))
  await register()
}

export function registerOfflineWorker(): void {
  if (!import.meta.env.PROD || isSavingData() || !isSecureContext) return
  if (wasServedToClass()) void registerAfterClass()
  else setTimeout(() => void register(), REGISTRATION_DELAY_MS)
}
