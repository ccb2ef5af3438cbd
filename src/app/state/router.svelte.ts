/**
 * Exposes the current route as reactive state. Routes live in the URL hash, so back, forward and
 * bookmarks work on any static host.
 */
import type { Route } from '../routes'
import { parseRoute } from '../routes'

/**
 * How long the scroll position is re-applied while a screen renders. Any longer would interfere
 * with a user who starts scrolling.
 */
const RETURN_MS = 600

/** One entry in the browser's history. */
interface Visit {
  /** The vertical scroll position. */
  y: number
  /**
   * State that the screen restores when the user returns, such as a search query or page number.
   */
  readonly kept: Record<string, unknown>
}

export class Router {
  route = $state.raw<Route>(parseRoute(globalThis.location.hash))
  readonly #visits = new Map<number, Visit>()
  #visit: Visit = { y: 0, kept: {} }

  /** The screen state of the current history entry. */
  get kept(): Record<string, unknown> {
    return this.#visit.kept
  }

  /**
   * @param onNavigate called after each navigation, so that the caller can move the focus
   * @returns a function that stops the router
   */
  start(onMove: () => void): () => void {
    history.scrollRestoration = 'manual'
    const changed = () => {
      this.#arrive()
      this.route = parseRoute(location.hash)
      onMove()
      this.#scrollBack(this.#visit, performance.now() + RETURN_MS)
    }
    const scrolled = () => (this.#visit.y = scrollY)
    this.#arrive()
    addEventListener('hashchange', changed)
    addEventListener('scroll', scrolled, { passive: true })
    return () => {
      removeEventListener('hashchange', changed)
      removeEventListener('scroll', scrolled)
    }
  }

  /**
   * Selects the record of the current history entry. An entry that was visited before already has
   * an id in `history.state`.
   */
  #arrive(): void {
    const { visit = Date.now() } = (history.state ?? {}) as { visit?: number }
    history.replaceState({ visit }, '')
    this.#visit = this.#visits.get(visit) ?? { y: 0, kept: {} }
    this.#visits.set(visit, this.#visit)
  }

  #scrollBack(visit: Visit, until: number, y = visit.y): void {
    if (visit !== this.#visit) return
    scrollTo(0, y)
    // Retry every frame, because the previous screen is still shown and the new one starts out too
    // short to scroll.
    if (y > 0 && performance.now() < until) requestAnimationFrame(() => this.#scrollBack(visit, until, y))
  }

  go(hash: string): void {
    location.hash = hash
  }
}
