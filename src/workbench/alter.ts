/**
 * Changes one field of a Byzantine node's message. The new value has the shape of one that the
 * protocol itself has sent, so the attack tests what a receiver checks and not how it parses.
 */
import { Random } from '../sim/engine/random'

/** The number of recent values remembered for each key. Older ones rarely mislead a receiver. */
const VALUES_PER_KEY = 8
/** Fields nested more deeply are left alone, which bounds the work for chains of certificates. */
const MAX_DEPTH = 5

/** A value that the Byzantine node has from a client, and can put in the place of any other. */
const OWN_VALUE = 'x0'

interface Field {
  holder: Record<string, unknown>
  name: string
  /** The name under which its values are remembered. The elements of an array share one. */
  key: string
  depth: number
  /** The signed objects that contain it, outermost first. */
  envelopes: Record<string, unknown>[]
}

function fieldsOf(value: unknown, key = '', depth = 0, outer: Field['envelopes'] = []): Field[] {
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return []
  const holder = value as Record<string, unknown>
  const envelopes = typeof holder.signature === 'string' ? [...outer, holder] : outer
  return Object.keys(holder)
    .filter(name => name !== 'signature' && (name !== 'type' || depth > 0))
    .flatMap(name => {
      const field = { holder, name, key: Array.isArray(value) ? `${key}[]` : name, depth, envelopes }
      return [field, ...fieldsOf(holder[name], field.key, depth + 1, envelopes)]
    })
}

/** The outer fields say what a message claims. They would otherwise drown among those of its certificates. */
function outermost(fields: Field[]): Field[] {
  const least = fields.reduce((depth, field) => Math.min(depth, field.depth), Infinity)
  return fields.filter(field => field.depth === least)
}

export class Alterer {
  /** The values seen under each key as JSON, oldest first. */
  readonly #seen = new Map<string, Set<string>>()
  #read = 0

  /** The run continues to add to both collections. */
  constructor(
    readonly sent: readonly { type: string; text: string }[],
    readonly proposed: Set<string>
  ) {}

  /** Returns the altered message, or the same text if it has no field that can change. */
  alter(text: string, variant: number): string {
    this.#readSent()
    const random = new Random(variant)
    const message = JSON.parse(text) as { type: string }
    const all = fieldsOf(message)
    const values = all.filter(({ holder, name }) => this.proposed.has(holder[name] as string))
    const evidence = all.filter(({ holder, name }) => typeof holder[name] === 'object')
    const groups = [all, outermost(all), outermost(values), outermost(evidence)].filter(group => group.length > 0)
    const fields = groups.length === 0 ? all : random.pick(groups)
    const first = random.below(fields.length)
    for (const field of [...fields.slice(first), ...fields.slice(0, first)]) {
      const options = this.#replacements(message.type, field)
      if (options.length === 0) continue
      field.holder[field.name] = options[random.below(options.length)]
      if (field.holder[field.name] === OWN_VALUE) this.proposed.add(OWN_VALUE)
      // Other data has another signature. It verifies only if the signer is Byzantine.
      for (const signed of field.envelopes) signed.signature = `${String(signed.signature)}${variant.toString(36)}`
      return JSON.stringify(message)
    }
    return text
  }

  #readSent(): void {
    for (; this.#read < this.sent.length; this.#read++) {
      const { type, text } = this.sent[this.#read]!
      if (text === this.sent[this.#read - 1]?.text) continue
      for (const { holder, name, key } of fieldsOf(JSON.parse(text))) {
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
    if (typeof value === 'string' && value !== OWN_VALUE && this.proposed.has(value)) return [OWN_VALUE, ...seen]
    if (typeof value === 'boolean') return [!value]
    if (typeof value === 'number') return [value + 1, value - 1, ...seen]
    if (!Array.isArray(value) || value.length === 0) return seen
    const items = value as unknown[]
    const shortened = [items.slice(1), items.slice(0, -1)]
    return [...shortened, ...(items.length > 1 ? [items.map(() => items[0])] : []), ...seen]
  }
}
