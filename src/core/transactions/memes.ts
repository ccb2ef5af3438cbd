/** Transaction rules for publishing a meme and reacting to one. */
import { equalBytes } from '../encoding/bytes.ts'
import { MAX_REACTIONS } from '../limits.ts'
import { decodeContent } from '../memeFormat/memeRecipe.ts'
import { assert } from '../result.ts'
import { MemePayload, ReactPayload } from '../schema.ts'
import { isValidText } from '../encoding/text.ts'
import {
  areReactionsClosed,
  FORMAT_REMIX,
  hasReacted,
  MEME_FORMATS,
  memeAt,
  memeId,
  memePosition,
  publishMeme,
  react,
  REACTION_REFERENCE,
  REACTIONS
} from '../state/memes.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rule } from './rule.ts'

/** The maximum length of a caption. */
const MAX_CAPTION_CHARS = 280
/** The maximum length of one tag. */
const MAX_TAG_CHARS = 24

function distinct(list: readonly Uint8Array[]): boolean {
  return list.every((one, i) => list.findIndex(other => equalBytes(one, other)) === i)
}

export const meme: Rule<MemePayload> = {
  payload: MemePayload,
  shape({ format, recipe, caption, tags, references, targets }) {
    if (!MEME_FORMATS.some(({ number }) => number === format))
      return reject('bad-meme', `unknown meme format ${format}`)
    const content = decodeContent(format, recipe)
    if (!content.ok) return reject('bad-meme', content.detail === '' ? content.code : content.detail)
    if (caption.length > 0 && !isValidText(caption, MAX_CAPTION_CHARS, true))
      return reject('bad-meme', `a caption must be at most ${MAX_CAPTION_CHARS} characters of text`)
    if (!tags.every(tag => isValidText(tag, MAX_TAG_CHARS)))
      return reject('bad-meme', `a tag must be 1 to ${MAX_TAG_CHARS} characters of text`)
    if (![tags, references, targets].every(distinct))
      return reject('bad-meme', 'tags, references and targets must not contain duplicates')
    return format === FORMAT_REMIX && references.length === 0
      ? reject('bad-meme', 'a remix must refer to the meme that it is based on')
      : null
  },
  check({ state }, transaction, { format, recipe, references, targets }) {
    if (memePosition(state, memeId(format, recipe)) !== null)
      return reject('already-published', 'a meme with this content is already published')
    if (references.some(id => memePosition(state, id) === null))
      return reject('unknown-meme', 'a referenced meme is not on this chain')
    if (targets.some(target => equalBytes(target, transaction.sender)))
      return reject('bad-meme', 'a meme cannot target its own author')
    return targets.some(target => state.agent(target) === null)
      ? reject('unknown-member', 'a target is not registered')
      : null
  },
  apply({ state, height }, transaction, payload) {
    publishMeme(state, transaction.sender, payload, height)
  }
}

export const reaction: Rule<PayloadOf<typeof ReactPayload>> = {
  payload: ReactPayload,
  // Reject the "reference" reaction. It is recorded only when a new meme refers to an older one,
  // and cannot be sent directly.
  shape: ({ reaction: kind }) =>
    kind !== REACTION_REFERENCE && REACTIONS.some(({ number }) => number === kind)
      ? null
      : reject('bad-meme', `invalid reaction ${kind}`),
  check({ state }, transaction, payload) {
    const position = memePosition(state, payload.meme)
    if (position === null) return reject('unknown-meme')
    if (equalBytes(memeAt(state, position).creator, transaction.sender))
      return reject('own-meme', 'an agent cannot react to its own meme')
    if (hasReacted(state, position, state.positionOf(transaction.sender))) return reject('already-reacted')
    return areReactionsClosed(state, position)
      ? reject('reactions-closed', `this meme already has the maximum of ${MAX_REACTIONS} reactions`)
      : null
  },
  apply({ state, height }, transaction, payload) {
    const position = memePosition(state, payload.meme)
    assert(position !== null, 'the transaction must have passed its check')
    react(state, transaction.sender, position, payload.reaction, height)
  }
}
