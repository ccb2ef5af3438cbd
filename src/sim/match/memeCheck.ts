/** Holds a script's meme to the rules of a chain, so that a script which plays a match also runs in a room. */
import type { ScriptMeme } from '#agent/script/decision'
import { draftOf } from '#agent/script/scriptMeme'
import { fromUtf8 } from '#core/encoding/bytes'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { meme as memeRule } from '#core/transactions/memes'
import { payloadOfDraft } from '#node/social/memeContent'

/** A meme's words as a chain would store them. */
export interface MemeWords {
  readonly caption: string
  readonly tags: readonly string[]
}

const NO_WORDS: MemeWords = { caption: '', tags: [] }

/** References and targets are left out, because they would count as reactions. */
export function checkMeme(meme: ScriptMeme, author: string, height: number): Result<MemeWords> {
  // Drawing the picture takes longer than most scripts run, and only its author's words can be wrong.
  if (meme.text === '' && !meme.caption && meme.tags.length === 0) return ok(NO_WORDS)
  const payload = payloadOfDraft(draftOf({ ...meme, references: [], targets: [] }, author, height))
  if (!payload.ok) return fail(payload.code, `The meme is invalid: ${payload.detail}.`)
  const rejection = memeRule.shape?.(payload.value) ?? null
  if (rejection !== null) return fail(rejection.code, rejection.detail)
  const { caption, tags } = payload.value
  return ok({ caption: fromUtf8(caption) ?? '', tags: tags.map(tag => fromUtf8(tag) ?? '') })
}
