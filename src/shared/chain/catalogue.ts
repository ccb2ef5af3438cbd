/**
 * Types for the catalogue of all encoded data: messages, transactions, blocks and state.
 * `scripts/docs/generateCatalogue.ts` generates the catalogue from the codec's schemas and the page
 * displays it. Only the `what` and `who` texts are written by hand.
 */

export const CATALOGUE_GROUPS = [
  'gossip',
  'requests',
  'replies',
  'transactions',
  'blocks',
  'proofs',
  'evidence',
  'state'
] as const
export type CatalogueGroup = (typeof CATALOGUE_GROUPS)[number]

/** One field of a data type in the catalogue. Fields are listed in encoding order. */
export interface CatalogueField {
  name: string
  /**
   * The type in SSZ notation, such as `uint32`, `Bytes32` or `List[Vote, 512]`. `record` means an
   * anonymous container whose fields follow one level deeper.
   */
  type: string
  /**
   * The minimum and maximum encoded size in bytes, which are equal for a fixed-size field. They
   * exclude the SSZ offset that points to a variable-size field.
   */
  min: number
  max: number
  depth: number
  /**
   * The name of the catalogue entry that explains this field's type. Null if the type needs no
   * explanation.
   */
  entry: string | null
}

/** A byte range of an encoded value: either a field or the offset of a variable-length field. */
export interface CatalogueSpan {
  /** The path from the root of the value, with list indexes as numbers: `transactions/0/nonce`. */
  path: string
  type: string
  size: number
  /** The bytes of this range in lower-case hex. A long range is truncated to its first bytes. */
  hex: string
}

export interface CatalogueEntry {
  /** A unique name, which is also the last segment of the entry's URL. */
  name: string
  group: CatalogueGroup
  /**
   * The number that identifies this kind of message or transaction in its encoding. Null for other
   * entries.
   */
  number: number | null
  /** The gossip topic, or null if the entry is not gossiped. */
  topic: string | null
  /** A description of the entry. */
  what: string
  /** Who sends this kind of data, and when. */
  who: string
  /** The rules in docs/internals/protocol.md that relate to this kind of data. */
  rules: readonly string[]
  /**
   * The minimum and maximum encoded size in bytes that the schema allows, without the kind byte.
   */
  min: number
  max: number
  /** The maximum size accepted from a peer, or null if the value is never sent on its own. */
  cap: number | null
  /** The fields of this data type. The list is empty if the type encodes to zero bytes. */
  fields: readonly CatalogueField[]
  /**
   * An example value that was really signed, executed and accepted under this build's rules. Null
   * only if the entry encodes to zero bytes.
   */
  example: {
    size: number
    spans: readonly CatalogueSpan[]
    /** The number of byte ranges (spans) omitted from the end of the example. */
    left: number
  } | null
}

export interface Catalogue {
  protocol: number
  entries: readonly CatalogueEntry[]
}
