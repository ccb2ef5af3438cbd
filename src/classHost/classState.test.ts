import { beforeEach, describe, expect, it } from 'vitest'
import { ClassState } from './classState.ts'
import { FrameLog } from './frameLog.ts'
import { parseClassRecord } from './runtime/classRecord.ts'
import { MAX_STUDENTS } from './roster.ts'

const key = n => n.toString(16).padStart(64, '0')
const SERVER = key(0)
const START = 1_000_000
const weightsOf = voters => new Map(voters.map(voter => [voter, 1]))
/** Builds the view of a host whose newest final block has just received the votes of `signers`. */
const snapshot = (voters, height, timestamp = START, signers = voters) => ({
  networkId: key(77),
  address: '192.168.0.7:8080',
  family: 'midnight',
  blockIntervalMs: 1000,
  roomAheadMs: 0,
  hasEqualVotes: true,
  recovery: 'anchored',
  hasLeak: false,
  hasTurns: true,
  agents: voters.map((publicKey, i) => ({ publicKey, name: i === 0 ? 'Lighthouse' : `Moth-${i}`, online: true })),
  self: SERVER,
  missing: null,
  weights: weightsOf(voters),
  decidedSets: [],
  checkpoint: null,
  convicted: [],
  alive: voters,
  pending: [],
  leading: null,
  finals: [
    {
      height,
      hash: key(height),
      proposer: SERVER,
      leader: SERVER,
      rank: 0,
      timestamp,
      voters: signers,
      signers,
      weights: weightsOf(voters),
      isRecovery: false
    }
  ]
})

