/**
 * Encodes a lab run as a URL query, so that anyone who opens the link sees the same run. Values use
 * only letters, digits, `.`, `-` and `_`, which chat apps leave intact.
 */
import { LAB_MESSAGE_KINDS, BYZANTINE_BEHAVIOURS, LAB_RULES_VERSION, MAX_LAB_ACTIONS } from './lab.ts'
import type { LabAction, Cast, LabScript, LabMessageId, CustomRules } from './lab.ts'

/** The maximum length of a link, because some programs truncate longer ones. */
export const MAX_LINK_LENGTH = 2000
/** The maximum length of a run in the tab's own address. It holds the longest script, fully escaped. */
export const MAX_ADDRESS_LENGTH = 50_000

/** The rules of a link that names none, as every link up to release 0.9.0 does. */
const IMPLIED_RULES_VERSION = 5

export interface LabLink {
  script: LabScript
  /** The moment of the run that the link opens at, in virtual ms since the start. */
  at: number
  /** The nodes' names and avatars. If omitted, the lab's default names and avatars are used. */
  cast?: Cast
}

/**
 * A link announces near its start that it ends with a mark, so that one that has been cut short cannot pass for
 * another run. Unlike a checksum, this lets people edit it.
 */
const [HAS_END_MARK, END_MARK] = ['e=1', 'z=1']

export function isCutShort(query: string): boolean {
  const parts = query.split('&')
  return parts.includes(HAS_END_MARK) && !parts.includes(END_MARK)
}

const MESSAGE_ACTIONS = ['lose', 'late', 'twice', 'change'] as const
const NODE_ACTIONS = ['off', 'forget', 'slow', 'split', 'lie'] as const

const formatMessageId = ({ kind, height, from, to, nth }: LabMessageId): string =>
  [kind, height, from, to, nth].join('.')
const formatTimeSpan = ({ at, until }: { at: number; until: number | null }): string =>
  until === null ? String(at) : `${at}.${until}`

function formatAction(action: LabAction): string {
  switch (action.do) {
    case 'late':
      return `late.${action.ms}.${formatMessageId(action.message)}`
    case 'lose':
    case 'twice':
    case 'change':
      return `${action.do}.${formatMessageId(action.message)}`
    case 'lie':
      return `lie.${action.how}.${action.node}.${action.at}`
    case 'slow':
      return `slow.${action.ms}.${action.node}.${formatTimeSpan(action)}`
    case 'split':
      return `split.${action.left.join('-')}.${formatTimeSpan(action)}`
    default:
      return `${action.do}.${action.node}.${formatTimeSpan(action)}`
  }
}

/** Escapes every byte other than an ASCII letter or digit as `-` followed by two hex digits. */
const escapeText = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[^\w%]|_/g, character => `%${character.charCodeAt(0).toString(16)}`)
    .replaceAll('%', '-')

/**
 * Encodes a simulation run as a URL query. If the query is too long, the node names are dropped.
 * The names are kept if the run has custom rules that might refer to them.
 * @param extra further parameters
 * @returns null if the run does not fit in a link
 */
export function formatLabLink(
  { script, at, cast }: LabLink,
  maxLength = MAX_LINK_LENGTH,
  extra: readonly string[] = []
): string | null {
  const { family, mode, nodes, seed, acts, pace, own, rulesVersion = LAB_RULES_VERSION } = script
  const parts = [
    `r=${mode === null ? family : `${family}.${mode}`}`,
    HAS_END_MARK,
    `v=${rulesVersion}`,
    `n=${nodes}`,
    `s=${seed.toString(16)}`,
    `t=${at}`
  ]
  if (pace !== undefined) parts.push(`p=${pace}`)
  if (own !== undefined) parts.push(`j=${Number(own.isRule)}${escapeText(own.text)}`)
  if (acts.length > 0) parts.push(`a=${acts.map(formatAction).join('_')}`)
  const named =
    cast === undefined
      ? []
      : [`w=${cast.places.map((place, node) => `${place}-${escapeText(cast.names[node] ?? '')}`).join('.')}`]
  const query = [[...parts, ...named], ...(own === undefined ? [parts] : [])]
    .map(each => [...each, ...extra, END_MARK].join('&'))
    .find(({ length }) => length <= maxLength)
  return query !== undefined && acts.length <= MAX_LAB_ACTIONS ? query : null
}

const isOneOf = <T extends string>(known: readonly T[], text: string | undefined): text is T =>
  known.some(each => each === text)
const parseInteger = (text: string | undefined): number => (/^\d{1,9}$/.test(text ?? '') ? Number(text) : Number.NaN)

function parseMessageId([kind, ...rest]: readonly string[]): LabMessageId | null {
  const [height, from, to, nth] = rest.map(parseInteger)
  const numbers = [height, from, to, nth]
  if (!isOneOf(LAB_MESSAGE_KINDS, kind) || rest.length !== 4 || numbers.some(Number.isNaN)) return null
  return { kind, height: height!, from: from!, to: to!, nth: nth! }
}

function parseTimeSpan(parts: readonly string[]): { at: number; until: number | null } | null {
  const [at, until] = parts.map(parseInteger)
  if (parts.length < 1 || parts.length > 2 || Number.isNaN(at) || Number.isNaN(until ?? 0)) return null
  return { at: at!, until: until ?? null }
}

