import { describe, expect, it } from 'vitest'
import type { CertificateCheck, ValidatorVotes } from '#shared/chain/blockVotes'
import { certificateFindings, findingsHeading } from './certificateFindings.ts'
import { voteSummary, votersOf, type VotedBlock } from './voteSummary.ts'

const NAMES = ['Moth', 'Fern', 'Wren', 'Lark']

function block(votes: ValidatorVotes['vote'][], changes: Partial<VotedBlock> = {}): VotedBlock {
  const validators = votes.map((vote, i) => ({ publicKey: `0${i}`, name: NAMES[i]!, weight: 1, vote }))
  return {
    height: 5,
    status: 'final',
    notarisedWeight: 3,
    notarisation: null,
    finalisation: null,
    validators,
    ...changes
  }
}

describe('the summary of a block’s votes', () => {
  it('counts a validator whose commit vote came too late for the certificate', () => {
    expect(voteSummary(block(['commit', 'commit', 'commit', 'notarise']))).toBe('All 4 validators voted for it.')
  })

  it('names the validator whose vote is missing', () => {
    expect(voteSummary(block(['commit', 'commit', 'commit', 'none']))).toMatch(/3 of 4 validators.*none from .?Lark/)
  })

  it('names no validator as missing if the node has only the certificate', () => {
    const summary = voteSummary(block(['commit', 'commit', 'commit', 'none'], { notarisedWeight: 0 }))
    expect(summary).toContain('Others may have voted too')
    expect(summary).not.toContain('Lark')
  })

  it('does not present the signers of an old block as the whole validator set', () => {
    const signatures = [{ voter: '00', name: 'Moth', signature: '', heardAt: null }]
    const old = block([], { finalisation: { signatures, weight: 1, totalWeight: 1, height: 5, hash: '' } })
    expect(voteSummary(old)).toContain('no longer has the full list of validators')
    expect(votersOf(old)).toMatchObject([{ name: 'Moth', vote: 'commit' }])
    expect(votersOf({ ...old, height: 4 })).toEqual([])
  })

  it('does not report zero votes for a block that the node received already final', () => {
    expect(voteSummary(block(['none', 'none', 'none', 'none']))).toContain('no record')
  })
})

describe('the findings of a certificate check', () => {
  const sound: CertificateCheck = {
    certifiedHeight: 5,
    signatures: 3,
    validSigners: 3,
    weight: { signed: 3, total: 4, needed: 3 },
    coversBlock: true
  }

  it.each<[Partial<CertificateCheck>, string]>([
    [{}, 'Your tab checked it.'],
    [{ validSigners: 2 }, 'The check failed.'],
    [{ weight: { signed: 2, total: 4, needed: 3 } }, 'The check failed.'],
    [{ coversBlock: false }, 'The check failed.'],
    [{ weight: null }, 'Your tab checked part of it.']
  ])('for %j have the heading “%s”', (changes, heading) => {
    expect(findingsHeading(certificateFindings({ ...sound, ...changes }, 5))).toBe(heading)
  })
})
