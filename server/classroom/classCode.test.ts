import { beforeEach, expect, it } from 'vitest'
import { CODE_ALPHABET, CODE_LENGTH, formatCode } from '#shared/classroom/classCode'
import { MAX_WRONG_CODES } from '#classHost/invitation'
import { HostedClass, keyOf } from '../testing/hostedClass.ts'

const YEAR_SECONDS = 365 * 24 * 3600
/** It has a vowel, so no class draws it. */
const WRONG = 'ABCDFGHJ'
let room, invitation

const check = async (code: string) => (await room.call({ kind: 'arrival', code })).arrival.code
const refusalOf = async (student: number, code: string) => (await room.greet(student, 'Ada', { code })).code

beforeEach(async () => {
  room = new HostedClass()
  ;({ invitation } = await room.teach())
})

it('is drawn for each room, and only the teacher and the teacher’s projector get it', async () => {
  expect((await new HostedClass().teach()).invitation.code).not.toBe(invitation.code)
  const projector = (key: string) => room.call({ kind: 'projector', since: 0, key })
  expect((await projector('projector')).invitation).toEqual(invitation)
  const others = [
    await projector(''),
    await room.greet(5, 'Ada'),
    await room.send(5),
    await room.call({ kind: 'history', after: 0 })
  ]
  expect(JSON.stringify(others)).not.toMatch(new RegExp(`${invitation.code}|${invitation.secret}`))
})

it('admits a device as people type it, and is needed once', async () => {
  expect([await refusalOf(5, ''), await refusalOf(5, WRONG)]).toEqual(['needs-code', 'wrong-code'])
  const fullWidth = String.fromCodePoint(...Array.from(invitation.code, letter => letter.codePointAt(0) + 0xfe_e0))
  const typed = [` ${formatCode(invitation.code).toLowerCase()} `, fullWidth, invitation.secret]
  for (const [i, code] of typed.entries()) expect(await refusalOf(5 + i, code)).toBeUndefined()
  room.restart()
  expect(await refusalOf(5, '')).toBeUndefined()
})

it('is needed to ask for another student’s place', async () => {
  await room.greet(5, 'Ada')
  await room.teach({ kind: 'close' })
  expect((await room.greet(6, 'Ada', { code: '', isReturning: true, formerToken: 'x' })).code).toBe('needs-code')
  expect((await room.teach()).returns).toBeUndefined()
})

it('is not replaced by the token of a removed student', async () => {
  await room.greet(5, 'Ada')
  await room.teach({ kind: 'remove', who: keyOf(5) })
  expect((await room.greet(6, 'Ada', { code: '', formerToken: room.tokens.get(5) })).code).toBe('needs-code')
})

it('stops working in both forms when the teacher replaces it, except for those who have a place', async () => {
  await room.greet(5, 'Ada')
  await room.teach({ kind: 'replace-code' })
  room.restart()
  const verdicts = [await check(invitation.code), await check(invitation.secret), await check(room.code)]
  expect([verdicts, await refusalOf(5, invitation.code)]).toEqual([['wrong', 'wrong', 'accepted'], undefined])
})

it('lets every student of a hall mistype it, and a flood of guesses locks out no link and no member', async () => {
  await room.greet(5, 'Ada')
  for (let i = 0; i < 600; i++)
    expect([await check(WRONG), await check(invitation.code)]).toEqual(['wrong', 'accepted'])
  for (let i = 600; i <= MAX_WRONG_CODES; i++) await check(WRONG)
  expect([await check(WRONG), await refusalOf(6, invitation.code)]).toEqual(['rationed', 'code-rationed'])
  expect([await refusalOf(6, invitation.secret), await refusalOf(5, '')]).toEqual([undefined, undefined])
  expect((await room.teach()).invitation.isRationed).toBe(true)
  room.now += 60_000
  expect([await check(invitation.code), (await room.teach()).invitation.isRationed]).toEqual(['accepted', undefined])
})

it('withstands a year of guessing at the rate that the server allows, on both routes', async () => {
  for (let i = 0; i < MAX_WRONG_CODES; i++) await check(WRONG)
  const [start, seconds] = [room.now, 20]
  let checked = 0
  for (let i = 0; room.now < start + 1000 * seconds; i++, room.now += 100) {
    const verdict = i % 20 === 0 ? await refusalOf(5, WRONG) : await check(WRONG)
    if (verdict.startsWith('wrong')) checked++
  }
  expect(checked).toBeGreaterThan(0)
  expect(((checked / seconds) * YEAR_SECONDS) / CODE_ALPHABET.length ** CODE_LENGTH).toBeLessThan(1 / 800)
})
