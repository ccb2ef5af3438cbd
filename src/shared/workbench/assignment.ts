/**
 * A teacher's own assignment: one TOML file with a task, starter code, the search that judges it and
 * optional checks. public/assignments has examples. A link carries the whole file in its path.
 */
import editDistance from 'leven'
import { parse, TomlError } from 'smol-toml'
import * as v from 'valibot'
import { explainSyntaxError } from '#agent/config/syntaxHints'
import { findKeyLine } from '#agent/config/tomlLines'
import { unpackText } from '../text/packedText.ts'
import type { ApiResult } from '../apiResult.ts'
import type { Stage } from './stages.ts'
import { ATTACKS, DEFAULT_RUNS, GOALS, MODEL_ATTACKS, WORKBENCH_LIMITS } from './workbench.ts'
import type { Attack, CheckOptions, ProtocolSettings } from './workbench.ts'

/** The version of the file's format. Raise it when the meaning of a field changes. */
const FORMAT = 1
/** The most characters in a file. Its checks keep their line numbers, and must then fit the limit on code. */
const MAX_LENGTH = WORKBENCH_LIMITS.sourceLength
/** The most characters in a title, which is a heading and names the file that a student hands in. */
const MAX_TITLE_LENGTH = 100
/** The most stages in an assignment. Each can cost a search for every student. */
const MAX_STAGES = 10
/** The most points for one stage. More is a typing mistake. */
const MAX_POINTS = 1000
/** A key that needs more edits than this is not a likely typing mistake. */
const MAX_EDITS = 2

export interface Assignment {
  /** The whole file. */
  text: string
  title: string
  /** Plain text. Blank lines separate paragraphs, and backticks mark code. */
  task: string
  starter: string
  settings: ProtocolSettings
  attacks: readonly Attack[]
  runs: number
  stages: readonly Stage[] | undefined
  /** The module that src/workbench/checks.ts describes, with the line numbers that it has in the file. */
  checks: string | undefined
}

const Text = v.pipe(v.string(), v.regex(/\S/))
const upTo = (max: number): v.GenericSchema<number> => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max))

const Title = v.pipe(Text, v.trim(), v.maxLength(MAX_TITLE_LENGTH))
const Attacks = v.optional(v.array(v.picklist(ATTACKS)))
const Points = v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_POINTS))
const StageSchema = v.strictObject({ name: Title, points: Points, attacks: Attacks })

const FileSchema = v.object({
  format: v.literal(FORMAT),
  title: Title,
  model: v.picklist(['crash', 'byzantine']),
  nodes: upTo(WORKBENCH_LIMITS.nodes),
  goal: v.picklist(GOALS),
  attacks: Attacks,
  runs: v.optional(upTo(WORKBENCH_LIMITS.runs), DEFAULT_RUNS),
  stages: v.optional(v.pipe(v.array(StageSchema), v.minLength(1), v.maxLength(MAX_STAGES))),
  task: v.pipe(Text, v.trim()),
  starter: Text,
  checks: v.optional(Text)
})

/** What each key must be. */
const EXPECTED: Record<keyof typeof FileSchema.entries, string> = {
  format: `${FORMAT}, as in: format = ${FORMAT}`,
  title: `text of at most ${MAX_TITLE_LENGTH} characters, as in: title = "Leader election"`,
  model: '"crash" or "byzantine".',
  nodes: `a whole number from 1 to ${WORKBENCH_LIMITS.nodes}, without quotes.`,
  goal: '"value", "log" or "store".',
  attacks: `a list such as ["delay", "crash"]. The attacks are ${ATTACKS.join(', ')}.`,
  runs: `a whole number from 1 to ${WORKBENCH_LIMITS.runs}, without quotes.`,
  stages: `a list of 1 to ${MAX_STAGES} stages with up to ${MAX_POINTS} points each, as in: stages = [{ name = "No faults", points = 2, attacks = [] }, { name = "Everything", points = 8 }]`,
  task: "the text for the students, between two lines with '''.",
  starter: "the code that the students start from, between two lines with '''.",
  checks: "code between two lines with '''. Leave the key out to use only the built-in checks."
}

const refuse = (line: number | null, problem: string): ApiResult<never> => ({
  ok: false,
  code: 'bad-assignment',
  message: line === null ? problem : `Line ${line}: ${problem}`
})

