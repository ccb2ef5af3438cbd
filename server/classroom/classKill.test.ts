/**
 * Kills a real server while a hall answers and hands in.
 * @module-tag slow
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { findFreePort } from '#platform/server/freePort'
import { scratchFolder } from '../testing/released.ts'
import { classAt } from '../testing/servedClass.ts'
import { teacherSecretIn } from './teacherSecret.ts'

const STUDENTS = 300
const AUTHORS = 20

async function startProcess(folder: string) {
  const [data, port] = [join(folder, 'data'), await findFreePort()]
  const args = [join(import.meta.dirname, '../cli/main.ts'), '--data', data, '--port', String(port)]
  const server = spawn(process.execPath, [...args, '--no-practice-nodes'], {
    env: { ...process.env, XDG_STATE_HOME: folder },
    stdio: ['ignore', 'pipe', 'inherit']
  })
  const exited = once(server, 'exit')
  const kill = () => (server.kill('SIGKILL'), exited)
  onTestFinished(kill)
  let output = ''
  server.stdout.on('data', chunk => (output += chunk))
  await expect.poll(() => output, { timeout: scaledTimeout(60_000) }).toContain('Press Ctrl-C to stop.')
  return { ...classAt(port, await teacherSecretIn(data).require()), kill }
}

const askMatch = (room, role: string, credential: string, request: object) =>
  room.call('class', { role, credential, match: { upload: 'a', index: 0, total: 1, text: JSON.stringify(request) } })

it('has every answer and hand-in that it acknowledged', { timeout: scaledTimeout(240_000) }, async () => {
  const folder = scratchFolder()
  let room = await startProcess(folder)
  await room.teach({ kind: 'match', step: 'open' })
  // The server is killed at the reply with this number, when others are still on their way or none is.
  for (const [round, lastReply] of [STUDENTS / 2, STUDENTS + AUTHORS].entries()) {
    const students = await Promise.all(Array.from({ length: STUDENTS }, (_, i) => room.enter(10 + i, `Student ${i}`)))
    const question = (await room.teach({ kind: 'ask', text: `Round ${round}?`, options: ['a', 'b'] })).board.question.id
    const acknowledged = { answers: [], entries: [] }
    let replies = 0
    const noteIn = (list: string[], key: string) => reply => {
      expect(reply.status).toBe(200)
      list.push(key)
      if (++replies === lastReply) void room.kill()
    }
    const handIn = { kind: 'hand-in', label: `round ${round}`, program: { toml: '', script: '' } }
    await Promise.allSettled(
      students.flatMap(({ publicKey, send, token }, i) => [
        i % (STUDENTS / AUTHORS) === 0 &&
          askMatch(room, 'student', token, handIn).then(noteIn(acknowledged.entries, publicKey)),
        send({ brief: true, do: { kind: 'answer', question, option: 1 } }).then(noteIn(acknowledged.answers, publicKey))
      ])
    )
    expect(replies).toBeGreaterThanOrEqual(lastReply)
    await room.kill()

    room = await startProcess(folder)
    const { answers } = (await room.teach({ kind: 'results' })).results.questions[round]
    const { entries } = JSON.parse((await askMatch(room, 'teacher', room.secret, { kind: 'list' })).matchReply)
    expect(answers.map(([key]) => key)).toEqual(expect.arrayContaining(acknowledged.answers))
    const authors = entries.flatMap(({ label, student }) => (label === handIn.label ? student : []))
    expect(authors).toEqual(expect.arrayContaining(acknowledged.entries))
  }
})
