import { expect, it } from 'vitest'
import { everyoneIn, pastGroupsOf } from './pastGroups.ts'

it('groups the lessons by room, with the present room first although another has met since', () => {
  const lessons = ['bbbbbbbb-4', 'aaaaaaaa-3', 'cccccccc-2', 'aaaaaaaa-1'].map(id => ({ id }))
  expect(pastGroupsOf(lessons, 'a'.repeat(64))).toEqual([
    { room: 'aaaaaaaa', isPresent: true, lessons: [lessons[1], lessons[3]] },
    { room: 'bbbbbbbb', isPresent: false, lessons: [lessons[0]] },
    { room: 'cccccccc', isPresent: false, lessons: [lessons[2]] }
  ])
})

it('finds every student of a term once, also one who was removed', () => {
  const [zoe, ada] = ['Zoe', 'Ada'].map(name => ({ name, publicKey: name }))
  const lessons = [{ students: [zoe] }, { students: [zoe, { ...ada, isRemoved: true }] }]
  expect(everyoneIn({ students: [zoe], lessons })).toEqual([ada, zoe])
})
