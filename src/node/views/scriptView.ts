/**
 * Builds the view of a node that a script receives, for the current or a past height. The view is
 * plain data and is rebuilt for every call.
 */
import { VIEW_DRAWS, VIEW_OPINIONS, VIEW_SOCIAL_AGENTS, VIEW_TRANSACTIONS } from '#agent/script/view'
import type { ScriptBacking, ScriptOpinion, ScriptTransaction, ScriptVerdict, ScriptView } from '#agent/script/view'
import { ownOpinionOn } from '#agent/social/conflictOpinion'
import { chooseFavour } from '#agent/social/favours'
import type { SocialMoment } from '#agent/social/view'
import { cachedHex, equalBytes, fromUtf8, toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { isBacked, lenderOf } from '#core/families/midnight/rules'
import { AGENT_ACTIVE, Transaction } from '#core/schema'
import type { MemeRecord } from '#core/schema'
import { transactionId } from '#core/crypto/signing'
import { memeId } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { reasonName } from '#core/opinions/blockEvaluation'
import { decodeOpinion } from '#core/opinions/opinion'
import { payloadOf } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'
import { socialMomentOf } from '../social/socialAgent.ts'
import { toSafeNumber, viewOfState } from './stateScriptView.ts'
import type { OwnInput } from './stateScriptView.ts'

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

export function scriptView(
  core: NodeCore,
  { parent, state, rank, waiting, now, finalHeight, peers, limits, memory }: ScriptViewInput
): ScriptView {
  const own = state.agent(core.publicKey)
  const proposer = toHex(parent.header.proposer)
  const moment = own?.status === AGENT_ACTIVE ? socialMomentOf(core, parent, state, own) : null
  const favour = moment?.backing ? chooseFavour(moment, moment.backing) : null
  return viewOfState(core.rules, state, core.publicKey, {
    now,
    wins: winsUpTo(core, parent, state),
    captionOf: meme => captionOf(core, parent, meme),
    head: { height: parent.height, hash: parent.hash, finalHeight, proposer, maker: proposer },
    turn: rank === null ? null : { rank },
    mempool: {
      count: waiting.length,
      bytes: waiting.reduce((sum, transaction) => sum + Transaction.value_serializedSize(transaction), 0),
      fees: toSafeNumber(waiting.reduce((sum, { fee }) => sum + fee, 0n)),
      best: waiting.slice(0, VIEW_TRANSACTIONS).map(transaction => scriptTransactionOf(core, transaction))
    },
    peers,
    opinions: opinionsOnBranch(core, parent),
    social: moment && socialOf(core, parent, moment),
    answered: moment?.memes.filter(({ answered }) => answered).map(({ id }) => id) ?? [],
    suggested: favour === null ? [] : [favour],
    limits,
    memory
  })
}

/** The state keeps no captions, so this reads the meme's block. */
function captionOf({ tree }: NodeCore, parent: BlockEntry, { id, creator, height }: MemeRecord): string {
  let entry: BlockEntry | undefined = parent
  while (entry !== undefined && entry.height > height) entry = tree.get(entry.parent)
  for (const transaction of entry?.transactions ?? []) {
    const meme = equalBytes(transaction.sender, creator) ? payloadOf(transaction, 'meme') : null
    if (meme !== null && equalBytes(memeId(meme.format, meme.recipe), id)) return fromUtf8(meme.caption) ?? ''
  }
  return ''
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

function socialOf(core: NodeCore, parent: BlockEntry, moment: SocialMoment): OwnInput['social'] {
  const { influence, agents: otherAgents, alliances, conflicts } = moment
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
