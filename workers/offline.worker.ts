/** The service worker that keeps the lab and the lessons available offline. */
import { isClassRunningAt } from '#shared/classroom/runningClass'
import { OfflineCopy, type Build } from '#platform/offline/offlineCopy'
import type { ServiceWorkerScope } from '#platform/offline/serviceWorkerScope'

/** The build's description, which is prepended by scripts/build/offlineWorker.ts. */
declare const __BUILD__: Build

const worker = self as unknown as ServiceWorkerScope
const copy = new OfflineCopy(__BUILD__, {
  scope: worker.registration.scope,
  scriptUrl: location.href,
  caches,
  fetch: (request, init) => fetch(request, init),
  unregister: () => worker.registration.unregister(),
  isClassRunning: () => isClassRunningAt(worker.registration.scope)
})

/**
 * A new build's worker takes over once the old one's tabs have closed. Those tabs keep their offline
 * files until then, and a reload gets the new build from the network regardless.
 */
async function install(): Promise<void> {
  // The browser looks for a new build by itself, even if the page no longer registers the worker.
  if (worker.navigator.connection?.saveData === true) throw new Error('The user has asked to save data.')
  await copy.install()
}

worker.addEventListener('install', event => event.waitUntil(install()))
worker.addEventListener('activate', event =>
  event.waitUntil(copy.deleteOtherBuilds().then(() => worker.clients.claim()))
)
// Each page sends one message, which brings the stored copy up to date and restores deleted files.
// If that fails, the next page tries again.
worker.addEventListener('message', event => event.waitUntil(copy.store().catch(() => undefined)))
worker.addEventListener('fetch', event => {
  const response = copy.respond(event.request)
  if (response !== null) event.respondWith(response)
  if (event.request.mode === 'navigate') event.waitUntil(copy.removeIfReplaced())
})
