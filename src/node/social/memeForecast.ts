/**
 * Predicts how the room will take a draft meme, with the functions that the other nodes will run
 * and the facts that the chain has now.
 */
import { memeAppeal, reactionTo, MEME_PREFERENCES, WARMTH } from '#agent/memeReaction'
import { trendingTags } from '#agent/social/memeGenerator'
import type { AudienceForecast, MemeChange, MemeForecast, MemeTip, VoteForecast } from '#shared/social/memes'
import { cachedHex, equalBytes, fromHex, fromUtf8, utf8 } from '#core/encoding/bytes'
import { MAX_MEME_TAGS } from '#core/limits'
import { AGENT_ACTIVE } from '#core/schema'
import type { AgentRecord, MemePayload } from '#core/schema'
import { evaluateBlock, NEUTRAL_FACTS, reasonName } from '#core/opinions/blockEvaluation'
import type { EvaluationFacts } from '#core/opinions/blockEvaluation'
import { FORMAT_DRAWN, FORMAT_TEMPLATE } from '#core/memeFormat/memeRecipe'
import type { Personality } from '#core/opinions/personalities'
import { AgentOrdering, agentsWithKeys } from '#core/state/agentOrdering'
import { scoreMeme } from '#core/state/memes'
import { trustIn } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import { acceptanceOf, bestMemeQuality, moodOf, relationFacts, slightAgeOf } from '../voting/blockEvaluator.ts'
import type { NodeCore } from '../full/nodeCore.ts'
import { nameOf } from '../queries/agentName.ts'
import { memeFactsOf, remarkOf } from './memeReactions.ts'
import type { ScoredMeme } from './memeReactions.ts'
import { latestState, recentTagsOf } from './memeView.ts'
import { NextDraw } from './nextDraw.ts'
import { isBot, personalityOfRecord } from '../queries/personality.ts'

/** The most agents in a forecast. It is computed again after every edit and every block. */
const MAX_AUDIENCE = 12
/** The most trending tags that the studio offers. */
const MAX_TRENDING_TAGS = 6
/**
 * What makes a tip good, per bot or validator: a warmer reaction, or a certain vote instead of a
 * delay. Points of quality and appeal count one each, so they only break ties.
 */
const TIP_POINTS = { warmth: 400, vote: 1000 }

interface Judge {
  readonly record: AgentRecord
  readonly personality: Personality
  readonly isBot: boolean
  /** Its trust in this node's agent. */
  readonly trust: number
  /** What it would know about this node's next block, or null if its opinion delays no vote. */
  readonly facts: EvaluationFacts | null
}

const ACTIVE_BOTS = new AgentOrdering(agent => (agent.status === AGENT_ACTIVE && isBot(agent) ? 0 : null))

/** Returns the other validators and the bots, which react even before they vote. Bots come first. */
function audienceOf(core: NodeCore, state: WorldState): { record: AgentRecord; position: number; votes: boolean }[] {
  const weights = core.rounds.setAt(core.rounds.round)?.weights
  const validators = [...(weights?.keys() ?? [])].map(key => fromHex(key)!)
  const bots = ACTIVE_BOTS.atLeast(state).map(({ record }) => record.publicKey)
  return agentsWithKeys(state, [...validators, ...bots])
    .filter(({ record }) => record.status === AGENT_ACTIVE && !equalBytes(record.publicKey, core.publicKey))
    .map(({ record, position }) => ({ record, position, votes: weights?.has(cachedHex(record.publicKey)) === true }))
    .sort((a, b) => Number(isBot(b.record)) - Number(isBot(a.record)))
}

/** Assumes a block that leaves nothing out, and has no fees and no incident. */
function factsOf({ tree, opinions, publicKey }: NodeCore, state: WorldState, judge: Uint8Array): EvaluationFacts {
  return {
    ...NEUTRAL_FACTS,
    ...relationFacts(state, judge, publicKey),
    meme: bestMemeQuality(state, [], publicKey),
    acceptance: acceptanceOf(state.agent(publicKey)),
    mood: moodOf(state, judge),
    slightAge: slightAgeOf(tree, opinions, state.height + 1, judge, publicKey)
  }
}

