interface ExtendableEvent {
  waitUntil(work: Promise<unknown>): void
}
interface FetchEvent extends ExtendableEvent {
  request: Request
  respondWith(response: Promise<Response>): void
}
/** The parts of a service worker's global scope used here. TypeScript's DOM library lacks them. */
export interface ServiceWorkerScope {
  registration: ServiceWorkerRegistration
  navigator: { connection?: { saveData?: boolean } }
  clients: { claim(): Promise<void> }
  addEventListener(type: 'install' | 'activate' | 'message', listener: (event: ExtendableEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void
}
