/** Prepares for printing what scripts have drawn, which print.css cannot change. */

/** The width that fits inside a card on both A4 and US Letter paper. */
const PAPER_WIDTH_PX = 640

/**
 * Switches to the light theme, because a canvas is repainted only when the theme attribute changes.
 * @returns a function that restores the theme
 */
function useLightTheme(): () => void {
  const { dataset } = document.documentElement
  const { theme } = dataset
  dataset.theme = 'light'
  return () => (theme === undefined ? delete dataset.theme : (dataset.theme = theme))
}

/**
 * A drawing with `data-measured` positions its parts from its size on the screen, and the browser
 * reports no resize while it prints. The drawing therefore keeps that size and is scaled as a whole.
 */
function recordDrawingSizes(): void {
  for (const { style, offsetWidth, offsetHeight } of document.querySelectorAll<HTMLElement>('[data-measured]')) {
    style.setProperty('--screen-width', `${offsetWidth}px`)
    style.setProperty('--screen-height', `${offsetHeight}px`)
    style.setProperty('--print-zoom', String(Math.min(1, PAPER_WIDTH_PX / offsetWidth)))
  }
}

export function supportPrinting(): void {
  let restoreTheme: (() => void) | null = null
  addEventListener('beforeprint', () => {
    recordDrawingSizes()
    restoreTheme ??= useLightTheme()
  })
  addEventListener('afterprint', () => {
    restoreTheme?.()
    restoreTheme = null
  })
}