/**
 * The whim depends on the block's hash, which nobody knows yet. It is uniform, so the score without
 * it gives the exact chance of approval.
 */
function voteOf({ tree }: NodeCore, state: WorldState, judge: Judge, facts: EvaluationFacts): VoteForecast {
  const { chaos } = judge.personality
  const unusedSeed = { judge: judge.record.publicKey, block: judge.record.publicKey }
  const { score, tasteSlots, reasons } = evaluateBlock({ ...judge.personality, chaos: 0 }, facts, unusedSeed)
  const whims = 2 * chaos + 1
  const approving = Math.max(0, Math.min(whims, score + chaos + 1))
  const worst = reasons.find(({ points }) => points < 0)
  const family = tree.rules.familyOf(state)
  return {
    chance: Math.round((1000 * approving) / whims),
    delayMs: Math.min(Math.max(1, tasteSlots), family.tasteSlots) * family.config.slotMs,
    objection: worst === undefined ? null : reasonName(worst.code)
  }
}

class Forecaster {
  readonly core: NodeCore
  readonly state: WorldState
  readonly judges: Judge[]
  readonly unlisted: number
  readonly delaysVotes: boolean

  constructor(core: NodeCore) {
    this.core = core
    const state = (this.state = latestState(core))
    const me = state.positionOf(core.publicKey)
    const audience = audienceOf(core, state)
    this.delaysVotes = core.tree.rules.familyOf(state).tasteSlots > 0
    this.unlisted = Math.max(0, audience.length - MAX_AUDIENCE)
    this.judges = audience.slice(0, MAX_AUDIENCE).map(({ record, position, votes }) => ({
      record,
      personality: personalityOfRecord(record),
      isBot: isBot(record),
      trust: me === null ? 0 : trustIn(state, position, me, state.height),
      facts: votes && this.delaysVotes ? factsOf(core, state, record.publicKey) : null
    }))
  }

  score(payload: MemePayload): ScoredMeme {
    return { ...payload, size: payload.recipe.length, ...scoreMeme(this.state, payload, this.state.height + 1) }
  }

  row(judge: Judge, meme: ScoredMeme): AudienceForecast {
    const { core, state } = this
    const { record, personality, trust, facts } = judge
    const reaction = judge.isBot ? reactionTo(personality, { ...memeFactsOf(meme, record.publicKey), trust }) : null
    return {
      publicKey: cachedHex(record.publicKey),
      name: nameOf(core, record.publicKey),
      taste: judge.isBot && personality.type !== 'custom' ? MEME_PREFERENCES[personality.type] : null,
      reaction,
      remark: reaction === null ? null : remarkOf(record, meme, reaction),
      vote: facts && {
        withMeme: voteOf(core, state, judge, { ...facts, meme: meme.quality }),
        withoutMeme: voteOf(core, state, judge, facts)
      }
    }
  }

  /** Measures how well a meme goes down, in order to compare tips. */
  valueOf(meme: ScoredMeme): number {
    let value = meme.quality
    for (const judge of this.judges) {
      const { reaction, vote } = this.row(judge, meme)
      if (vote !== null) value += (TIP_POINTS.vote * vote.withMeme.chance) / 1000
      if (reaction === null) continue
      const appeal = memeAppeal(judge.personality, { ...memeFactsOf(meme, judge.record.publicKey), trust: judge.trust })
      value += TIP_POINTS.warmth * WARMTH[reaction] + appeal / this.judges.length
    }
    return value
  }
}

