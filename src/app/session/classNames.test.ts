import { expect, it } from 'vitest'
import { withClassNames } from './classNames.ts'

const agents = ['old', 'new', 'other', 'server'].map(publicKey => ({ publicKey, name: 'Tom' }))

it('uses the names of the class, and lists a student with two keys once', () => {
  const pupils = [
    { publicKey: 'new', name: 'Tom', otherKeys: ['old'] },
    { publicKey: 'other', name: 'Tom 2' }
  ]
  expect(withClassNames(agents, { pupils })).toEqual([
    { publicKey: 'new', name: 'Tom' },
    { publicKey: 'other', name: 'Tom 2' },
    { publicKey: 'server', name: 'Tom' }
  ])
})

it('changes nothing outside a class', () => {
  expect(withClassNames(agents, null)).toEqual(agents)
})
