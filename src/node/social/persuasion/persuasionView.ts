/** Derives how the validators took the newest block, and this node's own latest one. */
import type { JudgedBlockView, PersuasionView, StanceView } from '#shared/social/persuasion'
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { RETAINED_FINAL_BLOCKS } from '#core/limits'
import type { Opinion } from '#core/schema'
import { NEUTRAL_FACTS } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import { activeAlliances, decayedTrust, TRUST_DELTA, trustIn } from '#core/state/trust'
import { bestMemeQuality } from '../../voting/blockEvaluator.ts'
import type { NodeCore } from '../../full/nodeCore.ts'
import { personalityOfRecord } from '../../queries/personality.ts'
import { finalChain } from '../../queries/findBlock.ts'
import { holdoutsOf } from '../../queries/setbacks.ts'
import { delaySlots, objectionOf, swayOf } from './stance.ts'
import type { StanceFacts } from './stance.ts'

/** The number of heights below the head at which a block's opinions still count as current. */
const CURRENT_HEIGHTS = 2

/** A stance never changes, and the states that it was derived from leave memory before it does. */
const stances = new WeakMap<Opinion, StanceView>()

export function factsOf(core: NodeCore, entry: BlockEntry, judge: Uint8Array): StanceFacts | null {
  const { state, transactions, header } = entry
  const before = core.tree.get(entry.parent)?.state ?? null
  if (before === null || state === null || transactions === null) return null
  const from = before.positionOf(judge)
  const to = before.positionOf(header.proposer)
  if (from === null || to === null) return null
  const record = before.agentAt(from)
  const alliance = activeAlliances(before, record).find(({ offer }) =>
    offer.members.some(member => equalBytes(member, header.proposer))
  )
  return {
    personality: personalityOfRecord(record),
    meme: bestMemeQuality(state, transactions, header.proposer),
    withoutMeme: before.view.memes.count === 0 ? NEUTRAL_FACTS.meme : null,
    trust: trustIn(before, from, to, before.height),
    allianceTrust:
      alliance === undefined ? 0 : decayedTrust(TRUST_DELTA.allianceFormed, alliance.formedAt, before.height)
  }
}

function stanceOf(core: NodeCore, entry: BlockEntry, signed: Opinion): StanceView {
  const known = stances.get(signed)
  if (known !== undefined) return known
  const opinion = decodeOpinion(signed)
  const facts = factsOf(core, entry, signed.agent)
  const { tasteSlots, config } = core.rules.familyOf(core.tree.get(entry.parent)?.state ?? core.tree.final.state!)
  const stance = {
    judge: cachedHex(signed.agent),
    objection: objectionOf(opinion, facts),
    delayMs: delaySlots(opinion.score, tasteSlots) * config.slotMs,
    swayedBy: facts === null ? [] : swayOf(opinion, facts, tasteSlots)
  }
  if (facts !== null) stances.set(signed, stance)
  return stance
}

const judgementsOf = (core: NodeCore, { height, hash, header }: BlockEntry): Opinion[] =>
  core.opinions.forBlock(height, hash).filter(({ agent }) => !equalBytes(agent, header.proposer))

/** Returns the stances on a block, longest delay first. Its proposer always approves, and is left out. */
export function stancesOn(core: NodeCore, entry: BlockEntry): StanceView[] {
  return judgementsOf(core, entry)
    .map(opinion => stanceOf(core, entry, opinion))
    .sort((a, b) => b.delayMs - a.delayMs || (a.judge < b.judge ? -1 : 1))
}

/** Returns null in a family whose validators publish no opinions. */
export function persuasionView(core: NodeCore): PersuasionView | null {
  const { tree, rounds } = core
  if (rounds.family.tasteSlots === 0) return null
  const finals = finalChain(core)
  const winnerAt = (height: number): BlockEntry | undefined =>
    height <= tree.final.height ? tree.at(height).find(({ hash }) => finals.has(hash)) : rounds.notarisedAt(height)[0]

  function newest(from: number, heights: number, matches: (entry: BlockEntry) => boolean): JudgedBlockView | null {
    for (let height = from; height > Math.max(0, from - heights); height--) {
      const [entry] = tree
        .at(height)
        .filter(each => matches(each) && judgementsOf(core, each).length > 0)
        .sort((a, b) => a.header.rank - b.header.rank)
      if (entry !== undefined) return judgedBlock(core, entry, winnerAt(height))
    }
    return null
  }
  const isOwnTurn = ({ header, height }: BlockEntry): boolean =>
    equalBytes(header.proposer, core.publicKey) && !isOutranked(header, winnerAt(height))
  return {
    current: newest(rounds.round, CURRENT_HEIGHTS + 1, () => true),
    own: newest(rounds.round - 1, RETAINED_FINAL_BLOCKS, isOwnTurn)
  }
}

/** Whether a block was only a backup for the one that won. */
const isOutranked = ({ rank }: BlockEntry['header'], winner: BlockEntry | undefined): boolean =>
  winner !== undefined && winner.header.rank < rank

function judgedBlock(core: NodeCore, entry: BlockEntry, winner: BlockEntry | undefined): JudgedBlockView {
  const decided = winner === entry ? 'won' : holdoutsOf(core, entry).length > 0 ? 'heldBack' : 'lost'
  return {
    height: entry.height,
    hash: entry.hash,
    proposer: cachedHex(entry.header.proposer),
    outcome: winner === undefined ? 'open' : decided,
    winner: winner === undefined ? null : cachedHex(winner.header.proposer),
    stances: stancesOn(core, entry)
  }
}
