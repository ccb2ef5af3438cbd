/**
 * Parses and formats agent configuration files. Problems are reported with their key and line.
 * Unknown keys are errors, because a misspelt limit would otherwise be silently ignored.
 */
import { parse, stringify, TomlError } from 'smol-toml'
import { checkName } from '../../core/names'
import { checkPersonality, PERSONALITY_TYPES, personalityOf } from '../../core/taste/personalities'
import type { Personality, PersonalityType } from '../../core/taste/personalities'
import { lineOf, withValue } from './lines'
import { DEFAULT_CONFIG } from './config'
import { whyNoToml } from './noToml'
import { CONFIG_KEYS, pathOf } from './schema'
import type { ProducerConfig } from './config'
import type { ConfigKey } from './schema'

/**
 * The maximum length of a configuration file, in characters. A file with every key and comment has
 * about 3,000.
 */
export const MAX_TOML_LENGTH = 16_384
/** The maximum number of problems reported. A file with more is probably not a configuration. */
const MAX_PROBLEMS = 20
/** The maximum number of decimal places, since values are stored in thousandths. */
const DECIMALS = 3

export interface Problem {
  /** A configuration that has only warnings can still be used. */
  severity: 'error' | 'warning'
  /** The key's path, or '' if the problem concerns the whole file. */
  key: string
  /** The 1-based line number, or null if the problem cannot be traced to a line. */
  line: number | null
  message: string
}

export interface Parsed {
  /** Null if any problem is an error. */
  config: ProducerConfig | null
  problems: Problem[]
}

type Read = { ok: true; value: unknown; warning?: string } | { ok: false; message: string }

const good = (value: unknown, warning?: string): Read => ({ ok: true, value, warning })
const bad = (message: string): Read => ({ ok: false, message })

/** Messages for keys that users may expect but that are deliberately unsupported. */
const ELSEWHERE: Record<string, string> = {
  keypair: 'A configuration must not contain keys. Import, create or export them on the Node screen.',
  api_endpoint: 'api_endpoint is not supported, because an agent always uses the node that it runs on. Remove this line.'
}

export function parseConfig(text: string): Parsed {
  if (text.length > MAX_TOML_LENGTH) return failed('', null, `The configuration is too long: ${text.length} characters, but the limit is ${MAX_TOML_LENGTH}.`)
  let raw: Record<string, unknown>
  try {
    raw = parse(text)
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    return failed('', error.line, whyNoToml(text.split('\n')[error.line - 1] ?? '', phraseOf(error)))
  }
  return read(flatten(raw), text)
}

function failed(key: string, line: number | null, message: string): Parsed {
  return { config: null, problems: [{ severity: 'error', key, line, message }] }
}

/** Returns the first line of the parser's message, without the code excerpt that follows it. */
function phraseOf(error: TomlError): string {
  return (error.message.split('\n')[0] ?? '').replace(/^Invalid TOML document: /, '')
}

/** Maps each `table.key` path to its value. A `personality` table is kept as a single value. */
function flatten(raw: Record<string, unknown>): Map<string, unknown> {
  const flat = new Map<string, unknown>()
  for (const [name, value] of Object.entries(raw)) {
    if (!isTable(value) || name === 'personality') flat.set(name, value)
    else for (const [key, field] of Object.entries(value)) flat.set(`${name}.${key}`, field)
  }
  return flat
}

function isTable(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Object && 'toISOString' in value)
}

