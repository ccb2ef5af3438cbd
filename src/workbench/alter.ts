/**
 * Changes one field of a Byzantine node's message. The new value has the shape of one that the
 * protocol itself has sent, so the attack tests what a receiver checks and not how it parses.
 */
import { Random } from '#sim/engine/random'
import type { Protocol } from './protocol.ts'

/** The number of recent values remembered for each key. Older ones rarely mislead a receiver. */
const VALUES_PER_KEY = 8
/** Fields nested more deeply are not altered, which bounds the work for chains of certificates. */
const MAX_DEPTH = 5

/** The form of a signature. It only spares the guest from looking for other strings among them. */
const SIGNATURE = /^[0-9a-z]{6,10}$/

type Holder = Record<string, unknown>
type Sent = readonly { type: string; text: string }[]

interface Field {
  holder: Holder
  name: string
  /** The name under which its values are remembered. The elements of an array share one. */
  key: string
  depth: number
  /** The objects that contain it, outermost first. */
  holders: Holder[]
}

/** Starts the name of a field that stands for an entry whose key is data. */
const ENTRY = '\0'
/** Finds a key that may be JSON or a proposed value, which spares most messages a slower parser. */
const DATA_KEY = /(?:[}\]]|"[a-z]\d+)":/

function mapEntries(value: unknown, map: (entry: [string, unknown], index: number) => [string, unknown]): unknown {
  const isRecord = typeof value === 'object' && value !== null && !Array.isArray(value)
  return isRecord ? Object.fromEntries(Object.entries(value).map(map)) : value
}

