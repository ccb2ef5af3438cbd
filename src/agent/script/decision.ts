/**
 * Defines and validates the decision that an agent script returns. The script is untrusted, so each
 * field is checked against the user's limits. One invalid field rejects the whole decision. The
 * node still validates every transaction that a valid decision requests.
 */
import type { ConflictChoice } from '#shared/social/conflicts'
import type { ReactionName } from '#shared/social/memes'
import { MAX_MEME_REFERENCES, MAX_MEME_TAGS, MAX_MEME_TARGETS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { Personality } from '#core/opinions/personalities'
import { SCENES, STICKERS } from '../pictures/scenes.ts'
import type { SceneName, StickerName } from '../pictures/scenes.ts'
import { nearestSquare } from './tasteMap.ts'
import type { Square } from './tasteMap.ts'

export const ORDERINGS = ['fee', 'age', 'own', 'small'] as const
export type Ordering = (typeof ORDERINGS)[number]

/** The maximum number of transfers in one decision. */
export const MAX_TRANSFERS = 4
/** The maximum length of a decision's note, in characters. */
export const MAX_NOTE_LENGTH = 160
/** The maximum length of the JSON that a script can pass to its next call, in characters. */
export const MAX_MEMORY_LENGTH = 16_384
/** How far a script may move each personality weight from its configured value, in permille. */
export const MAX_WEIGHT_SHIFT = 200
/**
 * The maximum number of gestures (supporting or opposing another agent) in one decision.
 * `MAX_ANSWERS` limits the number of answers to alliance offers.
 */
export const MAX_GESTURES = 2
const MAX_ANSWERS = 4
/** The maximum number of reactions to memes in one decision. A configured agent makes one. */
const MAX_SCRIPT_REACTIONS = 2
const REACTION_NAMES: readonly ReactionName[] = ['love', 'like', 'neutral', 'dislike']
/** The maximum number of opinions on conflicts in one decision. A configured agent gives one. */
const MAX_SCRIPT_OPINIONS = 2
const CHOICE_NAMES: readonly ConflictChoice[] = ['keepFirst', 'keepSecond', 'void']
/** The maximum length of a meme written by a script, in characters. */
export const MAX_SCRIPT_MEME_LENGTH = 280
/** The most proposers that a script can hold back, which is as many agents as it sees. */
export const MAX_HELD_BACK = 64
/** The allowed fields. Any other field makes the decision invalid. */
const DECISION_FIELDS = [
  'produce',
  'maxTransactions',
  'order',
  'weights',
  'holdBack',
  'transfers',
  'social',
  'memory',
  'note'
]
const SOCIAL_FIELDS = ['meme', 'words', 'answers', 'offer', 'reactions', 'judge']
const MEME_FIELDS = ['square', 'text', 'scene', 'sticker', 'caption', 'tags', 'references', 'targets']

/** A picture if it has a square, a scene or a sticker, and otherwise a text. Ids and public keys are hex-encoded. */
export interface ScriptMeme {
  /** Its place in a match, which also chooses whatever else the script leaves out. */
  readonly square?: Square
  /** In a picture, each line goes into one of the scene's boxes. It is empty if the script gave none. */
  readonly text: string
  readonly scene?: SceneName
  readonly sticker?: StickerName
  readonly caption?: string
  readonly tags: readonly string[]
  /** The ids of the memes that this meme responds to. */
  readonly references: readonly string[]
  /** The public keys of the agents that this meme is aimed at. */
  readonly targets: readonly string[]
}

/** A script's social actions, which replace the configured behaviour at this height. */
export interface SocialDecision {
  readonly meme: ScriptMeme | null
  readonly words: readonly { readonly to: string; readonly what: 'support' | 'oppose' }[]
  readonly answers: readonly { readonly alliance: string; readonly accept: boolean }[]
  /** The public key of an agent to ask for an alliance. The node chooses the terms. */
  readonly offer?: string
  readonly reactions?: readonly { readonly meme: string; readonly reaction: ReactionName }[]
  readonly judge?: readonly { readonly conflict: string; readonly choice: ConflictChoice }[]
}

export interface Decision {
  /** Whether to propose a block. False skips this proposer turn. */
  readonly produce: boolean
  readonly maxTransactions: number | null
  readonly ordering: Ordering | null
  readonly weights: Personality['weights'] | null
  /** The public keys of the proposers whose blocks get the longest vote delay, until the next decision. */
  readonly holdBack?: readonly string[]
  /** `to` is a hex-encoded public key, and `amount` is in thousandths of a unit. */
  readonly transfers: readonly { readonly to: string; readonly amount: number }[]
  /** Null leaves social behaviour to the configuration. */
  readonly social: SocialDecision | null
  /** JSON to pass to the script's next call, or null. */
  readonly memory: string | null
  readonly note: string
}

export interface DecisionBounds {
  /**
   * The configured personality. Its weights are the baseline for the limit on how far a script may
   * shift them.
   */
  readonly personality: Personality
  /** The amount that the script may still spend, in thousandths of a currency unit. */
  readonly spendLeft: number
}

/**
 * Parses a script's decision and checks it against the bounds.
 * @param json the return value of the script's `decide`, as JSON
 * @returns the decision, or `bad-decision` with the invalid field and its expected form
 */
export function validateDecision(json: string, bounds: DecisionBounds): Result<Decision> {
  let raw: unknown
  try {
    raw = JSON.parse(json)
  } catch {
    return invalidField('the decision', 'JSON-serialisable data')
  }
  if (typeof raw !== 'object' || raw === null || Array.isArray(raw))
    return invalidField('the decision', 'an object such as { social: { meme: { square: [x, y] } } }')
  const fields = raw as Record<string, unknown>
  const stray = strayField(fields, 'the decision')
  if (stray !== null) return stray
  const { produce = true, maxTransactions = null, order = null, note = '', memory = null } = fields
  if (typeof produce !== 'boolean') return invalidField('produce', 'true or false')
  if (maxTransactions !== null && !isCount(maxTransactions))
    return invalidField('maxTransactions', 'a non-negative integer')
  const ordering = order === null ? null : ORDERINGS.find(known => known === order)
  if (ordering === undefined) return invalidField('order', `one of ${ORDERINGS.join(', ')}`)
  if (typeof note !== 'string' || note.length > MAX_NOTE_LENGTH)
    return invalidField('note', `a string of at most ${MAX_NOTE_LENGTH} characters`)
  const memoryJson = memory === null ? null : JSON.stringify(memory)
  if (memoryJson !== null && memoryJson.length > MAX_MEMORY_LENGTH)
    return invalidField('memory', `at most ${MAX_MEMORY_LENGTH} characters of JSON`)
  const weights = readWeights(fields.weights, bounds.personality.weights)
  if (!weights.ok) return weights
  const holdBack = fields.holdBack ?? []
  if (!Array.isArray(holdBack) || holdBack.length > MAX_HELD_BACK || !holdBack.every(isId))
    return invalidField('holdBack', `an array of at most ${MAX_HELD_BACK} public keys`)
  const transfers = readTransfers(fields.transfers, bounds.spendLeft)
  if (!transfers.ok) return transfers
  const social = readSocial(fields.social)
  if (!social.ok) return social
  return ok({
    produce,
    maxTransactions,
    ordering,
    weights: weights.value,
    ...(holdBack.length > 0 && { holdBack }),
    transfers: transfers.value,
    social: social.value,
    memory: memoryJson,
    note
  })
}

function invalidField(field: string, expected: string): Result<never> {
  return fail('bad-decision', `${field} must be ${expected}`)
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0
}

function readWeights(raw: unknown, base: Personality['weights']): Result<Personality['weights'] | null> {
  if (raw === undefined || raw === null) return ok(null)
  const { technical, social, meme, extra } = fieldsOf(raw)
  const all = [technical, social, meme, extra]
  if (!all.every(isCount) || all.reduce((sum, weight) => sum + weight, 0) !== 1000)
    return invalidField('weights', '{ technical, social, meme, extra } with non-negative integers that add up to 1000')
  const [a, b, c, d] = all as [number, number, number, number]
  const weights = { technical: a, social: b, meme: c, extra: d }
  const outOfRange = (Object.keys(base) as (keyof typeof base)[]).find(
    key => Math.abs(weights[key] - base[key]) > MAX_WEIGHT_SHIFT
  )
  return outOfRange === undefined
    ? ok(weights)
    : invalidField(`weights.${outOfRange}`, `within ${MAX_WEIGHT_SHIFT} of the configured ${base[outOfRange]}`)
}

function readTransfers(raw: unknown, spendLeft: number): Result<Decision['transfers']> {
  const transfers = readList(raw, MAX_TRANSFERS, ({ to, amount }) =>
    isId(to) && isCount(amount) && amount > 0 ? { to, amount } : null
  )
  if (transfers === null)
    return invalidField(
      'transfers',
      `an array of at most ${MAX_TRANSFERS} entries of the form { to: public key, amount: positive integer in thousandths }`
    )
  const sum = transfers.reduce((all, { amount }) => all + amount, 0)
  return sum > spendLeft
    ? invalidField('transfers', `within the remaining spend limit of ${spendLeft / 1000}`)
    : ok(transfers)
}

const isId = (value: unknown): value is string => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value)
const fieldsOf = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {}

