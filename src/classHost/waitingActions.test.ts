import { describe, expect, it } from 'vitest'
import { EXAMPLE_APPS } from '#shared/apps/apps'
import { StudentMessage } from '#shared/classroom/classRequests'
import type { ClassBoard } from '#shared/classroom/classroom'
import { MAX_HALF_ACTIONS, MAX_HALF_ACTIONS_LENGTH, MAX_REPORTED_ACTIONS } from '#shared/classroom/halfActions'
import type { ReportedAction } from '#shared/classroom/halfActions'
import { parse } from '#shared/parse'
import { WaitingActions } from './waitingActions.ts'

const APP = EXAMPLE_APPS[0]!
const action = (text = '1'): ReportedAction => ({ channel: 'wall', text })
const many = (count: number, text?: string) => Array.from({ length: count }, () => action(text))
const reportOf = (actions: ReportedAction[], launch = APP.launch) => ({ launch, actions })

function splitBoard(parts: Record<string, 'left' | 'right' | null>, leftFinals = 0): ClassBoard {
  const pupils = Object.entries(parts).map(([publicKey, part]) => ({ publicKey, part, state: 'here' }))
  return {
    pupils,
    isOver: false,
    experiment: {
      halves: [
        { finals: leftFinals, sharedHeight: 8 },
        { finals: 0, sharedHeight: 8 }
      ]
    }
  } as ClassBoard
}

const projected = (waiting: WaitingActions, board: ClassBoard) =>
  waiting.forProjector({ ...board, app: waiting.shownOn(board, APP) }).app!

describe('a student’s report of actions', () => {
  const read = (appActions: unknown) => parse(StudentMessage, { token: 't', appActions })

  it.each([
    ['too many actions', reportOf(many(MAX_REPORTED_ACTIONS + 1))],
    ['too much text in all', reportOf(many(20, 'x'.repeat(500)))],
    ['an action that no block could hold', reportOf([action('x'.repeat(513))])],
    ['a long channel name', reportOf([{ channel: 'c'.repeat(65), text: '1' }])],
    ['an action that is not text', { launch: APP.launch, actions: [{ channel: 'wall', text: {} }] }],
    ['a fractional height', reportOf([{ ...action(), final: { height: 0.5, position: 0 } }])],
    ['a malformed launch', reportOf([], 'a.b')]
  ])('is refused with %s', (_, report) => {
    expect(read(report)).toMatchObject({ ok: false, code: 'malformed' })
  })

  it('cannot name its sender', () => {
    const parsed = read({ launch: APP.launch, actions: [{ ...action(), sender: 'ben' }] })
    expect(parsed.ok && parsed.value.appActions).toEqual(reportOf([action()]))
  })
})

describe('the actions of the halves', () => {
  it('go only to the projector, and include no other launch and no student in neither half', () => {
    const waiting = new WaitingActions()
    const board = splitBoard({ anna: 'left', ben: 'right', mira: null, omar: 'left' })
    for (const student of ['anna', 'ben', 'mira']) waiting.report(student, 1, reportOf([action(`"${student}"`)]))
    waiting.report('omar', 0, reportOf([action()], 'other'))
    expect(waiting.shownOn(board, APP)).not.toHaveProperty('halves')
    expect(projected(waiting, board).halves).toEqual([
      [{ ...action('"anna"'), sender: 'anna' }],
      [{ ...action('"ben"'), sender: 'ben' }]
    ])
  })

  it.each([
    ['short', many(MAX_REPORTED_ACTIONS)],
    ['long', many(15, 'x'.repeat(500))]
  ])('stay within their limits and include every student, if all report many %s ones', (_, actions) => {
    const waiting = new WaitingActions()
    const students = Array.from({ length: 50 }, (_each, i) => `student${i}`)
    for (const student of students) waiting.report(student, actions.length, reportOf(actions))
    const [left] = projected(waiting, splitBoard(Object.fromEntries(students.map(key => [key, 'left'])))).halves!
    expect(left.length).toBeLessThanOrEqual(MAX_HALF_ACTIONS)
    expect(JSON.stringify(left).length).toBeLessThanOrEqual(MAX_HALF_ACTIONS_LENGTH)
    expect(new Set(left.map(({ sender }) => sender)).size).toBe(students.length)
  })

  it('count as final only in a half whose final block the host has verified', () => {
    const waiting = new WaitingActions()
    const final = { height: 9, position: 0 }
    for (const student of ['anna', 'ben']) waiting.report(student, 0, reportOf([{ ...action(), final }]))
    const halves = projected(waiting, splitBoard({ anna: 'left', ben: 'right' }, 1)).halves!
    expect(halves.map(([first]) => first!.final)).toEqual([final, undefined])
  })

  it('include, in both halves, an action of a shared block that the suspended host has missed', () => {
    const waiting = new WaitingActions()
    const shared = { ...action(), final: { height: 8, position: 0 } }
    waiting.report('anna', 0, reportOf([shared]))
    const { halves } = projected(waiting, splitBoard({ anna: 'left', ben: 'right' }))
    expect(halves).toEqual([[{ ...shared, sender: 'anna' }], [{ ...shared, sender: 'anna' }]])
  })

  it('change the board only when they change, and end with the split', () => {
    const waiting = new WaitingActions()
    const board = splitBoard({ anna: 'left' })
    waiting.report('anna', 1, reportOf([action('1')]))
    const first = projected(waiting, board)
    waiting.report('anna', 1)
    expect(projected(waiting, board)).toEqual(first)
    waiting.report('anna', 1, reportOf([action('2')]))
    expect(projected(waiting, board).waiting).not.toEqual(first.waiting)
    expect(projected(waiting, { ...splitBoard({ anna: null }), experiment: null })).toEqual(APP)
    expect(projected(waiting, board).halves).toEqual([[], []])
  })

  it('are only counted for a page that has not reported them', () => {
    const waiting = new WaitingActions()
    waiting.report('anna', 3)
    expect(projected(waiting, splitBoard({ anna: 'left' }))).toMatchObject({ waiting: { left: 3 }, halves: [[], []] })
  })
})
