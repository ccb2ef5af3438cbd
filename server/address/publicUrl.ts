/** Validates `--public-url`, and formats a page's URL for people who will type it. */
import { domainToUnicode } from 'node:url'
import { StartError } from '../startError.ts'
import { listensEverywhere } from './hostAddresses.ts'

/** The maximum length of a page's URL. A longer one makes a QR code too dense for a projector. */
const MAX_URL_LENGTH = 300

/**
 * @returns the URL in ASCII, with a trailing slash, or undefined if none was given
 * @throws StartError if students could not open it
 */
export function readPublicUrl(text: string | undefined): string | undefined {
  if (!text) return undefined
  const url = parsePageUrl(text.trim())
  if (typeof url !== 'string') return url.href
  // The value is not repeated, because it may contain a password or the teacher's secret.
  throw new StartError(
    `--public-url ${url}. Give the address that students open, for example --public-url https://school.example/class/.`
  )
}

/** @returns the base URL of a page, or what is wrong with the text */
export function parsePageUrl(text: string): URL | string {
  if (!/^https?:\/\//i.test(text)) return 'does not start with http:// or https://'
  if (/[\s\p{Cc}]/u.test(text)) return 'contains a space or a control character'
  if (/^[^[]*\[[^\]]*%|\/\/\[fe[89ab][\da-f]:/i.test(text))
    return 'is a link-local IPv6 address, which browsers cannot open'
  if (!URL.canParse(text)) return 'has an invalid host or port (an IPv6 address needs square brackets)'
  const url = new URL(text)
  if (url.username !== '' || url.password !== '') return 'contains a user name or password, which everyone would see'
  if (/[?#]/.test(text)) return 'has a part after ? or #'
  if (listensEverywhere(url.hostname)) return `names ${url.hostname}, which only a server can listen on`
  if (url.port === '0' || !/^([\w.-]+|\[.+\])$/.test(url.hostname)) return 'has an invalid host or port'
  url.pathname = url.pathname.replace(/\/(index\.html)?$|$/, '/')
  return url.href.length > MAX_URL_LENGTH ? `is longer than ${MAX_URL_LENGTH} characters` : url
}

/**
 * Leaves out only what a browser adds by itself. A path keeps its trailing slash, because not every
 * proxy redirects to it.
 */
export function typedAddress(pageUrl: string): string {
  const { hostname, pathname, port, protocol } = new URL(pageUrl)
  const host = `${domainToUnicode(hostname) || hostname}${port === '' ? '' : `:${port}`}`
  return `${protocol === 'https:' ? 'https://' : ''}${host}${pathname === '/' ? '' : readablePath(pathname)}`
}

function readablePath(path: string): string {
  try {
    const decoded = decodeURI(path)
    return /^[\p{L}\p{M}\p{N}/._~-]+$/u.test(decoded) ? decoded : path
  } catch {
    return path
  }
}
