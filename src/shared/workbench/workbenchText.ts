/** Writes the times, values, operations and faults of a workbench run, alike in the engine, the command and the page. */
import type { Fault, Operation, RunTrace, TracedMessage } from './workbench.ts'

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

export const listOf = (items: string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)!}`

export const listOfNodes = (labels: string[], noun = 'node'): string =>
  `${noun}${labels.length === 1 ? '' : 's'} ${listOf(labels)}`

export type Phrases = ReturnType<typeof phrasesOf>

/** The parts of a sentence about a fault. `affected` are the messages that it held, dropped, altered or copied. */
export function phrasesOf(
  fault: Fault,
  instances: RunTrace['instances'],
  affected: TracedMessage[],
  conditions: readonly { line: number; index: number; text: string; effect: string }[]
) {
  const name = (indices: number[]): string =>
    ['node', 'client']
      .flatMap(noun => {
        const labels = indices.flatMap(index => instances[index]!.name.split(`${noun} `).slice(1))
        return labels.length === 0 ? [] : [listOfNodes(labels, noun)]
      })
      .join(' and ')
  const start = timeOf(fault.at)
  const end = fault.until === null ? null : timeOf(fault.until)
  const isBrief = start === end || fault.until === fault.at + 1
  const when = isBrief ? `At ${start}` : end === null ? `From ${start} on` : `From ${start} to ${end}`
  const does = (who: number[], verb: string): string =>
    `${when}, Byzantine ${name(who)} ${verb}${who.length === 1 ? 's' : ''}`
  const { from, to, type } = 'to' in fault ? fault : { from: [], to: [], type: null }
  const isEveryone = (ends: number[], opposite: number[]): boolean =>
    ends.length > 2 && instances.every((_, each) => ends.includes(each) || opposite.join() === String(each))
  const senders = isEveryone(from, to) ? '' : ` from ${name(from)}`
  const receivers = isEveryone(to, from) ? '' : ` to ${name(to)}`
  const quoted = type === null ? '' : `“${type}” `
  const [messages, are] =
    affected.length === 1 && end !== null ? [`one ${quoted}message`, 'is'] : [`${quoted || 'all '}messages`, 'are']
  return { when, isBrief, name, does, messages, senders, receivers, are, instances, affected, conditions }
}
