import { expect, it } from 'vitest'
import { transactionLine } from './transactionLine.ts'

const members = ['Ada', 'Bob'].map(name => ({ publicKey: name, name }))
const answer = (kind: string) =>
  ({ kind, fields: { alliance: 'id' }, sender: 'Ada', senderName: 'Ada', text: 'general' }) as never

it.each([
  ['break-alliance', 'Ada', 5, 'Ada breaks the alliance with Bob'],
  ['break-alliance', 'Ada', 0, 'Ada withdraws the offer to Bob'],
  ['break-alliance', 'Bob', 0, 'Ada declines an alliance with Bob'],
  ['accept-alliance', 'Bob', 5, 'Ada accepts an alliance with Bob']
])('describes %s for an offer by %s, formed at %s', (kind, proposer, formedAt, line) => {
  expect(transactionLine(answer(kind), [{ id: 'id', members, proposer, formedAt }] as never)).toBe(line)
})

it('keeps the general sentence for an alliance that the node does not know', () => {
  expect(transactionLine(answer('break-alliance'), [])).toBe('general')
})

it('leaves a message out of its line, because it is shown in full below', () => {
  const post = { kind: 'post', fields: { channel: 'wall', text: 'Hello' }, senderName: 'Ada', text: 'general' }
  expect(transactionLine(post as never)).toBe('Ada posts to wall')
})
