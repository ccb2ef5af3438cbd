/** Who gets typed names from the class. e2e/class/classPrivacy.spec.ts searches the chain and the logs of real pages too. */
import { beforeEach, expect, it } from 'vitest'
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { MAX_LISTED_STUDENTS } from '#shared/classroom/hall'
import { serveClass, textOfFolder } from '../testing/servedClass.ts'

let room, ada, ben
const namesIn = (reply: unknown) => [...new Set(JSON.stringify(reply).match(/Quill|Ostrow/g))].sort()
const as = (credential: string) => ({ [CREDENTIAL_HEADER]: credential })
const projector = async () => room.call('class?wall', undefined, as((await room.teach()).projectorKey))

beforeEach(async () => {
  room = await serveClass()
  ada = await room.enter(5, 'Ada Quill')
  ben = await room.enter(6, 'Ben Ostrow')
  const file = { fileName: 'vote.html', html: '<title>Vote</title><script></script>' }
  await room.call('class/apps', { kind: 'offer', file }, as(ada.token))
  const { offers } = await room.call('class/apps', { kind: 'list' }, as(room.secret))
  await room.call('class/apps', { kind: 'show', id: offers[0].id }, as(room.secret))
  await room.teach({ kind: 'begin', name: 'out', who: [ben.publicKey] })
  await room.teach({ kind: 'normal' })
})

it.each([0, MAX_LISTED_STUDENTS])('gives an outsider none, with %i more students', async more => {
  for (let i = 0; i < more; i++) await room.enter(10 + i, 'Ada Quill')
  const paths = ['class', 'class?wall', 'class?brief', 'class?wall&brief', 'class/past', 'class/past?packed', 'apps']
  for (const path of paths)
    for (const headers of [{}, as('a'.repeat(22)), as(ada.token)])
      expect([path, namesIn(await room.call(path, undefined, headers))]).toEqual([path, []])
  const { board } = await ada.send({ brief: true })
  expect([board.app.author, board.outcome.cast.affected[0].name]).toEqual(['Ada Quill', 'Ben Ostrow'])
})

it('gives all to the teacher, the projector and the students, until the teacher hides them', async () => {
  const seen = async () => [await room.teach(), await projector(), await ada.send()].map(namesIn)
  const both = ['Ostrow', 'Quill']
  expect(await seen()).toEqual([both, both, both])
  await room.teach({ kind: 'order', namesHidden: true })
  expect(await seen()).toEqual([both, [], ['Quill']])
})

it('gives a projector’s key no power of the teacher', async () => {
  const { projectorKey } = await room.teach()
  expect((await room.call('class', { teacher: projectorKey })).code).toBe('not-teacher')
  expect((await room.call('class/apps', { kind: 'list' }, as(projectorKey))).code).toBe('not-in-class')
})

it('shows a removed student’s name to the teacher alone, and gives a removed student none', async () => {
  await room.teach({ kind: 'remove', who: ben.publicKey })
  const seen = [await room.teach(), await projector(), await ada.send(), await ben.send()].map(namesIn)
  expect(seen).toEqual([['Ostrow', 'Quill'], ['Quill'], ['Quill'], []])
})

it('shows a removed student no further question', async () => {
  await room.teach({ kind: 'remove', who: ben.publicKey })
  await room.teach({ kind: 'ask', text: 'Exam?', options: ['a', 'b'] })
  const seesIt = async student => JSON.stringify(await student.send()).includes('Exam?')
  expect([await seesIt(ada), await seesIt(ben)]).toEqual([true, false])
})

it('keeps none after “Rename” and “Erase”', async () => {
  const { serial } = (await projector()).board
  expect((await room.teach({ kind: 'rename', who: ada.publicKey, name: 'Ada' })).board.serial).toBeGreaterThan(serial)
  await room.teach({ kind: 'erase', who: ben.publicKey })
  const lists = await room.call('class/apps', { kind: 'list' }, as(room.secret))
  expect([lists.hosted[0].author, namesIn([lists, await room.teach({ kind: 'results' })])]).toEqual(['Ada', []])
  await room.stop()
  expect(namesIn(textOfFolder(room.data))).toEqual([])
})
