/**
 * Plays one room of a contest (bridge/contest/contest.ts): an entrant and the bots in the chaos family, as a
 * visitor who is alone meets them. The entrant runs on the agent code and the script sandbox of a
 * real node. Virtual time is paused while its script runs, so the seed determines the whole room.
 */
import type { AgentProgram } from '#agent/config/config'
import { parseConfig } from '#agent/config/toml'
import type { EntryProblem, RoomResult, RoomScore } from '#bridge/contest/contest'
import { CAST, CHAOS_ROOM } from '#bridge/social/practiceNodes'
import { equalBytes } from '#core/encoding/bytes'
import { defaultPersonality } from '#core/social/personalities'
import { recentMemes } from '#core/state/memes'
import { influenceOf } from '#core/state/trust'
import type { WorldState } from '#core/state/worldState'
import type { ScriptRunner } from '#node/ports'
import { OwnAgent } from '#node/runtime/agent/ownAgent'
import { Violation } from '../checkers/violation'
import { MODEL_VRF } from '../engine/modelVrf'
import { createScenario } from '../engine/scenario'
import type { Scenario } from '../engine/scenario'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation'
import type { SimPlatform } from '../engine/simulation'
import { ContestScript } from './contestScript'
import { simAgentHost } from './simAgentHost'

/** Virtual time between two steps of the agents, about one network delay. */
const AGENT_STEP_MS = 50
/** A room that needs more virtual time per block has stalled. The longest vote delay is far shorter. */
const MAX_MS_PER_BLOCK = 30_000
/** Every entrant has the same name on the chain, because names appear in memes and so affect scores. */
const ENTRANT_NAME = 'Visitor'

export interface ContestPlatform extends Pick<SimPlatform, 'fastVerify'> {
  /** The sandbox, which stays open from room to room. */
  readonly scripts: ScriptRunner
  /** Resolves in a later task, and so after all promise callbacks that are due now. */
  nextTask(): Promise<void>
}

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
  platform: ContestPlatform
): Promise<RoomResult> {
  const error = parseConfig(program.toml).problems.find(({ severity }) => severity === 'error')
  if (error !== undefined) return failed({ part: 'toml', line: error.line, message: error.message })
  try {
    return await play(program, scenarioOf(seed, blocks), blocks, platform)
  } catch (thrown) {
    if (!(thrown instanceof Violation)) throw thrown
    return failed({ part: null, line: null, message: `The room with seed ${seed} failed: ${thrown.message}.` })
  }
}

const failed = (problem: EntryProblem): RoomResult => ({ ok: false, problem })

async function play(
  program: AgentProgram,
  scenario: Scenario,
  blocks: number,
  platform: ContestPlatform
): Promise<RoomResult> {
  const room = { lastState: null as WorldState | null, turnsLost: 0, isSettled: true }
  const simulation: Simulation = new Simulation(
    scenario,
    { fastVerify: platform.fastVerify, vrf: MODEL_VRF, trustOwn: true, skipsChecks: true },
    {
      event(index, event) {
        if (index !== CAST.length || event.kind !== 'final' || event.height > blocks) return
        const { tree, rules, publicKey } = simulation.nodes[index]!.core
        const entry = tree.get(event.hash)!
        if (event.rank > 0) {
          const before = tree.stateOf(tree.get(entry.parent)!)!
          if (equalBytes(rules.familyOf(before).ranking(before)[0]!.publicKey, publicKey)) room.turnsLost++
        }
        if (event.height === blocks) room.lastState = tree.stateOf(entry)
      }
    }
  )
  const unsettle = (): void => void (room.isSettled = false)
  const script = new ContestScript(platform.scripts, unsettle)
  const bots = simulation.nodes
    .slice(0, CAST.length)
    .map(node => new OwnAgent(simAgentHost(simulation, node, null, unsettle), true))
  const entrant = new OwnAgent(simAgentHost(simulation, simulation.nodes[CAST.length]!, script, unsettle))
  const started = await entrant.run(program, script.listener)
  if (!started.ok) return failed({ part: 'script', line: null, message: started.message })

  for (let ms = 0; ms <= scenario.virtualMs; ms += AGENT_STEP_MS) {
    while (!room.isSettled) {
      room.isSettled = true
      await script.answered
      await platform.nextTask()
    }
    if (script.failure !== null) return failed(script.failure)
    if (room.lastState !== null) {
      const { core } = entrant.host
      if (script.warning !== null && entrant.view().script?.decisions === 0) return failed(script.warning)
      const standing = scoreOf(room.lastState, core.publicKey)
      return {
        ok: true,
        score: { seed: scenario.seed, ...standing, turnsLost: room.turnsLost, warning: script.warning }
      }
    }
    simulation.runUntil(SIM_EPOCH_MS + ms)
    for (const agent of [...bots, entrant]) agent.follow()
  }
  return failed({
    part: null,
    line: null,
    message: `The room with seed ${scenario.seed} stalled before block ${blocks}.`
  })
}

function scoreOf(state: WorldState, publicKey: Uint8Array): Pick<RoomScore, 'blocksWon' | 'influence' | 'memes'> {
  const position = state.positionOf(publicKey)!
  return {
    blocksWon: state.agentAt(position).blocksMade,
    influence: influenceOf(state, position, state.height),
    memes: [...recentMemes(state)].filter(({ creator }) => equalBytes(creator, publicKey)).length
  }
}
