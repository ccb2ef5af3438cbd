/**
 * Exposes the current route as reactive state. Routes live in the URL hash, so back, forward and
 * bookmarks work on any static host.
 */
import { untrack } from 'svelte'
import { loadWork, saveWork } from '../drafts/tabWork.ts'
import { CurrentWork } from './currentWork.svelte.ts'
import type { Route } from './routes.ts'
import { parseRoute } from './routes.ts'
import { tabOf, type Tab } from './sections.ts'

/**
 * How long the scroll position is re-applied while a screen renders. Any longer would interfere
 * with a user who starts scrolling.
 */
const SCROLL_RESTORE_MS = 600

/** One entry in the browser's history. */
interface Visit {
  /** The vertical scroll position. */
  y: number
  /**
   * State that the screen restores when the user returns, such as a search query or page number.
   */
  readonly screenState: Record<string, unknown>
}

/** The last history entry under another tab. */
interface Origin {
  tab: Tab
  /** How many entries back it lies. */
  steps: number
}

/** What the router stores in `history.state`, which outlives a reload. */
interface EntryState {
  visit?: number
  origin?: Origin | null
}

export class Router {
  readonly work: CurrentWork
  route = $state.raw<Route>(parseRoute(globalThis.location.hash))
  origin = $state.raw<Origin | null>(null)
  readonly #returnListeners = new Set<() => void>()
  readonly #visits = new Map<number, Visit>()
  #visit: Visit = { y: 0, screenState: {} }
  /** The address of the current visit. `location.hash` changes before the router is told. */
  #hash = globalThis.location.hash

  constructor(work = new CurrentWork(loadWork('addresses'), fields => saveWork('addresses', fields))) {
    this.work = work
  }

  /** The screen state of the current history entry. */
  get screenState(): Record<string, unknown> {
    return this.#visit.screenState
  }

  /**
   * @param onNavigate called after each navigation, so that the caller can move the focus
   * @returns a function that stops the router
   */
  start(onNavigate: () => void): () => void {
    history.scrollRestoration = 'manual'
    const onHashChange = () => {
      this.#enterVisit(tabOf(this.route))
      this.route = parseRoute(location.hash)
      onNavigate()
      this.#restoreScroll(this.#visit, performance.now() + SCROLL_RESTORE_MS)
    }
    const onScroll = () => (this.#visit.y = scrollY)
    const onClick = (event: MouseEvent) => {
      const link = (event.target as Element).closest('a[href^="#"]:not([target])')
      const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey
      if (link === null || opensElsewhere || event.defaultPrevented) return
      if (this.returnToWork(link.getAttribute('href')!, location.hash)) event.preventDefault()
    }
    const requested = location.hash
    this.#enterVisit(null)
    if (location.hash !== requested) this.route = parseRoute(location.hash)
    addEventListener('click', onClick)
    addEventListener('hashchange', onHashChange)
    addEventListener('scroll', onScroll, { passive: true })
    return () => {
      removeEventListener('click', onClick)
      removeEventListener('hashchange', onHashChange)
      removeEventListener('scroll', onScroll)
    }
  }

  /**
   * Selects the record of the current history entry. An entry that was visited before already has
   * an id in `history.state`, and shows the run that it showed then. A new one continues its screen's work.
   */
  #enterVisit(previousTab: Tab | null): void {
    const state = (history.state ?? {}) as EntryState
    const { visit = Date.now() } = state
    const isNew = state.visit === undefined
    const hash = isNew ? this.work.resolve(location.hash) : this.work.latestMomentOf(location.hash)
    const origin = isNew ? this.#originOf(hash, previousTab) : (state.origin ?? null)
    history.replaceState({ visit, origin }, '', hash === location.hash ? undefined : hash)
    this.origin = origin
    this.#hash = location.hash
    this.work.open(this.#hash)
    this.#visit = this.#visits.get(visit) ?? { y: 0, screenState: {} }
    this.#visits.set(visit, this.#visit)
  }

  #originOf(hash: string, previousTab: Tab | null): Origin | null {
    if (previousTab === null) return null
    if (previousTab !== tabOf(parseRoute(hash))) return { tab: previousTab, steps: 1 }
    return this.origin && { tab: this.origin.tab, steps: this.origin.steps + 1 }
  }

  #restoreScroll(visit: Visit, deadline: number, y = visit.y): void {
    if (visit !== this.#visit) return
    scrollTo(0, y)
    // Retry every frame, because the previous screen is still shown and the new one starts out too
    // short to scroll.
    if (y > 0 && performance.now() < deadline) requestAnimationFrame(() => this.#restoreScroll(visit, deadline, y))
  }

  go(hash: string): void {
    if (!this.returnToWork(hash, location.hash)) location.hash = hash
  }

  /**
   * Calls `listener` when the user asks for the work that is already open, as by pressing the selected tab.
   * @returns a function that unsubscribes
   */
  onReturnToWork(listener: () => void): () => void {
    this.#returnListeners.add(listener)
    return () => this.#returnListeners.delete(listener)
  }

  /** @returns whether `hash` leads to the work at `shown`, which a navigation would only interrupt */
  protected returnToWork(hash: string, shown: string): boolean {
    if (!this.work.isShown(hash, shown)) return false
    for (const listener of this.#returnListeners) listener()
    return true
  }

  /** Changes the address of the current history entry. The route and the screen stay as they are. */
  replace(hash: string): void {
    if (location.hash !== this.#hash) return
    history.replaceState(history.state, '', hash)
    this.#hash = location.hash
    untrack(() => this.work.open(hash))
  }
}
