import { describe, expect, it } from 'vitest'
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import { statusLine } from './statusLine.ts'
import type { LineFacts } from './statusLine.ts'

const me = { part: null, state: 'here', votes: true } as ClassStudent
const board = { pupils: [me], needed: 2, experiment: null, outcome: null, isOver: false } as ClassBoard
const client = { follows: true, lostSince: null, refusal: null }
const voter: LineFacts = {
  board,
  me,
  client,
  vote: { state: 'votes', why: '' },
  answer: null,
  awaitsServer: false,
  mayLock: false,
  isInClass: true,
  isRemoved: false,
  isPenalised: false,
  isQuestionOpen: false
}

/** A split in which two of three votes are on the left. */
function inSplit(part: ClassStudent['part'], leftState: ClassStudent['state'] = 'here'): Partial<LineFacts> {
  const left = { ...me, part: 'left', state: leftState }
  const experiment = { name: 'split', halves: [{ voters: 2 }, { voters: 1 }] }
  return { board: { ...board, pupils: [left, left], experiment } as ClassBoard, me: { ...me, part } }
}

const inMatch = (phase, ownEntry?) => ({
  board: { ...board, match: { isShown: true, phase, round: 2 } },
  client: { ...client, ownEntry }
})

describe('the line above an application or a student’s work', () => {
  it.each<[string, Partial<LineFacts>]>([
    ['You vote on blocks', {}],
    ['You vote: keep the screen on', { mayLock: true }],
    ['You do not vote on blocks', { mayLock: true, vote: { state: 'not', why: '' } }],
    ['You do not vote on blocks yet', { vote: { state: 'soon', why: '' } }],
    ['Left half: has a quorum', inSplit('left')],
    ['Left half: no quorum', inSplit('left', 'asleep')],
    ['Right half: no quorum', inSplit('right')],
    ['Split: you are in neither half', inSplit(null)],
    ['You have left the experiment', { ...inSplit('left'), client: { ...client, follows: false } }],
    ['The server is not responding', { ...inSplit('left'), client: { ...client, lostSince: 1 } }],
    ['Finality waits for the server', { awaitsServer: true, client: { ...client, lostSince: 1 } }],
    ['Round 2 takes entries', inMatch('open')],
    ['You have an entry in round 2', inMatch('open', { isTried: true })],
    ['Your entry failed its trial', inMatch('open', { problem: 'line 2' })],
    ['Round 2 is being played', inMatch('playing', {})],
    ['Round 2 has been played', inMatch('podium', {})],
    ['You were removed from the class', { me: null, isRemoved: true }],
    ['You are not in the class', { board: null, me: null, client: { ...client, refusal: { code: '', message: '' } } }]
  ])('says “%s”', (text, facts) => {
    expect(statusLine({ ...voter, ...facts }, 'fine').text).toBe(text)
  })

  it('names a problem of the node only if it stops the application', () => {
    expect(statusLine(voter, 'offline')).toMatchObject({ text: 'This device is offline', tone: 'warn' })
    expect(statusLine(voter, 'clock').text).toBe('You vote on blocks')
  })

  it('offers to rejoin only in a class', () => {
    const outside = { ...voter, board: null, me: null, isInClass: false }
    expect(statusLine({ ...voter, isPenalised: true }, 'fine').button.label).toBe('Rejoin')
    expect(statusLine({ ...outside, isPenalised: true }, 'fine').button.label).toBe('Details')
  })
})
