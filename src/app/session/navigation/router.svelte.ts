/**
 * Exposes the current route as reactive state. Routes live in the URL hash, so back, forward and
 * bookmarks work on any static host.
 */
import type { Route } from './routes'
import { parseRoute } from './routes'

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

export class Router {
  route = $state.raw<Route>(parseRoute(globalThis.location.hash))
  readonly #visits = new Map<number, Visit>()
  #visit: Visit = { y: 0, screenState: {} }
  /** The address of the current visit. `location.hash` changes before the router is told. */
  #hash = globalThis.location.hash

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
      this.#enterVisit()
      this.route = parseRoute(location.hash)
      onNavigate()
      this.#restoreScroll(this.#visit, performance.now() + SCROLL_RESTORE_MS)
    }
    const onScroll = () => (this.#visit.y = scrollY)
    this.#enterVisit()
    addEventListener('hashchange', onHashChange)
    addEventListener('scroll', onScroll, { passive: true })
    return () => {
      removeEventListener('hashchange', onHashChange)
      removeEventListener('scroll', onScroll)
    }
  }

  /**
   * Selects the record of the current history entry. An entry that was visited before already has
   * an id in `history.state`.
   */
  #enterVisit(): void {
    const { visit = Date.now() } = (history.state ?? {}) as { visit?: number }
    history.replaceState({ visit }, '')
    this.#hash = location.hash
    this.#visit = this.#visits.get(visit) ?? { y: 0, screenState: {} }
    this.#visits.set(visit, this.#visit)
  }

  #restoreScroll(visit: Visit, deadline: number, y = visit.y): void {
    if (visit !== this.#visit) return
    scrollTo(0, y)
    // Retry every frame, because the previous screen is still shown and the new one starts out too
    // short to scroll.
    if (y > 0 && performance.now() < deadline) requestAnimationFrame(() => this.#restoreScroll(visit, deadline, y))
  }

  go(hash: string): void {
    location.hash = hash
  }

  /** Changes the address of the current history entry. The route and the screen stay as they are. */
  replace(hash: string): void {
    if (location.hash !== this.#hash) return
    history.replaceState(history.state, '', hash)
    this.#hash = location.hash
  }
}
