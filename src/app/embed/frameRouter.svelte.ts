/**
 * Navigation inside the embedded view. A frame shares the browser's history with its host page, so
 * changing the URL would make the Back button step through the frame instead of the slides. This
 * router keeps the route and a history of its own in memory.
 */
import { untrack } from 'svelte'
import { CurrentWork } from '../session/navigation/currentWork.svelte.ts'
import { Router } from '../session/navigation/router.svelte.ts'
import { parseRoute } from '../session/navigation/routes.ts'

/** How many screens the view's Back button remembers. The oldest is dropped first. */
const MAX_EARLIER_SCREENS = 50
const DEFAULT_HASH = '#/lab'

export class FrameRouter extends Router {
  hash = $state('')
  #earlier = $state.raw<readonly string[]>([])

  constructor() {
    // The frames of one page share their storage, so each keeps its work in memory.
    super(new CurrentWork())
    this.followUrl()
  }

  get canGoBack(): boolean {
    return this.#earlier.length > 0
  }

  /** Starts again from the frame's URL, which only the host page changes. */
  followUrl(): void {
    this.#earlier = []
    this.#show(location.hash || DEFAULT_HASH)
  }

  override go(hash: string): void {
    if (this.returnToWork(hash, this.hash) || hash === this.hash) return
    this.#earlier = [...this.#earlier, this.hash].slice(-MAX_EARLIER_SCREENS)
    this.#show(this.work.resolve(hash))
  }

  override replace(hash: string): void {
    this.hash = hash
    untrack(() => this.work.open(hash))
  }

  back(): void {
    this.#show(this.#earlier.at(-1) ?? this.hash)
    this.#earlier = this.#earlier.slice(0, -1)
  }

  #show(hash: string): void {
    this.hash = hash
    this.work.open(hash)
    // The course is the only page of Learn that the embedded view shows, and the lab draws it there.
    this.route = parseRoute(hash === '#/learn' ? '#/lab/lessons' : hash)
  }
}
