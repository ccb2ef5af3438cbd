import { expect, it } from 'vitest'
import { CAPTION_RULE, checkMemeText, sanitiseMemeText, TAG_RULE } from './memeText.ts'

it.each([
  ['a text that is too long', 'x'.repeat(TAG_RULE.maxLength + 1), TAG_RULE],
  ['too many lines', 'a\nb\nc\nd\ne', CAPTION_RULE],
  ['a control character', 'a\u001b[2Jb', CAPTION_RULE]
])('refuses %s, and accepts it once it is sanitised', (_, text, rule) => {
  expect(checkMemeText(text, rule)).not.toBeNull()
  expect(checkMemeText(sanitiseMemeText(text, rule), rule)).toBeNull()
})
