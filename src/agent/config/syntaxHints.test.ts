import { expect, it } from 'vitest'
import { parseConfig } from './toml.ts'

it.each([
  ['name = “Moth”', 'curly quotes'],
  ['name = "Moth”', 'curly quotes'],
  ['name = ‘Moth’', 'curly quotes'],
  ['max_transactions = 5\u00a0', 'special space character'],
  ['```toml', 'formatting from a chat'],
  ['> name = "Moth"', 'formatting from a chat'],
  ['name: "Moth"', 'with “=”'],
  ['{ "name": "Moth" }', 'looks like JSON'],
  ['[meme_config]\nenabled = True', 'lower case'],
  ['[meme_config]\nenabled = yes', 'true or false'],
  ['[meme_config]\nquality_threshold = 70%', 'instead of 70%'],
  ['block_interval = 0,3', 'a point for decimals'],
  ['block_interval = 2,5 # slow', 'a point for decimals'],
  ['block_interval = 1 000', 'a point for decimals'],
  ['block_interval = 1.000,5', 'a point for decimals'],
  ['block_interval = .5', 'both sides'],
  ['block_interval = 5.', 'both sides'],
  ['max_transactions = 05', 'begin with a zero'],
  ['max_transactions = 05 # “few”', 'begin with a zero'],
  ['max_transactions =', 'value is missing'],
  ['name = "Moth', 'not closed'],
  ['name = Moth', 'in quotes'],
  ['name = "a"\nname = "b"', 'twice'],
  ['[meme_config', 'bracket is not closed'],
  ['name = "“Moth”" + 1', 'This is not valid TOML: ']
])('explains the syntax error in the TOML text %j', (text, cause) => {
  const { config, problems } = parseConfig(`# mine\n${text}\n`)
  expect(config).toBeNull()
  // The error is always on the last line.
  expect(problems).toMatchObject([{ severity: 'error', line: 1 + text.split('\n').length }])
  expect(problems[0]!.message).toContain(cause)
})
