/**
 * Builds the view of a node that a script receives, for the current or a past height. The view is
 * plain data and is rebuilt for every call.
 */
import { VIEW_AGENTS, VIEW_MEMES, VIEW_OPINIONS, VIEW_SOCIAL_AGENTS, VIEW_TRANSACTIONS } from '#agent/script/view'
import type {
  ScriptAgent,
  ScriptOpinion,
  ScriptSocial,
  ScriptTransaction,
  ScriptVerdict,
  ScriptView
} from '#agent/script/view'
import { ownOpinionOn } from '#agent/social/conflictOpinion'
import type { SocialMoment } from '#agent/social/view'
import { equalBytes, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { nameFromBytes } from '#core/names'
import { AGENT_ACTIVE, Transaction } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import type { WorldState } from '#core/state/worldState'
import { reasonName } from '#core/social/blockEvaluation'
import { decodeOpinion } from '#core/social/opinion'
import type { NodeCore } from '../full/nodeCore'
import { socialMomentOf } from '../social/socialAgent'
import { modeName } from './nodeViews'
import { scriptBacking } from './scriptBacking'

/** The state of a node at one point in time, from which a view is built. */
export interface ScriptViewInput {
  /** The block to build on. Its state must be in memory. */
  readonly parent: BlockEntry
  readonly state: WorldState
  /** The node's position in the proposer ranking, or null if it has no turn. */
  readonly rank: number | null
  /** The pending transactions, highest fee first. */
  readonly waiting: readonly Transaction[]
  readonly now: number
  readonly finalHeight: number
  readonly peers: number
  readonly limits: ScriptView['limits']
  readonly memory: unknown
}

/** Scripts use numbers rather than bigints, so an amount is clamped to the largest safe integer. */
function toSafeNumber(amount: bigint): number {
  return amount > BigInt(Number.MAX_SAFE_INTEGER) ? Number.MAX_SAFE_INTEGER : Number(amount)
}

export function scriptView(
  core: NodeCore,
  { parent, state, rank, waiting, now, finalHeight, peers, limits, memory }: ScriptViewInput
): ScriptView {
  const { blockIntervalMs, slotMs } = state.config
  const own = state.agent(core.publicKey)
  const others = state.agentsFrom(0, VIEW_AGENTS).filter(({ publicKey }) => !equalBytes(publicKey, core.publicKey))
  const proposer = toHex(parent.header.proposer)
  const moment = own?.status === AGENT_ACTIVE ? socialMomentOf(core, parent, state, own) : null
  return {
    height: parent.height + 1,
    now,
    head: { height: parent.height, hash: parent.hash, finalHeight, proposer, maker: proposer },
    rules: { family: core.rules.familyOf(state).name, mode: modeName(state.config), blockIntervalMs, slotMs },
    turn: rank === null ? null : { rank },
    mempool: {
      count: waiting.length,
      bytes: waiting.reduce((sum, transaction) => sum + Transaction.value_serializedSize(transaction), 0),
      fees: toSafeNumber(waiting.reduce((sum, { fee }) => sum + fee, 0n)),
      best: waiting.slice(0, VIEW_TRANSACTIONS).map(transaction => scriptTransactionOf(core, transaction))
    },
    me: own === null ? unregisteredAgent(core) : agentOf(own),
    agents: [...(own === null ? [] : [own]), ...others].slice(0, VIEW_AGENTS).map(agentOf),
    peers,
    opinions: opinionsOnBranch(core, parent),
    social: moment && socialOf(core, parent, moment),
    backing: scriptBacking(core, parent, state, moment),
    limits,
    memory
  }
}

function socialOf(core: NodeCore, parent: BlockEntry, moment: SocialMoment): ScriptSocial {
  const { influence, agents: otherAgents, memes, alliances, conflicts } = moment
  const verdicts = verdictsOnOwnBlocks(core, parent.height)
  return {
    influence,
    people: otherAgents
      .slice(0, VIEW_SOCIAL_AGENTS)
      .map(({ publicKey, name, personality, influence: theirInfluence, trustsMe, trusted, online, validator }) => ({
        key: publicKey,
        name,
        personality: personality.type,
        influence: theirInfluence,
        trustsMe,
        trusted,
        online,
        validator,
        opinion: verdicts.get(publicKey) ?? null
      })),
    memes: memes
      .slice(0, VIEW_MEMES)
      .map(({ id, creator, mine, height, quality, tags, reactions: { love, like, dislike }, answered }) => ({
        id,
        by: creator,
        mine,
        height,
        quality,
        tags,
        love,
        like,
        dislike,
        answered
      })),
    alliances: alliances.map(({ id, others, state: standing }) => ({ id, with: others, state: standing })),
    conflicts: conflicts.map(conflict => ({ ...conflict, suggested: ownOpinionOn(moment, conflict) }))
  }
}

/** Returns each validator's newest opinion of a block that this node proposed up to a height. */
function verdictsOnOwnBlocks(core: NodeCore, upTo: number): Map<string, ScriptVerdict> {
  const verdicts = new Map<string, ScriptVerdict>()
  for (const { height, hash } of core.production.attempts()) {
    if (hash === null || height > upTo) continue
    for (const opinion of core.opinions.forBlock(height, hash)) {
      const judge = toHex(opinion.agent)
      if (verdicts.has(judge)) continue
      const { verdict, score, reasons } = decodeOpinion(opinion)
      verdicts.set(judge, {
        height,
        approves: verdict === 'approve',
        score,
        reasons: reasons.map(({ code, points }) => ({ name: reasonName(code) ?? 'unknown', points }))
      })
    }
  }
  return verdicts
}

function scriptTransactionOf(core: NodeCore, transaction: Transaction): ScriptTransaction {
  return {
    id: toHex(transactionId(transaction)),
    from: toHex(transaction.sender),
    fee: toSafeNumber(transaction.fee),
    bytes: Transaction.value_serializedSize(transaction),
    own: equalBytes(transaction.sender, core.publicKey)
  }
}

function agentOf({ publicKey, name, balance, status, blocksMade, missed }: AgentRecord): ScriptAgent {
  return {
    key: toHex(publicKey),
    name: nameFromBytes(name) ?? '',
    balance: toSafeNumber(balance),
    active: status === AGENT_ACTIVE,
    blocksMade,
    missed
  }
}

function unregisteredAgent(core: NodeCore): ScriptAgent {
  return { key: toHex(core.publicKey), name: '', balance: 0, active: false, blocksMade: 0, missed: 0 }
}

/**
 * Returns the validators' verdicts (opinions) on the blocks of this branch, highest block first.
 */
function opinionsOnBranch(core: NodeCore, parent: BlockEntry): ScriptOpinion[] {
  const found: ScriptOpinion[] = []
  for (
    let entry: BlockEntry | undefined = parent;
    entry !== undefined && found.length < VIEW_OPINIONS;
    entry = core.tree.get(entry.parent)
  ) {
    const proposer = toHex(entry.header.proposer)
    for (const opinion of core.opinions.forBlock(entry.height, entry.hash)) {
      const { verdict, score } = decodeOpinion(opinion)
      found.push({
        height: entry.height,
        proposer,
        maker: proposer,
        judge: toHex(opinion.agent),
        approves: verdict === 'approve',
        score
      })
    }
  }
  return found.slice(0, VIEW_OPINIONS)
}
