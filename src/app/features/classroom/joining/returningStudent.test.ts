import { expect, it } from 'vitest'
import type { ClassStudent } from '#bridge/classroom/classroom'
import { claimedPlace, isUndecided } from './returningStudent'
import type { PlaceChoice } from './returningStudent'

const student = (name: string, canReturn = true) => ({ name, publicKey: `key of ${name}`, canReturn }) as ClassStudent
const STUDENTS = [
  student('Anna 2'),
  student('Anna'),
  student('Anna Lena'),
  student('Ben', false),
  student('Ben 2'),
  student('Zoë O’Dea-Li')
]

it.each<[string, PlaceChoice, string | undefined]>([
  [' anna ', null, 'Anna'],
  ['Ａｎｎａ', null, 'Anna'],
  ['Anna', 'key of Anna 2', 'Anna 2'],
  ['Anna', 'new', undefined],
  ['Anna 2', null, 'Anna 2'],
  ['Anna Lena', 'key of Anna', 'Anna Lena'],
  ['Ben', 'key of Ben', 'Ben 2'],
  ["zoe\u0308 o'dea–li", null, 'Zoë O’Dea-Li'],
  ['Zoë O´Dea-Li', null, 'Zoë O’Dea-Li'],
  ['Ann', null, undefined],
  ['', null, undefined]
])('takes %j with the choice %j for %s', (typed, choice, expected) => {
  expect(claimedPlace(typed, STUDENTS, choice)?.name).toBe(expected)
})

it.each<[string, PlaceChoice, boolean]>([
  ['Anna', null, true],
  ['Anna Lena', 'key of Anna', true],
  ['Anna', 'key of Anna 2', false],
  ['Anna', 'new', false],
  ['Cleo', null, false]
])('knows whether %j with the choice %j has yet to say who they are', (typed, choice, expected) => {
  expect(isUndecided(typed, STUDENTS, choice)).toBe(expected)
})
