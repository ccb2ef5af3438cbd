/**
 * A decision has a *text* of at most 60 characters, which people read. Unless it is null or a string
 * that fits, it also has an *exact* form, by which it is compared. An assignment's checks get a copy of the value.
 */
import { head } from '#shared/workbench/workbenchText'

/** The most characters of a decided value that a report shows. */
const TEXT_LENGTH = 60
/** Only a hash is kept of what follows these characters of an exact form, which bounds a run's memory. */
const KEPT_LENGTH = 2000
const FNV_PRIME = 0x01000193

export interface Decided {
  value: string | null
  exact?: string
}

/** The part of the guest that records a decision. It uses the variables of guest.ts. */
export const GUEST_DECISIONS = `
  // The values that the latest handler decided, by their exact forms.
  const copies = new Map()

  function decide(instance, slot, value) {
    const isString = typeof value === 'string'
    if (value === null || (isString && value.length <= ${TEXT_LENGTH})) {
      act('"decide",' + slot + ',' + stringify(value))
      if (checks !== undefined) instance.texts[slot] = value
      instance.decisions[slot] = value
      return
    }
    let json
    try { if (isString || typeof value === 'object') json = stringify(value) } catch {}
    const text = isString ? cut(value, ${TEXT_LENGTH}) : brief(value)
    const exact = json ?? show(value, -1) + (typeof value === 'bigint' ? 'n' : '')
    // A copy holds none of the protocol's code, and cannot change later.
    const copy = json !== undefined ? parse(json) : ['function', 'symbol'].includes(typeof value) ? text : clone(value, new Map())
    act('"decide",' + slot + ',' + stringify(text) + ',' + stringify(exact))
    if (checks !== undefined) copies.set(exact, copy)
    instance.decisions[slot] = copy
    instance.texts[slot] = isString ? value : text
    if (!isString) reading ??= 'unknown'
  }`

/** A replacer for `JSON.stringify`. */
function withSortedKeys(_key: string, item: unknown): unknown {
  if (typeof item !== 'object' || item === null || Array.isArray(item)) return item
  return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** Returns a short form that is equal for equal values, whatever the order of their keys. */
export function normalised(exact: string): string {
  let text = exact
  try {
    if (exact.includes('{')) text = JSON.stringify(JSON.parse(exact), withSortedKeys)
  } catch {
    // A value with sets or maps is not JSON.
  }
  if (text.length <= KEPT_LENGTH) return text
  let hash = 0
  for (let i = KEPT_LENGTH; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), FNV_PRIME) >>> 0
  return `${text.slice(0, KEPT_LENGTH)}… (checksum ${hash})`
}

/** Only a string gets quotation marks, so that a reader can tell “1” from 1. */
export function quote({ value, exact }: Decided): string {
  if (value === null) return 'null'
  const isString = exact === undefined || exact.startsWith('"')
  return isString ? `“${value}”` : value
}

/** Quotes two different values. If they begin alike, it shows the place where they differ. */
export function quoteBoth(...pair: [Decided, Decided]): string[] {
  if (quote(pair[0]) !== quote(pair[1])) return pair.map(quote)
  const [a = '', b = ''] = pair.map(({ value, exact }) => exact ?? JSON.stringify(value))
  let same = 0
  while (same < a.length && a[same] === b[same]) same++
  const start = Math.max(0, same - TEXT_LENGTH / 3)
  return [a, b].map(text => (start > 0 ? '…' : '') + head(text.slice(start), TEXT_LENGTH))
}
