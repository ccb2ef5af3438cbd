/** Someone who knows the server's address and every public key tries every route. e2e/class/classPrivacy.spec.ts tries the screens. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, expect, it, vi } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { TeacherMessage } from '#shared/classroom/classRequests'
import { classMessageHash } from '#classHost/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { ENDPOINTS } from '../http/endpoints.ts'
import { serveClass } from '../testing/servedClass.ts'

const GUESS = 'b'.repeat(22)
const ADA = toHex(signerAt(5).publicKey)
const FLAGS = ['', 'wall', 'brief', 'wall&brief', 'arrival', 'own-results', 'packed']
/** With these fields, each of the teacher's commands is well formed. */
const FIELDS = {
  who: ADA,
  into: ADA,
  meme: ADA,
  name: 'pause',
  id: 'a',
  text: '?',
  options: ['a', 'b'],
  question: 1,
  entry: 1,
  upload: 'a',
  from: 0,
  total: 0,
  questions: [],
  returns: [],
  count: 1,
  on: true,
  address: null,
  step: 'open'
}
const COMMANDS = TeacherMessage.entries.do.wrapped.options.map(({ entries }) => {
  const kind = entries.kind.literal
  return { ...FIELDS, kind, ...(['begin', 'refuse'].includes(kind) && { who: [ADA] }) }
})

afterEach(() => void vi.useRealTimers())

function greetingsFor(networkId: string) {
  const signer = signerAt(9)
  const claims = [
    {},
    { code: 'ABCDFGHJ' },
    { code: GUESS },
    { isReturning: true },
    { formerToken: GUESS },
    { usesCookie: true }
  ]
  return claims.flatMap(claim => {
    const text = JSON.stringify({ at: Date.now(), name: 'Ada', ...claim })
    const signature = toHex(signer.sign(classMessageHash(networkId, text)))
    return [toHex(signer.publicKey), ADA].map(publicKey => ({ text, publicKey, signature }))
  })
}

/** Returns all that the stranger is told. Every message must be refused, except a look at the public match. */
async function tryEverything(room, cookieName = 'quorumble') {
  const told: string[] = []
  const headers = { [CREDENTIAL_HEADER]: GUESS, cookie: `${cookieName}=${ADA}.${GUESS}` }
  const request = async (path: string, body?: object) => {
    const response = await fetch(`${room.url}${path}`, {
      headers,
      ...(body && { method: 'POST', body: JSON.stringify(body) })
    })
    const isStream = response.headers.get('content-type')?.includes('event-stream')
    told.push(
      isStream ? new TextDecoder().decode((await response.body.getReader().read()).value) : await response.text()
    )
    expect(response.headers.has('set-cookie')).toBe(false)
    return response.status
  }
  for (const { example, method, path } of ENDPOINTS.filter(each => each.method === 'GET')) {
    await request(example.replace(/<(agent|key|publicKey)>/, ADA))
    if (method === 'GET' && path.startsWith('/api/class')) for (const flag of FLAGS) await request(`${path}?${flag}`)
  }
  const piece = (text: object) => ({ upload: 'a', index: 0, total: 1, text: JSON.stringify(text) })
  const handIn = { kind: 'hand-in', label: 'x', program: { toml: '', script: '' } }
  const messages = [
    ...COMMANDS.map(command => ({ teacher: GUESS, do: command })),
    ...greetingsFor((await room.call('status')).networkId),
    ...['', GUESS, ADA].map(token => ({ token, do: { kind: 'answer', question: 1, option: 0 } })),
    ...['teacher', 'student', 'projector'].flatMap(role =>
      [handIn, { kind: 'list' }, { kind: 'results' }].map(each => ({ role, credential: GUESS, match: piece(each) }))
    )
  ]
  for (const message of messages)
    expect([403, 409], JSON.stringify(message)).toContain(await request('/api/class', message))
  for (const kind of ['list', 'offer']) expect(await request('/api/class/apps', { kind })).toBe(403)
  return told.join()
}

/** The time of the teacher's last request is saved by the minute, with whichever write comes next. */
const storedClass = room =>
  ['class.json', 'class-match.json', 'results.json']
    .map(name => readFileSync(join(room.data, name), 'utf8').replace(/"taughtAt":\d+/, ''))
    .join()

it(
  'learns no name, question or code, and changes nothing, before, during and after a lesson',
  { tags: 'slow' },
  async () => {
    let room = await serveClass()
    await tryEverything(room)
    expect((await room.call('class')).board).toBeNull()
    expect(() => readFileSync(join(room.data, 'class.json'))).toThrow('ENOENT')

    const holdLesson = async () => {
      const ada = await room.enter(5, 'Ada Quill')
      await room.teach({ kind: 'match', step: 'open' })
      const { board } = await room.teach({ kind: 'ask', text: 'Riddle?', options: ['Riddle a', 'b'], correct: 0 })
      await ada.send({ do: { kind: 'answer', question: board.question.id, option: 1 } })
      // The history has at most one board for each second.
      await sleep(1100)
      await room.teach({ kind: 'reveal' })
      return ada
    }
    await holdLesson()
    await room.teach({ kind: 'end' })
    await room.teach({ kind: 'lesson' })
    const { cookie } = await holdLesson()
    const { invitation, projectorKey } = await room.teach()
    const secrets = new RegExp(
      ['Quill', 'Riddle', '"correct":0', invitation.code, invitation.secret, projectorKey, room.secret].join('|')
    )
    const expectNoEffect = async () => {
      const before = storedClass(room)
      expect(await tryEverything(room, cookie.split('=')[0])).not.toMatch(secrets)
      await room.stop()
      expect(storedClass(room)).toBe(before)
      room = await serveClass(room.data)
    }
    for (const headers of [{ [CREDENTIAL_HEADER]: projectorKey }, { cookie: cookie.split(';')[0] }])
      expect(
        JSON.stringify(await room.call('class/past', undefined, headers)),
        'the class itself can replay it'
      ).toContain('Riddle?')
    await expectNoEffect()
    await room.teach({ kind: 'end' })
    await expectNoEffect()

    await room.stop()
    vi.useFakeTimers({ toFake: ['Date'], shouldAdvanceTime: true, now: Date.now() + 7 * 24 * 3_600_000 })
    room = await serveClass(room.data)
    await expectNoEffect()
    expect((await room.call('class')).board).toBeNull()
    const { arrival } = await room.call('class?arrival', undefined, { cookie: cookie.split(';')[0] })
    expect(arrival.student.name, 'the real cookie does work').toBe('Ada Quill')
  }
)

it('cannot read a student’s cookie from a script, or have another site send it', async () => {
  const room = await serveClass()
  const [, ...attributes] = (await room.enter(5, 'Ada')).cookie.split('; ')
  expect(attributes).toEqual([`Max-Age=${400 * 24 * 3600}`, 'HttpOnly', 'SameSite=Strict'])
  expect((await room.enter(6, 'Ben', { 'x-forwarded-proto': 'https' })).cookie).toContain('; Secure')
})
