/** Collects what the other validators thought of the blocks that this node's agent proposed. */
import type { DecisiveWin, Sway } from '#shared/social/persuasion'
import { equalBytes } from '#core/encoding/bytes'
import { decodeOpinion } from '#core/opinions/opinion'
import type { DecodedOpinion } from '#core/opinions/opinion'
import type { BlockEntry } from '#core/chain/blockTree'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../../full/nodeCore.ts'
import { decisiveWins } from '../persuasion/decisiveWins.ts'
import { stancesOn } from '../persuasion/persuasionView.ts'

export interface JudgedOpinion extends DecodedOpinion {
  readonly judge: Uint8Array
  /** What the validator would not have approved without. Empty if it did not approve. */
  readonly wonBy: readonly Sway[]
}

/** One of the own agent's proposals, with the other validators' opinions of it. */
export interface JudgedProposal {
  readonly entry: BlockEntry
  readonly parent: WorldState
  readonly isFinal: boolean
  readonly opinions: readonly JudgedOpinion[]
  readonly wins: readonly DecisiveWin[]
}

/** Returns the own agent's proposals at the height of a final block, whether they won or lost. */
export function judgedProposals(core: NodeCore, final: BlockEntry): JudgedProposal[] {
  return core.tree.at(final.height).flatMap(entry => {
    const parent = core.tree.get(entry.parent)?.state ?? null
    if (parent === null || !equalBytes(entry.header.proposer, core.publicKey)) return []
    const opinions = stancesOn(core, entry).map(({ judge, objection, swayedBy }): JudgedOpinion => {
      const signed = core.opinions.find(entry.height, entry.hash, judge)!
      return { ...decodeOpinion(signed), judge: signed.agent, wonBy: objection === null ? swayedBy : [] }
    })
    if (opinions.length === 0) return []
    const isFinal = entry === final
    return [{ entry, parent, isFinal, opinions, wins: isFinal ? decisiveWins(core, entry) : [] }]
  })
}
