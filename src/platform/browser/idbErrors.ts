/** Translates the browser's storage exceptions into `StoreError`s. */
import { StoreError } from '#node/ports'

interface Translation {
  code: StoreError['code']
  message: string
}

const DENIED: Translation = {
  code: 'denied',
  message: 'The browser does not let this site store data. Allow site data for this address, then reload.'
}
const DAMAGED: Translation = {
  code: 'damaged',
  message: 'Part of the database is missing or cannot be read. If a reload does not help, clear this site’s data.'
}

const TRANSLATIONS: Record<string, Translation | undefined> = {
  QuotaExceededError: {
    code: 'full',
    message: 'The storage space that the browser gives this site is used up. Free some space on this device.'
  },
  NotAllowedError: DENIED,
  SecurityError: DENIED,
  VersionError: {
    code: 'unavailable',
    message: 'A newer version of this page wrote the database. Reload the page to get that version.'
  },
  InvalidStateError: { code: 'closed', message: 'The browser or another tab closed the database. Reload the page.' },
  AbortError: { code: 'closed', message: 'The browser aborted a database operation, so its changes were not saved.' },
  DataError: DAMAGED,
  NotReadableError: DAMAGED,
  NotFoundError: DAMAGED,
  ConstraintError: DAMAGED
}

/** Chromium reports blocked site data as an UnknownError that only its text identifies. */
const DENIED_IN_CHROMIUM = /denied permission/i

/** The name of a DOMException or Error; empty for any other value. */
export function errorName(error: unknown): string {
  const name = (error as { name?: unknown } | null)?.name
  return typeof name === 'string' ? name : ''
}

/** An unknown exception becomes 'unavailable' and keeps the browser's text. */
export function toStoreError(error: unknown): StoreError {
  if (error instanceof StoreError) return error
  const text = error instanceof Error ? error.message : String(error)
  const known = TRANSLATIONS[errorName(error)] ?? (DENIED_IN_CHROMIUM.test(text) ? DENIED : undefined)
  if (known) return new StoreError(known.code, known.message)
  return new StoreError(
    'unavailable',
    `The browser’s storage failed (${text}). Reload the page or restart the browser.`
  )
}

/**
 * Whether the error means that the browser blocks storage for this site, as opposed to a temporary
 * failure.
 */
export const isDenied = (error: unknown): boolean => toStoreError(error).code === 'denied'