/** Parses a message, and turns each key that is JSON or a proposed value into a field, so that it can be altered. */
function unfold(text: string, proposed: Set<string>): unknown {
  if (!DATA_KEY.test(text)) return JSON.parse(text)
  return JSON.parse(text, (_, value) =>
    mapEntries(value, ([name, item], index) => {
      try {
        const key = proposed.has(name) ? name : /^[{[]/.test(name) ? unfold(name, proposed) : null
        return key === null ? [name, item] : [ENTRY + String(index), { key, item }]
      } catch {
        return [name, item]
      }
    })
  )
}

/** Reverses `unfold`. */
function fold(message: unknown): string {
  return JSON.stringify(message, (_, value) =>
    mapEntries(value, ([name, entry]) => {
      const { key, item } = (name.startsWith(ENTRY) ? (entry ?? {}) : {}) as Holder
      return key === undefined ? [name, entry] : [typeof key === 'string' ? key : fold(key), item]
    })
  )
}

/** Whether a message has one of the values in a field that can be altered. */
export const exposes = (text: string, values: Set<string>): boolean =>
  fieldsOf(unfold(text, values)).some(({ holder, name }) => values.has(holder[name] as string))

function fieldsOf(value: unknown, key = '', depth = 0, outer: Holder[] = []): Field[] {
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return []
  const holder = value as Holder
  const holders = [...outer, holder]
  return Object.keys(holder)
    .filter(name => name !== 'signature' && (name !== 'type' || depth > 0))
    .flatMap(name => {
      const field = { holder, name, key: Array.isArray(value) ? `${key}[]` : name, depth, holders }
      return [field, ...fieldsOf(holder[name], field.key, depth + 1, holders)]
    })
}

/** The outer fields say what a message claims. They would otherwise drown among those of its certificates. */
function outermost(fields: Field[]): Field[] {
  const least = fields.reduce((depth, field) => Math.min(depth, field.depth), Infinity)
  return fields.filter(field => field.depth === least)
}

export class Alterer {
  readonly protocol: Protocol
  readonly twins: readonly number[]
  readonly proposed: Set<string>
  readonly ownValue: string
  /** The values seen under each key as JSON, oldest first. */
  readonly #seen = new Map<string, Set<string>>()
  #read = 0

  /**
   * @param proposed the values that clients want decided, to which the run continues to add
   * @param ownValue one that a Byzantine node can put in the place of any other
   */
  constructor(protocol: Protocol, twins: readonly number[], proposed: Set<string>, ownValue: string) {
    this.protocol = protocol
    this.twins = twins
    this.proposed = proposed
    this.ownValue = ownValue
  }

  /** Returns the altered message, or the same text if it has no field that can change. */
  alter(text: string, variant: number, sent: Sent): string {
    this.#readSent(sent)
    const random = new Random(variant)
    const message = unfold(text, this.proposed) as { type: string }
    const all = fieldsOf(message)
    const values = all.filter(({ holder, name }) => this.proposed.has(holder[name] as string))
    const evidence = all.filter(({ holder, name }) => typeof holder[name] === 'object')
    const groups = [all, outermost(all), outermost(values), outermost(evidence)].filter(group => group.length > 0)
    const fields = groups.length === 0 ? all : random.pick(groups)
    const first = random.below(fields.length)
    for (const field of [...fields.slice(first), ...fields.slice(0, first)]) {
      const options = this.#replacements(message.type, field)
      if (options.length === 0) continue
      const before = field.holder[field.name]
      field.holder[field.name] = options[random.below(options.length)]
      if (field.holder[field.name] === this.ownValue) this.proposed.add(this.ownValue)
      for (const holder of field.holders.toReversed()) this.#signAgain(holder, field, before)
      return fold(message)
    }
    return text
  }

  /** Other data has another signature. The adversary can make a valid one only for a Byzantine signer. */
  #signAgain(holder: Holder, field: Field, before: unknown): void {
    const sign = (signer: unknown, data: string): string =>
      this.protocol.sign(this.twins.find(id => id === signer) ?? null, data)
    if (typeof holder.signature === 'string' && 'signer' in holder && 'data' in holder) {
      holder.signature = sign(holder.signer, fold(holder.data))
      return
    }
    // A signature may travel without its data, which the receiver then builds from other fields.
    const old = JSON.stringify(before)
    const next = JSON.stringify(field.holder[field.name])
    for (const [name, value] of Object.entries(holder)) {
      const signed = typeof value === 'string' && SIGNATURE.test(value) ? this.protocol.signedBy(value) : null
      if (signed === null || (holder === field.holder && name === field.name)) continue
      const named = `"${field.name}":`
      const data = signed.data.includes(named + old)
        ? signed.data.replace(named + old, () => named + next)
        : signed.data.replace(old.replace(/^"|"$/g, ''), () => next.replace(/^"|"$/g, ''))
      if (data !== signed.data) holder[name] = sign(signed.signer, data)
    }
  }

  #readSent(sent: Sent): void {
    for (; this.#read < sent.length; this.#read++) {
      const { type, text } = sent[this.#read]!
      if (text === sent[this.#read - 1]?.text) continue
      for (const { holder, name, key } of fieldsOf(unfold(text, this.proposed))) {
        const value = JSON.stringify(holder[name])
        this.#remember(key, value)
        this.#remember(`${type}.${key}`, value)
      }
    }
  }

  #remember(key: string, value: string): void {
    const values = this.#seen.get(key) ?? new Set()
    this.#seen.set(key, values.add(value))
    if (values.size > VALUES_PER_KEY) values.delete(values.values().next().value!)
  }

  /** A value of another shape, such as null, must have been seen in the same type of message. */
  #replacements(type: string, { holder, name, key }: Field): unknown[] {
    const value = holder[name]
    const text = JSON.stringify(value)
    const isSimilar = (other: string): boolean => typeof value === 'string' && other.startsWith('"')
    const seen = [
      ...(this.#seen.get(`${type}.${key}`) ?? []),
      ...[...(this.#seen.get(key) ?? [])].filter(isSimilar)
    ].flatMap(other => (other === text ? [] : [JSON.parse(other) as unknown]))
    if (typeof value === 'string' && value !== this.ownValue && this.proposed.has(value))
      return [this.ownValue, ...seen]
    if (typeof value === 'boolean') return [!value]
    if (typeof value === 'number') return [value + 1, value - 1, ...seen]
    if (!Array.isArray(value) || value.length === 0) return seen
    const items = value as unknown[]
    const shortened = [items.slice(1), items.slice(0, -1)]
    return [...shortened, ...(items.length > 1 ? [items.map(() => items[0])] : []), ...seen]
  }
}