function parseMessageAction(actionKind: (typeof MESSAGE_ACTIONS)[number], parts: readonly string[]): LabAction | null {
  const ms = actionKind === 'late' ? parseInteger(parts[0]) : 0
  const message = parseMessageId(actionKind === 'late' ? parts.slice(1) : parts)
  if (message === null || Number.isNaN(ms)) return null
  return actionKind === 'late' ? { do: actionKind, ms, message } : { do: actionKind, message }
}

function parseNodeAction(actionKind: (typeof NODE_ACTIONS)[number], parts: readonly string[]): LabAction | null {
  if (actionKind === 'lie') {
    const how = parts[0]
    const node = parseInteger(parts[1])
    const at = parseInteger(parts[2])
    return isOneOf(BYZANTINE_BEHAVIOURS, how) && parts.length === 3 && !Number.isNaN(node) && !Number.isNaN(at)
      ? { do: actionKind, how, node, at }
      : null
  }
  const ms = actionKind === 'slow' ? parseInteger(parts[0]) : 0
  const [who, ...times] = actionKind === 'slow' ? parts.slice(1) : parts
  const nodes = (who ?? '').split('-').map(parseInteger)
  const span = parseTimeSpan(times)
  if (span === null || Number.isNaN(ms) || nodes.some(Number.isNaN)) return null
  if (actionKind === 'split') return { do: actionKind, left: nodes, ...span }
  if (nodes.length !== 1) return null
  return actionKind === 'slow'
    ? { do: actionKind, ms, node: nodes[0]!, ...span }
    : { do: actionKind, node: nodes[0]!, ...span }
}

function parseAction(text: string): LabAction | null {
  const [actionKind, ...parts] = text.split('.')
  if (isOneOf(MESSAGE_ACTIONS, actionKind)) return parseMessageAction(actionKind, parts)
  return isOneOf(NODE_ACTIONS, actionKind) ? parseNodeAction(actionKind, parts) : null
}

/** @throws URIError if the text is not valid output of `escapeText` */
const unescapeText = (escaped: string): string => decodeURIComponent(escaped.replaceAll('-', '%'))

/** @returns null if the text is not an encoded script */
function parseCustomRules(text: string): CustomRules | null {
  const [, isRule, source] = /^([01])([\w-]+)$/.exec(text) ?? []
  try {
    return source === undefined ? null : { text: unescapeText(source), isRule: isRule === '1' }
  } catch {
    return null
  }
}

/** @returns null if the text is missing or malformed, or does not name every node */
function parseCast(text: string | undefined, nodes: number): Cast | null {
  const players = (text ?? '').split('.').map(player => /^(\d{1,6})-([\w-]*)$/.exec(player))
  if (players.length !== nodes || players.includes(null)) return null
  try {
    return {
      places: players.map(player => Number(player![1])),
      names: players.map(player => unescapeText(player![2]!))
    }
  } catch {
    return null
  }
}

/**
 * Parses a simulation run from a URL query. It checks only the syntax; the simulator decides
 * whether the run itself is valid.
 * @returns null if the query does not describe a run
 */
export function parseLabLink(query: string): LabLink | null {
  // A run's parameters have one-letter names. Others were appended on the way, for tracking.
  const parts = query.split('&').filter(part => part[1] === '=')
  if (parts.join('&').length > MAX_ADDRESS_LENGTH || isCutShort(query)) return null
  // Valid links never contain percent-encoding, so none is decoded.
  const values = new Map(parts.map(part => [part.slice(0, 1), part.slice(2)]))
  const [family, mode = null, ...more] = (values.get('r') ?? '').split('.')
  const nodes = parseInteger(values.get('n') ?? '5')
  const at = parseInteger(values.get('t') ?? '0')
  const pace = values.has('p') ? parseInteger(values.get('p')) : undefined
  const rulesVersion = values.has('v') ? parseInteger(values.get('v')) : IMPLIED_RULES_VERSION
  const seed = values.get('s') ?? ''
  const own = values.has('j') ? parseCustomRules(values.get('j')!) : undefined
  if (Number.isNaN(pace) || Number.isNaN(rulesVersion) || own === null) return null
  if (!family || more.length > 0 || Number.isNaN(nodes) || Number.isNaN(at) || !/^[0-9a-f]{1,8}$/i.test(seed))
    return null
  const acts = (values.get('a') ?? '')
    .split('_')
    .filter(text => text !== '')
    .map(parseAction)
  if (acts.length > MAX_LAB_ACTIONS || acts.includes(null)) return null
  const script: LabScript = {
    family,
    mode,
    nodes,
    seed: Number.parseInt(seed, 16),
    acts: acts as LabAction[],
    ...(pace === undefined ? {} : { pace }),
    ...(rulesVersion === LAB_RULES_VERSION ? {} : { rulesVersion }),
    ...(own === undefined ? {} : { own })
  }
  const cast = parseCast(values.get('w'), nodes)
  return { script, at, ...(cast === null ? {} : { cast }) }
}

/**
 * Returns the run's input with the nodes' display names added. The user's custom rules need the
 * names to refer to nodes.
 */
export function scriptWithCastNames({ script, cast = null }: { script: LabScript; cast?: Cast | null }): LabScript {
  return script.own === undefined || cast === null ? script : { ...script, own: { ...script.own, names: cast.names } }
}
