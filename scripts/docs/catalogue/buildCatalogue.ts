/**
 * Assembles the message catalogue. Names, ids, limits, types and sizes come from the production
 * tables and schemas, and descriptions and examples from meanings.ts, examples.ts and
 * transactions.ts.
 */
import { CATALOGUE_GROUPS } from '#shared/chain/catalogue'
import type { Catalogue, CatalogueEntry, CatalogueGroup } from '#shared/chain/catalogue'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import type { Schema } from '#core/encoding/codec'
import { MAX_PAYLOAD_BYTES } from '#core/limits'
import { TRANSACTION_KINDS } from '#core/transactions/dispatcher'
import type { TransactionName } from '#core/transactions/dispatcher'
import { MESSAGES, PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageName } from '#core/encoding/wire'
import { TOPIC_KINDS } from '#node/base/messages'
import type { Examples } from './examples.ts'
import { fieldsOf, spansOf } from './schemaLayout.ts'
import type { EntryNames, TypeTitles } from './schemaLayout.ts'
import { MESSAGE_MEANINGS, RECORD_MEANINGS } from './meanings.ts'
import type { RecordName } from './meanings.ts'
import { TRANSACTION_MEANINGS } from './transactions.ts'

/**
 * The most byte ranges (spans) shown for one encoded example, which limits it to a screen or two.
 * An example with several blocks would otherwise be far too long.
 */
const MAX_EXAMPLE_SPANS = 64
/**
 * The number of bytes shown for each field of an encoded example, which is enough for a whole
 * signature.
 */
const MAX_SPAN_BYTES = 64
/** The first message ids of requests and of replies (see wire.ts). */
const FIRST_REQUEST_ID = 32
const FIRST_REPLY_ID = 64

type Sized = Schema<unknown> & { readonly minSize: number; readonly maxSize: number }

const keysOf = <K extends string>(table: Readonly<Record<K, unknown>>) => Object.keys(table) as K[]
const titleOf = (name: MessageName): string => name[0]!.toUpperCase() + name.slice(1)
/**
 * Returns whether a message is sent by gossip. When such a message is a field of another message,
 * the catalogue links that field to the gossip message's entry.
 */
const isGossip = (name: MessageName): boolean => MESSAGES[name].id < FIRST_REQUEST_ID

export const MESSAGE_NAMES = keysOf(MESSAGES)
export const TRANSACTION_NAMES = keysOf(TRANSACTION_KINDS)
export const RECORD_NAMES = keysOf(RECORD_MEANINGS)

/**
 * The schemas that have a name. Each row gives a schema, its display name and the catalogue entry
 * that describes it.
 */
const namedTypes: [schema: unknown, title: string, entry: string][] = [
  ...RECORD_NAMES.map((name): [unknown, string, string] => [RECORD_MEANINGS[name].schema, name, name]),
  ...MESSAGE_NAMES.filter(isGossip).map((name): [unknown, string, string] => [
    MESSAGES[name].schema,
    titleOf(name),
    name
  ])
]
const TITLES: TypeTitles = new Map(namedTypes.map(([schema, title]) => [schema, title]))
const NAMES: EntryNames = new Map(namedTypes.map(([schema, , entry]) => [schema, entry]))

function exampleOf(schema: Schema<unknown>, value: unknown): CatalogueEntry['example'] {
  const bytes = encode(schema, value)
  const spans = spansOf(schema, bytes, TITLES)
  return {
    size: bytes.length,
    spans: spans.slice(0, MAX_EXAMPLE_SPANS).map(({ path, type, bytes: spanBytes }) => ({
      path,
      type,
      size: spanBytes.length,
      hex: toHex(spanBytes.subarray(0, MAX_SPAN_BYTES))
    })),
    left: Math.max(0, spans.length - MAX_EXAMPLE_SPANS)
  }
}

/**
 * Returns the parts of an entry that derive from its schema: sizes, fields and the encoded example.
 */
const shapeOf = (schema: unknown, value: unknown) => {
  const { minSize, maxSize } = schema as Sized
  return {
    min: minSize,
    max: maxSize,
    fields: fieldsOf(schema, NAMES, TITLES),
    example: exampleOf(schema as Sized, value)
  }
}

function groupOf(name: MessageName): CatalogueGroup {
  const { id } = MESSAGES[name]
  return id < FIRST_REQUEST_ID ? 'gossip' : id < FIRST_REPLY_ID ? 'requests' : 'replies'
}

function messageEntry(name: MessageName, examples: Examples): CatalogueEntry {
  const { id, schema, maxBytes } = MESSAGES[name]
  const topic =
    Object.entries(TOPIC_KINDS).find(([, kinds]) => (kinds as readonly string[]).includes(name))?.[0] ?? null
  return {
    name,
    group: groupOf(name),
    number: id,
    topic,
    ...MESSAGE_MEANINGS[name],
    cap: maxBytes,
    ...shapeOf(schema, examples.messages[name])
  }
}

function transactionEntry(name: TransactionName, examples: Examples): CatalogueEntry {
  const { what, who, rules } = TRANSACTION_MEANINGS[name]
  const { number, rule } = TRANSACTION_KINDS[name]
  const payload: Schema<unknown> | null = rule.payload
  const head = {
    name,
    group: 'transactions' as const,
    number,
    topic: null,
    what,
    who,
    rules,
    cap: MAX_PAYLOAD_BYTES
  }
  if (payload === null) return { ...head, min: 0, max: 0, fields: [], example: null }
  return { ...head, ...shapeOf(payload, payload.deserialize(examples.transactions[name].payload)) }
}

function recordEntry(name: RecordName, examples: Examples): CatalogueEntry {
  const { schema, group, what, who, rules } = RECORD_MEANINGS[name]
  return {
    name,
    group,
    number: null,
    topic: null,
    what,
    who,
    rules,
    cap: null,
    ...shapeOf(schema, examples.records[name])
  }
}

/**
 * Builds the catalogue. Entries are ordered by group, and within a group by their order in the
 * source.
 */
export function buildCatalogue(examples: Examples): Catalogue {
  const entries = [
    ...MESSAGE_NAMES.map(name => messageEntry(name, examples)),
    ...TRANSACTION_NAMES.map(name => transactionEntry(name, examples)),
    ...RECORD_NAMES.map(name => recordEntry(name, examples))
  ]
  return {
    protocol: PROTOCOL_MAJOR,
    entries: CATALOGUE_GROUPS.flatMap(group => entries.filter(entry => entry.group === group))
  }
}
