import { expect, it } from 'vitest'
import { parseConfig } from './toml'

it.each([
  ['name = “Moth”', 'quotes are curly'],
  ['name = "Moth”', 'quotes are curly'],
  ['name = ‘Moth’', 'quotes are curly'],
  ['max_transactions = 5\u00a0', 'a space here'],
  ['```toml', 'marks of a chat'],
  ['> name = "Moth"', 'marks of a chat'],
  ['name: "Moth"', 'stands “=”'],
  ['{ "name": "Moth" }', 'This is JSON'],
  ['[meme_config]\nenabled = True', 'small letters'],
  ['[meme_config]\nenabled = yes', 'true or false'],
  ['[meme_config]\nquality_threshold = 70%', 'instead of 70%'],
  ['block_interval = 0,3', 'Only a point'],
  ['block_interval = 2,5 # slow', 'Only a point'],
  ['block_interval = 1 000', 'Only a point'],
  ['block_interval = 1.000,5', 'Only a point'],
  ['block_interval = .5', 'both sides'],
  ['block_interval = 5.', 'both sides'],
  ['max_transactions = 05', 'begin with a zero'],
  ['max_transactions = 05 # “few”', 'begin with a zero'],
  ['max_transactions =', 'value is missing'],
  ['name = "Moth', 'not closed'],
  ['name = Moth', 'in quotes'],
  ['name = "a"\nname = "b"', 'twice'],
  ['[meme_config', 'bracket is not closed'],
  ['name = "“Moth”" + 1', 'This is no TOML: ']
])('explains the syntax error in %j', (text, cause) => {
  const { config, problems } = parseConfig(`# mine\n${text}\n`)
  expect(config).toBeNull()
  // The error is always on the last line.
  expect(problems).toMatchObject([{ severity: 'error', line: 1 + text.split('\n').length }])
  expect(problems[0]!.message).toContain(cause)
})
