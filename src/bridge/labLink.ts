/**
 * Encodes a lab run as a URL query, so that anyone who opens the link sees the same run. Values use
 * only letters, digits, `.`, `-` and `_`, which chat apps leave intact.
 */
import { LAB_KINDS, LIES, MOST_ACTS } from './lab'
import type { Act, Cast, LabScript, MessageName, OwnWords } from './lab'

/** Some programs truncate longer links. */
export const LINK_LENGTH = 2000

export interface LabLink {
  script: LabScript
  /** The moment to show, in virtual ms since the start. */
  at: number
  /** Defaults to the lab's own names and avatars. */
  cast?: Cast
}

const ON_MESSAGES = ['lose', 'late', 'twice', 'change'] as const
const ON_NODES = ['off', 'forget', 'slow', 'split', 'lie'] as const

const nameText = ({ kind, height, from, to, nth }: MessageName): string => [kind, height, from, to, nth].join('.')
const spanText = ({ at, until }: { at: number; until: number | null }): string => (until === null ? String(at) : `${at}.${until}`)

function actText(act: Act): string {
  switch (act.do) {
    case 'late':
      return `late.${act.ms}.${nameText(act.message)}`
    case 'lose':
    case 'twice':
    case 'change':
      return `${act.do}.${nameText(act.message)}`
    case 'lie':
      return `lie.${act.how}.${act.node}.${act.at}`
    case 'slow':
      return `slow.${act.ms}.${act.node}.${spanText(act)}`
    case 'split':
      return `split.${act.left.join('-')}.${spanText(act)}`
    default:
      return `${act.do}.${act.node}.${spanText(act)}`
  }
}

/** Escapes every byte other than an ASCII letter or digit as `-` followed by two hex digits. */
const safeText = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[^\w%]|_/g, sign => `%${sign.charCodeAt(0).toString(16)}`)
    .replaceAll('%', '-')

/**
 * If the query is too long, node names are dropped, unless custom rules might refer to them.
 * @returns null if the run does not fit in a link
 */
export function queryOf({ script, at, cast }: LabLink): string | null {
  const { family, mode, nodes, seed, acts, pace, own } = script
  const parts = [`r=${mode === null ? family : `${family}.${mode}`}`, `n=${nodes}`, `s=${seed.toString(16)}`, `t=${at}`]
  if (pace !== undefined) parts.push(`p=${pace}`)
  if (own !== undefined) parts.push(`j=${Number(own.isRule)}${safeText(own.text)}`)
  if (acts.length > 0) parts.push(`a=${acts.map(actText).join('_')}`)
  const named = cast === undefined ? [] : [`w=${cast.places.map((place, node) => `${place}-${safeText(cast.names[node] ?? '')}`).join('.')}`]
  const query = [[...parts, ...named], ...(own === undefined ? [parts] : [])].map(each => each.join('&')).find(({ length }) => length <= LINK_LENGTH)
  return query !== undefined && acts.length <= MOST_ACTS ? query : null
}

const isOf = <T extends string>(known: readonly T[], text: string | undefined): text is T => known.some(each => each === text)
const wholeOf = (text: string | undefined): number => (/^\d{1,9}$/.test(text ?? '') ? Number(text) : Number.NaN)

function nameOf([kind, ...rest]: readonly string[]): MessageName | null {
  const [height, from, to, nth] = rest.map(wholeOf)
  const numbers = [height, from, to, nth]
  if (!isOf(LAB_KINDS, kind) || rest.length !== 4 || numbers.some(Number.isNaN)) return null
  return { kind, height: height!, from: from!, to: to!, nth: nth! }
}

function spanOf(parts: readonly string[]): { at: number; until: number | null } | null {
  const [at, until] = parts.map(wholeOf)
  if (parts.length < 1 || parts.length > 2 || Number.isNaN(at) || Number.isNaN(until ?? 0)) return null
  return { at: at!, until: until ?? null }
}

function messageAct(what: (typeof ON_MESSAGES)[number], parts: readonly string[]): Act | null {
  const ms = what === 'late' ? wholeOf(parts[0]) : 0
  const message = nameOf(what === 'late' ? parts.slice(1) : parts)
  if (message === null || Number.isNaN(ms)) return null
  return what === 'late' ? { do: what, ms, message } : { do: what, message }
}

