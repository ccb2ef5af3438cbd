/**
 * Notices a worker that has ended or hangs, for which browsers fire no event.
 *
 * The owner pings the worker, and counts the unanswered checks instead of the elapsed time, so a
 * frozen page or a sleeping device adds nothing. A ping cannot tell a busy worker from one that has
 * ended. A Web Lock can, because the browser releases it with the worker, but plain `http` has none.
 */

/** The interval between checks. */
export const CHECK_INTERVAL_MS = 2000
/** How long a worker may be silent if nothing else shows that it is alive. */
export const NODE_PATIENCE_MS = 40_000
/** The same for a worker that holds its lock, or whose calls compute for a long time. */
export const BUSY_PATIENCE_MS = 120_000
/** The same once its lock is free. WebKit may release the locks of a suspended page whose workers live on. */
const UNLOCKED_PATIENCE_MS = 6000

type Probe = { type: 'ping'; lock: string | null } | { type: 'pong'; isLocked: boolean }

interface Endpoint {
  postMessage(message: unknown): void
  addEventListener(type: 'message', listener: (event: Event) => void): void
}

interface Globals {
  document?: { hidden: boolean }
  navigator?: { locks?: { request(name: string, whileHeld: () => unknown): Promise<unknown> } }
}

export interface WatchOptions {
  patienceMs: number
  /** A lock keeps a page out of the back/forward cache, so only a node, which holds one anyway, uses it. */
  usesLock: boolean
  /** Called with true when the worker has been silent for too long, and with false if it answers again. */
  onSilence(isSilent: boolean): void
  /** Called once if the worker has certainly ended. The watch has then stopped. */
  onEnded(): void
}

/** Hides the watch's messages from the listeners that are added later. */
function onProbe<Type extends Probe['type']>(
  endpoint: Endpoint,
  type: Type,
  handle: (probe: Extract<Probe, { type: Type }>) => void
): void {
  endpoint.addEventListener('message', event => {
    const { data } = event as Event & { data: Probe | null }
    if (data?.type !== type) return
    event.stopImmediatePropagation()
    handle(data as Extract<Probe, { type: Type }>)
  })
}

/** The worker's half. Call it before adding any other listener. */
export function answerPings(scope: Endpoint): void {
  const answer = (isLocked: boolean): void => scope.postMessage({ type: 'pong', isLocked } satisfies Probe)
  onProbe(scope, 'ping', ({ lock }) => {
    const locks = (globalThis as Globals).navigator?.locks
    if (lock === null || locks === undefined) return answer(false)
    const holdForEver = (): Promise<never> => new Promise(() => answer(true))
    locks.request(lock, holdForEver).catch(() => answer(false))
  })
}

/**
 * The owner's half. Call it before adding any other listener. Silence counts only after the first
 * answer, because the worker's code may take long to arrive.
 * @returns a function that stops the watch
 */
export function watchWorker(worker: Endpoint, options: WatchOptions): () => void {
  const globals = globalThis as Globals
  const lockName = `quorumble-worker-${crypto.getRandomValues(new Uint32Array(2)).join('-')}`
  let lock: 'none' | 'held' | 'released' = 'none'
  let hasAnswered = false
  let isWaiting = false
  let isSilent = false
  let silentMs = 0

  function ping(asksForLock: boolean): void {
    isWaiting = true
    worker.postMessage({ type: 'ping', lock: asksForLock ? lockName : null } satisfies Probe)
  }

  function noteRelease(): void {
    lock = 'released'
    silentMs = 0
  }

  onProbe(worker, 'pong', ({ isLocked }) => {
    if (isSilent) options.onSilence(false)
    hasAnswered = true
    isWaiting = isSilent = false
    silentMs = 0
    if (lock === 'released') lock = 'none'
    if (!isLocked) return
    lock = 'held'
    globals.navigator!.locks!.request(lockName, noteRelease).catch(() => (lock = 'none'))
  })

  function check(): void {
    if (!isWaiting) return ping(false)
    // A browser may slow or pause the workers of a hidden page.
    const mayBePaused = globals.document?.hidden === true && lock !== 'released'
    if (!hasAnswered || mayBePaused) return
    silentMs += CHECK_INTERVAL_MS
    if (lock === 'released' && silentMs >= UNLOCKED_PATIENCE_MS) {
      stop()
      return options.onEnded()
    }
    if (isSilent || silentMs < (lock === 'held' ? BUSY_PATIENCE_MS : options.patienceMs)) return
    isSilent = true
    options.onSilence(true)
  }

  const timer = setInterval(check, CHECK_INTERVAL_MS)
  const stop = (): void => clearInterval(timer)
  ping(options.usesLock)
  return stop
}
