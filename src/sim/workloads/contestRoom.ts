/**
 * Plays one room of a contest (shared/contest/contest.ts): an entrant and the bots, as a visitor who is
 * alone meets them, or all entrants of a tournament. They run on the agent code and the script sandbox
 * of a real node. Virtual time is paused while a script runs, so the seed determines the whole room.
 */
import type { AgentProgram } from '#agent/config/config'
import { parseConfig } from '#agent/config/toml'
import type { EntryProblem, RoomResult, SharedRoomResult } from '#shared/contest/contest'
import { CAST, CHAOS_ROOM } from '#shared/social/bots'
import { DEFAULT_SLOT_MS } from '#core/families/midnight/parameters'
import { MODE_BACKED } from '#core/families/midnight/rules'
import { defaultPersonality } from '#core/social/personalities'
import type { ScriptRunner } from '#node/ports'
import { OwnAgent } from '#node/runtime/agent/ownAgent'
import { Violation } from '../checkers/violation'
import { MODEL_VRF } from '../engine/modelVrf'
import { createScenario } from '../engine/scenario'
import type { Scenario } from '../engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation'
import type { SimPlatform } from '../engine/simulation'
import { ContestScript } from './contestScript'
import { ContestTally } from './contestTally'
import { simAgentHost } from './simAgentHost'

/** Virtual time between two steps of the agents, about one network delay. */
const AGENT_STEP_MS = 50
/** A room that needs more virtual time per block has stalled. The longest vote delay is far shorter. */
const MAX_MS_PER_BLOCK = 30_000
/** Every entrant that meets the bots has the same name, because names appear in memes and so affect scores. */
const ENTRANT_NAME = 'Visitor'

export interface ContestPlatform extends Pick<SimPlatform, 'fastVerify'> {
  /** The sandbox, which stays open from room to room. */
  readonly scripts: ScriptRunner
  /** Resolves in a later task, and so after all promise callbacks that are due now. */
  nextTask(): Promise<void>
}

const QUIET_NETWORK = { latencyMs: [10, 50], socialPerMinute: 0, transfersPerMinute: 0 } as const

/** In this family, `taste` would make the simulator delay votes, which real nodes do not. */
const BACKED_RULES = { family: 'midnight', mode: MODE_BACKED, slotMs: DEFAULT_SLOT_MS, taste: false } as const

/** The bots and one entrant, in the chaos family or with backing. */
export function scenarioOf(seed: number, blocks: number, hasBacking = false): Scenario {
  return createScenario('fault-free', {
    seed,
    nodes: CAST.length + 1,
    family: 'chaos',
    ...CHAOS_ROOM,
    taste: true,
    ...(hasBacking && BACKED_RULES),
    ...QUIET_NETWORK,
    virtualMs: blocks * MAX_MS_PER_BLOCK,
    personalityOf: (index, publicKey) => CAST[index]?.personality ?? defaultPersonality(publicKey),
    genesis: signers => ({
      founders: signers.map(({ publicKey }, index) => ({ publicKey, name: CAST[index]?.name ?? ENTRANT_NAME }))
    })
  })
}

/** @param blocks the number of final blocks after which the entrant is scored */
export async function playContestRoom(
  program: AgentProgram,
  seed: number,
  blocks: number,
  platform: ContestPlatform,
  hasBacking = false
): Promise<RoomResult> {
  const result = await playChecked([program], scenarioOf(seed, blocks, hasBacking), blocks, platform)
  return result.ok ? { ok: true, score: result.scores[0]! } : { ok: false, problem: result.problems[0]! }
}

/** Plays one room of a tournament, which has backing and no bots. */
export function playSharedRoom(
  programs: readonly AgentProgram[],
  seed: number,
  blocks: number,
  platform: ContestPlatform
): Promise<SharedRoomResult> {
  const scenario = createScenario('fault-free', {
    seed,
    nodes: programs.length,
    ...BACKED_RULES,
    ...QUIET_NETWORK,
    virtualMs: blocks * MAX_MS_PER_BLOCK
  })
  return playChecked(programs, scenario, blocks, { ...platform, scripts: queued(platform) })
}

