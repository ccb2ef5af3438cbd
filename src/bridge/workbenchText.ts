/** Writes the times, values and operations of a workbench run, alike in the engine, the command and the page. */
import type { Operation, TracedMessage } from './workbench'

/** The characters of an altered field's old and new value that fit into a sentence. */
const ALTERED_LENGTH = 60
/** The form of a signature, which may travel under any name. */
const SIGNATURE = /^"[0-9a-z]{6,10}"$/

/** A character that shows as nothing or as a blank, apart from white space and the parts of an emoji. */
export const INVISIBLE =
  /(?![\t\n\r])[\p{Cc}\u2028\u2029\u2800]|(?<![\p{Extended_Pictographic}\p{Emoji_Modifier}]\uFE0F?)\p{Default_Ignorable_Code_Point}/u

/** Writes a time or a duration. From two minutes on, it has two units, such as "3 h 20 min". */
export function timeOf(ms: number): string {
  if (ms < 1000) return `${ms} ms`
  if (ms < 120_000) return `${Math.round(ms / 10) / 100} s`
  const [large, small, smallMs, ratio] =
    ms < 7_200_000 ? ['min', 's', 1000, 60] : ms < 172_800_000 ? ['h', 'min', 60_000, 60] : ['days', 'h', 3_600_000, 24]
  const count = Math.round(ms / smallMs)
  return `${Math.floor(count / ratio)} ${large}${count % ratio === 0 ? '' : ` ${count % ratio} ${small}`}`
}

/** Writes an operation as a call, such as `put(x, "d1")` or `get(x) → "d1"`. */
export const callOf = ({ op, key, value }: Operation): string =>
  op === 'get' ? `get(${key})${value === null ? '' : ` → ${notation(value)}`}` : `${op}(${key}, ${notation(value)})`

/** Writes JSON data in JavaScript notation, like the nodes' state, with spaces at which a line can break. */
export function notation(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[${value.map(notation).join(', ')}]`
  const fields = Object.entries(value).map(([key, item]) => `${key}: ${notation(item)}`)
  return `{${fields.join(', ')}}`
}

/** Parses a message without its signatures, which tell a reader nothing. */
export const unsigned = (json: string): Record<string, unknown> =>
  JSON.parse(json, (key, value: unknown) => (key === 'signature' ? undefined : value)) as Record<string, unknown>

/** Says what a fault changed in a message, such as `vote.round from 2 to 3`. */
export const alterationOf = ({ original, text }: TracedMessage): string =>
  differences(unsigned(original ?? text), unsigned(text), '').join(' and ')

function differences(old: unknown, next: unknown, path: string): string[] {
  const [a, b] = [old, next] as [Record<string, unknown>, Record<string, unknown>]
  const shapeOf = (value: unknown): string => (typeof value === 'object' && value ? Object.keys(value).join() : '')
  const keys = shapeOf(a) === '' || shapeOf(a) !== shapeOf(b) ? [] : Object.keys(a)
  const changed = keys.filter(key => notation(a[key]) !== notation(b[key]))
  const unlikeSignatures = changed.filter(key => !SIGNATURE.test(notation(a[key])))
  const names = unlikeSignatures.length > 0 ? unlikeSignatures : changed
  if (path === '' || names.length === 1)
    return names.flatMap(key =>
      differences(a[key], b[key], Array.isArray(a) ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`)
    )
  const [from, to] = [old, next].map(value => {
    if (!Array.isArray(value) || notation(value).length <= ALTERED_LENGTH) return head(notation(value), ALTERED_LENGTH)
    const isRepeated = value.length > 1 && new Set(value.map(notation)).size === 1
    return `${value.length} ${isRepeated ? 'copies of one item' : value.length === 1 ? 'item' : 'items'}`
  })
  return [from === to ? `${path} to one from another message` : `${path} from ${from} to ${to}`]
}

export const head = (text: string, length: number): string =>
  text.length > length ? `${text.slice(0, length)}…` : text
