/** Turns the result of a certificate check into sentences, each with its own verdict. */
import type { CertificateCheck } from '#shared/chain/blockVotes'
import { certificateText as text } from '../../i18n/chain/blockVotes.ts'

export interface Finding {
  verdict: 'passed' | 'failed' | 'skipped'
  sentence: string
}

/** @param height the height of the block that was checked */
export function certificateFindings(check: CertificateCheck, height: number): Finding[] {
  const { certifiedHeight, signatures, validSigners, weight, hasAnchorVote, coversBlock } = check
  const anchorFindings: Finding[] =
    hasAnchorVote === undefined
      ? []
      : [{ verdict: hasAnchorVote ? 'passed' : 'failed', sentence: text.anchorVote(hasAnchorVote) }]
  return [
    validSigners === signatures
      ? { verdict: 'passed', sentence: text.signatures(signatures) }
      : { verdict: 'failed', sentence: text.badSignatures(validSigners, signatures) },
    weight === null
      ? { verdict: 'skipped', sentence: text.noSet }
      : {
          verdict: weight.signed >= weight.needed ? 'passed' : 'failed',
          sentence: text.weight(weight.signed, weight.total, weight.needed)
        },
    ...anchorFindings,
    coversBlock
      ? { verdict: 'passed', sentence: certifiedHeight === height ? text.covers : text.coversAncestor(certifiedHeight) }
      : { verdict: 'failed', sentence: text.otherBlock }
  ]
}

export function findingsHeading(findings: readonly Finding[]): string {
  if (findings.some(({ verdict }) => verdict === 'failed')) return text.failed
  return findings.some(({ verdict }) => verdict === 'skipped') ? text.incomplete : text.passed
}
