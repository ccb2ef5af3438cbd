/** Title and icon of the tab show name and mark, so that ten tabs of a local testnet can be told apart. */
import type { Status } from '../bridge/views'
import { t } from './i18n'
import type { Mark } from './marks/marks'

/** @param status of the live node; null: this tab only watches */
export function tabMark(document: Document, status: Status | null, mark: Mark): void {
  // No height: a hidden tab is told none, and for each new title a browser paints its whole window.
  const title = status ? `${status.name} · ${t.title}` : `${t.title}: ${t.tagline}`
  // Setting it to what it is still makes the browser tell its window.
  if (document.title !== title) document.title = title
  const icon = document.querySelector<HTMLLinkElement>('link[rel="icon"]')
  const href = status ? iconOf(mark) : './favicon.svg'
  if (icon && icon.getAttribute('href') !== href) icon.setAttribute('href', href)
}

function iconOf({ outline, fill }: Mark): string {
  const style = `path{fill:${fill};stroke:#16181f;stroke-width:1.3;stroke-linejoin:round}@media(prefers-color-scheme:dark){path{stroke:${fill}}}`
  return `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><style>${style}</style><path d="${outline.path}"/></svg>`)}`
}
