import { describe, expect, it } from 'vitest'
import { verdictOf } from '#classHost/verdict'
import { classText } from '../i18n/class/classroom.ts'
import { correctAnswer, headline, listedStateText, quorumHindrance, resultText, stateText } from './boardText.ts'
import { voterCountText } from './classStatus.ts'

const outcome = (name, verdict) => ({ name, verdict, voters: 7, needed: 5 })
const evidence = {
  lapse: null,
  check: 'done',
  blocksWithoutTargets: 0,
  wasRecovered: false,
  pausedBy: null,
  canRecover: false,
  turns: { all: 0, lost: 0 },
  hasVolunteer: true,
  isConvicted: false,
  partition: null
}
const split = change => ({
  partition: { finalisingHalves: 0, hasConflict: false, hasQuorumHalf: false, hasHeld: true, ...change }
})

describe('the result of an experiment', () => {
  it.each([
    ['split', 'Neither half', 'Neither half finalised', split({})],
    ['split', 'The bigger half', 'Only the bigger half', split({ finalisingHalves: 1, hasQuorumHalf: true })],
    ['split', 'Both halves', 'conflicting blocks', split({ finalisingHalves: 2, hasConflict: true })],
    ['out', 'Yes, the others carry on', 'The others carried on', { blocksWithoutTargets: 9 }],
    ['third', 'Only after they are replaced', 'were replaced', { wasRecovered: true }],
    ['third', 'No, not until they return', 'The room paused', { pausedBy: 'targets' }],
    [
      'slow',
      'All nodes, when it is the slow node’s turn',
      'waited on the slow node’s turn',
      { blocksWithoutTargets: 9, turns: { all: 1, lost: 1 } }
    ],
    ['lie', 'The node is caught, and the chain continues', 'was caught', { isConvicted: true }]
  ])('%s: marks "%s" as correct under a matching heading', (name, option, heading, change) => {
    const observed = outcome(name, verdictOf({ ...evidence, name, ...change }))
    expect(classText.experiments[name].options[correctAnswer(observed)]).toBe(option)
    expect(resultText(observed).heading).toContain(heading)
  })

  it.each([
    ['both halves have final blocks that do not conflict', 'split', split({ finalisingHalves: 2 })],
    ['a half with a quorum finalises nothing', 'split', split({ hasQuorumHalf: true })],
    ['other validators were missing too', 'third', { pausedBy: 'others' }],
    ['every certificate has the slow node’s vote', 'slow', { turns: { all: 1, lost: 1 } }]
  ])('is inconclusive if %s', (_, name, change) => {
    const observed = outcome(name, verdictOf({ ...evidence, name, ...change }))
    expect([correctAnswer(observed), resultText(observed).heading]).toEqual([null, 'Inconclusive.'])
  })

  it('marks no answer while the host is checking, or if an older version saved the outcome', () => {
    for (const verdict of [{ state: 'checking' }, undefined])
      expect(correctAnswer(outcome('split', verdict))).toBeNull()
    expect(resultText(outcome('split', undefined))).toEqual({
      heading: 'Not verified.',
      more: classText.results.unverified
    })
  })
})

it('counts the voters among all who have joined, so that the numbers add up', () => {
  const pupils = [true, true, false].map(votes => ({ state: 'here', votes }))
  expect(voterCountText({ voters: 4, pupils: [...pupils, { state: 'asleep', votes: true }] })).toBe(
    '2 of 4 devices vote on blocks. 1 device is asleep.'
  )
  const states = [...Array(6).fill({ state: 'here' }), { state: 'gone' }, { state: 'asleep', blocked: 'cut' }]
  expect(voterCountText({ voters: 6, pupils: states.map(each => ({ ...each, votes: true })) })).toBe(
    '6 of 8 devices vote on blocks. 1 device is asleep. 1 device cannot connect.'
  )
  expect(voterCountText({ voters: 1, pupils: [pupils[2], pupils[2]] })).toBe(
    '0 of 2 devices vote on blocks. The server decides alone.'
  )
})

it('does not count a device that is cut off as voting', () => {
  const pupils = [null, null, 'out'].map(part => ({ state: 'here', votes: true, part }))
  expect(voterCountText({ voters: 3, pupils })).toBe('2 of 3 devices vote on blocks.')
})

