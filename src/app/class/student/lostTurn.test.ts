import { expect, it } from 'vitest'
import { lostTurn } from './lostTurn.ts'

const at = (finalHeight, stage, height) => ({
  finalHeight,
  validator: stage === 'voting',
  committee: { seats: 5, members: 45, rotationBlocks: 4, turn: stage && { stage, height } }
})

it.each([
  ['a seat that was passed on', at(100, 'voting', 120), at(110, 'next-lap', 300), 'gave-up-seat'],
  ['a seat that has lasted', at(100, 'voting', 120), at(101, 'voting', 120), null],
  ['a turn that has passed', at(100, 'queued', 150), at(170, 'queued', 320), 'missed-turn'],
  ['a turn that came early', at(100, 'queued', 200), at(130, 'next-lap', 140), 'missed-turn'],
  ['a member that is still returning', at(100, 'queued', 150), at(152, null, null), null],
  ['a whole lap', at(100, 'next-lap', 150), at(400, 'queued', 450), 'missed-turn'],
  ['a lap that was drawn', at(100, 'next-lap', 150), at(160, 'queued', 250), null],
  ['a glance at another app', at(100, 'queued', 150), at(115, 'queued', 150), null],
  ['newcomers who were drawn ahead', at(100, 'queued', 200), at(110, 'queued', 240), null],
  ['an election', at(100, 'queued', 150), at(145, 'elected', 150), null]
])('judges %s', (_, before, now, expected) => expect(lostTurn(before, now)).toBe(expected))
