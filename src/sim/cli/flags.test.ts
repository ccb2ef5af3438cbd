import { expect, it } from 'vitest'
import { readOptions } from './flags'

it('reads an alias as the flag that it stands for', () => {
  expect(readOptions({ liars: 'echo,clone' }).adversaries).toEqual(['echo', 'clone'])
  expect(readOptions({ adversaries: 'echo' }).adversaries).toEqual(['echo'])
  expect(readOptions({ 'as-written': 'leader-only' }).flawed.id).toBe('leader-only')
  expect(() => readOptions({ liars: 'echo', adversaries: 'clone' })).toThrow('Use only one')
})

it.each(['0', '1.5'])('accepts the value %s for --max-seconds', text => {
  expect(readOptions({ 'max-seconds': text })['max-seconds']).toBe(Number(text))
})

it.each(['soon', '-1', ''])('rejects the value "%s" for --max-seconds', text => {
  expect(() => readOptions({ 'max-seconds': text })).toThrow(
    `--max-seconds must be a number of at least 0, got "${text}".`
  )
})
