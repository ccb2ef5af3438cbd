/** Installs the service worker that keeps the lab and the lessons available offline. */
import { trustedWorkerUrl } from '#bridge/workers/trustedWorker'

/** The worker downloads the whole build, so it starts once the first screen has had the network. */
const REGISTRATION_DELAY_MS = 3000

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

export function registerOfflineWorker(): void {
  if (import.meta.env.PROD && !isSavingData()) setTimeout(() => void register(), REGISTRATION_DELAY_MS)
}
