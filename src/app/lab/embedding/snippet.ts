/** Builds the address and the HTML that put a run or a lesson into another page. */
import type { Theme } from '#app/session/settings.svelte.js'

export const FRAME_SIZES = {
  page: { width: '100%', height: '700' },
  slide: { width: '960', height: '540' },
  largeSlide: { width: '1280', height: '720' }
}
export type FrameSize = keyof typeof FRAME_SIZES

/** @param page the URL of the main page */
export const embedUrl = (page: string, hash: string, theme: Theme): string =>
  new URL(`embed.html${theme === 'auto' ? '' : `?theme=${theme}`}${hash}`, page).href

const escapeAttribute = (value: string): string =>
  value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')

export function embedSnippet(url: string, title: string, size: FrameSize): string {
  const attributes = {
    src: url,
    title,
    ...FRAME_SIZES[size],
    style: 'border:0;max-width:100%',
    loading: 'lazy',
    allow: 'clipboard-write'
  }
  const written = Object.entries(attributes).map(([name, value]) => `${name}="${escapeAttribute(value)}"`)
  return `<iframe ${written.join(' ')}></iframe>`
}

const LOCAL_HOST = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/

/** Returns why viewers of an https course page could not load this address, or null. */
export function addressProblem(url: string): 'local' | 'insecure' | null {
  const { hostname, protocol } = new URL(url)
  if (LOCAL_HOST.test(hostname)) return 'local'
  return protocol === 'https:' ? null : 'insecure'
}
