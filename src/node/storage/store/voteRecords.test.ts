import { expect, it } from 'vitest'
import { abstentionToRow } from '#core/consensus/abstention'
import { closeUpTo, castVote } from './voteRecords.ts'
import { MemoryTables } from './memoryTables.ts'
import { Transaction } from './transaction.ts'
import type { Step } from './transaction.ts'

const TERMS = { epochLength: 2, lookahead: 2 }

it("does not record the end of a validator's abstention if the key may no longer vote at those heights anyway", () => {
  const tables = new MemoryTables()
  const write = <T>(step: (tx: Transaction) => Step<T>): T => {
    const { result, changes } = tables.run(step)
    tables.apply(changes)
    return result
  }
  const votes = () => tables.answer({ range: 'votes' })
  const begun = abstentionToRow({ from: 7, until: 7 }, 1, TERMS)
  const ended = abstentionToRow({ from: 7, until: 0 }, 2, TERMS)
  expect(write(tx => castVote(tx, begun, []))).toMatchObject({ outcome: { ok: true } })
  expect(votes()).toEqual([begun])
  const closing = new Transaction()
  closeUpTo(closing, 0, begun.height)
  tables.apply(closing)
  expect(write(tx => castVote(tx, ended, []))).toMatchObject({ outcome: { ok: true } })
  expect(votes()).toEqual([])
})
