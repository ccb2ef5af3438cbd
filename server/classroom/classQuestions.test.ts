import { beforeEach, describe, expect, it } from 'vitest'
import { MAX_OPTION_LENGTH, MAX_PREPARED_QUESTIONS } from '#shared/classroom/classQuestions'
import type { OwnQuestion } from '#shared/classroom/classroom'
import { fakeStatus } from '../testing/fakeNode.ts'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const QUORUM: OwnQuestion = { text: 'How many?', options: ['Five', 'Four'], correct: 0 }
const POLL: OwnQuestion = { text: 'Tea?', options: ['Yes', 'No'], correct: null }
const DAY_MS = 86_400_000
let room, post, teach

async function openNewRoom() {
  room.node.networkId = 'b'.repeat(64)
  room.node.status = () => ({ ...fakeStatus, networkId: room.node.networkId })
}

const ask = (question: OwnQuestion) => teach({ kind: 'ask', about: null, ...question })
const askedMarks = async () => (await teach()).prepared!.questions.map(({ isAsked }) => isAsked)

const greet = () => room.greet(2, 'Anna')
const answer = (question: number, option: number, student = 2) =>
  room.send(student, { kind: 'answer', question, option })

/** Replaces the prepared questions. */
async function prepare(questions, more = {}) {
  const replaces = (await teach()).prepared.revision
  return teach({ kind: 'save', upload: 'all', from: 0, total: questions.length, questions, replaces, ...more })
}

beforeEach(async () => {
  room = new HostedClass({ next: openNewRoom })
  ;({ post, teach } = room)
  await prepare([QUORUM, POLL])
})

describe('prepared questions', () => {
  it('are marked as asked over a restart and an edit', async () => {
    await ask(POLL)
    room.restart()
    expect(await askedMarks()).toEqual([false, true])
    await prepare([POLL, QUORUM])
    expect(await askedMarks()).toEqual([true, false])
  })

  it('outlast the class, and count as unasked in the next', async () => {
    await ask(POLL)
    await teach({ kind: 'next' })
    expect(await askedMarks()).toEqual([false, false])
    await ask(POLL)
    room.now += DAY_MS
    room.restart()
    expect(await askedMarks()).toEqual([false, false])
  })

  it('are sent again only after a change', async () => {
    const poll = { teacher: 'secret', preparedSince: (await teach()).prepared!.serial }
    expect((await post(poll)).prepared).toBeUndefined()
    await ask(POLL)
    expect((await post(poll)).prepared).toBeDefined()
  })

  it.each([
    { questions: [POLL, { ...QUORUM, correct: 2 }] },
    { questions: [{ ...POLL, options: ['a', 'b'.repeat(MAX_OPTION_LENGTH + 1)] }] },
    { questions: Array.from({ length: MAX_PREPARED_QUESTIONS + 1 }, () => POLL) },
    { questions: [POLL], from: 3 }
  ])('stay as they were after the invalid list %#', async ({ questions, ...more }) => {
    expect((await prepare(questions, more)).code).toBe('bad-question')
    expect((await teach()).prepared!.questions).toMatchObject([QUORUM, POLL])
  })
})

describe('the correct answer', () => {
  it('reaches no student, projector or replay before the reveal, even after the class had ended', async () => {
    await teach({ kind: 'end', back: false })
    const question = (await ask(QUORUM)).board!.question!.id
    const replies = [
      await greet(),
      await answer(question, 0),
      await room.call({ kind: 'projector', since: 0, key: 'projector' }),
      await room.call({ kind: 'history', after: 0 })
    ]
    expect(JSON.stringify(replies)).not.toMatch(/correct|prepared|score|Tea/)
    await teach({ kind: 'reveal' })
    expect((await room.send(2)).board!.question).toMatchObject({ counts: [1, 0], correct: 0 })
  })

  it('survives a restart with its open question, and scores it without a reveal', async () => {
    const question = (await ask(QUORUM)).board!.question!.id
    room.restart()
    await greet()
    await answer(question, 0)
    await ask(POLL)
    await teach({ kind: 'end', back: false })
    expect((await room.send(2)).score).toEqual({ right: 1, all: 1 })
  })
})

describe('a corrected key', () => {
  const CORRECTED = { ...QUORUM, correct: 1 }
  const scored = async () =>
    (await teach({ kind: 'results' })).results!.questions.map(({ answers, correct }) => [answers.length, correct])
  beforeEach(async () => {
    const question = (await ask(QUORUM)).board!.question!.id
    await greet()
    await answer(question, 1)
  })

  it('counts for the open question if that is asked again, which keeps its answers', async () => {
    await teach({ kind: 'ask', about: null, ...CORRECTED, keepsAnswers: true })
    await prepare([QUORUM])
    expect(await scored()).toEqual([[1, 1]])
  })

  it.each([1, null])('counts as %s once it is saved, also on screens that show the results', async correct => {
    await teach({ kind: 'reveal' })
    const { board } = await prepare([{ ...QUORUM, correct }])
    expect(board!.question!.correct).toBe(correct ?? undefined)
    expect(await scored()).toEqual([[1, correct]])
  })

  it('counts for an earlier question, in the student’s score and after a restart', async () => {
    await ask(POLL)
    await teach({ kind: 'end', back: false })
    await teach({ kind: 'save', upload: 'a', from: 0, total: 1, questions: [CORRECTED] })
    expect((await room.send(2)).score).toEqual({ right: 1, all: 1 })
    room.restart()
    expect((await scored())[0]).toEqual([1, 1])
  })
})

