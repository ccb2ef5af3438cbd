import type { Attachment } from 'svelte/attachments'

/**
 * Keeps an element from shrinking when its content changes by itself, so that the controls below it stay in place.
 * It starts again when its width changes, and when state changes that `phase` reads.
 */
export function holdHeight(phase?: () => unknown): Attachment<HTMLElement> {
  return element => {
    phase?.()
    let width = element.offsetWidth
    const hold = () => (element.style.minHeight = `${element.getBoundingClientRect().height}px`)
    const observer = new ResizeObserver(() => element.offsetWidth === width && hold())
    const onresize = () => {
      if (element.offsetWidth === width) return
      width = element.offsetWidth
      element.style.minHeight = ''
      hold()
    }
    observer.observe(element)
    addEventListener('resize', onresize)
    return () => {
      observer.disconnect()
      removeEventListener('resize', onresize)
      element.style.minHeight = ''
    }
  }
}
