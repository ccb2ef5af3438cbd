import { expect, it } from 'vitest'
import { readPageOptions } from './pageCommand.ts'

it('reads a folder, an optional room and a request for help', () => {
  expect(readPageOptions(['site'])).toEqual({ folder: 'site', room: null })
  expect(readPageOptions(['--room', 'https://class.example/q#/chain', 'site'])?.room?.href).toBe(
    'https://class.example/q/'
  )
  expect(readPageOptions(['--help'])).toBeNull()
})

it.each([
  [[], 'exactly one folder'],
  [['a', 'b'], 'exactly one folder'],
  [['site', '--room', 'class.example'], 'https://'],
  [['site', '--room', 'https://a b'], 'not a valid address'],
  [['site', '--rom'], 'quorumble page --help']
])('rejects %j', (args, message) => expect(() => readPageOptions(args)).toThrow(message))