function nodeAct(what: (typeof ON_NODES)[number], parts: readonly string[]): Act | null {
  if (what === 'lie') {
    const [how, node, at] = [parts[0], wholeOf(parts[1]), wholeOf(parts[2])]
    return isOf(LIES, how) && parts.length === 3 && !Number.isNaN(node) && !Number.isNaN(at) ? { do: what, how, node, at } : null
  }
  const ms = what === 'slow' ? wholeOf(parts[0]) : 0
  const [who, ...times] = what === 'slow' ? parts.slice(1) : parts
  const nodes = (who ?? '').split('-').map(wholeOf)
  const span = spanOf(times)
  if (span === null || Number.isNaN(ms) || nodes.some(Number.isNaN)) return null
  if (what === 'split') return { do: what, left: nodes, ...span }
  if (nodes.length !== 1) return null
  return what === 'slow' ? { do: what, ms, node: nodes[0]!, ...span } : { do: what, node: nodes[0]!, ...span }
}

function actOf(text: string): Act | null {
  const [what, ...parts] = text.split('.')
  if (isOf(ON_MESSAGES, what)) return messageAct(what, parts)
  return isOf(ON_NODES, what) ? nodeAct(what, parts) : null
}

/** @throws URIError if the text is not valid output of `escapeText` */
const textOf = (safe: string): string => decodeURIComponent(safe.replaceAll('-', '%'))

/** @returns null if the text is not an encoded script */
function ownOf(text: string): OwnWords | null {
  const [, isRule, words] = /^([01])([\w-]+)$/.exec(text) ?? []
  try {
    return words === undefined ? null : { text: textOf(words), isRule: isRule === '1' }
  } catch {
    return null
  }
}

/** @returns null if the text is missing or malformed, or does not name every node */
function castOf(text: string | undefined, nodes: number): Cast | null {
  const players = (text ?? '').split('.').map(player => /^(\d{1,6})-([\w-]*)$/.exec(player))
  if (players.length !== nodes || players.includes(null)) return null
  try {
    return { places: players.map(player => Number(player![1])), names: players.map(player => textOf(player![2]!)) }
  } catch {
    return null
  }
}

/**
 * Checks only the syntax. The simulator decides whether the run itself is valid.
 * @returns null if the query does not describe a run
 */
export function linkOf(query: string): LabLink | null {
  if (query.length > LINK_LENGTH) return null
  // Valid links never contain percent-encoding, so none is decoded.
  const values = new Map(query.split('&').map(part => [part.slice(0, 1), part.slice(2)]))
  const [family, mode = null, ...more] = (values.get('r') ?? '').split('.')
  const [nodes, at] = [wholeOf(values.get('n') ?? '5'), wholeOf(values.get('t') ?? '0')]
  const pace = values.has('p') ? wholeOf(values.get('p')) : undefined
  const seed = values.get('s') ?? ''
  const own = values.has('j') ? ownOf(values.get('j')!) : undefined
  if (Number.isNaN(pace) || own === null) return null
  if (!family || more.length > 0 || Number.isNaN(nodes) || Number.isNaN(at) || !/^[0-9a-f]{1,8}$/i.test(seed)) return null
  const acts = (values.get('a') ?? '')
    .split('_')
    .filter(text => text !== '')
    .map(actOf)
  if (acts.length > MOST_ACTS || acts.includes(null)) return null
  const script: LabScript = {
    family,
    mode,
    nodes,
    seed: Number.parseInt(seed, 16),
    acts: acts as Act[],
    ...(pace === undefined ? {} : { pace }),
    ...(own === undefined ? {} : { own })
  }
  const cast = castOf(values.get('w'), nodes)
  return { script, at, ...(cast === null ? {} : { cast }) }
}

/**
 * Returns the script to run. Custom rules refer to nodes by the names that the user sees, so those
 * names are added to it.
 */
export function played({ script, cast }: Omit<LabLink, 'at'>): LabScript {
  return script.own === undefined || cast === undefined ? script : { ...script, own: { ...script.own, names: cast.names } }
}
