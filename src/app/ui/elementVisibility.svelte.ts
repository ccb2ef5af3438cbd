/**
 * Tracks whether an element is visible, meaning that the tab is in the foreground and the element
 * is in the viewport. Animations check this first, because browsers keep running timers and
 * painting for off-screen elements.
 */
export class ElementVisibility {
  isVisible = $state(!document.hidden)
  #isInViewport = true

  /**
   * A Svelte attachment for the element to observe.
   * @returns a function that stops observing
   */
  readonly watch = (element: Element): (() => void) => {
    const update = () => (this.isVisible = this.#isInViewport && !document.hidden)
    const observer = new IntersectionObserver(entries => {
      this.#isInViewport = entries.at(-1)!.isIntersecting
      update()
    })
    observer.observe(element)
    document.addEventListener('visibilitychange', update)
    return () => {
      observer.disconnect()
      document.removeEventListener('visibilitychange', update)
    }
  }
}
