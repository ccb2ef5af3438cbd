/** Pure functions that format numbers, times and hashes for display, in English. */

/** Shortens a hash to a prefix such as `03af91c2…`, which is enough to compare by eye. */
export const shortHash = (hash: string, digits = 8) => (hash.length > digits ? `${hash.slice(0, digits)}…` : hash)

/** Formats a rounded duration, such as `0.4 s`, `7 s`, `3 min` or `2 h`. */
export function duration(ms: number): string {
  if (ms < 1000) return seconds(Math.max(0, ms), 1)
  if (ms < 90_000) return `${Math.round(ms / 1000)} s`
  if (ms < 5_400_000) return `${Math.round(ms / 60_000)} min`
  return `${Math.round(ms / 3_600_000)} h`
}

/**
 * Formats a configured interval, such as `1.5 s`, `10 s`, `2 min` or `24 h`. Short intervals are
 * not rounded, because 1.5 s must not appear as 2 s.
 */
export const interval = (ms: number): string => (ms < 90_000 ? `${ms / 1000} s` : duration(ms))

/**
 * Formats a countdown, such as `0:07` or `1:02:07`. It rounds up to whole seconds and never goes
 * below zero.
 */
export function countdown(ms: number): string {
  const totalSeconds = Math.ceil(Math.max(0, ms) / 1000)
  const pad = (n: number) => String(n).padStart(2, '0')
  const h = Math.floor(totalSeconds / 3600)
  const m = Math.floor(totalSeconds / 60) % 60
  const s = totalSeconds % 60
  return h > 0 ? `${h}:${pad(m)}:${pad(s)}` : `${m}:${pad(s)}`
}

export { byteSize } from '#core/text/quantities'

/** Formats the time of day with seconds in the user's time zone, for feeds and logs. */
export function clockTime(ms: number): string {
  return new Date(ms).toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' })
}

/** Formats a moment in the user's time zone, such as `3 Mar, 14:05`, for lists that span days. */
export const dateAndTime = (ms: number): string =>
  new Date(ms).toLocaleString('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' })

/**
 * Formats parts per thousand as a percentage, such as `7 %` or `0.4 %`, with a non-breaking space.
 */
export function percent(permille: number): string {
  return `${permille > 0 && permille < 10 ? (permille / 10).toFixed(1) : Math.round(permille / 10)}\u00A0%`
}

/** Formats a measured time, such as `1.25 s`. */
export const seconds = (ms: number, decimals = 2): string => `${(ms / 1000).toFixed(decimals)} s`

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)
