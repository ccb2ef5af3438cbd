/** Checks what a page shows the class in order to get in, against a host that follows a script. */
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'

const ROOM = 'aa'.repeat(32)
const KEY = 'bb'.repeat(32)
const CODE = 'BCDFGHJK'
const SECRET = 'BCDFGHJKLMNPQRSTVWXZ'
const UPDATE = { now: 1, board: null, signedCommand: null }

/** The fields of each greeting besides its time, and each code that was sent for checking. */
let greetings: object[], checked: string[]
/** The host's next replies: a refusal's code for a greeting, and a verdict for a code. It accepts once they run out. */
let script: string[]

function respond(_url: URL, { body, headers }: { body?: string; headers: Record<string, string> }): Response {
  const verdict = script.shift()
  if (body === undefined) {
    checked.push(headers['x-quorumble-credential']!)
    return Response.json({ ...UPDATE, arrival: { code: verdict ?? 'accepted' } })
  }
  const { at: _at, isReturning: _isReturning, ...fields } = JSON.parse(JSON.parse(body).text)
  greetings.push(fields)
  return verdict ? Response.json({ code: verdict, message: '' }, { status: 403 }) : Response.json(UPDATE)
}

/** Loads the modules afresh, as a new tab of the same browser does. */
async function openTab() {
  vi.resetModules()
  vi.stubGlobal('sessionStorage', fakeStorage())
  const { classNameOf } = await import('./className.ts')
  const { greetClass } = await import('./greeting.ts')
  const name = () => classNameOf(KEY) ?? 'Moth-42'
  const sign = async (text: string) => ({ text, publicKey: KEY, signature: '' })
  return {
    ...(await import('./admission.svelte.ts')),
    ...(await import('./ownPlace.ts')),
    ...(await import('#app/session/offeredCode.svelte.js')),
    greet: () => greetClass({ networkId: ROOM, aheadMs: 0, name, sign }, KEY)
  }
}

function rememberErika(): void {
  localStorage.setItem('quorumble.class.code', JSON.stringify(CODE))
  localStorage.setItem('quorumble.class.named', JSON.stringify([KEY]))
  localStorage.setItem('quorumble.class.name', JSON.stringify({ [KEY]: 'Erika' }))
}

beforeEach(() => {
  ;[greetings, checked, script] = [[], [], []]
  vi.stubGlobal('localStorage', fakeStorage())
  vi.stubGlobal('document', { baseURI: 'http://class.example/', querySelector: () => null })
  vi.stubGlobal('fetch', async (...request: Parameters<typeof respond>) => respond(...request))
  return () => vi.unstubAllGlobals()
})

describe('a typed code', { tags: 'slow' }, () => {
  it.each([
    ['', 'missing'],
    ['bcd-f', 'incomplete'],
    ['BCDFGHJA', 'wrong'],
    ['КХТВРМКХ', 'wrong']
  ])('is not sent if it is “%s”', async (typed, problem) => {
    const { admission } = await openTab()
    expect([await admission.check(typed), admission.problem, checked]).toEqual([false, problem, []])
  })

  it.each(['wrong', 'rationed'])('is not kept if the class calls it %s', async verdict => {
    const { admission } = await openTab()
    script = [verdict]
    expect([await admission.check(CODE), admission.problem, admission.code]).toEqual([false, verdict, ''])
  })

  it('serves a second tab once it is accepted, until the class calls it wrong', async () => {
    await (await openTab()).admission.check('bcdf-ghjk')
    const { admission } = await openTab()
    expect([admission.code, admission.uncheckedCode]).toEqual([CODE, ''])
    script = ['wrong']
    expect([await admission.check(''), admission.problem]).toEqual([false, 'outdated'])
    expect((await openTab()).admission.needsTypedCode).toBe(true)
  })
})

describe('a greeting', { tags: 'slow' }, () => {
  it('of a key with a place has neither code nor cookie', async () => {
    rememberErika()
    const { admission, greet } = await openTab()
    admission.record('', { code: 'missing', student: { name: 'Max', isPresent: false } })
    await greet()
    expect([greetings, admission.wasRecognised]).toEqual([[{ name: 'Erika' }], true])
  })

  it('uses the cookie for a vacant place, but not after the page has seen the place in use', async () => {
    for (const wasPresent of [false, true]) {
      const { admission, greet } = await openTab()
      for (const isPresent of [wasPresent, false])
        admission.record('', { code: 'missing', student: { name: 'Max', isPresent } })
      ;[greetings, script] = [[], ['needs-code']]
      await greet()
      expect(greetings.some(fields => 'usesCookie' in fields)).toBe(!wasPresent)
    }
  })

  it.each(['place-erased', 'needs-code'])('that gets %s is the last with the name or the code', async refusal => {
    rememberErika()
    const { admission, greet } = await openTab()
    script = [refusal, 'needs-code']
    await greet()
    await greet()
    expect(JSON.stringify(greetings.slice(1))).not.toMatch(/Erika|code/)
    expect([admission.code, localStorage.getItem('quorumble.class.name')]).toEqual(['', '{}'])
  })

  it('carries a link’s secret until the class calls it wrong', async () => {
    const { enterAs, greet, setOfferedCode } = await openTab()
    setOfferedCode(SECRET)
    enterAs('Erika', ROOM)
    script = ['wrong-code', 'needs-code']
    await greet()
    await greet()
    expect(greetings).toEqual([{ name: 'Erika', code: SECRET }, { name: 'Erika' }])
  })
})
