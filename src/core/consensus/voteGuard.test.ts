import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { encodeAbstention } from './abstentionRow.ts'
import { admitVote } from './voteGuard.ts'
import type { VoteRow } from './voteGuard.ts'

const row = (kind: VoteRow['kind'], hash: string, height = 5, parent = 'P'): VoteRow => ({ kind, height, hash, parent })
const codeOf = (rows: VoteRow[], next: VoteRow, watermark = 0) => {
  const outcome = admitVote(rows, watermark, next)
  return outcome.ok ? 'ok' : outcome.code
}

describe('admitVote (R5, R6)', () => {
  it.each<[string, VoteRow[], VoteRow, string]>([
    ['admits a first notarisation', [], row('notarise', 'A'), 'ok'],
    ['admits a notarisation of a second block (R3)', [row('notarise', 'A')], row('notarise', 'B'), 'ok'],
    ['admits a repeated notarisation', [row('notarise', 'A')], row('notarise', 'A'), 'ok'],
    ['admits a finalisation of the only notarised block', [row('notarise', 'A')], row('finalise', 'A'), 'ok'],
    ['admits a finalisation without any notarisation', [], row('finalise', 'A'), 'ok'],
    [
      'rejects a finalisation when a second block was notarised',
      [row('notarise', 'A'), row('notarise', 'B')],
      row('finalise', 'A'),
      'notarised-another'
    ],
    [
      'rejects a finalisation of a block other than the notarised one',
      [row('notarise', 'A')],
      row('finalise', 'B'),
      'notarised-another'
    ],
    ['admits a repeated finalisation', [row('notarise', 'A'), row('finalise', 'A')], row('finalise', 'A'), 'ok'],
    ['rejects a finalisation of a second block', [row('finalise', 'A')], row('finalise', 'B'), 'already-finalised'],
    [
      'rejects a notarisation of another block after a finalisation',
      [row('finalise', 'A')],
      row('notarise', 'B'),
      'already-finalised'
    ],
    [
      'rejects a first notarisation of a block after its finalisation',
      [row('finalise', 'A')],
      row('notarise', 'A'),
      'already-finalised'
    ],
    [
      'admits a repeated notarisation after a finalisation',
      [row('notarise', 'A'), row('finalise', 'A')],
      row('notarise', 'A'),
      'ok'
    ],
    ['admits a first proposal', [], row('propose', 'A'), 'ok'],
    ['admits a repeated proposal', [row('propose', 'A')], row('propose', 'A'), 'ok'],
    ['rejects a second proposal on the same parent', [row('propose', 'A')], row('propose', 'B'), 'proposed-another'],
    ['admits a second proposal on another parent', [row('propose', 'A')], row('propose', 'B', 5, 'Q'), 'ok'],
    ['admits a proposal after a finalisation of another block', [row('finalise', 'A')], row('propose', 'B'), 'ok'],
    ['admits a finalisation of a block other than its own proposal', [row('propose', 'A')], row('finalise', 'B'), 'ok']
  ])('%s', (_, rows, next, expected) => {
    expect(codeOf(rows, next)).toBe(expected)
    expect(codeOf([...rows].reverse(), next), 'with the rows in reverse order').toBe(expected)
  })

  it('rejects a commitment to stop voting that starts at a height closed to signing, unless it extends a commitment still in force (R13)', () => {
    const abstention = (from: number, until: number, serial: number): VoteRow =>
      row('rest', encodeAbstention({ from, until }, serial), 9)
    const [original, longer, ended] = [abstention(5, 5, 1), abstention(5, 7, 2), abstention(5, 0, 2)]
    expect(codeOf([], original, 4)).toBe('ok')
    expect(codeOf([], original, 5)).toBe('below-watermark')
    expect(codeOf([original], longer, 6)).toBe('ok')
    expect(codeOf([original, ended], abstention(5, 7, 3), 6)).toBe('below-watermark')
    expect(codeOf([original], abstention(6, 7, 2), 6)).toBe('below-watermark')
    expect(codeOf([original], ended, 8)).toBe('ok')
  })

  it('returns the conflicting vote record when it rejects a vote', () => {
    expect(admitVote([row('notarise', 'A'), row('notarise', 'B')], 0, row('finalise', 'A'))).toEqual({
      ok: false,
      code: 'notarised-another',
      existing: row('notarise', 'B')
    })
  })

  it('rejects proposals and votes at or below the watermark, the highest height at which the validator may no longer sign', () => {
    for (const kind of ['propose', 'notarise', 'finalise'] as const) {
      expect(codeOf([], row(kind, 'A'), 5)).toBe('below-watermark')
      expect(codeOf([row(kind, 'A')], row(kind, 'A'), 6)).toBe('below-watermark')
      expect(codeOf([], row(kind, 'A'), 4)).toBe('ok')
    }
  })
})

describe('admitVote over arbitrary sequences of vote records (S5)', () => {
  const rows = fc.record({
    kind: fc.constantFrom<VoteRow['kind']>('propose', 'notarise', 'finalise'),
    height: fc.integer({ min: 1, max: 2 }),
    hash: fc.constantFrom('A', 'B', 'C'),
    parent: fc.constantFrom('P', 'Q')
  })

  it('never admits two conflicting votes at one height, or two proposals on one parent', async () => {
    await fc.assert(
      fc.property(fc.array(rows, { maxLength: 40 }), asked => {
        const stored: VoteRow[] = []
        for (const next of asked) {
          const atHeight = stored.filter(old => old.height === next.height)
          if (admitVote(atHeight, 0, next).ok) stored.push(next)
        }
        for (const a of stored) {
          for (const b of stored) {
            if (a.height !== b.height || a.hash === b.hash) continue
            expect(a.kind === 'finalise' && b.kind === 'notarise').toBe(false)
            expect(a.kind === 'finalise' && b.kind === 'finalise').toBe(false)
            expect(a.kind === 'propose' && b.kind === 'propose' && a.parent === b.parent).toBe(false)
          }
        }
      }),
      { numRuns: 3000 }
    )
  })
})
