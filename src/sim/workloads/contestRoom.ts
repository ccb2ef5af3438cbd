/**
 * Plays one room of a contest (shared/contest/contest.ts): an entrant and the bots, as a visitor who is
 * alone meets them. They run on the agent code and the script sandbox
 * of a real node. Virtual time is paused while a script runs, so the seed determines the whole room.
 */
import type { AgentProgram } from '#agent/config/config'
import type { RoomResult } from '#shared/contest/contest'
import { configProblemOf } from '#shared/contest/configProblem'
import { CAST, CHAOS_ROOM } from '#shared/social/bots'
import { defaultPersonality } from '#core/opinions/personalities'
import type { ScriptRunner } from '#node/ports'
import { OwnAgent } from '#node/runtime/agent/ownAgent'
import { Violation } from '../checkers/violation.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { ContestScript } from './contestScript.ts'
import { ContestTally } from './contestTally.ts'
import { simAgentHost } from './simAgentHost.ts'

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

/** The bots and one entrant, in the chaos family. */
export function scenarioOf(seed: number, blocks: number): Scenario {
  return createScenario('fault-free', {
    seed,
    nodes: CAST.length + 1,
    family: 'chaos',
    ...CHAOS_ROOM,
    taste: true,
    latencyMs: [10, 50],
    socialPerMinute: 0,
    transfersPerMinute: 0,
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
  scenario = scenarioOf(seed, blocks)
): Promise<RoomResult> {
  const problem = configProblemOf(program)
  if (problem !== null) return { ok: false, problem }
  const failure = (cause: string): RoomResult => ({
    ok: false,
    problem: { part: null, line: null, message: `The room with seed ${seed} ${cause}.` }
  })
  try {
    return (await play(program, scenario, blocks, platform)) ?? failure(`stalled before block ${blocks}`)
  } catch (thrown) {
    if (!(thrown instanceof Violation)) throw thrown
    return failure(`failed: ${thrown.message}`)
  }
}

/**
 * The entrant takes the scenario's last node, and bots the others.
 * @returns null if the room stalls
 */
async function play(
  program: AgentProgram,
  scenario: Scenario,
  blocks: number,
  platform: ContestPlatform
): Promise<RoomResult | null> {
  const botCount = scenario.nodes - 1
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
  const script = new ContestScript(platform.scripts, unsettle)
  const agent = new OwnAgent(simAgentHost(simulation, simulation.nodes[botCount]!, script, unsettle))
  const started = await agent.run(program, script.listener)
  if (!started.ok) script.failure = { part: 'script', line: null, message: started.message }

  for (let ms = 0; ms <= scenario.virtualMs; ms += AGENT_STEP_MS) {
    while (!room.isSettled) {
      room.isSettled = true
      await script.answered
      await platform.nextTask()
    }
    const hasNeverDecided = tally.isComplete && agent.view().script?.decisions === 0
    const problem = script.failure ?? (hasNeverDecided ? script.warning : null)
    if (problem !== null) return { ok: false, problem }
    if (tally.isComplete) {
      const score = { seed: scenario.seed, ...tally.scoreOf(agent.host.core.publicKey), warning: script.warning }
      return { ok: true, score }
    }
    simulation.runUntil(SIM_EPOCH_MS + ms)
    for (const each of [...bots, agent]) each.follow()
  }
  return null
}
