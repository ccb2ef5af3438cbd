/**
 * Parses and formats agent configuration files. Problems are reported with their key and line.
 * Unknown keys are errors, because a misspelt limit would otherwise be silently ignored.
 */
import editDistance from 'leven'
import { parse, stringify, TomlError } from 'smol-toml'
import { checkDisplayName } from '#core/text/displayName'
import { checkPersonality, PERSONALITY_TYPES, personalityOf } from '#core/opinions/personalities'
import type { Personality, PersonalityType } from '#core/opinions/personalities'
import { findKeyLine, setTomlValue } from './tomlLines.ts'
import { DEFAULT_CONFIG } from './config.ts'
import { explainSyntaxError } from './syntaxHints.ts'
import { CONFIG_KEYS, configKeyPath } from './schema.ts'
import type { ProducerConfig } from './config.ts'
import type { ConfigKey } from './schema.ts'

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

export interface ParsedConfig {
  /** Null if any problem is an error. */
  config: ProducerConfig | null
  problems: Problem[]
}

type ReadResult = { ok: true; value: unknown; warning?: string } | { ok: false; message: string }

const valid = (value: unknown, warning?: string): ReadResult => ({ ok: true, value, warning })
const invalid = (message: string): ReadResult => ({ ok: false, message })

/** Messages for keys that users may expect but that are deliberately unsupported. */
const UNSUPPORTED_KEY_HINTS: Record<string, string> = {
  keypair: 'A configuration must not contain keys. Import, create or export them on the Node screen.',
  api_endpoint:
    'api_endpoint is not supported, because an agent always uses the node that it runs on. Remove this line.'
}

export function parseConfig(text: string): ParsedConfig {
  if (text.length > MAX_TOML_LENGTH)
    return failed(
      '',
      null,
      `The configuration is too long: ${text.length} characters, but the limit is ${MAX_TOML_LENGTH}.`
    )
  let raw: Record<string, unknown>
  try {
    raw = parse(text)
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    return failed('', error.line, explainSyntaxError(text.split('\n')[error.line - 1] ?? '', parserMessageOf(error)))
  }
  return readConfig(flatten(raw), text)
}

function failed(key: string, line: number | null, message: string): ParsedConfig {
  return { config: null, problems: [{ severity: 'error', key, line, message }] }
}

/** Returns the first line of the parser's message, without the code excerpt that follows it. */
function parserMessageOf(error: TomlError): string {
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
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !(value instanceof Object && 'toISOString' in value)
  )
}

function readConfig(flat: Map<string, unknown>, text: string): ParsedConfig {
  const problems: Problem[] = []
  const report = (severity: Problem['severity'], key: string, message: string): void => {
    if (problems.length < MAX_PROBLEMS) problems.push({ severity, key, line: findKeyLine(text, key), message })
  }
  let config = DEFAULT_CONFIG
  for (const key of CONFIG_KEYS) {
    const paths = [configKeyPath(key), ...key.aliases].filter(path => flat.has(path))
    const [first, second] = paths
    if (first === undefined) continue
    const value = flat.get(first)
    if (second !== undefined && JSON.stringify(flat.get(second)) !== JSON.stringify(value))
      report('error', second, `This value conflicts with “${first}”, which is the same setting. Remove one of the two.`)
    for (const path of paths) flat.delete(path)
    const result = readValue(key, value)
    if (!result.ok) report('error', first, result.message)
    else config = key.set(config, result.value as never)
    if (result.ok && result.warning !== undefined) report('warning', first, result.warning)
    const ambiguous = typeof value === 'number' ? findAmbiguousDecimal(text, first) : null
    if (ambiguous !== null)
      report(
        'warning',
        first,
        `“${ambiguous}” is read as ${String(value)}. If you mean thousands, write ${ambiguous.replace('.', '')}.`
      )
  }
  for (const path of flat.keys()) report('error', path, UNSUPPORTED_KEY_HINTS[path] ?? unknownKeyMessage(path))
  return { config: problems.some(({ severity }) => severity === 'error') ? null : config, problems }
}

/**
 * Detects a number such as `1.500`, which means 1500 in many locales. The formatter never writes a
 * trailing zero, so generated files never match.
 * @returns the number as written in the file, or null
 */
