/**
 * Renders the catalogue as docs/reference/messages.md and as the JSON file that the app displays.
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
  transactions: [
    'Transactions',
    'Each entry describes the `payload` field of a [transaction](#transaction) and gives the matching value of `kind`.'
  ],
  blocks: ['Blocks and network settings', 'These records appear inside messages and in storage.'],
  proofs: ['Proofs', 'A light node verifies these records instead of downloading every block.'],
  evidence: [
    'Records inside payloads',
    'These records hold the evidence for conflicts and the actions of custom transaction types.'
  ],
  state: ['State records', 'These records are the leaves of the state tree, whose root hash is in every block header.']
}

const formatCount = (n: number) => n.toLocaleString('en-US')
const sizeText = (min: number, max: number) =>
  min === max ? formatCount(min) : `${formatCount(min)} … ${formatCount(max)}`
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

function entryText(entry: CatalogueEntry): string {
  const { number, group, what, who, rules, min, max, fields } = entry
  const facts = [
    ...(group === 'transactions' ? [`Kind ${number}`] : []),
    min === max && max === 0 ? 'Empty payload' : `${sizeText(min, max)} bytes`,
    ...(rules.length === 0 ? [] : [`see ${rules.join(', ')}`])
  ]
  const label = number === null ? 'Where' : 'Sent by'
  const body = fields.length === 0 ? [] : ['', `${fieldsText(fields)}.`]
  return [`### ${headingOf(entry)}`, '', `${what} *${label}:* ${who} ${facts.join('; ')}.`, ...body, ''].join('\n')
}

/** Renders the table of messages by their kind byte. */
function wireTable(entries: readonly CatalogueEntry[]): string {
  const rows = entries
    .filter(({ cap, group }) => cap !== null && group !== 'transactions')
    .map(
      ({ name, number, topic, cap }) =>
        `| ${number} | [\`${name}\`](#${anchorOf(name)}) | ${formatCount(cap!)} | ${topic === null ? '' : `\`${topic}\``} |`
    )
  return ['| Kind | Message | Maximum bytes | Gossip topic |', '|---|---|---|---|', ...rows].join('\n')
}

export function renderMessagesPage({ protocol, entries }: Catalogue): string {
  const sections = CATALOGUE_GROUPS.map(group => {
    const [heading, text] = GROUPS[group]
    return `## ${heading}\n\n${text}\n\n${entries
      .filter(entry => entry.group === group)
      .map(entryText)
      .join('\n')}`
  })
  return `# Message and data formats

This page lists the fields of every message, transaction, block and state record in protocol version ${protocol}. It is generated from the codec's schemas by \`npm run catalogue -- --write\`; do not edit it.
The app shows the same entries at \`#/learn/messages\`, each with a real example explained byte by byte.

## Wire format

A message consists of one byte that identifies its kind, followed by one value encoded in [SSZ](../internals/protocol.md#wire). A message that exceeds its maximum size is rejected before it is decoded.

${wireTable(entries)}

Fields are encoded in the order shown, and integers are little-endian. A variable-length field is represented by a four-byte offset, and its data follows the fixed-length fields.
\`List[T, n]\` holds at most n elements. The fields of a \`record\` are listed in parentheses after it. Sizes do not include the kind byte.

${sections.join('\n')}`
}

/**
 * Adds placeholder text to an entry that cites no protocol rule, because the app always displays a
 * label for an entry's rules.
 */
const withRulePlaceholder = (entry: CatalogueEntry): CatalogueEntry =>
  entry.rules.length === 0 ? { ...entry, rules: ['no numbered rule'] } : entry

/** Writes one entry per line, which keeps the file small and makes diffs readable. */
export function renderCatalogueJson({ protocol, entries }: Catalogue): string {
  return `{"protocol":${protocol},"entries":[\n${entries.map(entry => JSON.stringify(withRulePlaceholder(entry))).join(',\n')}\n]}\n`
}
