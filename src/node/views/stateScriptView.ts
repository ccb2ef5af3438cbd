/** Builds the part of a script's view that comes from the chain. */
import { chanceOf } from '#agent/script/backing'
import { DEFAULT_TURNS, MAP_SIZE } from '#agent/script/tasteMap'
import { VIEW_AGENTS, VIEW_MEMES } from '#agent/script/view'
import type { ScriptAgent, ScriptBacking, ScriptMatch, ScriptSocial, ScriptView } from '#agent/script/view'
import type { ChainRules } from '#core/chain/execute'
import { cachedHex, fromUtf8, toHex } from '#core/encoding/bytes'
import { MAX_MEMES } from '#core/limits'
import { nameFromBytes } from '#core/names'
import { AGENT_ACTIVE } from '#core/schema'
import type { AgentRecord, MemeRecord } from '#core/schema'
import { influenceAt, REACTION_DISLIKE, REACTION_LIKE, REACTION_LOVE, recentMemes } from '#core/state/memes'
import type { WorldState } from '#core/state/worldState'
import { endorsedBy, seenDraw } from '../social/seenBacking.ts'
import { modeName } from './nodeViews.ts'

/** What the agent's node knows beyond the state. */
export interface OwnInput extends Pick<
  ScriptView,
  'head' | 'turn' | 'mempool' | 'peers' | 'opinions' | 'limits' | 'memory' | 'now'
> {
  readonly wins: ScriptBacking['wins']
  readonly captionOf: (meme: MemeRecord) => string
  /** Null while the agent is not active on the chain. */
  readonly social: Omit<ScriptSocial, 'memes'> | null
  /** The memes to which it has sent a reaction that is not in the state yet. */
  readonly answered: readonly string[]
  readonly suggested: ScriptBacking['suggested']
}

const EMPTY_MAP: ScriptMatch = { level: 1, size: MAP_SIZE, turn: 1, turns: DEFAULT_TURNS, entries: [], listeners: [] }

/** Scripts use numbers rather than bigints, so an amount is clamped to the largest safe integer. */
export function toSafeNumber(amount: bigint): number {
  return amount > BigInt(Number.MAX_SAFE_INTEGER) ? Number.MAX_SAFE_INTEGER : Number(amount)
}

export function viewOfState(rules: ChainRules, state: WorldState, publicKey: Uint8Array, input: OwnInput): ScriptView {
  const { now, wins, captionOf, social, answered, suggested, memory, ...local } = input
  const { blockIntervalMs, slotMs } = state.config
  const agents = state.agentsFrom(0, VIEW_AGENTS).map(agentOf)
  const memes = memesOf(state, captionOf)
  const draw = seenDraw(rules.genesis, state)
  const proposers = draw?.proposers.toSorted((a, b) => b.chance - a.chance).slice(0, VIEW_AGENTS) ?? []
  const key = cachedHex(publicKey)
  const position = state.positionOf(publicKey)
  const me = position === null ? unregisteredAgent(key) : agentOf(state.agentAt(position))
  const others = agents.filter(agent => agent.key !== key)
  const lenders = draw?.lenders ?? []
  const ownLenders = [
    ...lenders.filter(lender => lender.key === key),
    ...lenders.filter(({ backs }) => backs.some(proposer => proposer.key === key))
  ]
  return {
    height: state.height + 1,
    now,
    rules: { family: rules.familyOf(state).name, mode: modeName(state.config), blockIntervalMs, slotMs },
    ...local,
    me,
    agents: (position === null ? others : [me, ...others]).slice(0, VIEW_AGENTS),
    social: social && {
      ...social,
      memes: memes.map(({ meme, reactors }) => ({
        ...meme,
        mine: meme.by === key,
        answered: reactors.includes(position!) || answered.includes(meme.id)
      }))
    },
    backing: draw && {
      tickets: draw.tickets,
      chance: chanceOf(draw, key) ?? 0,
      proposers,
      lenders: [...new Set([...ownLenders, ...lenders])].slice(0, VIEW_AGENTS),
      endorsed: endorsedBy(state, position),
      wins,
      suggested
    },
    match: EMPTY_MAP,
    memory
  }
}

function memesOf(state: WorldState, captionOf: OwnInput['captionOf']) {
  const memes = []
  for (const record of recentMemes(state)) {
    if (memes.length === VIEW_MEMES) break
    const { reactions } = influenceAt(state, record.number % MAX_MEMES)
    const count = (wanted: number): number => reactions.filter(({ kind }) => kind === wanted).length
    const meme = {
      id: toHex(record.id),
      by: toHex(record.creator),
      height: record.height,
      quality: record.quality,
      tags: record.tags.map(tag => fromUtf8(tag) ?? ''),
      caption: captionOf(record),
      love: count(REACTION_LOVE),
      like: count(REACTION_LIKE),
      dislike: count(REACTION_DISLIKE)
    }
    memes.push({ meme, reactors: reactions.map(({ agent }) => agent) })
  }
  return memes
}

function agentOf({ publicKey, name, balance, status, blocksMade, missed }: AgentRecord): ScriptAgent {
  return {
    key: cachedHex(publicKey),
    name: nameFromBytes(name) ?? '',
    balance: toSafeNumber(balance),
    active: status === AGENT_ACTIVE,
    blocksMade,
    missed
  }
}

function unregisteredAgent(key: string): ScriptAgent {
  return { key, name: '', balance: 0, active: false, blocksMade: 0, missed: 0 }
}