function read(flat: Map<string, unknown>, text: string): Parsed {
  const problems: Problem[] = []
  const tell = (severity: Problem['severity'], key: string, message: string): void => {
    if (problems.length < MAX_PROBLEMS) problems.push({ severity, key, line: lineOf(text, key), message })
  }
  let config = DEFAULT_CONFIG
  for (const key of CONFIG_KEYS) {
    const places = [pathOf(key), ...key.aliases].filter(path => flat.has(path))
    const [first, second] = places
    if (first === undefined) continue
    const value = flat.get(first)
    if (second !== undefined && JSON.stringify(flat.get(second)) !== JSON.stringify(value))
      tell('error', second, `This value conflicts with “${first}”, which is the same setting. Remove one of the two.`)
    for (const path of places) flat.delete(path)
    const result = readValue(key, value)
    if (!result.ok) tell('error', first, result.message)
    else config = key.set(config, result.value as never)
    if (result.ok && result.warning !== undefined) tell('warning', first, result.warning)
    const grouped = typeof value === 'number' ? groupedIn(text, first) : null
    if (grouped !== null) tell('warning', first, `“${grouped}” is read as ${String(value)}. If you mean thousands, write ${grouped.replace('.', '')}.`)
  }
  for (const path of flat.keys()) tell('error', path, ELSEWHERE[path] ?? unknownKey(path))
  return { config: problems.some(({ severity }) => severity === 'error') ? null : config, problems }
}

/**
 * Detects a number such as `1.500`, which means 1500 in many locales. The formatter never writes a
 * trailing zero, so generated files never match.
 * @returns the number as written in the file, or null
 */
