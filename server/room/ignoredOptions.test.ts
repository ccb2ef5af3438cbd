import { expect, it } from 'vitest'
import { readOptions } from '../cli/options/options.ts'
import { ignoredOptionsWarning } from './ignoredOptions.ts'

const KEY = 'ab'.repeat(32)
const ROOM = {
  membership: 'invited',
  authority: { publicKey: KEY },
  leakAfter: null,
  blockIntervalMs: 2000,
  terms: { committeeSize: 32, conflicts: 'personality' }
} as const
const warningFor = (...args: string[]) => ignoredOptionsWarning(ROOM, readOptions(args, {})!)

it('warns that options for a new room have no effect on an existing room, and shows that room’s current values', () => {
  expect(warningFor('--membership', 'open')).toMatch(/--membership open \(current: invited\).*--new-network/)
  expect(warningFor('--leak', '40', '--block-interval', '500')).toMatch(
    /--leak 40 \(current: none\) and --block-interval 500 \(current: 2000\).*To change only the block interval/
  )
  expect(warningFor('--authority', '01'.repeat(32))).toContain(`current: ${KEY}`)
  expect(warningFor('--committee', '16')).toContain('--committee 16 (current: 32)')
  expect(warningFor('--conflicts', 'majority')).toContain('--conflicts majority (current: personality)')
})

it('warns that options for a new room have no effect when joining another server’s room', () =>
  expect(warningFor('--join', 'http://class:1', '--membership', 'open')).toBe(
    'The room at http://class:1 keeps its rules, so the server ignores --membership open (current: invited).'
  ))

it('does not warn when the options match the room’s settings or request a switch to another consensus family', () => {
  expect(warningFor()).toBeNull()
  expect(warningFor('--conflicts', 'personality')).toBeNull()
  expect(warningFor('--membership', 'invited', '--authority', KEY, '--block-interval', '2000')).toBeNull()
  expect(warningFor('--family', 'vision', '--block-interval', '500')).toBeNull()
})
