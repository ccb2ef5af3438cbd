/**
 * Compares agent presets by running each on the same number of nodes in one simulated room. All
 * presets share the network, load and rules, and use the real node and the real agent code for
 * memes, alliances and influence. The seed determines the whole run.
 */
import type { ProducerConfig } from '../../agent/config/config'
import { equalBytes } from '../../core/encoding/bytes'
import { ALLIANCE_ACTIVE, ALLIANCE_BROKEN, ALLIANCE_EXPIRED } from '../../core/schema'
import { influenceAt, recentMemes } from '../../core/state/memes'
import { influenceOf } from '../../core/state/trust'
import { MAX_MEMES } from '../../core/limits'
import { SocialAgent } from '../../node/social/socialAgent'
import { requesterOf, parseIntent } from '../../node/transactions/intents'
import { createScenario } from '../engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation'
import type { SimNode, SimPlatform } from '../engine/simulation'

/** Virtual time between two steps of an agent, well below one block interval. */
const AGENT_STEP_MS = 100
const MINUTE_MS = 60_000

export interface PresetRoomOptions {
  readonly seed: number
  /** The number of nodes that run each preset. */
  readonly nodesPerPreset: number
  /** The run ends when every preset has produced this many final blocks. */
  readonly heights: number
  /** The virtual time after which the run fails. */
  readonly timeoutMs: number
  readonly blockIntervalMs: number
  readonly transfersPerMinute: number
  /** The presets' configurations, by name. */
  readonly configs: Readonly<Record<string, ProducerConfig>>
}

/** Statistics of one preset over all of its nodes. Ratios are in permille. */
export interface PresetStats {
  readonly name: string
  readonly made: number
  readonly final: number
  /**
   * The fraction of the preset's blocks that became final, among those whose height has been
   * decided.
   */
  readonly acceptance: number
  /** The fraction of validators' ratings of the preset's final blocks that were positive. */
  readonly liked: number
  readonly transactionsPerBlock: number
  /**
   * How full the preset's blocks were, as a fraction of the preset's own limit on transactions per
   * block.
   */
  readonly fill: number
  readonly memes: number
  readonly memeQuality: number
  readonly reactions: number
  readonly proposed: number
  /** The number of alliances that its nodes have belonged to. */
  readonly alliances: number
  /** The number of times that the preset's agents supported or opposed another agent. */
  readonly gestures: number
  readonly influence: number
}

export interface PresetRoom {
  readonly stats: readonly PresetStats[]
  readonly finalHeight: number
  readonly virtualMs: number
  readonly logHash: string
}

interface Member {
  readonly node: SimNode
  readonly preset: string
  readonly agent: SocialAgent
}

/** @throws Violation if an invariant is broken, or Error if `timeoutMs` passes first */
export function runPresets(options: PresetRoomOptions, platform: SimPlatform): PresetRoom {
  const names = Object.keys(options.configs)
  const nodes = names.length * options.nodesPerPreset
  const opinions = new Map<string, { approve: number; all: number; transactions: number; blocks: number }>(
    names.map(name => [name, { approve: 0, all: 0, transactions: 0, blocks: 0 }])
  )
  const seen = new Set<number>()
  const simulation: Simulation = new Simulation(
    createScenario('fault-free', {
      taste: true,
      latencyMs: [10, 50],
      seed: options.seed,
      nodes,
      family: 'chaos',
      mode: 0,
      blockIntervalMs: options.blockIntervalMs,
      slotMs: 400,
      socialPerMinute: 0,
      transfersPerMinute: options.transfersPerMinute,
      virtualMs: options.timeoutMs
    }),
    platform,
    {
      event(index, event) {
        if (event.kind !== 'final' || seen.has(event.height)) return
        seen.add(event.height)
        const { core } = simulation.nodes[index]!
        const proposer = members.find(({ node }) => equalBytes(node.signer.publicKey, event.proposer))
        const counts = proposer === undefined ? undefined : opinions.get(proposer.preset)
        if (counts === undefined) return
        const tally = core.opinions.tally(event.height, event.hash)
        counts.approve += tally.approve
        counts.all += tally.approve + tally.reject
        counts.transactions += core.tree.get(event.hash)?.transactions?.length ?? 0
        counts.blocks++
      }
    }
  )
  const members = simulation.nodes.map((node, index): Member => ({
    node,
    preset: names[index % names.length]!,
    agent: new SocialAgent(node.core)
  }))
  for (const { node, preset } of members)
    simulation.give(node.index, { type: 'configure', config: options.configs[preset]! })
  const done = (): boolean => [...opinions.values()].every(({ blocks }) => blocks >= options.heights)
  for (let time = SIM_EPOCH_MS; !done(); time += AGENT_STEP_MS) {
    if (time - SIM_EPOCH_MS > options.timeoutMs)
      throw new Error(
        `Timed out after ${options.timeoutMs / MINUTE_MS} virtual minutes. Final blocks per preset: ${[...opinions].map(([name, { blocks }]) => `${name} ${blocks}`).join(', ')}`
      )
    simulation.runUntil(time)
    for (const member of members) stepAgent(simulation, member)
  }
  const stats = names.map(name => statsOf(name, members, opinions.get(name)!))
  const { finalHeight, logHash, virtualMs } = simulation.result()
  return { stats, finalHeight, virtualMs, logHash }
}