const FIELDS_OF = { 'the decision': DECISION_FIELDS, social: SOCIAL_FIELDS, 'social.meme': MEME_FIELDS }

/** Names a field that is misspelt, or says where a misplaced one belongs. */
function strayField(fields: Record<string, unknown>, place: keyof typeof FIELDS_OF): Result<never> | null {
  const stray = Object.keys(fields).find(key => !FIELDS_OF[place].includes(key))
  if (stray === undefined) return null
  const [home] = Object.entries(FIELDS_OF).find(([, known]) => known.includes(stray)) ?? []
  const remedy = home === undefined ? `Its fields are ${FIELDS_OF[place].join(', ')}` : `Put it directly in ${home}`
  return fail('bad-decision', `“${stray.slice(0, MAX_NOTE_LENGTH)}” is not a field of ${place}. ${remedy}`)
}

function readSocial(raw: unknown): Result<SocialDecision | null> {
  if (raw === undefined || raw === null) return ok(null)
  const fields = fieldsOf(raw)
  if (typeof raw !== 'object' || Array.isArray(raw)) return invalidField('social', `{ ${SOCIAL_FIELDS.join(', ')} }`)
  const stray = strayField(fields, 'social')
  if (stray !== null) return stray
  const meme = readMeme(fields.meme)
  if (!meme.ok) return meme
  const gestures = readList<SocialDecision['words'][number]>(fields.words, MAX_GESTURES, ({ to, what }) =>
    isId(to) && (what === 'support' || what === 'oppose') ? { to, what } : null
  )
  if (gestures === null)
    return invalidField(
      'social.words',
      `an array of at most ${MAX_GESTURES} entries of the form { to: public key, what: "support" or "oppose" }`
    )
  const answers = readList(fields.answers, MAX_ANSWERS, ({ alliance, accept }) =>
    isId(alliance) && typeof accept === 'boolean' ? { alliance, accept } : null
  )
  if (answers === null)
    return invalidField(
      'social.answers',
      `an array of at most ${MAX_ANSWERS} entries of the form { alliance: id, accept: true or false }`
    )
  const { offer = null } = fields
  if (offer !== null && !isId(offer))
    return invalidField('social.offer', 'null or an agent’s key, such as view.social.people[0].key')
  const reactions = readList(fields.reactions, MAX_SCRIPT_REACTIONS, ({ meme: id, reaction: given }) => {
    const reaction = REACTION_NAMES.find(name => name === given)
    return isId(id) && reaction !== undefined ? { meme: id, reaction } : null
  })
  if (reactions === null)
    return invalidField(
      'social.reactions',
      `an array of at most ${MAX_SCRIPT_REACTIONS} entries of the form { meme: id, reaction: one of ${REACTION_NAMES.join(', ')} }`
    )
  const judge = readList(fields.judge, MAX_SCRIPT_OPINIONS, ({ conflict, choice: given }) => {
    const choice = CHOICE_NAMES.find(name => name === given)
    return isId(conflict) && choice !== undefined ? { conflict, choice } : null
  })
  if (judge === null)
    return invalidField(
      'social.judge',
      `an array of at most ${MAX_SCRIPT_OPINIONS} entries of the form { conflict: id, choice: one of ${CHOICE_NAMES.join(', ')} }`
    )
  return ok({
    meme: meme.value,
    words: gestures,
    answers,
    ...(offer !== null && { offer }),
    ...(reactions.length > 0 && { reactions }),
    ...(judge.length > 0 && { judge })
  })
}

