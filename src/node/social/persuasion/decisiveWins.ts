/**
 * Finds out whether a block won only because of its meme or of one ally. It replays the race against
 * each rival block from the validators' opinions of both, with that one cause taken away.
 * Whatever this node does not know counts against the claim.
 */
import type { DecisiveWin } from '#shared/social/persuasion'
import type { BlockEntry } from '#core/chain/blockTree'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { evaluateBlock, NEUTRAL_FACTS, technicalScore } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import { quorumWeight } from '#core/state/worldState'
import { TX_MEME } from '#core/transactions/dispatcher'
import type { NodeCore } from '../../full/nodeCore.ts'
import { isBot, personalityOfRecord } from '../../queries/personality.ts'
import { bestMemeQuality, moodOf, relationFacts, slightAgeOf } from '../../voting/blockEvaluator.ts'
import { factsOf } from './persuasionView.ts'
import { delaySlots, gainsOf } from './stance.ts'

/** The slots at which a validator's vote is due for a block, and for a worse-ranked rival (R3). */
export interface VoteTimes {
  weight: number
  own: number
  rival: number
}

/** Whether the rival gets a quorum first. Nobody votes for it once the time has come for the better block. */
export function rivalWins(voters: readonly VoteTimes[], quorum: number): boolean {
  const weightOf = (some: readonly VoteTimes[]): number => some.reduce((sum, { weight }) => sum + weight, 0)
  return voters.some(({ rival: slot }) => {
    const forRival = voters.filter(({ own, rival }) => rival < own && rival <= slot)
    const forBlock = voters.filter(({ own }) => own <= slot)
    return weightOf(forRival) >= quorum && weightOf(forBlock) < quorum
  })
}

/**
 * Returns a validator's score for a rival block, or null if it is unknown. A validator that has voted
 * for a better block never judges the rival. A bot's score then follows from its declared personality,
 * with the least favourable value for what only the bot knows, the transactions that were left out.
 */
function scoreOf({ tree, opinions }: NodeCore, rival: BlockEntry, judge: Uint8Array): number | null {
  const { height, header, transactions } = rival
  const signed = opinions.find(height, rival.hash, cachedHex(judge))
  if (signed) return decodeOpinion(signed).score
  const before = tree.get(rival.parent)?.state
  const after = tree.stateOf(rival)
  if (!before || !after || !transactions) return null
  const record = before.agent(judge)
  if (!record || !isBot(record)) return null
  const facts = {
    ...NEUTRAL_FACTS,
    ...relationFacts(before, judge, header.proposer),
    own: equalBytes(judge, header.proposer),
    technical: technicalScore(0, 1),
    fees: transactions.reduce((sum, { fee }) => sum + fee, 0n),
    meme: bestMemeQuality(after, transactions, header.proposer),
    mood: moodOf(before, judge),
    slightAge: slightAgeOf(tree, opinions, height, judge, header.proposer)
  }
  return evaluateBlock(personalityOfRecord(record), facts, { judge, block: rival.hashBytes }).score
}

/**
 * Returns one entry for each cause without which a rival would have won. `ally` is null if the cause is the meme.
 * @param entry a final block
 */
export function decisiveWins(core: NodeCore, entry: BlockEntry): DecisiveWin[] {
  const { tree, rounds, opinions } = core
  const { height, header } = entry
  const parent = tree.get(entry.parent)
  const set = rounds.setAt(height)
  if (parent?.state == null || set === null) return []
  // Delays fade when two rounds in a row end without finality (R8).
  const isCertified = (block: BlockEntry | undefined): boolean =>
    block !== undefined && rounds.weights(block).finalised >= quorumWeight(rounds.weights(block).total)
  if (!isCertified(parent) && !isCertified(tree.get(parent.parent))) return []

  const { tasteSlots } = core.rules.familyOf(parent.state)
  const judges = opinions.forBlock(height, entry.hash).flatMap(signed => {
    const opinion = decodeOpinion(signed)
    const facts = factsOf(core, entry, signed.agent)
    if (facts === null || equalBytes(signed.agent, header.proposer)) return []
    const { agent } = signed
    return { agent, key: cachedHex(agent), opinion, isAlly: facts.allianceTrust > 0, gains: gainsOf(opinion, facts) }
  })

  const { weights, total } = set
  /** How much of a judge's score for the block is due to the cause that is taken away. */
  type Loss = (judge: (typeof judges)[number]) => number
  /** A validator whose opinion is unknown votes for the block at once, and never for the rival. */
  function losesTo(rival: BlockEntry, loss: Loss): boolean {
    const voters = [...weights].map(([key, weight]): VoteTimes => {
      const judge = judges.find(each => each.key === key)
      const ofRival = judge ? scoreOf(core, rival, judge.agent) : null
      return {
        weight,
        own: header.rank + (judge ? delaySlots(judge.opinion.score - loss(judge), tasteSlots) : 0),
        rival: ofRival === null ? Infinity : rival.header.rank + delaySlots(ofRival, tasteSlots)
      }
    })
    return rivalWins(voters, quorumWeight(total))
  }

  const causes: { ally: string | null; loss: Loss }[] = judges
    .filter(({ isAlly }) => isAlly)
    .map(ally => ({ ally: ally.key, loss: judge => (judge === ally ? ally.gains.ties : 0) }))
  // Without the proposer's meme, the block would be judged by any other meme in it.
  const memes = (entry.transactions ?? []).filter(({ kind }) => kind === TX_MEME)
  const hasOnlyOwnMemes = memes.length > 0 && memes.every(({ sender }) => equalBytes(sender, header.proposer))
  if (hasOnlyOwnMemes) causes.push({ ally: null, loss: ({ gains }) => gains.meme })

  // If a rival should have won even so, the block won by luck.
  const rivals = tree.at(height).filter(each => each.parent === entry.parent && each.header.rank > header.rank)
  if (rivals.some(rival => losesTo(rival, () => 0))) return []
  return causes.flatMap(({ ally, loss }) => {
    const rival = rivals.find(each => losesTo(each, loss))
    return rival === undefined ? [] : { height, ally, rival: cachedHex(rival.header.proposer) }
  })
}
