/** Builds `view.backing`, the part of a script's view that describes the tickets. */
import { VIEW_AGENTS, VIEW_DRAWS } from '#agent/script/view'
import type { ScriptBacking } from '#agent/script/view'
import { chanceOf } from '#agent/script/backing'
import type { SeenLender } from '#agent/script/backing'
import { chooseFavour } from '#agent/social/favours'
import type { SocialMoment } from '#agent/social/view'
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex } from '#core/encoding/bytes'
import { isBacked, lenderOf } from '#core/families/midnight/rules'
import type { WorldState } from '#core/state/worldState'
import type { NodeCore } from '../full/nodeCore'
import { seenBacking } from '../social/seenBacking'

/** @param moment null while the agent is not active on the chain */
export function scriptBacking(
  core: NodeCore,
  parent: BlockEntry,
  state: WorldState,
  moment: SocialMoment | null
): ScriptBacking | null {
  const backing = moment?.backing ?? seenBacking(core, state)
  if (backing === null) return null
  const self = cachedHex(core.publicKey)
  const isOwn = ({ key }: { key: string }): boolean => key === self
  const relevanceOf = (lender: SeenLender): number => (isOwn(lender) ? 2 : Number(lender.backs.some(isOwn)))
  const favour = moment && chooseFavour(moment, backing)
  return {
    tickets: backing.tickets,
    chance: chanceOf(backing, self) ?? 0,
    proposers: backing.proposers.toSorted((a, b) => b.chance - a.chance).slice(0, VIEW_AGENTS),
    lenders: backing.lenders.toSorted((a, b) => relevanceOf(b) - relevanceOf(a)).slice(0, VIEW_AGENTS),
    endorsed: backing.endorsed,
    wins: winsUpTo(core, parent, state),
    suggested: favour === null ? [] : [favour]
  }
}

/** Stops at a block from before the room had backing, whose claim means something else. */
function winsUpTo({ tree }: NodeCore, parent: BlockEntry, state: WorldState): ScriptBacking['wins'] {
  const wins: ScriptBacking['wins'][number][] = []
  for (let entry = parent; entry.height > 0 && wins.length < VIEW_DRAWS;) {
    const before = tree.get(entry.parent)
    const config = before?.state?.config ?? state.config
    if (before === undefined || !isBacked(config)) break
    const lender = lenderOf(config, entry.header)
    wins.push({ height: entry.height, proposer: cachedHex(entry.header.proposer), lender: lender && cachedHex(lender) })
    entry = before
  }
  return wins
}
