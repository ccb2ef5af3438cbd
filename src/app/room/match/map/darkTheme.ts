/** Tells a canvas the page's theme, because it cannot use the design tokens. */
import { createSubscriber, MediaQuery } from 'svelte/reactivity'

const prefersDark = new MediaQuery('prefers-color-scheme: dark')
const watchChoice = createSubscriber(update => {
  const observer = new MutationObserver(update)
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] })
  return () => observer.disconnect()
})

/** Reactive. */
export function isDarkTheme(): boolean {
  watchChoice()
  const { theme } = document.documentElement.dataset
  return theme === 'dark' || (theme !== 'light' && prefersDark.current)
}
