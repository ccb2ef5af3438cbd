/**
 * Prepares a proof for display: groups its steps, formats the proved value and lets the user tamper
 * with the proof file.
 */
import type { ProofReport, ProofStep } from '#core/proofs/checkProofFile'
import type { GroupKind } from '../../i18n/chain/proof.ts'

export interface StepGroup {
  kind: GroupKind
  section: string
  ok: boolean
  /** The index of the group's first step. The group consists of `count` consecutive steps. */
  from: number
  count: number
}

/**
 * Returns the group in which a proof step is displayed. In a state header (a certified summary of
 * the state), the first Merkle branch proves the validator sets.
 */
function groupKindOf(step: ProofStep): GroupKind {
  const inHeader = step.section.startsWith('chain/')
  switch (step.kind) {
    case 'sender':
      return 'sender'
    case 'path':
    case 'value':
      return inHeader ? 'sets' : 'value'
    case 'pair':
    case 'root':
      return inHeader ? 'sets' : step.section === 'era' ? 'era' : 'branch'
    case 'block':
    case 'descendant':
      return 'block'
    case 'ancestor':
      return 'ancestor'
    case 'signature':
    case 'quorum':
      return 'signatures'
    case 'anchor':
    case 'link':
      return 'link'
    case 'checkpoint':
    case 'genesis':
      return 'trust'
  }
}

export function groupSteps(steps: readonly ProofStep[]): StepGroup[] {
  const groups: StepGroup[] = []
  steps.forEach((step, i) => {
    const kind = groupKindOf(step)
    const last = groups.at(-1)
    if (last !== undefined && last.kind === kind && last.section === step.section) {
      last.count++
      last.ok &&= step.ok
    } else groups.push({ kind, section: step.section, ok: step.ok, from: i, count: 1 })
  })
  return groups
}

const isHex = (text: string) => /^(?:[0-9a-f]{2})+$/.test(text)

/**
 * Whether the field at `pointer` is a hex string, so that the user can flip one of its bytes. Text
 * and number fields cannot be altered.
 */
export function isAlterable(file: string, pointer: string): boolean {
  const value = valueAtPointer(JSON.parse(file), pointer)
  return typeof value === 'string' && isHex(value)
}

function valueAtPointer(root: unknown, pointer: string): unknown {
  let value = root
  for (const step of pointer.split('/').slice(1)) value = (value as Record<string, unknown> | null | undefined)?.[step]
  return value
}

/**
 * @param pointer the JSON pointer of a hex field
 * @returns the file's text with the lowest bit of that byte flipped
 */
export function flipByte(file: string, pointer: string, byte: number): string {
  const root: unknown = JSON.parse(file)
  const steps = pointer.split('/').slice(1)
  const parent = valueAtPointer(root, `/${steps.slice(0, -1).join('/')}`.replace(/\/$/, '')) as Record<string, string>
  const name = steps.at(-1)!
  const hex = parent[name]!
  const flipped = (Number.parseInt(hex.slice(2 * byte, 2 * byte + 2), 16) ^ 1).toString(16).padStart(2, '0')
  parent[name] = hex.slice(0, 2 * byte) + flipped + hex.slice(2 * byte + 2)
  return `${JSON.stringify(root, null, 1)}\n`
}

const DECODER = new TextDecoder('utf-8', { fatal: true })

/**
 * Formats a field of the proved value. Names are decoded as text, amounts get a decimal point and
 * other values are shown unchanged.
 */
function fieldText(name: string, value: unknown, amount: (thousandths: string) => string): string {
  if (typeof value === 'string' && ['balance', 'deposit', 'fee', 'treasury'].includes(name) && /^\d+$/.test(value))
    return amount(value)
  if (typeof value === 'string' && name === 'name' && isHex(value)) return decodeName(value) ?? value
  if (typeof value === 'string' && value.length > 16 && /^0+$/.test(value)) return '–'
  if (Array.isArray(value)) return value.length === 0 ? '–' : JSON.stringify(value)
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value)
}

function decodeName(hex: string): string | null {
  try {
    return DECODER.decode(Uint8Array.from(hex.match(/../g) ?? [], byte => Number.parseInt(byte, 16))).replace(
      /\0+$/,
      ''
    )
  } catch {
    return null
  }
}

/**
 * Returns the height if the proof is of a recent or historical block record, and null otherwise.
 */
function blockHeight({ proved }: ProofReport): number | null {
  return proved !== null && /^blocks\/(?:recent|history\/\d+)\/\d+$/.test(proved.path)
    ? (proved.value as { height: number }).height
    : null
}

/** The hash of a proved transaction's block, or the height of a proved block record. */
export const provedBlock = (report: ProofReport): string | number | null =>
  report.proved?.kind === 'transaction' ? report.proved.path.split('/')[0]! : blockHeight(report)

/** Returns the table rows for the proved value, at most `maxRows` of them. */
export function provedRows(
  report: ProofReport,
  amount: (thousandths: string) => string,
  maxRows = 24
): { name: string; text: string }[] {
  const { proved } = report
  if (proved === null) return []
  const { value, path } = proved
  const last = path.split('/').at(-1) ?? ''
  if (typeof value !== 'object' || value === null) return [{ name: last, text: fieldText(last, value, amount) }]
  return Object.entries(value)
    .slice(0, maxRows)
    .map(([name, fieldValue]) => ({ name, text: fieldText(name, fieldValue, amount) }))
}