/** A failure's message is one or more full sentences, which begin with the line if there is one. */
export function parseAssignment(file: string): ApiResult<Assignment> {
  const text = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n')
  if (text.length > MAX_LENGTH)
    return refuse(null, `The file has ${text.length} characters, and the limit is ${MAX_LENGTH}. Shorten it.`)
  const toml = parseToml(text)
  if (!toml.ok) return toml
  const raw = toml.value
  // Code inside a string can look like a key.
  const outline = text
    .replace(/('''|""")[^]*?\1/g, string => string.replace(/[^\n]/g, ''))
    .replace('[[stages]]', '[stages]')
  const refuseKey = (key: string, problem: string): ApiResult<never> => refuse(findKeyLine(outline, key), problem)
  if (typeof raw.format === 'number' && raw.format > FORMAT)
    return refuseKey('format', `Format ${raw.format} needs a newer version of Quorumble. This one reads ${FORMAT}.`)
  const keys = Object.keys(EXPECTED)
  const unknown = Object.keys(raw).find(key => !keys.includes(key))
  if (unknown !== undefined) return refuseKey(unknown, describeUnknown('key', unknown, keys))
  const misplaced = keys.find(key => key !== 'attacks' && [raw.stages].flat().some(stage => key in Object(stage)))
  if (misplaced !== undefined)
    return refuseKey(
      'stages',
      `A stage has only a name, points and attacks. Put “${misplaced}” above the stages, where it applies to all.`
    )
  const parsed = v.safeParse(FileSchema, raw)
  if (!parsed.success) {
    const path = parsed.issues[0].path?.map(step => step.key) ?? []
    const key = path[0] as keyof typeof EXPECTED
    return refuseKey(key, describeMistake(key, raw[key], path[1]))
  }
  const { title, task, starter, model, nodes, goal, runs, stages, attacks = MODEL_ATTACKS[model] } = parsed.output
  if (goal === 'store' && (model !== 'crash' || attacks.includes('twins') || attacks.includes('alter')))
    return refuseKey('goal', 'A store has no Byzantine nodes. Use model = "crash", without twins and alter.')
  const problem = stages && problemOfStages(stages, attacks)
  if (problem) return refuseKey('stages', problem)
  const checks = parsed.output.checks && atItsLine(parsed.output.checks, text, findKeyLine(outline, 'checks') ?? 1)
  const settings = { model, nodes, goal }
  const value = { text, title, task, starter, settings, attacks: [...new Set(attacks)], runs, stages, checks }
  return { ok: true, value }
}

/** @param position that of the wrong item, if the value is a list */
function describeMistake(key: keyof typeof EXPECTED, value: unknown, position: unknown): string {
  if (key === 'stages' && Array.isArray(value) && typeof position === 'number') {
    const mistake = mistakeInStage(value[position])
    if (mistake !== null) return `Stage ${position + 1}: ${mistake}`
  }
  const unknownAttack = key === 'attacks' ? describeUnknownAttack(value) : null
  return unknownAttack ?? mustBe(key, value, EXPECTED[key])
}

/** @returns null if the stage is not even a table */
function mistakeInStage(stage: unknown): string | null {
  if (!v.is(v.record(v.string(), v.unknown()), stage) || Array.isArray(stage)) return null
  const keys = Object.keys(StageSchema.entries)
  const unknown = Object.keys(stage).find(key => !keys.includes(key))
  if (unknown !== undefined) return describeUnknown('key', unknown, keys)
  if (!v.is(Title, stage.name)) return mustBe('name', stage.name, `text of at most ${MAX_TITLE_LENGTH} characters.`)
  if (!v.is(Points, stage.points))
    return mustBe('points', stage.points, `a number from 0 to ${MAX_POINTS}, without quotes.`)
  return describeUnknownAttack(stage.attacks) ?? mustBe('attacks', stage.attacks, EXPECTED.attacks)
}

const mustBe = (key: string, value: unknown, expected: string): string =>
  `“${key}” ${value === undefined ? 'is missing. It ' : ''}must be ${expected}`

function describeUnknownAttack(attacks: unknown): string | null {
  const names = v.is(v.array(v.string()), attacks) ? attacks : []
  const unknown = names.find(name => !ATTACKS.some(attack => attack === name))
  return unknown === undefined ? null : describeUnknown('attack', unknown, ATTACKS)
}

function describeUnknown(kind: 'key' | 'attack', name: string, known: readonly string[]): string {
  const similar = known.find(each => editDistance(each, name.toLowerCase()) <= MAX_EDITS)
  const remedy = similar === undefined ? `The ${kind}s are ${known.join(', ')}.` : `Did you mean “${similar}”?`
  return `Unknown ${kind} “${name.slice(0, MAX_TITLE_LENGTH)}”. ${remedy}`
}

/** Passing the assignment and earning every point must mean the same. */
function problemOfStages(stages: readonly Stage[], all: readonly Attack[]): string | null {
  for (const { name, attacks = [] } of stages) {
    const extra = attacks.find(attack => !all.includes(attack))
    if (extra !== undefined)
      return `The stage “${name}” has the attack “${extra}”, but the assignment does not. Add it to the assignment’s “attacks”, or remove it from the stage.`
  }
  return stages.some(({ attacks = all }) => all.every(attack => attacks.includes(attack)))
    ? null
    : 'No stage has all of the assignment’s attacks. Leave out “attacks” in the last stage.'
}

function parseToml(text: string): ApiResult<Record<string, unknown>> {
  try {
    return { ok: true, value: parse(text) }
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    const cause = error.message.split('\n')[0]!.replace(/^Invalid TOML document: /, '')
    const problem =
      text.split("'''").length % 2 === 0
        ? "A text that begins with ''' is not closed, here or above. End it with ''' on a line of its own."
        : explainSyntaxError(text.split('\n')[error.line - 1] ?? '', cause)
    return refuse(error.line, problem)
  }
}

/** TOML drops a line break that directly follows the opening quotes. */
function atItsLine(code: string, text: string, keyLine: number): string {
  const startsBelow = /=\s*('''|""")$/.test(text.split('\n')[keyLine - 1]!)
  return '\n'.repeat(startsBelow ? keyLine : keyLine - 1) + code
}

/** Reads a whole link or only its hash, and ignores any student's code in it. Never rejects. */
export async function readAssignmentLink(link: string): Promise<ApiResult<Assignment>> {
  const packed = /lab(?:\/|%2F)assignment(?:\/|%2F)([\w-]+)/i.exec(link)?.[1]
  const text = packed === undefined ? null : await unpackText(packed, MAX_LENGTH)
  return text === null
    ? refuse(null, 'This link is damaged, cut short or not an assignment’s. Ask for the link again, or for the file.')
    : parseAssignment(text)
}

export const assignmentOptions = ({ settings, attacks, runs, checks }: Assignment): CheckOptions => ({
  require: settings,
  attacks,
  runs,
  checks
})
