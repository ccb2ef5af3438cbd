/** Condenses the many steps of a proof into a few stages, each described in plain words. */
import type { ProofReport, ProofStep } from '#core/proofs/checkProofFile'
import { outlineText as text } from '../../i18n/chain/proofOutline.ts'
import { shortHash } from '../../i18n/format.ts'

export type StageKind = keyof typeof text.titles

export interface ProofStage {
  kind: StageKind
  ok: boolean
  /** What the stage shows or, if it fails, the first reason. */
  text: string
}

/** @param signedSection the section of the newest signed block, whose state holds the value */
function stageOf({ section, kind }: ProofStep, signedSection: string | undefined): StageKind {
  if (section === 'sender' || section === 'trust') return section
  if (section === 'block') return 'transaction'
  if (section.startsWith('agents/')) return 'names'
  if (section === 'claim' || section === 'era') return 'state'
  if (section !== signedSection || kind === 'link' || kind === 'anchor') return 'validators'
  return kind === 'block' || kind === 'descendant' ? 'header' : 'votes'
}

function describe(stage: StageKind, steps: readonly ProofStep[], report: ProofReport): string {
  const ofKind = (wanted: ProofStep['kind']) => steps.filter(({ kind }) => kind === wanted)
  const root = shortHash(ofKind('root').at(-1)?.output ?? '')
  switch (stage) {
    case 'sender':
      return text.sender
    case 'transaction':
      return text.transaction(ofKind('pair').length, root, ofKind('block')[0]?.detail ?? '')
    case 'state':
      return text.state(report.proved?.kind === 'transaction', ofKind('pair').length, root)
    case 'names':
      return text.names(ofKind('root').length)
    case 'header':
      return text.header(report.height ?? 0, shortHash(report.hash), ofKind('descendant').at(-1)?.detail ?? null)
    case 'votes':
      return text.votes(ofKind('signature').length, ofKind('quorum')[0]?.detail ?? '')
    case 'validators': {
      // A checkpoint is itself one of the proof's blocks.
      const between = ofKind('block').length - (report.checkpoint === null ? 0 : 1)
      // Without a link step, the stage consists of the authority's appointment.
      const link = ofKind('link')[0]?.detail.split(' ')[0] ?? 'anchor'
      return between > 0 ? text.validators(between) : text.directLinks[link]!
    }
    case 'trust':
      return report.checkpoint === null
        ? text.genesis(shortHash(report.network))
        : text.checkpoint(report.checkpoint.height, shortHash(report.checkpoint.hash))
  }
}

/** @returns the stages in the order in which they are checked */
export function proofStages(report: ProofReport): ProofStage[] {
  const signedSection = report.steps.find(({ section }) => section.startsWith('chain/'))?.section
  const kinds = report.steps.map(step => stageOf(step, signedSection))
  return [...new Set(kinds)].map(kind => {
    const steps = report.steps.filter((_, i) => kinds[i] === kind)
    const failed = steps.find(({ ok }) => !ok)
    return failed === undefined
      ? { kind, ok: true, text: describe(kind, steps, report) }
      : { kind, ok: false, text: text.failed(report.steps.indexOf(failed) + 1, failed.detail) }
  })
}