describe('a question that was asked by mistake', () => {
  const SECOND = { ...QUORUM, text: 'And now?' }
  const idOf = async (question: OwnQuestion) => (await ask(question)).board.question.id
  const counted = async () => (await teach({ kind: 'results' })).results.questions.map(({ text }) => text)
  async function finalScore() {
    await teach({ kind: 'end' })
    await greet()
    return (await room.send(2)).score
  }
  beforeEach(greet)

  it.each([{ kind: 'ask', ...POLL }, { kind: 'clear' }, { kind: 'end' }])(
    'counts for nobody if nobody has answered before $kind',
    async step => {
      await ask(SECOND)
      await teach(step)
      await answer(await idOf(QUORUM), 0)
      await answer(await idOf(SECOND), 0)
      await ask(QUORUM)
      expect([await finalScore(), await counted()]).toEqual([{ right: 2, all: 2 }, [QUORUM.text, SECOND.text]])
    }
  )

  it('counts as missed once its results were shown', async () => {
    await ask(QUORUM)
    await teach({ kind: 'reveal' })
    expect(await finalScore()).toEqual({ right: 0, all: 0, missed: 1 })
  })

  it('leaves the screens and the results when it is withdrawn, and can be asked again', async () => {
    const question = await idOf(QUORUM)
    await answer(question, 1)
    expect((await teach({ kind: 'withdraw-question', question })).board.question).toBeNull()
    expect([await askedMarks(), (await answer(question, 0)).answer]).toEqual([[false, false], undefined])
    await answer(await idOf(QUORUM), 0)
    expect([await finalScore(), await counted()]).toEqual([{ right: 1, all: 1 }, [QUORUM.text]])
  })

  it('gets its answers back if the teacher undoes the withdrawal, also after a kill', async () => {
    const question = await idOf(QUORUM)
    await answer(question, 1)
    await answer(await idOf(POLL), 0)
    expect((await teach({ kind: 'withdraw-question', question })).board.question.text).toBe(POLL.text)
    room.restart()
    expect((await teach()).group.asked.map(({ isWithdrawn }) => isWithdrawn)).toEqual([true, false])
    await teach({ kind: 'withdraw-question', question, back: true })
    expect((await teach({ kind: 'results' })).results.questions[0].answers).toEqual([[keyOf(2), 1]])
    expect((await teach({ kind: 'withdraw-question', question: 7 })).code).toBe('unknown-question')
  })
})

it('rewinds no further than to the restart', async () => {
  const before = room.now
  room.now += 60_000
  room.restart()
  expect((await teach({ kind: 'wind', to: before })).board!.rewoundTo).toBe(room.now)
})

it('enlarges the QR code until the lesson continues', async () => {
  expect((await teach({ kind: 'invite', back: false })).board!.showsJoinCode).toBe(true)
  expect((await ask(POLL)).board!.showsJoinCode).toBeUndefined()
})

describe('a save', () => {
  const numbered = (...numbers: number[]) => numbers.map(n => ({ ...POLL, text: String(n) }))
  const list = async () => (await teach()).prepared!
  const texts = async () => (await list()).questions.map(({ text }) => text).join()
  const save = (questions: OwnQuestion[], more = {}) =>
    teach({ kind: 'save', upload: 'a', from: 0, total: questions.length, questions, ...more })
  beforeEach(() => prepare([]))

  it('changes nothing until its last part has arrived, even across a restart', async () => {
    await save(numbered(1, 2))
    const edit = { total: 3, replaces: (await list()).revision }
    await save(numbered(3, 4), edit)
    expect(await texts()).toBe('1,2')
    room.restart()
    expect(await save(numbered(5), { ...edit, from: 2 })).toMatchObject({ code: 'bad-question' })
    expect(await texts()).toBe('1,2')
    await save(numbered(3, 4), edit)
    await save(numbered(5), { ...edit, from: 2 })
    expect(await texts()).toBe('3,4,5')
  })

  it('adds to what another screen has saved, and adds nothing twice', async () => {
    await save(numbered(1), { total: 2 })
    await save(numbered(9), { upload: 'phone' })
    await save(numbered(2), { total: 2, from: 1 })
    await save(numbered(1, 2))
    expect(await texts()).toBe('9,1,2')
  })

  it('is refused if it replaces an old list, unless it is a repeat', async () => {
    const replaces = (await list()).revision
    for (const attempt of ['first', 'repeat'])
      expect((await save(numbered(1), { replaces })).code, attempt).toBeUndefined()
    expect(await save(numbered(2), { replaces })).toMatchObject({ code: 'questions-changed' })
    expect(await texts()).toBe('1')
  })

  it('is refused whole if the list has no room', async () => {
    await save(numbered(...Array(MAX_PREPARED_QUESTIONS - 1).keys()))
    expect(await save(numbered(-1, -2))).toMatchObject({ code: 'bad-question' })
    expect((await list()).questions).toHaveLength(MAX_PREPARED_QUESTIONS - 1)
  })
})

it('asks a question once if its request is repeated', async () => {
  const request = { teacher: 'secret', requestId: '1', do: { kind: 'ask', ...POLL } }
  const [first, repeated] = [await post(request), await post(request)]
  expect(repeated.board!.question!.id).toBe(first.board!.question!.id)
  expect(repeated.group.asked).toHaveLength(1)
})

it('ignores a step that the network delivers after a later one of the same screen', async () => {
  const ask = (text: string, screen: string, number: number) =>
    post({ teacher: 'secret', requestId: text, sequence: { screen, number }, do: { kind: 'ask', ...POLL, text } })
  await ask('Third?', 'laptop', 3)
  expect(await ask('Second?', 'laptop', 2)).toMatchObject({ code: 'overtaken' })
  expect((await ask('From the phone?', 'phone', 1)).board!.question!.text).toBe('From the phone?')
})
