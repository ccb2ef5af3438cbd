/** Words a change in a workbench node's state, which a trace holds as text in JavaScript notation. */
import { head } from '#shared/workbench/workbenchText'

/** The characters that are shown of an old or a new value, so that both fit on a line. */
const VALUE_LENGTH = 45

/** The changed fields of one object that are shown. */
const SHOWN_FIELDS = 3

export interface Change {
  field: string
  from: string | null
  to: string | null
}

export const isScalar = (value: string): boolean => !/^(Set |Map )?[[{]/.test(value)

/** The items of an array, set, map or object, under the way in which code would select them. */
function itemsOf(text: string): Map<string, string> {
  const items = ['']
  let depth = 0
  for (const [token] of text.matchAll(/"(?:\\.|[^"\\])*"|, |./gs)) {
    if (token === ']' || token === '}') depth--
    if (depth === 1 && token === ', ') items.push('')
    else if (depth > 0) items.push(items.pop()! + token)
    if (token === '[' || token === '{') depth++
  }
  const keyOf = (item: string, index: number): string =>
    text.startsWith('{') ? `.${item.split(': ')[0]}` : `[${text.startsWith('[') ? index : item.split(' => ')[0]}]`
  return new Map(items.filter(item => item !== '').map((item, index) => [keyOf(item, index), item]))
}

/** A short value is shown whole, and a long one, such as a log, by the items that differ. */
export function describeChange({ field, from, to }: Change): string {
  const name = field.replace(/^state\./, '')
  const show = (value: string, room = 1): string => head(value.replace(/, signature: "\w*"/g, ''), room * VALUE_LENGTH)
  if (to === null) return `${name} is gone`
  if (from === null) return `${name} = ${show(to)}`
  const whole = `${name} ${show(from)} → ${show(to)}`
  if (isScalar(from) || isScalar(to) || from.length + to.length <= VALUE_LENGTH) return whole
  const old = itemsOf(from)
  const next = itemsOf(to)
  const only = (own: typeof old, other: typeof old): [string, string][] =>
    [...own].filter(([key, item]) => other.get(key) !== item)
  const lost = only(old, next)
  const gained = only(next, old)
  const key = lost[0]?.[0] ?? ''
  const isOneItem = lost.length === 1 && gained.length === 1
  // A record in a list, such as an entry of a log, reads better whole.
  if (next.has(key) && (to.startsWith('Map') || (isOneItem && !next.get(key)!.startsWith('{')))) {
    const [a, b] = [old, next].map(items => items.get(key)!.replace(to.startsWith('[') ? '' : /^.*?(: | => )/, ''))
    return describeChange({ field: name + key, from: a!, to: b! }) + (isOneItem ? '' : ', and more')
  }
  if (to.startsWith('{') && lost.length > 0 && gained.length > 0) {
    const valueOf = (item?: string): string | null => item?.replace(/^.*?: /, '') ?? null
    const parts = gained
      .slice(0, SHOWN_FIELDS)
      .map(([each, item]) => describeChange({ field: name + each, from: valueOf(old.get(each)), to: valueOf(item) }))
    return parts.join('; ') + (gained.length > SHOWN_FIELDS ? ', and more' : '')
  }
  const list = (items: typeof lost, room: number): string => show(items.map(([, item]) => item).join(', '), room)
  if (lost.length > 0 && gained.length > 0) return `${name} replaces ${list(lost, 1)} with ${list(gained, 1)}`
  return lost.length > 0 ? `${name} loses ${list(lost, 2)}` : `${name} gains ${list(gained, 2)}`
}