function groupedIn(text: string, path: string): string | null {
  const line = text.split('\n')[(lineOf(text, path) ?? 0) - 1]
  return /=\s*([1-9]\d{0,2}\.\d\d0)\s*(?:#.*)?$/.exec(line ?? '')?.[1] ?? null
}

function unknownKey(path: string): string {
  const name = path.slice(path.lastIndexOf('.') + 1)
  const near = CONFIG_KEYS.find(key => key.key === name || (distance(key.key, name) <= 2 && name.length > 3))
  return near === undefined ? `Unknown key “${path}”. Check the spelling or remove it.` : `Unknown key “${path}”. Did you mean “${pathOf(near)}”?`
}

/** Returns the Levenshtein distance. Keys are short, so the quadratic cost does not matter. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) next.push(Math.min(next[j - 1]! + 1, row[j]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)))
    row = next
  }
  return row[b.length]!
}

function readValue({ key, kind }: ConfigKey, value: unknown): Read {
  const isQuoted = (kind.type === 'milli' || kind.type === 'integer' || kind.type === 'toggle') && typeof value === 'string'
  if (isQuoted) return bad(`${key} must be ${kind.type === 'toggle' ? 'true or false' : 'a number'}, without quotes.`)
  switch (kind.type) {
    case 'text':
      return readName(value)
    case 'toggle':
      return typeof value === 'boolean' ? good(value) : bad(`${key} must be true or false (got ${JSON.stringify(value)}).`)
    case 'milli': {
      const read = milliOf(value)
      const { least, most, unit } = kind
      const bounds = `from ${decimal(least)} to ${decimal(most)}${unit === 's' ? ' seconds' : ''}`
      return read === null || read < least || read > most ? bad(`${key} must be a number ${bounds}, with at most ${DECIMALS} decimal places.`) : good(read)
    }
    case 'integer': {
      const whole = typeof value === 'number' && Number.isSafeInteger(value) && value >= kind.least && value <= kind.most
      return whole ? good(value) : bad(`${key} must be an integer from ${kind.least} to ${kind.most} (got ${JSON.stringify(value)}).`)
    }
    case 'choice': {
      const found = choiceOf(kind.options, value)
      return found === null ? bad(`${key} must be one of ${kind.options.map(capital).join(', ')} (got ${JSON.stringify(value)}).`) : good(found)
    }
    case 'choices':
      return readChoices(kind.options, value)
    case 'addresses':
      return readAddresses(value, kind.most, kind.length)
    case 'personality':
      return readPersonality(value)
  }
}

function readName(value: unknown): Read {
  const name = typeof value === 'string' ? checkName(value) : null
  if (name === null) return bad('name must be text in quotes, such as "Moth".')
  return name.ok ? good(name.value) : bad(`This name cannot be used: ${name.detail}.`)
}

/** Converts a number to exact thousandths: 0.35 becomes 350, and 0.3501 returns null. */
function milliOf(value: unknown): number | null {
  if (typeof value !== 'number' || !Number.isFinite(value)) return null
  const milli = Math.round(value * 1000)
  return Math.abs(value * 1000 - milli) > 1e-6 * Math.max(1, Math.abs(milli)) ? null : milli
}

function choiceOf(options: readonly string[], value: unknown): string | null {
  return typeof value === 'string' ? (options.find(option => option === value.toLowerCase()) ?? null) : null
}

function readChoices(options: readonly string[], value: unknown): Read {
  if (!Array.isArray(value)) return bad('This value must be a list in square brackets.')
  const found = value.map(each => choiceOf(options, each))
  const unknown = found.indexOf(null)
  return unknown >= 0 ? bad(`“${String(value[unknown])}” is not a valid choice. Use ${options.map(capital).join(', ')}.`) : good([...new Set(found)])
}

/** Drops malformed addresses with a warning and keeps the others. */
function readAddresses(value: unknown, most: number, length: number): Read {
  if (!Array.isArray(value) || value.some(each => typeof each !== 'string')) return bad('peers must be a list of addresses in quotes.')
  const texts = value as string[]
  const sound = [...new Set(texts.filter(text => /^\/[a-z0-9-]+\/\S+$/.test(text) && text.length <= length))]
  const left = texts.filter(text => !sound.includes(text))
  const warning = left.length > 0 ? `Ignoring “${left[0]!}” because it is not a valid multiaddr.` : undefined
  return sound.length > most ? bad(`peers may list at most ${most} addresses (got ${sound.length}).`) : good(sound, warning)
}

function readPersonality(value: unknown): Read {
  const type = choiceOf(PERSONALITY_TYPES, value)
  if (type !== null) return good(personalityOf(type as PersonalityType))
  return isTable(value) ? readVector(value) : bad(`personality must be one of ${PERSONALITY_TYPES.map(capital).join(', ')}, or a [personality] table.`)
}

const WEIGHTS = ['technical', 'social', 'meme', 'extra'] as const
const TRAITS = ['chaos', 'meme', 'alliance', 'drama', 'reason'] as const
const EXTRAS = ['none', 'fees', 'drama'] as const

function readVector(table: Record<string, unknown>): Read {
  const known: string[] = [...WEIGHTS, 'threshold', 'chaos', 'extra_side', 'traits']
  const stranger = Object.keys(table).find(key => !known.includes(key))
  if (stranger !== undefined) return bad(`Unknown personality key “${stranger}”. The valid keys are ${known.join(', ')}.`)
  const traits = table.traits ?? {}
  if (!isTable(traits)) return bad(`traits must be a table, [personality.traits], with the keys ${TRAITS.join(', ')}.`)
  const strange = Object.keys(traits).find(key => !TRAITS.some(trait => trait === key))
  if (strange !== undefined) return bad(`Unknown trait “${strange}”. The valid traits are ${TRAITS.join(', ')}.`)
  const number = (from: Record<string, unknown>, key: string, otherwise: number): number => (from[key] === undefined ? otherwise : (milliOf(from[key]) ?? -1))
  const extra = choiceOf(EXTRAS, table.extra_side ?? 'none')
  if (extra === null) return bad(`extra_side must be one of ${EXTRAS.join(', ')}.`)
  const [technical, social, meme, fourth] = WEIGHTS.map(key => number(table, key, 0)) as [number, number, number, number]
  const [chaos, memes, alliance, drama, reason] = TRAITS.map(key => number(traits, key, 500)) as [number, number, number, number, number]
  const vector: Personality = {
    type: 'custom',
    weights: { technical, social, meme, extra: fourth },
    extra: extra as Personality['extra'],
    threshold: number(table, 'threshold', 500),
    chaos: number(table, 'chaos', 0),
    traits: { chaos, meme: memes, alliance, drama, reason }
  }
  const failure = checkPersonality(vector)
  if (failure === null) return good(vector)
  return bad(`Invalid personality: ${failure.detail.replace('1000', '1')}.`)
}

// ----------------------------------------------------------------------------------------- writing

export function capital(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1)
}

