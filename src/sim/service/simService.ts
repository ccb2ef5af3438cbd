/** Implements `SimApi`, the simulator interface that a page calls. */
import type { AgentProgram } from '#agent/config/config'
import type { BlockAudit } from '#shared/chain/audit'
import type {
  FlawedRuleReport,
  FlawedRuleRun,
  MerkleCheck,
  SimApi,
  SimFault,
  SimRun,
  SimRunReport,
  SimStart,
  SimUpdate
} from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { RoomResult } from '#shared/contest/contest'
import type { LabPiece, LabRoom, LabScript } from '#shared/lab/lab'
import type { ChainScript, ChainTrace } from '#shared/lab/longestChain'
import type { Attack, AttackBatch, AttackRun, Tally } from '#shared/lab/longestChainAttacks'
import type { BlockDetail } from '#shared/views/chain'
import type { FoundBlock } from '#node/queries/findBlock'
import type { Clock } from '#node/clock'
import type { NodeCore } from '#node/full/nodeCore'
import { blockAudit } from '#node/views/auditView'
import { blockDetail } from '#node/views/blockDetail'
import { parseBlockId } from '#node/queries/blockId'
import { assert } from '#core/result'
import { LabRunManager } from '../lab/labRunManager.ts'
import type { RulesSandbox } from '../lab/customRules.ts'
import { runAttacks, traceAttack } from '../longestChain/attacks/runAttack.ts'
import { traceLongestChain } from '../longestChain/traceLongestChain.ts'
import type { SimPlatform } from '../engine/simulation.ts'
import { playContestRoom } from '../workloads/contestRoom.ts'
import type { ContestPlatform } from '../workloads/contestRoom.ts'
import { compareFlawedRule, runScenario } from './batchRuns.ts'
import { demoScenario } from './demoScenario.ts'
import { checkMerkleProof } from './merkleExample.ts'
import { SimPlayer } from './simPlayer.ts'

const NOT_STARTED: ApiFailure = { ok: false, code: 'not-started', message: 'No simulation is running.' }

export class SimService implements SimApi {
  readonly platform: () => Promise<SimPlatform>
  readonly clock: Clock
  readonly contestPlatform?: ContestPlatform
  readonly #lab: LabRunManager
  #player: SimPlayer | null = null
  #starting: Promise<void> = Promise.resolve()
  /** Incremented by every stop, so that a start can detect that it has been superseded. */
  #generation = 0

  /**
   * @param platform Creates a new platform for each simulation.
   * @param openSandbox Loads the sandbox for lab runs with custom rules.
   * @param contestPlatform Needed only to play the rooms of a contest.
   */
  constructor(
    platform: () => Promise<SimPlatform>,
    clock: Clock,
    openSandbox?: () => Promise<RulesSandbox>,
    contestPlatform?: ContestPlatform
  ) {
    this.platform = platform
    this.clock = clock
    this.contestPlatform = contestPlatform
    this.#lab = new LabRunManager(platform, openSandbox)
  }

  /** Starts a new simulation. Concurrent calls run one after another. */
  start(options: SimStart): Promise<ApiResult<null>> {
    const started = this.#starting.then(() => this.#open(options))
    this.#starting = started.then(
      () => undefined,
      () => undefined
    )
    return started
  }

  async #open(options: SimStart): Promise<ApiResult<null>> {
    await this.stop()
    const generation = this.#generation
    const scenario = demoScenario(options)
    if (!scenario.ok) return scenario
    const player = new SimPlayer(scenario.value, options, await this.platform(), this.clock)
    player.warmUp()
    if (generation !== this.#generation) return NOT_STARTED
    this.#player = player
    player.play()
    return { ok: true, value: null }
  }

  async stop(): Promise<void> {
    this.#generation++
    this.#player?.close()
    this.#player = null
  }

  async play(): Promise<void> {
    this.#player?.play()
  }

  async pause(): Promise<void> {
    this.#player?.pause()
  }

  async fault(fault: SimFault): Promise<void> {
    this.#player?.injectFault(fault)
  }

  async openLab(script: LabScript): Promise<ApiResult<LabRoom & { id: number }>> {
    return this.#lab.open(script)
  }

  async playLab(id: number, until: number): Promise<ApiResult<LabPiece>> {
    return this.#lab.play(id, until)
  }

  async closeLab(id: number): Promise<void> {
    this.#lab.close(id)
  }

  async runLongestChain(script: ChainScript, until: number): Promise<ApiResult<ChainTrace>> {
    return traceLongestChain(script, until)
  }

  async runAttacks(batch: AttackBatch): Promise<ApiResult<Tally[]>> {
    return runAttacks(batch)
  }

  async traceAttack(attack: Attack, seed: number, number: number): Promise<ApiResult<AttackRun>> {
    return traceAttack(attack, seed, number)
  }

  async checkMerkleProof(balances: { balance: number; claimedBalance: number }): Promise<MerkleCheck> {
    return checkMerkleProof(balances)
  }

  async focus(node: number): Promise<void> {
    this.#player?.setFocus(node)
  }

  async subscribe(listener: (update: SimUpdate) => void | Promise<void>): Promise<number> {
    return this.#player?.publisher.subscribe(listener) ?? 0
  }

  async unsubscribe(id: number): Promise<void> {
    this.#player?.publisher.unsubscribe(id)
  }

  async block(heightOrHash: number | string): Promise<ApiResult<BlockDetail>> {
    const found = this.#find(heightOrHash)
    return found.ok ? { ok: true, value: blockDetail(found.value.core, found.value.block) } : found
  }

  async audit(heightOrHash: number | string): Promise<ApiResult<BlockAudit>> {
    const found = this.#find(heightOrHash)
    return found.ok ? blockAudit(found.value.core, found.value.block) : found
  }

  #find(heightOrHash: number | string): ApiResult<{ core: NodeCore; block: FoundBlock }> {
    if (this.#player === null) return NOT_STARTED
    const id = parseBlockId(heightOrHash)
    const found = id === null ? null : this.#player.find(id)
    if (found === null)
      return {
        ok: false,
        code: 'unknown-block',
        message: 'This block is no longer in memory. The simulation keeps only the newest 64 final blocks.'
      }
    return { ok: true, value: found }
  }

  async run(options: SimRun): Promise<ApiResult<SimRunReport>> {
    return runScenario(options, await this.platform(), this.clock)
  }

  async playContestRoom(program: AgentProgram, seed: number, blocks: number): Promise<RoomResult> {
    assert(this.contestPlatform !== undefined, 'a simulator that plays contests has a platform for them')
    return playContestRoom(program, seed, blocks, this.contestPlatform)
  }

  async asWritten(options: FlawedRuleRun): Promise<ApiResult<FlawedRuleReport>> {
    return compareFlawedRule(options, this.clock)
  }
}
