/**
 * Renders the catalogue as docs/reference/messages.md and as the JSON file that the page displays.
 */
import { CATALOGUE_GROUPS } from '#shared/chain/catalogue'
import type { Catalogue, CatalogueEntry, CatalogueField, CatalogueGroup } from '#shared/chain/catalogue'

const GROUPS: Record<CatalogueGroup, [heading: string, text: string]> = {
  gossip: ['Gossip', 'Peers forward these messages to each other on the topic `/quorumble/<network id>/<topic>`.'],
  requests: [
    'Requests',
    'A node sends a request to one peer, which responds with the reply of the same name unless stated otherwise.'
  ],
  replies: ['Replies', 'Each reply answers the request of the same name. A server sends `headerUpdate` unasked.'],
  transactions: ['Transactions', 'Each entry gives the `kind` and `payload` of a [transaction](#transaction).'],
  blocks: ['Blocks and network settings', 'These records appear inside messages and in storage.'],
  proofs: ['Proofs', 'A light node verifies these records instead of downloading every block.'],
  evidence: [
    'Records inside payloads',
    'These records hold the evidence for conflicts and the actions of custom transaction types.'
  ],
  state: ['State records', 'These records are the leaves of the state tree.']
}

/** Peers exchange only the packed forms of these records. */
const NOT_SENT = ['BlockWitness', 'StateWitness']

const formatCount = (n: number) => n.toLocaleString('en-US')
const anchorOf = (name: string) => name.toLowerCase()

/** Headings must be unique regardless of case, or links would point to the wrong entry. */
const headingOf = ({ name, group }: CatalogueEntry) => (group === 'transactions' ? `Transaction ${name}` : name)

function typeText({ type, entry }: CatalogueField): string {
  return entry === null ? type : `[${type.replaceAll('[', '\\[').replaceAll(']', '\\]')}](#${anchorOf(entry)})`
}

/** Lists the fields in order. The fields of an anonymous record follow it in parentheses. */
function fieldsText(fields: readonly CatalogueField[]): string {
  const texts: string[] = []
  for (let i = 0; i < fields.length;) {
    const field = fields[i]!
    const end = fields.findIndex((each, at) => at > i && each.depth <= field.depth)
    const inner = fields.slice(i + 1, end === -1 ? undefined : end)
    texts.push(`\`${field.name}\` ${typeText(field)}${inner.length === 0 ? '' : ` (${fieldsText(inner)})`}`)
    i += 1 + inner.length
  }
  return texts.join(', ')
}

/** Renders what a peer needs to encode an entry. Its sender, its range of sizes and its rules are left to the app. */
function entryText(entry: CatalogueEntry): string {
  const { number, group, cap, topic, what, who, fields } = entry
  const limit = cap === null || group === 'transactions' ? '' : `, limit ${formatCount(cap)} bytes`
  const sentences = [
    ...(number === null ? [] : [`Kind ${number}${limit}.`]),
    what,
    ...(topic === null ? [] : [`Its topic is \`${topic}\`.`]),
    // No field links to these records, so only this sentence says which payload holds them.
    ...(group === 'evidence' ? [who] : [])
  ]
  const layout = fields.length === 0 ? 'The payload is empty' : fieldsText(fields)
  return `### ${headingOf(entry)}\n\n${sentences.join(' ')}\n\n${layout}.\n`
}

export function renderMessagesPage({ protocol, entries }: Catalogue): string {
  const sections = CATALOGUE_GROUPS.map(group => {
    const [heading, text] = GROUPS[group]
    return `## ${heading}\n\n${text}\n\n${entries
      .filter(entry => entry.group === group && !NOT_SENT.includes(entry.name))
      .map(entryText)
      .join('\n')}`
  })
  return `# Message and data formats

This page lists the fields of every message, transaction, block and state record in protocol version ${protocol}. \`npm run catalogue -- --write\` generates it.
The page shows them at \`#/learn/messages\`, with who sends each, its size, and a real example explained byte by byte.

## Wire format

A message consists of one byte that identifies its kind, followed by one value encoded in [SSZ](../internals/protocol.md#wire). A message that exceeds its limit is rejected before it is decoded.

Fields are encoded in the order shown, and integers are little-endian. A variable-length field is represented by a four-byte offset, and its data follows the fixed-length fields.
\`List[T, n]\` holds at most n elements. The fields of a \`record\` are listed in parentheses after it.

${sections.join('\n')}`
}

/**
 * Adds placeholder text to an entry that cites no protocol rule, because the page always displays a
 * label for an entry's rules.
 */
const withRulePlaceholder = (entry: CatalogueEntry): CatalogueEntry =>
  entry.rules.length === 0 ? { ...entry, rules: ['no numbered rule'] } : entry

/** Writes one entry per line, which keeps the file small and makes diffs readable. */
export function renderCatalogueJson({ protocol, entries }: Catalogue): string {
  return `{"protocol":${protocol},"entries":[\n${entries.map(entry => JSON.stringify(withRulePlaceholder(entry))).join(',\n')}\n]}\n`
}
