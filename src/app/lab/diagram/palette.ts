/**
 * Resolves the theme's colours through the browser's computed styles, because a canvas does not
 * support `light-dark()`.
 */
import { createSubscriber } from 'svelte/reactivity'

const TOKENS = [
  'ground',
  'card',
  'raised',
  'text',
  'muted',
  'edge',
  'line',
  'accent',
  'good',
  'bad',
  'warn',
  'ink'
] as const
export type Palette = Record<(typeof TOKENS)[number], string> & { isDark: boolean; font: string }

function readPalette(): Palette {
  const probe = document.createElement('i')
  // Forced colours would resolve every token to the system's text colour.
  probe.style.setProperty('forced-color-adjust', 'none')
  document.body.append(probe)
  const colours = TOKENS.map(token => {
    probe.style.color = `var(--${token})`
    return [token, getComputedStyle(probe).color]
  })
  probe.remove()
  const chosen = matchMedia('(forced-colors: active)').matches ? undefined : document.documentElement.dataset.theme
  const isDark = chosen === undefined ? matchMedia('(prefers-color-scheme: dark)').matches : chosen === 'dark'
  return {
    ...(Object.fromEntries(colours) as Record<(typeof TOKENS)[number], string>),
    isDark,
    font: getComputedStyle(document.body).fontFamily
  }
}

let palette: Palette | null = null

const followTheme = createSubscriber(update => {
  const changed = (): void => {
    palette = null
    update()
  }
  const query = matchMedia('(prefers-color-scheme: dark)')
  const observer = new MutationObserver(changed)
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] })
  query.addEventListener('change', changed)
  void document.fonts.ready.then(changed)
  return () => {
    palette = null
    observer.disconnect()
    query.removeEventListener('change', changed)
  }
})

/** An effect that calls this runs again when the theme changes, and when the font has loaded. */
export function currentPalette(): Palette {
  followTheme()
  return (palette ??= readPalette())
}
