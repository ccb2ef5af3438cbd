import { expect, it } from 'vitest'
import { readOptions } from './flags.ts'

it('reads a list of adversaries and a flawed rule', () => {
  expect(readOptions({ adversaries: 'echo,clone' }).adversaries).toEqual(['echo', 'clone'])
  expect(readOptions({ flawed: 'leader-only' }).flawed.id).toBe('leader-only')
})

it.each(['0', '1.5'])('accepts the value %s for --max-seconds', text => {
  expect(readOptions({ 'max-seconds': text })['max-seconds']).toBe(Number(text))
})

it.each(['soon', '-1', ''])('rejects the value "%s" for --max-seconds', text => {
  expect(() => readOptions({ 'max-seconds': text })).toThrow(
    `--max-seconds must be a number of at least 0, got "${text}".`
  )
})