/** The sandbox takes one call at a time. Each agent acts on its answer before the next is asked. */
function queued(platform: ContestPlatform): ScriptRunner {
  let free: Promise<unknown> = Promise.resolve()
  return {
    run(source, view) {
      const call = free.then(() => platform.scripts.run(source, view))
      free = call.then(() => platform.nextTask())
      return call
    },
    stop: () => undefined
  }
}

async function playChecked(
  programs: readonly AgentProgram[],
  scenario: Scenario,
  blocks: number,
  platform: ContestPlatform
): Promise<SharedRoomResult> {
  const problems = programs.map(configProblemOf)
  if (problems.some(Boolean)) return { ok: false, problems }
  const failAll = (cause: string): SharedRoomResult => ({
    ok: false,
    problems: programs.map(() => ({ part: null, line: null, message: `The room with seed ${scenario.seed} ${cause}.` }))
  })
  try {
    return (await play(programs, scenario, blocks, platform)) ?? failAll(`stalled before block ${blocks}`)
  } catch (thrown) {
    if (!(thrown instanceof Violation)) throw thrown
    return failAll(`failed: ${thrown.message}`)
  }
}

function configProblemOf({ toml }: AgentProgram): EntryProblem | null {
  const error = parseConfig(toml).problems.find(({ severity }) => severity === 'error')
  return error === undefined ? null : { part: 'toml', line: error.line, message: error.message }
}

/**
 * The entrants take the scenario's last nodes, and bots the others.
 * @returns null if the room stalls
 */
async function play(
  programs: readonly AgentProgram[],
  scenario: Scenario,
  blocks: number,
  platform: ContestPlatform
): Promise<SharedRoomResult | null> {
  const botCount = scenario.nodes - programs.length
  const tally = new ContestTally(blocks)
  const simulation: Simulation = new Simulation(
    scenario,
    { fastVerify: platform.fastVerify, vrf: MODEL_VRF, trustOwn: true, skipsChecks: true },
    {
      event(index, event) {
        if (index === botCount && event.kind === 'final') tally.count(simulation.nodes[index]!.core, event.hash)
      }
    }
  )
  const room = { isSettled: true }
  const unsettle = (): void => void (room.isSettled = false)
  const bots = simulation.nodes
    .slice(0, botCount)
    .map(node => new OwnAgent(simAgentHost(simulation, node, null, unsettle), true))
  const entrants = simulation.nodes.slice(botCount).map(node => {
    const script = new ContestScript(platform.scripts, unsettle)
    return { script, agent: new OwnAgent(simAgentHost(simulation, node, script, unsettle)) }
  })
  for (const [seat, { agent, script }] of entrants.entries()) {
    const started = await agent.run(programs[seat]!, script.listener)
    if (!started.ok) script.failure = { part: 'script', line: null, message: started.message }
  }

  for (let ms = 0; ms <= scenario.virtualMs; ms += AGENT_STEP_MS) {
    while (!room.isSettled) {
      room.isSettled = true
      for (const { script } of entrants) await script.answered
      await platform.nextTask()
    }
    const problems = entrants.map(({ agent, script }) => {
      const hasNeverDecided = tally.isComplete && agent.view().script?.decisions === 0
      return script.failure ?? (hasNeverDecided ? script.warning : null)
    })
    if (problems.some(Boolean)) return { ok: false, problems }
    if (tally.isComplete) {
      const scores = entrants.map(({ agent, script }) => ({
        seed: scenario.seed,
        ...tally.scoreOf(agent.host.core.publicKey),
        warning: script.warning
      }))
      return { ok: true, scores }
    }
    simulation.runUntil(SIM_EPOCH_MS + ms)
    for (const bot of bots) bot.follow()
    for (const { agent } of entrants) agent.follow()
  }
  return null
}