function decimal(milli: number): number {
  return milli / 1000
}

/** Formats a single value in TOML syntax. */
function spelt(value: unknown): string {
  return stringify({ k: value }).replace(/^k = /, '').trimEnd()
}

/**
 * Formats a key's value for the file, or returns null if the key is omitted. A custom personality
 * returns null because it is written as a separate table.
 */
function valueText({ kind }: ConfigKey, value: unknown): string | null {
  switch (kind.type) {
    case 'milli':
      return spelt(decimal(value as number))
    case 'choice':
      return spelt(capital(value as string))
    case 'choices':
      return spelt((value as string[]).map(capital))
    case 'personality':
      return value === null || (value as Personality).type === 'custom' ? null : spelt(capital((value as Personality).type))
    case 'text':
      return value === null ? null : spelt(value)
    default:
      return spelt(value)
  }
}

function vectorText({ weights, extra, threshold, chaos, traits }: Personality): string {
  const pairs = (values: Record<string, number>): string[] => Object.entries(values).map(([key, value]) => `${key} = ${spelt(decimal(value))}`)
  return [
    '[personality]',
    ...pairs({ ...weights }),
    `extra_side = ${spelt(extra)}`,
    ...pairs({ threshold, chaos }),
    '',
    '[personality.traits]',
    ...pairs({ ...traits })
  ].join('\n')
}

/**
 * Formats the whole configuration, with a comment that describes each key.
 * @param heading comment lines to put at the top of the file
 */
export function formatConfig(config: ProducerConfig, heading: readonly string[] = []): string {
  const parts: string[] = heading.map(line => `# ${line}`)
  if (parts.length > 0) parts.push('')
  let table = ''
  for (const key of CONFIG_KEYS) {
    if (key.table !== table) {
      table = key.table
      parts.push('', `[${table}]`)
    }
    const value = valueText(key, key.get(config))
    if (value !== null) parts.push(`# ${key.doc}`, `${key.key} = ${value}`)
  }
  if (config.personality?.type === 'custom') parts.push('', vectorText(config.personality))
  return `${parts.join('\n').trim()}\n`
}

/**
 * Returns the file with one value changed, preserving the user's comments, order and spelling where
 * possible. If an in-place edit is not possible, the file is reformatted, unless it has errors: the
 * user may still be editing it, so it is returned unchanged.
 * @param config the file's current configuration
 */
export function changeValue(text: string, config: ProducerConfig, key: ConfigKey, value: unknown): string {
  const changed = key.set(config, value as never)
  const wasVector = config.personality?.type === 'custom'
  const isVector = changed.personality?.type === 'custom'
  // If the file sets this key through an alias, reformat it to move the key to its canonical path.
  const renamed = key.aliases.some(alias => lineOf(text, alias) !== null && withValue(text, ...splitPath(alias), null) !== text)
  const kept = renamed || (key.kind.type === 'personality' && (wasVector || isVector)) ? null : withValue(text, key.table, key.key, valueText(key, value))
  const anew = formatConfig(changed)
  // Compare the two texts after parsing, because parsing may reject the value or trim its trailing
  // whitespace.
  if (kept !== null && JSON.stringify(parseConfig(kept).config) === JSON.stringify(parseConfig(anew).config)) return kept
  return parseConfig(text).config === null ? text : anew
}

function splitPath(path: string): [table: string, key: string] {
  const at = path.lastIndexOf('.')
  return [path.slice(0, Math.max(0, at)), path.slice(at + 1)]
}