describe('ClassState', () => {
  /** The server and six students are validators, so the quorum is five. */
  const voters = [SERVER, ...[1, 2, 3, 4, 5, 6].map(key)]
  let classState: ClassState
  let now = START
  beforeEach(() => {
    now = START
    let drawn = 0
    classState = new ClassState(snapshot(voters, 1), below => drawn++ % below, now)
    for (const student of voters.slice(1)) classState.checkIn(student, now)
  })
  /** Advances time while the room finalises one block per second and every student checks in. */
  const run = (seconds, signers = voters) => {
    for (let i = 0; i < seconds; i++) {
      now += 1000
      for (const student of voters.slice(1)) classState.checkIn(student, now)
      classState.update(snapshot(voters, classState.finalHeight + 1, now, signers), now)
    }
  }
  const without = (...numbers) => voters.filter(voter => !numbers.map(key).includes(voter))
  const verdictAtEnd = () => {
    classState.execute({ kind: 'normal' }, now)
    return classState.board(now).outcome.verdict
  }

  it('tells the teacher when it can hide no further meme, instead of leaving it visible', () => {
    const hide = (meme, back = false) => classState.execute({ kind: 'hide', meme: key(meme), back }, now)
    for (let meme = 0; meme < 256; meme++) expect(hide(meme).ok).toBe(true)
    expect([hide(255).ok, hide(256).code]).toEqual([true, 'too-many-hidden'])
    hide(0, true)
    expect(hide(256).ok).toBe(true)
    expect(classState.board(now).hidden).toContain(key(256))
  })

  describe('whose projector is rewound', () => {
    const isRewound = () => classState.board(now).rewoundTo !== null
    beforeEach(() => void classState.execute({ kind: 'wind', to: now - 5000 }, now))

    it.each([
      { kind: 'ask', about: null, text: 'Is five a quorum?', options: ['Yes', 'No'] },
      { kind: 'begin', name: 'out', who: [] },
      { kind: 'normal' },
      { kind: 'reveal' },
      { kind: 'clear' },
      { kind: 'invite' },
      { kind: 'end' }
    ])('returns to the present with the step $kind', command => {
      expect(classState.execute(command, now).ok).toBe(true)
      expect(isRewound()).toBe(false)
    })

    it('returns to the present when the teacher shows an application', () => {
      const before = classState.refreshBoard(now, null)
      expect(classState.refreshBoard(now, before).rewoundTo).not.toBeNull()
      expect(classState.refreshBoard(now, before, undefined, { id: 'wall', launch: 'first' }).rewoundTo).toBeNull()
    })

    it('stays in the past after a refused step, and while the teacher keeps order', () => {
      expect(classState.execute({ kind: 'begin', name: 'campaign', who: [] }, now).ok).toBe(false)
      classState.execute({ kind: 'order', namesHidden: true }, now)
      expect(isRewound()).toBe(true)
    })

    it('still records its history, as the present', () => {
      const log = new FrameLog()
      const board = classState.board(now)
      log.record(board, now)
      log.record(board, now + 2000)
      expect(log.after(0, false).map(frame => frame.board.rewoundTo)).toEqual([null])
    })
  })

  it('counts the votes in a final block’s certificate, and still marks a student whose vote came later', () => {
    const room = snapshot(voters, 2)
    room.finals[0].signers = without(5, 6)
    classState.update(room, now)
    const { pupils, tally } = classState.board(now)
    expect(tally).toMatchObject({ status: 'final', votes: 5, total: 7 })
    expect(pupils.map(({ voted }) => voted)).toEqual(Array(6).fill(true))
  })

  it.each([
    [4, 1],
    [5, undefined]
  ])('counts the vote of excluded student %i only if the certificate has it', (student, excluded) => {
    const room = { ...snapshot(voters, 2), convicted: [key(student)] }
    room.finals[0].signers = without(5, 6)
    classState.update(room, now)
    expect(classState.board(now).tally.excluded).toBe(excluded)
  })

  describe('whose room drops two students twice', () => {
    const dropTwice = (meanwhile = () => {}) => {
      for (let i = 0; i < 2; i++) {
        run(40)
        expect(classState.board(now).isOverloaded).toBeUndefined()
        classState.update(snapshot(without(1, 2), classState.finalHeight + 1, now), now)
        meanwhile()
        run(1)
      }
      return classState.board(now).isOverloaded
    }

    it.each([
      ['it has been calm for a while', () => run(180)],
      ['the blocks are slower', () => classState.update({ ...classState.snapshot, blockIntervalMs: 4000 }, now)]
    ])('is overloaded until %s', (_, cure) => {
      expect(dropTwice()).toBe(true)
      cure()
      expect(classState.board(now).isOverloaded).toBeUndefined()
    })

    it.each([
      ['their pages were hidden', () => [1, 2].forEach(n => classState.overload.excuse(key(n), now))],
      ['an experiment ran', () => classState.execute({ kind: 'begin', name: 'out', who: [] }, now)]
    ])('is not overloaded if %s', (_, reason) => {
      expect(dropTwice(reason)).toBeUndefined()
    })

    it('is overloaded although their pages were late too', () => {
      expect(dropTwice(() => classState.update(classState.snapshot, (now += 10_000)))).toBe(true)
    })
  })

  it.each([
    ['is overloaded', 'still checks in', true],
    ['is not overloaded', 'has gone', undefined]
  ])('%s if it stays paused for a student who %s', (_verdict, _student, isOverloaded) => {
    run(40)
    for (let seconds = 0; seconds < 30; seconds++) {
      now += 1000
      if (isOverloaded) classState.checkIn(key(1), now)
      classState.update({ ...classState.snapshot, missing: [{ publicKey: key(1), name: 'Ada' }] }, now)
    }
    expect(classState.board(now).isOverloaded).toBe(isOverloaded)
  })

  it.each([
    ['is overloaded', 'still checks in', true],
    ['is not overloaded', 'has gone', undefined]
  ])('%s if it never readmits a dropped student who %s', (_verdict, _student, isOverloaded) => {
    run(40)
    const { alive } = classState.snapshot
    for (let seconds = 0; seconds < 45; seconds++) {
      now += 1000
      if (isOverloaded) classState.checkIn(key(1), now)
      classState.update({ ...classState.snapshot, alive: alive.filter(each => each !== key(1)) }, now)
    }
    expect(classState.board(now).isOverloaded).toBe(isOverloaded)
  })

  it('doubles the time of an experiment once the network is slow, tells the nodes, and does not take it back', () => {
    classState.execute({ kind: 'begin', name: 'third' }, now)
    const healthy = classState.networkCommand(now)
    classState.update({ ...classState.snapshot, patience: 3 }, now)
    const slow = classState.networkCommand(now)
    expect([healthy.forMs, slow.forMs, slow.serial - healthy.serial]).toEqual([45_000, 90_000, 1])
    classState.update({ ...classState.snapshot, patience: 1 }, now + 60_000)
    expect(classState.board(now + 60_000).experiment.until).toBe(now + 90_000)
  })

  it('numbers duplicate student names, and shows a silent student first as asleep and later as gone', () => {
    for (const n of [1, 2]) expect(classState.roster.rename(key(n), ' Anna ').ok).toBe(true)
    expect(classState.roster.rename(key(3), '\u202e').ok, 'an invisible name is rejected').toBe(false)
    expect(
      classState
        .results(now)
        .students.map(({ name }) => name)
        .slice(0, 3)
    ).toEqual(['Anna', 'Anna 2', 'Moth-3'])
    classState.checkIn(key(1), now + 10_000)
    expect(
      classState
        .board(now + 10_000)
        .pupils.map(({ state }) => state)
        .slice(0, 2)
    ).toEqual(['here', 'asleep'])
    expect(classState.board(now + 200_000).pupils.every(({ state }) => state === 'gone')).toBe(true)
  })

  it('splits the voters evenly, leaves the server out, and assigns a late student to a half', () => {
    for (const n of [7, 8, 9, 10]) classState.checkIn(key(n), now)
    expect(classState.execute({ kind: 'begin', name: 'split' }, now).ok).toBe(true)
    expect(classState.shouldSuspendHost, 'the server belongs to neither side').toBe(true)
    expect(classState.board(now).experiment.halves.map(half => half.voters)).toEqual([3, 3])
    const { serial } = classState.networkCommand(now)
    for (const n of [1, 11, 11]) classState.checkIn(key(n), now)
    expect(classState.networkCommand(now).serial, 'nodes apply only a new command').toBe(Number(serial) + 1)
    expect(classState.networkCommand(now).groups.map(group => group.length)).toEqual([6, 5])
    classState.execute({ kind: 'normal' }, now)
    expect([classState.shouldSuspendHost, classState.networkCommand(now)]).toEqual([false, null])
  })

  it('cuts an anchor off from the other half and from validators outside both, until they join its half', () => {
    classState.snapshot = { ...classState.snapshot, isHostAnchor: true }
    for (const n of [5, 6]) classState.roster.members.delete(key(n))
    classState.execute({ kind: 'begin', name: 'split', who: [key(1), key(2)] }, now)
    expect(classState.shouldSuspendHost).toBe(false)
    expect(classState.networkCommand(now).groups[0]).toContain(classState.snapshot.self)
    expect(classState.cutFromHost).toEqual([3, 4, 5, 6].map(key))
    for (const n of [5, 6]) classState.checkIn(key(n), now)
    expect(classState.cutFromHost).toEqual([3, 4, 5].map(key))
    classState.execute({ kind: 'normal' }, now)
    expect(classState.cutFromHost).toBeNull()
  })

  it('never shows a block that only a student has reported as final', () => {
    const { blocks } = classState.board(now)
    classState.report(key(1), { finalHeight: 9, blocks: [{ height: 9, hash: key(9), maker: key(1), final: true }] })
    expect(classState.board(now).blocks).toEqual(blocks)
  })

  it('picks only voters at random, and refuses to pick if there are none', () => {
    for (let n = 7; n < 30; n++) classState.checkIn(key(n), now)
    for (const name of ['out', 'third', 'slow', 'out', 'third', 'slow']) {
      classState.execute({ kind: 'begin', name }, now)
      const targets = classState.board(now).pupils.filter(({ part }) => part !== null)
      expect(targets.map(({ votes }) => votes)).toEqual(name === 'third' ? [true, true, true] : [true])
      classState.execute({ kind: 'normal' }, now)
    }
    classState.update(snapshot([SERVER], 2), now)
    expect(classState.execute({ kind: 'begin', name: 'out' }, now)).toMatchObject({ code: 'too-few' })
  })

  it.each([
    ['no-vote', 'out', () => classState.checkIn(key(9), now), [key(9)]],
    ['too-few-voters', 'split', () => classState.update(snapshot([SERVER], 2), now), []],
    ['paused', 'third', () => classState.update({ ...snapshot(voters, 2), missing: [] }, now), []],
    ['quorum-kept', 'third', () => undefined, [key(1)]],
    ['turn-not-reached', 'slow', () => undefined, [key(1)]],
    ['no-volunteer', 'lie', () => undefined, []]
  ])('declares an experiment inconclusive for the reason %s (%s)', (reason, name, prepare, who) => {
    prepare()
    classState.execute({ kind: 'begin', name, who }, now)
    run(10, without(1))
    expect(verdictAtEnd()).toEqual({ state: 'inconclusive', reason })
  })

  it('declares a partition inconclusive if the students sleep through it', () => {
    classState.execute({ kind: 'begin', name: 'split' }, (now += 4000))
    for (let i = 0; i < 20; i++) classState.update(classState.snapshot, (now += 1000))
    expect(verdictAtEnd()).toEqual({ state: 'inconclusive', reason: 'asleep' })
  })

  it.each([
    [[1, 2, 3], true],
    [[1, 2, 3, 4, 5], false]
  ])('has a result without a final block only if no half is a quorum (left: %j)', (left, hasResult) => {
    classState.execute({ kind: 'begin', name: 'split', who: left.map(key) }, now)
    for (let i = 0; i < 20; i++) {
      for (const student of voters.slice(1)) classState.checkIn(student, now)
      classState.update(classState.snapshot, (now += 1000))
    }
    expect(classState.board(now).experiment.hasResult).toBe(hasResult)
  })

  it('stops checking a partition if the room does not resume, and concludes when it does', () => {
    classState.execute({ kind: 'begin', name: 'split' }, now)
    run(10)
    expect(verdictAtEnd()).toEqual({ state: 'checking' })
    classState.update(classState.snapshot, (now += 60_000))
    expect(verdictAtEnd()).toEqual({ state: 'inconclusive', reason: 'unchecked' })
    run(1)
    expect(verdictAtEnd()).toMatchObject({ finding: 'neither-half' })
  })

  it('does not blame an experiment for an earlier checkpoint that a block includes late', () => {
    const checkpoint = { height: 1, validatorCount: voters.length }
    classState.update({ ...classState.snapshot, checkpoint }, now)
    classState.execute({ kind: 'begin', name: 'out', who: [key(1)] }, now)
    for (const isRecovery of [true, false]) {
      now += 4000
      const room = snapshot(voters, classState.finalHeight + 1, now, without(1))
      classState.update({ ...room, checkpoint, finals: [{ ...room.finals[0], isRecovery }] }, now)
    }
    expect(verdictAtEnd()).toMatchObject({ finding: 'continued' })
  })

  describe('a room that pauses without a third of its validators', () => {
    const pause = (numbers, rules = {}) => {
      classState.execute({ kind: 'begin', name: 'third', who: numbers.map(key) }, now)
      const missing = numbers.map(n => ({ publicKey: key(n), name: '' }))
      classState.update({ ...classState.snapshot, ...rules, missing }, (now += 5000))
    }

    it.each([
      ['a checkpoint', {}],
      ['a leak', { recovery: 'none', hasLeak: true }]
    ])('has no result while %s can still replace them', (_, rules) => {
      pause([1, 2, 3], rules)
      expect(classState.board(now).experiment.hasResult).toBe(false)
      expect(verdictAtEnd()).toEqual({ state: 'inconclusive', reason: 'not-recovered' })
    })

    it.each([
      [{ recovery: 'anchored', pauseCause: 'quorum' }, 'recovering'],
      [{ recovery: 'anchored', pauseCause: 'restored' }, 'restored'],
      [{ recovery: 'anchored', pauseCause: 'anchor' }, 'anchor'],
      [{ recovery: 'proven', pauseCause: 'quorum' }, undefined]
    ])('with %j gives the cause %s', (rules, cause) => {
      pause([1, 2, 3], rules)
      expect(classState.board(now).paused.cause).toBe(cause)
    })

    it.each([
      ['none', [1, 2, 3]],
      ['proven', [1, 2, 3]]
    ])('has halted if the recovery mode %s cannot replace the students %j', (recovery, numbers) => {
      pause(numbers, { recovery })
      expect(verdictAtEnd()).toMatchObject({ finding: 'halted' })
    })
  })

  it.each([
    [3, 2],
    [4, 2],
    [5, 2],
    [6, 3],
    [7, 4],
    [8, 4],
    [29, 11]
  ])(
    'of %i students disconnects %i as a third, with a spare only if the rest easily recover and keep their votes',
    (size, count) => {
      const all = Array.from({ length: size + 1 }, (_, n) => key(n))
      classState = new ClassState(snapshot(all, 1), () => 0, now)
      for (const student of all.slice(1)) classState.checkIn(student, now)
      classState.execute({ kind: 'begin', name: 'third' }, now)
      expect(classState.networkCommand(now).out).toHaveLength(count)
    }
  )

  it('blames an opt-out if it gives the others a quorum again', () => {
    classState.execute({ kind: 'begin', name: 'third', who: [1, 2, 3].map(key) }, now)
    classState.setParticipation(key(1), false)
    run(8, without(2, 3))
    expect(verdictAtEnd()).toEqual({ state: 'inconclusive', reason: 'opted-out' })
  })

  it('counts a validator who joins during an experiment, and still counts the target once the room drops it', () => {
    classState.execute({ kind: 'begin', name: 'out', who: [key(1)] }, now)
    classState.update(snapshot([...voters, key(7)], 2, now, without(1)), now)
    classState.update(snapshot([...without(1), key(7)], 3, now), now)
    verdictAtEnd()
    expect(classState.board(now).outcome).toMatchObject({ voters: 8, needed: 6, hitVotes: 1 })
  })

  it('tells a student which answer and participation it has recorded', () => {
    classState.execute({ kind: 'ask', about: 'out', text: 'Which?', options: ['a', 'b'] }, now)
    const question = classState.board(now).question.id
    classState.answer(key(1), question, 1)
    classState.execute({ kind: 'begin', name: 'out', who: [key(1)] }, now)
    classState.answer(key(1), question, 0)
    classState.setParticipation(key(1), false)
    expect([1, 2].map(n => classState.privateUpdateOf(key(n)))).toEqual([
      { answer: { question, option: 1 }, follows: false, lacksName: true },
      { follows: true, lacksName: true }
    ])
  })

  it('keeps the name on the blocks of a simulated student who has left', () => {
    classState.checkIn(key(9), now, { called: 'Robin', isSimulated: true })
    const room = snapshot(voters, 2)
    classState.update({ ...room, finals: [{ ...room.finals[0], proposer: key(9) }] }, now)
    expect(classState.refreshBoard(now, null).formerProposers).toEqual([])
    classState.roster.forget(key(9))
    expect(classState.refreshBoard(now, null).formerProposers).toMatchObject([{ publicKey: key(9), name: 'Robin' }])
  })

  it('counts the final blocks of the whole time that an experiment lasted', () => {
    classState.execute({ kind: 'begin', name: 'out', who: [key(1)] }, now)
    run(8, without(1))
    verdictAtEnd()
    expect(classState.board(now).outcome).toMatchObject({ finals: 8, lastedMs: 8000 })
  })

  it('frees the role of a sleeping volunteer, and returns it if that student is convicted', () => {
    classState.execute({ kind: 'begin', name: 'lie' }, now)
    classState.setParticipation(key(2), true)
    const { serial } = classState.networkCommand(now)
    now += 10_000
    classState.checkIn(key(3), now)
    classState.update(classState.snapshot, now)
    expect(classState.networkCommand(now)).toMatchObject({ liars: [], serial: Number(serial) + 1 })
    classState.setParticipation(key(3), true)
    expect(classState.networkCommand(now).liars).toEqual([key(3)])
    classState.update({ ...classState.snapshot, convicted: [key(2)] }, now)
    const { experiment, outcome, pupils } = classState.board(now)
    const { name } = pupils.find(({ publicKey }) => publicKey === key(2))
    expect(experiment).toBeNull()
    expect(outcome).toMatchObject({ verdict: { finding: 'caught' }, cast: { affected: [{ name }] } })
  })

  it('stops counting a convicted student as a voter while the validator set still lists the key', () => {
    classState.update({ ...classState.snapshot, convicted: [key(2)] }, now)
    const { pupils, voters: totalVotes } = classState.board(now)
    expect(pupils.filter(({ votes }) => !votes)).toMatchObject([{ publicKey: key(2), isExcluded: true }])
    expect(pupils.some(({ votesSoon }) => votesSoon)).toBe(false)
    expect(totalVotes, 'the quorum still refers to the whole set').toBe(7)
    classState.execute({ kind: 'begin', name: 'lie' }, now)
    classState.setParticipation(key(2), true)
    expect(classState.networkCommand(now).liars).toEqual([])
  })

  describe('results', () => {
    const ask = (about, ...choices) => {
      classState.execute({ kind: 'ask', about, text: `About ${about}`, options: ['a', 'b', 'c'] }, now)
      for (const [i, option] of choices.entries())
        classState.answer(key(i + 1), classState.board(now).question.id, option)
    }
    const disconnectOne = seconds => {
      classState.execute({ kind: 'begin', name: 'out', who: [key(1)] }, now)
      run(seconds, without(1))
      classState.execute({ kind: 'normal' }, now)
    }
    const restart = () => {
      const { class: saved } = parseClassRecord(
        JSON.stringify({ version: 1, taughtAt: now, class: classState.saved })
      ).value
      classState = new ClassState(classState.snapshot, () => 0, ++now, saved)
    }

    it('keep each answer and only verified correct answers, across a restart', () => {
      ask('out', 0, 2)
      disconnectOne(8)
      ask('out', 1)
      disconnectOne(1)
      ask('third', 1)
      disconnectOne(8)
      ask(null, 2)
      classState.execute({ kind: 'remove', who: key(6), back: false }, now)
      classState.execute({ kind: 'end', back: false }, now)
      expect(classState.board(now), 'the end of the class clears the wall').toMatchObject({
        question: null,
        outcome: null
      })
      restart()
      const { questions, students } = classState.results(now)
      expect(students.flatMap(({ isRemoved, publicKey }) => (isRemoved ? [] : publicKey))).toEqual(
        [1, 2, 3, 4, 5].map(key)
      )
      expect(questions.map(({ correct }) => correct)).toEqual([0, null, null, null])
      expect(questions.map(({ answers }) => answers.map(([, option]) => option))).toEqual([[0, 2], [1], [1], [2]])
    })

    const shown = () => {
      const { question, outcome } = classState.board(now)
      return [question && `${question.text}: ${question.answers}`, outcome?.name ?? null]
    }
    const answerLate = () => classState.answer(key(5), classState.questions.asked.at(-1).id, 1)

    it.each([null, 'split'])('take more answers after a pause in a question about %s', about => {
      ask(about, 0)
      classState.execute({ kind: 'begin', name: 'pause' }, now)
      expect(shown()).toEqual([null, null])
      classState.execute({ kind: 'normal' }, now)
      answerLate()
      expect(shown()).toEqual([`About ${about}: 2`, null])
    })

    it.each([null, 'split'])('keep a question about %s apart from the result of another experiment', about => {
      ask(about, 0)
      disconnectOne(8)
      classState.execute({ kind: 'reveal' }, now)
      expect(shown()).toEqual([null, 'out'])
      classState.execute({ kind: 'clear' }, now)
      answerLate()
      expect(shown()).toEqual([`About ${about}: 2`, null])
    })

    it.each([
      ['its results were shown', null, () => classState.execute({ kind: 'reveal' }, now)],
      ['its experiment has run', 'out', () => disconnectOne(8)]
    ])('do not reopen a question after another experiment if %s', (_, about, close) => {
      ask(about, 0)
      close()
      classState.execute({ kind: 'begin', name: 'pause' }, now)
      classState.execute({ kind: 'normal' }, now)
      answerLate()
      classState.execute({ kind: 'clear' }, now)
      expect(shown()).toEqual([null, null])
      expect(classState.results(now).questions[0].answers).toHaveLength(1)
    })

    it('take no answer after the end, and more once the class continues, also after a restart', () => {
      ask(null, 0)
      classState.execute({ kind: 'end', back: false }, now)
      answerLate()
      restart()
      expect(shown()).toEqual([null, null])
      classState.execute({ kind: 'end', back: true }, now)
      expect(shown()).toEqual(['About null: 1', null])
      answerLate()
      expect(shown()).toEqual(['About null: 2', null])
    })

    it('show a closed prediction and its result again when the class continues', () => {
      ask('out', 0)
      disconnectOne(8)
      classState.execute({ kind: 'end', back: false }, now)
      expect(shown()).toEqual([null, null])
      classState.execute({ kind: 'end', back: true }, now)
      answerLate()
      expect(shown()).toEqual(['About out: 1', 'out'])
    })

    it('cannot be improved by answering again after a restart', () => {
      ask('out', 2)
      disconnectOne(8)
      run(1)
      const { id } = classState.board(now).question
      restart()
      expect(classState.board(now).question).toBeNull()
      classState.answer(key(1), id, 0)
      expect(classState.results(now).questions).toMatchObject([{ correct: 0, answers: [[key(1), 2]] }])
    })

    it('keep an open question from a version with other options, but do not score it', () => {
      ask('out', 0)
      const members = classState.saved.members.map(([each, place]) => [
        each,
        { ...place, option: each === key(1) ? 0 : null }
      ])
      classState = new ClassState(classState.snapshot, () => 0, now, {
        ...classState.saved,
        members,
        history: undefined
      })
      run(1)
      disconnectOne(8)
      expect(classState.results(now).questions).toMatchObject([{ correct: null, answers: [[key(1), 0]] }])
    })

    it('stay in the results however many follow, also over a restart', () => {
      ask('out', 0)
      for (let i = 0; i < 600; i++) ask(null, 0)
      restart()
      const { questions } = classState.results(now)
      expect([questions.length, questions[0]]).toMatchObject([601, { text: 'About out', answers: [[key(1), 0]] }])
    })

    it('lose no answer to “Remove”, which only stops it from counting', () => {
      ask(null, 1)
      const counted = () => [
        classState.board(now).question.answers,
        classState.results(now).students.filter(each => !each.isRemoved).length
      ]
      const before = counted()
      classState.execute({ kind: 'remove', who: key(1), back: false }, now)
      restart()
      expect(counted()).toEqual([0, before[1] - 1])
      classState.execute({ kind: 'remove', who: key(1), back: true }, now)
      expect([counted(), classState.results(now).questions[0].answers]).toEqual([before, [[key(1), 1]]])
    })

    it('are rejected as damaged if an answer names no option', () => {
      ask('out', 0)
      const history = [{ ...classState.results(now).questions[0], answers: [[key(1), 7]] }]
      const record = { version: 1, taughtAt: now, class: { ...classState.saved, history } }
      expect(parseClassRecord(JSON.stringify(record)).detail).toContain('"class.history.0"')
    })
  })

  it('ends every experiment automatically when its time is up', () => {
    for (const name of ['split', 'out', 'third', 'slow', 'pause', 'lie']) {
      expect(classState.execute({ kind: 'begin', name }, now).ok, name).toBe(true)
      expect(
        classState.execute({ kind: 'begin', name: 'out' }, now),
        'only one experiment runs at a time'
      ).toMatchObject({ code: 'busy' })
      const { until } = classState.board(now).experiment
      expect(until - now).toBeLessThanOrEqual(300_000)
      classState.update(classState.snapshot, until - 1)
      expect(classState.networkCommand(until - 1)).not.toBeNull()
      classState.update(classState.snapshot, (now = until))
      expect(
        [classState.networkCommand(now), classState.board(now).experiment, classState.shouldSuspendHost],
        name
      ).toEqual([null, null, false])
      classState.execute({ kind: 'clear' }, now)
      for (const student of voters.slice(1)) classState.checkIn(student, now)
    }
  })

  it('names the missing validators while the chain is stalled, unless a partition experiment caused the stall', () => {
    classState.update(
      { ...snapshot(voters, 1), missing: [1, 9].map(n => ({ publicKey: key(n), name: `Moth-${n}` })) },
      now
    )
    expect(classState.board(now).paused).toEqual({ missing: ['Moth-1', 'Moth-9'], cause: 'recovering' })
    classState.execute({ kind: 'begin', name: 'split', who: [] }, now)
    expect(classState.board(now).paused).toBeNull()
    classState.execute({ kind: 'normal' }, now)
    expect(classState.board(now + 2000).paused).toBeNull()
    expect(classState.board(now + 20_000).paused).not.toBeNull()
  })

  it('disconnects a third of the validators (rounded up) for an experiment, and exempts a student who opts out', () => {
    classState.execute({ kind: 'begin', name: 'third' }, now)
    const { out } = classState.networkCommand(now)
    expect(out).toHaveLength(3)
    classState.setParticipation(out[0], false)
    expect(classState.networkCommand(now).out).toEqual(out.slice(1))
  })

  it('chooses the first volunteer as the equivocating student, even if the teacher picks someone else', () => {
    classState.execute({ kind: 'begin', name: 'lie', who: [key(3)] }, now)
    expect(classState.networkCommand(now).liars).toEqual([])
    for (const n of [2, 5]) classState.setParticipation(key(n), true)
    expect(classState.networkCommand(now).liars).toEqual([key(2)])
    expect(classState.board(now).pupils.find(({ part }) => part === 'liar').publicKey).toBe(key(2))
  })

  it('accepts only a voter as the volunteer, and a replacement for one who opts out', () => {
    classState.checkIn(key(9), now)
    classState.execute({ kind: 'begin', name: 'lie' }, now)
    classState.setParticipation(key(9), true)
    expect(classState.networkCommand(now).liars).toEqual([])
    classState.setParticipation(key(2), true)
    classState.setParticipation(key(2), false)
    classState.setParticipation(key(3), true)
    expect(classState.networkCommand(now).liars).toEqual([key(3)])
  })

  it('lets students change their predictions until the experiment begins, and hides the totals until the teacher reveals them', () => {
    const ask = { kind: 'ask', about: 'out', text: 'Do blocks still become final?', options: ['Yes', 'No'] }
    expect(classState.execute({ ...ask, options: ['Yes'] }, now)).toMatchObject({ code: 'bad-question' })
    expect(classState.execute({ ...ask, text: 'x'.repeat(500) }, now)).toMatchObject({ code: 'bad-question' })
    expect(classState.execute(ask, now).ok).toBe(true)
    const { id } = classState.board(now).question
    for (const [n, option] of [
      [1, 0],
      [2, 1],
      [2, 0],
      [3, 1],
      [4, 7],
      [5, -1],
      [6, 0.5]
    ])
      classState.answer(key(n), id, option)
    expect(classState.board(now).question).toMatchObject({ answers: 3, counts: null })
    classState.execute({ kind: 'begin', name: 'out' }, now)
    classState.answer(key(3), id, 0)
    classState.execute({ kind: 'normal' }, now)
    classState.execute({ kind: 'reveal' }, now)
    expect(classState.board(now).question.counts, 'answers are frozen once the experiment begins').toEqual([2, 1])
    classState.execute({ kind: 'clear' }, now)
    expect(classState.board(now)).toMatchObject({ question: null, outcome: null })
  })

  it('disconnects a removed student until the teacher brings the student back', () => {
    classState.roster.recordNodes([key(4)])
    classState.execute({ kind: 'remove', who: key(4), back: false }, now)
    expect(classState.networkCommand(now).out).toEqual([key(4)])
    expect(classState.board(now)).toMatchObject({ pupils: { length: 5 }, removed: [{ publicKey: key(4) }] })
    classState.execute({ kind: 'remove', who: key(4), back: true }, now)
    expect(classState.networkCommand(now)).toBeNull()
    expect(classState.board(now)).toMatchObject({ pupils: { length: 6 }, removed: [] })
    expect(classState.execute({ kind: 'remove', who: key(40), back: false }, now)).toMatchObject({
      code: 'unknown-agent'
    })
    expect(classState.execute({ kind: 'dance' }, now)).toMatchObject({ code: 'unknown-wish' })
  })

  it('limits the class size and lets new students take the places of students who have left', () => {
    for (let n = 7; n <= MAX_STUDENTS; n++) expect(classState.checkIn(key(n), now)).toBe(true)
    expect(classState.checkIn(key(1000), now)).toBe(false)
    expect(classState.checkIn(key(1000), now + 600_000)).toBe(true)
  })

  it('increments the version number of the class overview only when its contents change', () => {
    const board = classState.refreshBoard(now, null)
    expect(classState.refreshBoard(now + 100, board)).toBe(board)
    classState.roster.rename(key(1), 'Ada')
    expect(classState.refreshBoard(now + 200, board).serial).toBe(board.serial + 1)
  })
})
