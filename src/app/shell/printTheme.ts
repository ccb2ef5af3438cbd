/**
 * Switches to the light theme while the page is printed. print.css does that for elements, but a
 * canvas is repainted only when the theme attribute changes.
 */
export function useLightThemeInPrint(): void {
  const { dataset } = document.documentElement
  let restore: (() => void) | null = null
  addEventListener('beforeprint', () => {
    const { theme } = dataset
    restore ??= () => (theme === undefined ? delete dataset.theme : (dataset.theme = theme))
    dataset.theme = 'light'
  })
  addEventListener('afterprint', () => {
    restore?.()
    restore = null
  })
}
