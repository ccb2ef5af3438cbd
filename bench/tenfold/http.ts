/** Teaches classes through a server's HTTP API. All students send their requests at once. */
import assert from 'node:assert/strict'
import type { EntryList, MatchMessage, MatchRequest } from '#shared/classroom/classMatch'
import type { ClassUpdate } from '#shared/classroom/classroom'
import { answerOf, classApiOf, greetingOf } from '../classApi.ts'
import type { ClassApi } from '../classApi.ts'
import { OPTIONS, scriptOf, USUAL_CLASS, withPastClasses, withServer } from './inputs.ts'
import { listOf, timed } from './job.ts'
import type { Job, Times } from './job.ts'

const STUDENTS_PER_QUESTION = USUAL_CLASS.students / USUAL_CLASS.questions

/** @param work gets the session tokens of the students, who have all joined */
const withClass = (students: number, work: (api: ClassApi, tokens: string[]) => Promise<Times>): Promise<Times> =>
  withServer({}, async server => {
    const api = await classApiOf(server)
    const opened = await api.post({ teacher: api.teacher })
    const joined = await Promise.all(listOf(students, i => api.post(greetingOf(opened, `Student ${i}`))))
    return work(
      api,
      joined.map(({ token }) => token!)
    )
  })

async function answerQuestions({ post, teacher }: ClassApi, tokens: string[]): Promise<Times> {
  const questions = tokens.length / STUDENTS_PER_QUESTION
  const [lessonMs] = await timed(async () => {
    for (let number = 1; number <= questions; number++) {
      const asked = await post({ teacher, do: { kind: 'ask', text: `Question ${number}?`, options: OPTIONS } })
      await Promise.all(tokens.map((token, i) => post(answerOf(asked, token, i % OPTIONS.length))))
      await post({ teacher, do: { kind: 'reveal' } })
    }
  })
  const [downloadMs, { results }] = await timed(() => post({ teacher, do: { kind: 'results' } }))
  assert.deepEqual(
    results!.questions.map(({ answers }) => answers.length),
    listOf(questions, () => tokens.length)
  )
  return {
    [`one answer, with a question per ${STUDENTS_PER_QUESTION} students`]: lessonMs / (questions * tokens.length),
    'download the results, which grow a hundredfold': downloadMs
  }
}

async function handIn({ post, teacher }: ClassApi, tokens: string[]): Promise<Times> {
  const send = (role: MatchMessage['role'], credential: string, request: MatchRequest): Promise<ClassUpdate> =>
    post({ role, credential, match: { upload: 'whole', index: 0, total: 1, text: JSON.stringify(request) } })
  await post({ teacher, do: { kind: 'match', step: 'open' } })
  const programs = tokens.map((_, i) => ({ toml: '', script: scriptOf(i) }))
  const [ms] = await timed(() =>
    Promise.all(
      tokens.map((token, i) => send('student', token, { kind: 'hand-in', label: 'agent.js', program: programs[i]! }))
    )
  )
  const { matchReply } = await send('teacher', teacher, { kind: 'list' })
  assert.equal((JSON.parse(matchReply!) as EntryList).entries.length, tokens.length)
  return { 'hand in to a match': ms }
}

function restart(dataDir: string, classes: number): Promise<Times> {
  const startedAt = performance.now()
  return withServer({ dataDir }, async server => {
    const startMs = performance.now() - startedAt
    const { post, teacher } = await classApiOf(server)
    const [replyMs, { past }] = await timed(() => post({ teacher }))
    assert.equal(past!.classes.length, classes)
    return { 'start the server': startMs, 'first reply to the teacher': replyMs }
  })
}

export const HTTP_JOBS: Record<string, Job> = {
  answers: { usual: [USUAL_CLASS.students, 'students'], measure: students => withClass(students, answerQuestions) },
  start: {
    usual: [10, 'past classes'],
    measure: classes => withPastClasses(classes, dataDir => restart(dataDir, classes))
  },
  'hand-in': { usual: [10, 'students'], measure: students => withClass(students, handIn) }
}