/** Lists the small changes that could improve a draft. */
function changesFor(
  payload: MemePayload,
  trending: readonly string[],
  rows: readonly AudienceForecast[]
): MemeChange[] {
  const tags = payload.tags.map(tag => fromUtf8(tag) ?? '')
  const bots = rows.flatMap(({ taste, ...row }) => (taste === null ? [] : [{ ...row, taste }]))
  const favourites = bots.map(({ taste }) => taste.tag)
  const peeves = bots.map(({ taste }) => taste.peeveTag)
  const peeve = tags.find(tag => peeves.includes(tag))
  const spare = peeve ?? tags.find(tag => !trending.includes(tag)) ?? tags.findLast(tag => !favourites.includes(tag))
  const remove = tags.length < MAX_MEME_TAGS ? null : (spare ?? tags.at(-1)!)
  const safe = trending.filter(tag => !tags.includes(tag) && !peeves.includes(tag)).slice(0, 1)
  const changes = [...new Set([...safe, ...favourites])]
    .filter(tag => !tags.includes(tag))
    .map((add): MemeChange => ({ kind: 'tag', add, remove }))
  if (peeve !== undefined) changes.push({ kind: 'tag', add: null, remove: peeve })
  if (payload.targets.length === 0)
    changes.push(...bots.map(({ publicKey, name }): MemeChange => ({ kind: 'address', publicKey, name })))
  if (payload.format === FORMAT_TEMPLATE) changes.push({ kind: 'draw' })
  return changes
}

function changed(payload: MemePayload, change: MemeChange): MemePayload {
  if (change.kind === 'draw') return { ...payload, format: FORMAT_DRAWN }
  if (change.kind === 'address') return { ...payload, targets: [fromHex(change.publicKey)!] }
  const kept = payload.tags.filter(tag => fromUtf8(tag) !== change.remove)
  return { ...payload, tags: change.add === null ? kept : [...kept, utf8(change.add)] }
}

/** Tries each change on the draft, and returns the one that helps most. */
function bestTip(forecaster: Forecaster, payload: MemePayload, forecast: Omit<MemeForecast, 'tip'>): MemeTip | null {
  const { trending, audience } = forecast
  let best: { change: MemeChange; meme: ScoredMeme } | null = null
  let toBeat = forecaster.valueOf(forecaster.score(payload))
  for (const change of changesFor(payload, trending, audience)) {
    const meme = forecaster.score(changed(payload, change))
    const value = forecaster.valueOf(meme)
    if (value > toBeat) [best, toBeat] = [{ change, meme }, value]
  }
  if (best === null) return null
  const { change, meme } = best
  const reactions = forecaster.judges.flatMap((judge, at) => {
    const { name, reaction } = forecaster.row(judge, meme)
    return reaction === null || reaction === audience[at]!.reaction ? [] : [{ name, reaction }]
  })
  return { change, quality: meme.quality, reactions }
}

/** Says what the expected reactions would do to this node's chance of the next block, in a room with backing. */
function chanceForecast(
  { core, state }: Forecaster,
  audience: readonly AudienceForecast[]
): Pick<MemeForecast, 'chance'> {
  const draw = NextDraw.after(core, state)
  const me = state.positionOf(core.publicKey)
  const proposer = me === null ? undefined : draw?.indexOf(me)
  if (draw === null || me === null || proposer === undefined) return {}
  const reactions = audience.flatMap(({ publicKey, reaction }) =>
    reaction === null ? [] : [{ lender: state.positionOfHex(publicKey)!, reaction }]
  )
  const lenders = draw.ifReacted(me, reactions)
  return {
    chance: {
      now: draw.chances()(me)!,
      expected: draw.chances(lenders)(me)!,
      withNewFan: draw.chances([...lenders, { backs: [{ proposer, reason: 'love' }] }])(me)!
    }
  }
}

export function forecastMeme(core: NodeCore, payload: MemePayload): MemeForecast {
  const forecaster = new Forecaster(core)
  const meme = forecaster.score(payload)
  const forecast = {
    delaysVotes: forecaster.delaysVotes,
    trending: trendingTags(recentTagsOf(forecaster.state), MAX_TRENDING_TAGS),
    audience: forecaster.judges.map(judge => forecaster.row(judge, meme)),
    unlisted: forecaster.unlisted
  }
  return { ...forecast, ...chanceForecast(forecaster, forecast.audience), tip: bestTip(forecaster, payload, forecast) }
}
