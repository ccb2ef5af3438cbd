/** Renders the catalogue as docs/MESSAGES.md and as the JSON file that the app displays. */
import { CATALOGUE_GROUPS } from '../../../src/bridge/catalogue'
import type { Catalogue, CatalogueEntry, CatalogueField, CatalogueGroup } from '../../../src/bridge/catalogue'

const GROUPS: Record<CatalogueGroup, [heading: string, text: string]> = {
  gossip: ['Gossip', 'Passed on from peer to peer under `/quorumble/<network id>/<topic>`.'],
  requests: ['Requests', 'Asked of one peer, which answers with the reply of the same name.'],
  replies: ['Replies', 'To the request of the same name.'],
  transactions: ['Transactions', 'Payloads by kind. Each stands in the `payload` of a [transaction](#transaction), whose `kind` is told here.'],
  blocks: ['Blocks and their network', 'What stands inside messages and on the disk.'],
  proofs: ['Proofs', 'What a light node reads instead of blocks.'],
  evidence: ['Inside payloads', 'Evidence of conflicts, and steps of custom kinds.'],
  state: ['The state', 'The leaves of the tree whose root stands in every header.']
}

const count = (n: number) => n.toLocaleString('en-US')
const sizeText = (min: number, max: number) => (min === max ? count(min) : `${count(min)} … ${count(max)}`)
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
    min === max && max === 0 ? 'No bytes' : `${sizeText(min, max)} bytes`,
    ...(rules.length === 0 ? [] : [`serves ${rules.join(', ')}`])
  ]
  const by = number === null ? 'Where' : 'Who, and when'
  const body = fields.length === 0 ? [] : ['', `${fieldsText(fields)}.`]
  return [`### ${headingOf(entry)}`, '', `${what} *${by}:* ${who} ${facts.join('; ')}.`, ...body, ''].join('\n')
}

/** Renders the table of messages by their kind byte. */
function wireTable(entries: readonly CatalogueEntry[]): string {
  const rows = entries
    .filter(({ cap, group }) => cap !== null && group !== 'transactions')
    .map(({ name, number, topic, cap }) => `| ${number} | [\`${name}\`](#${anchorOf(name)}) | ${count(cap!)} | ${topic === null ? '' : `\`${topic}\``} |`)
  return ['| kind | message | cap, bytes | gossip topic |', '|---|---|---|---|', ...rows].join('\n')
}

export function pageOf({ protocol, entries }: Catalogue): string {
  const sections = CATALOGUE_GROUPS.map(group => {
    const [heading, text] = GROUPS[group]
    return `## ${heading}\n\n${text}\n\n${entries
      .filter(entry => entry.group === group)
      .map(entryText)
      .join('\n')}`
  })
  return `# Everything that has bytes

Every message, transaction, block and leaf of the state, field by field. Made by \`npm run catalogue -- --write\` from the schemas that the codec uses; do not edit. The app shows the same with a real
example of each, byte by byte, under \`#/learn/messages\`. Protocol ${protocol}.

## On the wire

A message is one byte of kind and one value in [SSZ](PROTOCOL.md#wire). More bytes than its cap are refused before anything is decoded.

${wireTable(entries)}

Fields stand in order, integers are little-endian. A field of variable length leaves an offset of four bytes in its place and stands behind the others. \`List[T, n]\` holds at most n; the fields of a
\`record\` follow in brackets. Sizes are those of the value alone.

${sections.join('\n')}`
}

/**
 * The app always shows a label for an entry's rules, so an entry without rules needs a placeholder.
 */
const shown = (entry: CatalogueEntry): CatalogueEntry => (entry.rules.length === 0 ? { ...entry, rules: ['no numbered rule'] } : entry)

/** Writes one entry per line, which keeps the file small and makes diffs readable. */
export function dataOf({ protocol, entries }: Catalogue): string {
  return `{"protocol":${protocol},"entries":[\n${entries.map(entry => JSON.stringify(shown(entry))).join(',\n')}\n]}\n`
}