it('counts the server among the voters, so that the count agrees with a block’s votes', () => {
  const pupils = [true, true, false].map(votes => ({ state: 'here', votes, isWaiting: !votes }))
  const board = { voters: 3, otherVotes: 1, pupils, server: { publicKey: 'aa' } }
  expect(voterCountText(board)).toBe('2 of 3 devices vote on blocks, and so does the server.')
  expect(voterCountText({ ...board, address: '' })).toMatch(/and so does the hosting tab\.$/)
  expect(voterCountText({ ...board, committee: { holders: ['aa'] } })).toBe(
    'The committee is 2 students and the server. 1 waits for a seat.'
  )
})

it('counts the sleepers of a hall among its committee and its queue, and not beside them', () => {
  const pupils = ['here', 'here', 'asleep'].map((state, i) => ({ state, votes: i === 0, isWaiting: i > 0 }))
  expect(voterCountText({ voters: 2, pupils, server: { publicKey: 'aa' }, committee: { holders: ['aa'] } })).toBe(
    'The committee is 1 student and the server. 2 wait for a seat. 1 of the 3 devices is asleep.'
  )
})

it('shows a class whose phones have all locked as asleep, however long ago', () => {
  const pupils = ['asleep', 'gone'].map(state => ({ state, part: null, votes: false }))
  const board = { pupils, voters: 1, question: null, experiment: null, outcome: null }
  expect(headline(board)).toEqual({ heading: '2 students have joined.', more: classText.unlock })
  expect(voterCountText(board)).toBe('The server decides alone. 2 devices are asleep.')
  expect(pupils.map(student => stateText(student, board))).toEqual(['asleep', 'asleep'])
})

it('gives the teacher no time for a turn while blocks have stopped', () => {
  const student = { state: 'here', part: null, votes: false, isWaiting: true, seatFrom: 20 }
  const board = { question: null, experiment: null, outcome: null, blocks: [{ height: 10 }], blockIntervalMs: 2000 }
  expect(listedStateText(student, board)).toBe('next, in 20\u00A0s')
  for (const change of [{ paused: { missing: [] } }, { experiment: { name: 'pause' } }])
    expect(listedStateText(student, { ...board, ...change })).toBe('waiting')
})

it('labels a convicted student as excluded', () => {
  const board = { question: null, experiment: null, outcome: null }
  expect(stateText({ state: 'here', part: null, votes: false, isExcluded: true }, board)).toBe('excluded')
  const caught = { name: 'Ada', state: 'here', part: 'liar', votes: false, voted: true, isExcluded: true }
  const running = { ...board, experiment: { name: 'lie', convicted: 1 }, tally: {}, pupils: [caught] }
  expect(stateText(caught, running)).toBe('excluded')
  expect(headline(running).heading).toBe('Ada was caught signing two blocks.')
})

it('notices a half whose quorum depends on sleeping devices', () => {
  const board = state => ({
    needed: 3,
    experiment: { halves: [{ voters: 3 }, { voters: 0 }] },
    pupils: [
      { part: 'left', state: 'here', votes: true, weight: 2 },
      { part: 'left', state, votes: true }
    ]
  })
  expect([0, 1].map(half => quorumHindrance(board('asleep'), half))).toEqual([expect.stringContaining('asleep'), null])
  expect(quorumHindrance(board('here'), 0)).toBeNull()
  expect(quorumHindrance({ ...board('here'), anchor: 'seated' }, 0)).toContain('needs the server’s vote')
})

it('counts the server’s vote in its own half, and lets no other half finalise', () => {
  const halves = [{ voters: 3, hasServer: true }, { voters: 3 }]
  const pupils = [
    { part: 'left', state: 'here', votes: true, weight: 2 },
    { part: 'right', state: 'here', votes: true, weight: 3 }
  ]
  const board = { needed: 3, serverVotes: 1, experiment: { name: 'split', halves }, pupils }
  expect([0, 1].map(half => quorumHindrance(board, half))).toEqual([null, expect.stringContaining('server’s vote')])
  expect(headline(board).more).toContain('The server votes in the left half.')
  expect(headline({ ...board, committee: {} }).more).toContain('The server votes in the left half, and the hall')
})

it.each(['seated', 'handed-over'])('leaves the server out of a split that release 0.10.0 saved as %s', anchor => {
  const board = { anchor, experiment: { name: 'split', halves: [{ voters: 2 }, { voters: 2 }] }, pupils: [] }
  expect(headline(board).more).toContain('the server is in neither')
})

it('names the disconnected student unless names are hidden', () => {
  const board = { experiment: { name: 'out' }, pupils: [{ name: 'Ada', part: 'out' }] }
  expect(headline(board).heading).toBe('Ada is disconnected.')
  expect(headline({ ...board, namesHidden: true }).heading).toBe('One node is disconnected.')
})
