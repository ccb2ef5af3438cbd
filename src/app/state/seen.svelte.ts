/**
 * Tracks whether an element is visible, meaning that the tab is in the foreground and the element
 * is in the viewport. Animations check this first, because browsers keep running timers and
 * painting for off-screen elements.
 */
export class Seen {
  now = $state(!document.hidden)
  #within = true

  /**
   * A Svelte attachment for the element to observe.
   * @returns a function that stops observing
   */
  readonly watch = (element: Element): (() => void) => {
    const look = () => (this.now = this.#within && !document.hidden)
    const observer = new IntersectionObserver(entries => {
      this.#within = entries.at(-1)!.isIntersecting
      look()
    })
    observer.observe(element)
    document.addEventListener('visibilitychange', look)
    return () => {
      observer.disconnect()
      document.removeEventListener('visibilitychange', look)
    }
  }
}