/**
 * Checks only the meme's shape. The chain rules are applied when it is submitted, as for a meme
 * that the user draws.
 */
function readMeme(raw: unknown): Result<ScriptMeme | null> {
  if (raw === undefined || raw === null) return ok(null)
  const fields = fieldsOf(raw)
  const { square, text = '', scene, sticker, caption, tags = [], references = [], targets = [] } = fields
  const isStringList = (list: unknown, max: number, isValid: (text: string) => boolean): list is string[] =>
    Array.isArray(list) && list.length <= max && list.every(each => typeof each === 'string' && isValid(each))
  const stray = strayField(fields, 'social.meme')
  if (stray !== null) return stray
  if (square != null && !isPoint(square)) {
    const given = JSON.stringify(square).slice(0, MAX_NOTE_LENGTH).replaceAll('null', 'NaN or undefined')
    return invalidField('social.meme.square', `[x, y] with two finite numbers, not ${given}`)
  }
  if (scene != null && !isKeyOf(SCENES, scene))
    return invalidField('social.meme.scene', `one of ${Object.keys(SCENES).join(', ')}`)
  if (sticker != null && !isKeyOf(STICKERS, sticker))
    return invalidField('social.meme.sticker', `one of ${Object.keys(STICKERS).join(', ')}`)
  const needsText = square == null && scene == null && sticker == null
  if (needsText && fields.text === undefined) {
    const given = square === null ? 'null' : 'missing or undefined'
    return invalidField('social.meme.square', `[x, y], unless the meme has a text or a scene, but it is ${given}`)
  }
  if (typeof text !== 'string' || (needsText && text.trim() === '') || text.length > MAX_SCRIPT_MEME_LENGTH)
    return invalidField(
      'social.meme.text',
      `a string of 1 to ${MAX_SCRIPT_MEME_LENGTH} characters, unless the meme has a square or a scene`
    )
  if (caption != null && (typeof caption !== 'string' || caption.length > MAX_SCRIPT_MEME_LENGTH))
    return invalidField('social.meme.caption', `a string of at most ${MAX_SCRIPT_MEME_LENGTH} characters`)
  if (!isStringList(tags, MAX_MEME_TAGS, tag => tag !== ''))
    return invalidField('social.meme.tags', `an array of at most ${MAX_MEME_TAGS} non-empty strings`)
  if (!isStringList(references, MAX_MEME_REFERENCES, isId))
    return invalidField('social.meme.references', `an array of at most ${MAX_MEME_REFERENCES} meme ids`)
  if (!isStringList(targets, MAX_MEME_TARGETS, isId))
    return invalidField('social.meme.targets', `an array of at most ${MAX_MEME_TARGETS} public keys`)
  return ok({
    ...(square != null && { square: nearestSquare(...square) }),
    text,
    ...(scene != null && { scene }),
    ...(sticker != null && { sticker }),
    ...(caption != null && { caption }),
    tags,
    references,
    targets
  })
}

const isPoint = (value: unknown): value is [number, number] =>
  Array.isArray(value) && value.length === 2 && value.every(Number.isFinite)
const isKeyOf = <T extends object>(table: T, value: unknown): value is keyof T =>
  typeof value === 'string' && Object.hasOwn(table, value)

/**
 * Reads an optional array. Returns null if the value is not an array, is too long or contains an
 * invalid entry.
 */
function readList<T>(raw: unknown, max: number, read: (fields: Record<string, unknown>) => T | null): T[] | null {
  if (raw === undefined || raw === null) return []
  if (!Array.isArray(raw) || raw.length > max) return null
  const items = raw.map(each => read(fieldsOf(each)))
  return items.every(each => each !== null) ? items : null
}