function findAmbiguousDecimal(text: string, path: string): string | null {
  const line = text.split('\n')[(findKeyLine(text, path) ?? 0) - 1]
  return /=\s*([1-9]\d{0,2}\.\d\d0)\s*(?:#.*)?$/.exec(line ?? '')?.[1] ?? null
}

function unknownKeyMessage(path: string): string {
  const [, name] = splitPath(path)
  const misplaced = misplacedKeyMessage(name)
  if (misplaced !== null) return misplaced
  const similar = CONFIG_KEYS.find(({ key }) => editDistance(key, name) <= 2 && name.length > 3)
  if (similar === undefined) return `Unknown key “${path}”. Check the spelling or remove it.`
  return `Unknown key “${path}”. Did you mean “${similar.key}”, ${placeOf(similar)}?`
}

const placeOf = ({ table }: ConfigKey): string => (table === '' ? 'above the first table' : `under [${table}]`)

/** Returns null unless `name` is a known key, which the caller has found in the wrong table. */
function misplacedKeyMessage(name: string): string | null {
  const known = CONFIG_KEYS.find(({ key }) => key === name)
  if (known === undefined) return null
  return known.table === ''
    ? `“${name}” belongs ${placeOf(known)}, because every line below a [table] heading is part of that table. Move it to the top of the file.`
    : `“${name}” belongs ${placeOf(known)}. Move it below that heading, or correct the heading.`
}

function readValue({ key, kind }: ConfigKey, value: unknown): ReadResult {
  const isQuoted =
    (kind.type === 'milli' || kind.type === 'integer' || kind.type === 'toggle') && typeof value === 'string'
  if (isQuoted)
    return invalid(`${key} must be ${kind.type === 'toggle' ? 'true or false' : 'a number'}, without quotes.`)
  switch (kind.type) {
    case 'text':
      return readName(value)
    case 'toggle':
      return typeof value === 'boolean'
        ? valid(value)
        : invalid(`${key} must be true or false (got ${JSON.stringify(value)}).`)
    case 'milli': {
      const parsed = toThousandths(value)
      const { min, max, unit } = kind
      const bounds = `from ${decimal(min)} to ${decimal(max)}${unit === 's' ? ' seconds' : ''}`
      return parsed === null || parsed < min || parsed > max
        ? invalid(`${key} must be a number ${bounds}, with at most ${DECIMALS} decimal places.`)
        : valid(parsed)
    }
    case 'integer': {
      const isValid = typeof value === 'number' && Number.isSafeInteger(value) && value >= kind.min && value <= kind.max
      return isValid
        ? valid(value)
        : invalid(`${key} must be an integer from ${kind.min} to ${kind.max} (got ${JSON.stringify(value)}).`)
    }
    case 'choice': {
      const found = choiceOf(kind.options, value)
      return found === null
        ? invalid(`${key} must be one of ${kind.options.map(capitalise).join(', ')} (got ${JSON.stringify(value)}).`)
        : valid(found)
    }
    case 'choices':
      return readChoices(kind.options, value)
    case 'addresses':
      return readAddresses(value, kind.max, kind.length)
    case 'personality':
      return readPersonality(value)
  }
}

function readName(value: unknown): ReadResult {
  const name = typeof value === 'string' ? checkDisplayName(value) : null
  if (name === null) return invalid('name must be text in quotes, such as "Moth".')
  return name.ok ? valid(name.value) : invalid(`This name cannot be used: ${name.detail}.`)
}

/** Converts a number to exact thousandths: 0.35 becomes 350, and 0.3501 returns null. */
function toThousandths(value: unknown): number | null {
  if (typeof value !== 'number' || !Number.isFinite(value)) return null
  const thousandths = Math.round(value * 1000)
  return Math.abs(value * 1000 - thousandths) > 1e-6 * Math.max(1, Math.abs(thousandths)) ? null : thousandths
}

function choiceOf(options: readonly string[], value: unknown): string | null {
  return typeof value === 'string' ? (options.find(option => option === value.toLowerCase()) ?? null) : null
}

function readChoices(options: readonly string[], value: unknown): ReadResult {
  if (!Array.isArray(value)) return invalid('This value must be a list in square brackets.')
  const found = value.map(each => choiceOf(options, each))
  const unknown = found.indexOf(null)
  return unknown >= 0
    ? invalid(`“${String(value[unknown])}” is not a valid choice. Use ${options.map(capitalise).join(', ')}.`)
    : valid([...new Set(found)])
}

/** Drops malformed addresses with a warning and keeps the others. */
function readAddresses(value: unknown, max: number, length: number): ReadResult {
  if (!Array.isArray(value) || value.some(each => typeof each !== 'string'))
    return invalid('peers must be a list of addresses in quotes.')
  const texts = value as string[]
  const wellFormed = [...new Set(texts.filter(text => /^\/[a-z0-9-]+\/\S+$/.test(text) && text.length <= length))]
  const ignored = texts.filter(text => !wellFormed.includes(text))
  const warning = ignored.length > 0 ? `Ignoring “${ignored[0]!}” because it is not a valid multiaddr.` : undefined
  return wellFormed.length > max
    ? invalid(`peers may list at most ${max} addresses (got ${wellFormed.length}).`)
    : valid(wellFormed, warning)
}

function readPersonality(value: unknown): ReadResult {
  const type = choiceOf(PERSONALITY_TYPES, value)
  if (type !== null) return valid(personalityOf(type as PersonalityType))
  return isTable(value)
    ? readCustomPersonality(value)
    : invalid(`personality must be one of ${PERSONALITY_TYPES.map(capitalise).join(', ')}, or a [personality] table.`)
}

const WEIGHTS = ['technical', 'social', 'meme', 'extra'] as const
const TRAITS = ['chaos', 'meme', 'alliance', 'drama', 'reason'] as const
const EXTRAS = ['none', 'fees', 'drama'] as const

function readCustomPersonality(table: Record<string, unknown>): ReadResult {
  const known: string[] = [...WEIGHTS, 'threshold', 'chaos', 'extra_side', 'traits']
  const unknownField = Object.keys(table).find(key => !known.includes(key))
  if (unknownField !== undefined)
    return invalid(
      misplacedKeyMessage(unknownField) ??
        `Unknown personality key “${unknownField}”. The valid keys are ${known.join(', ')}.`
    )
  const traits = table.traits ?? {}
  if (!isTable(traits))
    return invalid(`traits must be a table, [personality.traits], with the keys ${TRAITS.join(', ')}.`)
  const unknownTrait = Object.keys(traits).find(key => !TRAITS.some(trait => trait === key))
  if (unknownTrait !== undefined)
    return invalid(
      misplacedKeyMessage(unknownTrait) ?? `Unknown trait “${unknownTrait}”. The valid traits are ${TRAITS.join(', ')}.`
    )
  const number = (from: Record<string, unknown>, key: string, fallback: number): number =>
    from[key] === undefined ? fallback : (toThousandths(from[key]) ?? -1)
  const extra = choiceOf(EXTRAS, table.extra_side ?? 'none')
  if (extra === null) return invalid(`extra_side must be one of ${EXTRAS.join(', ')}.`)
  const [technical, social, meme, fourth] = WEIGHTS.map(key => number(table, key, 0)) as [
    number,
    number,
    number,
    number
  ]
  const [chaos, memes, alliance, drama, reason] = TRAITS.map(key => number(traits, key, 500)) as [
    number,
    number,
    number,
    number,
    number
  ]
  const custom: Personality = {
    type: 'custom',
    weights: { technical, social, meme, extra: fourth },
    extra: extra as Personality['extra'],
    threshold: number(table, 'threshold', 500),
    chaos: number(table, 'chaos', 0),
    traits: { chaos, meme: memes, alliance, drama, reason }
  }
  const failure = checkPersonality(custom)
  if (failure === null) return valid(custom)
  return invalid(`Invalid personality: ${failure.detail.replace('1000', '1')}.`)
}

// ----------------------------------------------------------------------------------------- writing

export function capitalise(word: string): string {
  return word.slice(0, 1).toUpperCase() + word.slice(1)
}

function decimal(thousandths: number): number {
  return thousandths / 1000
}

/** Formats a single value in TOML syntax. */
function toTomlValue(value: unknown): string {
  return stringify({ k: value }).replace(/^k = /, '').trimEnd()
}

/**
 * Formats a key's value for the file, or returns null if the key is omitted. A custom personality
 * returns null because it is written as a separate table.
 */
function valueText({ kind }: ConfigKey, value: unknown): string | null {
  switch (kind.type) {
    case 'milli':
      return toTomlValue(decimal(value as number))
    case 'choice':
      return toTomlValue(capitalise(value as string))
    case 'choices':
      return toTomlValue((value as string[]).map(capitalise))
    case 'personality':
      return value === null || (value as Personality).type === 'custom'
        ? null
        : toTomlValue(capitalise((value as Personality).type))
    case 'text':
      return value === null ? null : toTomlValue(value)
    default:
      return toTomlValue(value)
  }
}

function formatCustomPersonality({ weights, extra, threshold, chaos, traits }: Personality): string {
  const pairs = (values: Record<string, number>): string[] =>
    Object.entries(values).map(([key, value]) => `${key} = ${toTomlValue(decimal(value))}`)
  return [
    '[personality]',
    ...pairs({ ...weights }),
    `extra_side = ${toTomlValue(extra)}`,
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
  if (config.personality?.type === 'custom') parts.push('', formatCustomPersonality(config.personality))
  return `${parts.join('\n').trim()}\n`
}

/**
 * Returns the file with one value changed, preserving the user's comments, order and spelling where
 * possible. If an in-place edit is not possible, a valid file is reformatted. A file with errors is
 * returned unchanged in that case, because the user may still be editing it.
 * @param config the file's current configuration
 */
export function changeValue(text: string, config: ProducerConfig, key: ConfigKey, value: unknown): string {
  const changed = key.set(config, value as never)
  const wasCustom = config.personality?.type === 'custom'
  const isCustom = changed.personality?.type === 'custom'
  // If the file sets this key through an alias, reformat it to move the key to its canonical path.
  const usesAlias = key.aliases.some(
    alias => findKeyLine(text, alias) !== null && setTomlValue(text, ...splitPath(alias), null) !== text
  )
  const edited =
    usesAlias || (key.kind.type === 'personality' && (wasCustom || isCustom))
      ? null
      : setTomlValue(text, key.table, key.key, valueText(key, value))
  const reformatted = formatConfig(changed)
  // Use the in-place edit only if it parses to the same configuration as the reformatted file. Both
  // texts are parsed, because parsing may reject the value or trim its trailing whitespace.
  if (edited !== null && JSON.stringify(parseConfig(edited).config) === JSON.stringify(parseConfig(reformatted).config))
    return edited
  return parseConfig(text).config === null ? text : reformatted
}

function splitPath(path: string): [table: string, key: string] {
  const at = path.lastIndexOf('.')
  return [path.slice(0, Math.max(0, at)), path.slice(at + 1)]
}
