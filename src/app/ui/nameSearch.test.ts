import { expect, it } from 'vitest'
import { searchByName } from './nameSearch.ts'

const NAMES = [
  'Hannah',
  'Annabel',
  'Anna 2',
  'Zoë Müller',
  'Łukasz Żak',
  'İpek Yıldız',
  'Søren Weiß',
  'Nguyễn Đức',
  'Seán O’Brien',
  'Jean-Luc',
  'Νίκος',
  'Алёна',
  'مُحَمَّد علي',
  '王小明',
  'サクラ',
  '김민준',
  'कमला',
  'कमल',
  '🦊',
  '...'
]

it.each([
  ['ANNA', ['Anna 2', 'Annabel', 'Hannah']],
  ['  anna 2 ', ['Anna 2']],
  ['muller zoe', ['Zoë Müller']],
  ['Mueller', ['Zoë Müller']],
  ['zoe\u0308', ['Zoë Müller']],
  ['lukasz z', ['Łukasz Żak']],
  ['ipek YILDIZ', ['İpek Yıldız']],
  ['soren weiss', ['Søren Weiß']],
  ['nguyen duc', ['Nguyễn Đức']],
  ["o'brien", ['Seán O’Brien']],
  ['jeanluc', ['Jean-Luc']],
  ['ｊｅａｎ luc', ['Jean-Luc']],
  ['ΝΙΚΟΣ', ['Νίκος']],
  ['алена', ['Алёна']],
  ['محمد علی', ['مُحَمَّد علي']],
  ['小明', ['王小明']],
  ['さく', ['サクラ']],
  ['김미', ['김민준']],
  ['कमला', ['कमला']],
  ['🦊', ['🦊']],
  ['..', ['...']],
  ['anna (', []]
])('finds %j', (typed, expected) => {
  const found = searchByName(
    typed,
    NAMES.map(name => ({ name }))
  )
  expect(found.map(({ name }) => name)).toEqual(expected)
})