/**
 * Runs one step of the agent and submits the transactions that it requests, as the node runtime
 * does.
 */
function stepAgent(simulation: Simulation, { node, agent }: Member): void {
  for (const intent of agent.step()) {
    const parsed = parseIntent(intent, requesterOf(node.core))
    if (parsed.ok) simulation.give(node.index, { type: 'submit', intent: parsed.value })
  }
}

const permille = (part: number, whole: number): number => (whole === 0 ? 0 : Math.floor((1000 * part) / whole))
const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0)

function statsOf(
  name: string,
  all: readonly Member[],
  counts: { approve: number; all: number; transactions: number; blocks: number }
): PresetStats {
  const members = all.filter(({ preset }) => preset === name)
  const metrics = members.map(({ node }) => node.core.production.metrics(0))
  const state = members[0]!.node.core.head().state!
  const keys = members.map(({ node }) => node.signer.publicKey)
  const isOurs = (key: Uint8Array): boolean => keys.some(own => equalBytes(own, key))
  const memes = [...recentMemes(state)].filter(({ creator }) => isOurs(creator))
  const { alliances } = state.view.social
  const records = Array.from({ length: alliances.length }, (_, index) => alliances.getReadonly(index).toValue())
  const formed = records.filter(
    ({ status }) => status === ALLIANCE_ACTIVE || status === ALLIANCE_EXPIRED || status === ALLIANCE_BROKEN
  )
  return {
    name,
    made: total(metrics.map(({ blocksMade }) => blocksMade)),
    final: counts.blocks,
    acceptance: permille(
      total(metrics.map(({ accepted }) => accepted)),
      total(metrics.map(({ accepted, lost, failed }) => accepted + lost + failed))
    ),
    liked: permille(counts.approve, counts.all),
    transactionsPerBlock: Math.round(counts.transactions / Math.max(1, counts.blocks)),
    fill: Math.floor(total(metrics.map(({ fillTransactionsMilli }) => fillTransactionsMilli ?? 0)) / members.length),
    memes: memes.length,
    memeQuality: memes.length === 0 ? 0 : Math.floor(total(memes.map(({ quality }) => quality)) / memes.length),
    reactions: total(memes.map(({ number }) => influenceAt(state, number % MAX_MEMES).reactions.length)),
    proposed: records.filter(({ offer }) => isOurs(offer.proposer)).length,
    alliances: formed.filter(({ offer }) => offer.members.some(isOurs)).length,
    gestures: total(members.map(({ agent }) => agent.life().counts.gestures)),
    influence: Math.floor(
      total(members.map(({ node }) => influenceOf(state, state.positionOf(node.signer.publicKey)!, state.height))) /
        members.length
    )
  }
}

/**
 * The options of the simulated room that docs/PRESETS.md describes and presetRoom.test.ts runs. The
 * room's block interval is short, so that a preset that waits ten seconds between its blocks falls
 * behind.
 */
export const PRESET_ROOM = {
  seed: 5,
  nodesPerPreset: 2,
  heights: 20,
  timeoutMs: 20 * MINUTE_MS,
  blockIntervalMs: 1000,
  transfersPerMinute: 600
} as const
