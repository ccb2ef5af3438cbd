import { expect, it } from 'vitest'
import { opinionText } from './opinionText.ts'

const reasons = [
  { name: 'meme', points: -40 },
  { name: 'ally', points: 150 }
]
const textOf = (judge: string, verdict: string, kind = 'meme') =>
  opinionText({ judge, verdict, reasons } as never, { proposer: 'me', transactionList: [{ kind }] } as never)

it('sets the reasons against a verdict apart from those for it', () => {
  expect(textOf('bot', 'approve')).toBe(': the proposer is an ally (outweighed: its meme is weak)')
  expect(textOf('bot', 'reject')).toBe(': its meme is weak (outweighed: the proposer is an ally)')
})

it('does not call a missing meme weak', () => expect(textOf('bot', 'reject', 'react')).toMatch(/^: it has no meme/))

it('does not call a proposer its own ally', () => expect(textOf('me', 'approve')).toBe(': it is their own block'))
