/**
 * Shows the node's name and avatar as the tab's title and favicon, so that the tabs of a local
 * testnet are easy to distinguish.
 */
import type { Status } from '#shared/views/status'
import { commonText } from '../i18n/index.ts'
import type { Avatar } from '../session/avatars/avatars.ts'
import { thisRoom } from '../session/thisRoom.svelte.ts'
import { isolate } from '#core/text/direction'

/** @param status the running node's status, or null if this tab is not a node */
export function updateTitleAndFavicon(document: Document, status: Status | null, avatar: Avatar): void {
  // The title omits the height, because hidden tabs get no updates and every title change repaints
  // the browser window.
  const names = [status?.name, thisRoom.info?.title].flatMap(name => (name ? [isolate(name)] : []))
  const title =
    names.length > 0 ? [...names, commonText.title].join(' · ') : `${commonText.title}: ${commonText.tagline}`
  // Assigning even an unchanged title makes the browser notify its window.
  if (document.title !== title) document.title = title
  const icon = document.querySelector<HTMLLinkElement>('link[rel="icon"]')
  const href = status ? faviconUrl(avatar) : './favicon.svg'
  if (icon && icon.getAttribute('href') !== href) icon.setAttribute('href', href)
}

function faviconUrl({ outline, fill }: Avatar): string {
  const style = `path{fill:${fill};stroke:#16181f;stroke-width:1.3;stroke-linejoin:round}@media(prefers-color-scheme:dark){path{stroke:${fill}}}`
  return `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><style>${style}</style><path d="${outline.path}"/></svg>`)}`
}
