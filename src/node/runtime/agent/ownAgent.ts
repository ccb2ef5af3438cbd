/** The interface through which the page runs and inspects the agent of a live node. */
import type { AgentProgram } from '#agent/config/config'
import type { ScriptListener } from '#agent/script/message'
import { EFFECTIVENESS_WINDOW_BLOCKS } from '#agent/social/effectiveness'
import type { Restraint } from '#agent/social/status'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { AgentRunView, DryRunRow } from '#shared/views/agents'
import type { AttemptView } from '#shared/views/production'
import type { NodeCore } from '../../full/nodeCore.ts'
import { hasTimedOut } from '../../views/nodeViews.ts'
import { BotRunner } from './botRunner.ts'
import { OfferResponder } from './offerResponder.ts'
import { AgentRunner } from './agentRunner.ts'
import type { AgentHost } from './agentRunner.ts'

const STOPPED: ApiFailure = {
  ok: false,
  code: 'unavailable',
  message: 'The node has stopped. Start it again to run an agent.'
}

export class OwnAgent {
  readonly host: AgentHost
  /** Created when the user first runs a program or a dry run. */
  #runner: AgentRunner | null = null
  #stopped = false
  readonly #bot: BotRunner | null
  readonly #responder: OfferResponder | null

  /**
   * @param isUnattended whether to answer alliance offers, and to play the bot that the node is
   *   named after, while no program of the user's runs
   */
  constructor(host: AgentHost, isUnattended = false) {
    this.host = host
    const bot = (this.#bot = isUnattended ? new BotRunner(host) : null)
    this.#responder = bot && new OfferResponder(host, record => bot.objectionTo(record))
  }

  /** Makes an unattended node publish memes, react and seek allies, or stops it, from the next height. */
  setSociable(isSociable: boolean): void {
    if (this.#bot !== null) this.#bot.isSociable = isSociable
  }

  /** Delays this node's votes for the blocks of these proposers, and of no others, from the next block. */
  holdBack(proposers: readonly string[]): void {
    this.host.input({ type: 'holdBack', proposers })
  }

  /** Makes the node announce every proposal at once even in a large room, or ends that. */
  announceAll(isOn: boolean): void {
    this.host.input({ type: 'announceAll', isOn })
  }

  /** Applies a program from the next block, without restarting the node. */
  async run(
    program: AgentProgram,
    listener?: ScriptListener,
    renewsSpendLimit?: boolean
  ): Promise<ApiResult<{ fromHeight: number }>> {
    return this.#ensureRunner()?.run(program, listener, renewsSpendLimit) ?? STOPPED
  }

  async dryRun(program: AgentProgram): Promise<ApiResult<DryRunRow[]>> {
    return this.#ensureRunner()?.dryRun(program) ?? STOPPED
  }

  #ensureRunner(): AgentRunner | null {
    return this.#stopped ? null : (this.#runner ??= new AgentRunner(this.host))
  }

  /** Call this after each input, so that the script runs once in every new round. */
  follow(): void {
    this.#runner?.follow()
    if (this.#stopped || this.#runner?.hasOwnProgram === true) return
    this.#bot?.follow()
    this.#responder?.follow()
  }

  view(): AgentRunView {
    const { production, mempool, publicKey } = this.host.core
    const run = this.#runner?.view() ?? { program: 'default', fromHeight: 0, script: null, social: null }
    const attempts = production.attempts().map(attempt => markTimeout(this.host.core, attempt))
    const skipped = skippedTurns(this.host.core, attempts, run.fromHeight)
    const restraints = [...skipped, ...(run.social?.restraints ?? [])].sort((a, b) => b.height - a.height)
    return {
      ...run,
      social: run.social && { ...run.social, restraints },
      metrics: production.metrics(this.host.core.agent(publicKey)?.missed ?? 0),
      attempts,
      mempool: { waiting: mempool.size, capacity: mempool.capacity }
    }
  }

  stop(): void {
    this.#stopped = true
    this.#runner?.stop()
  }
}

function markTimeout(core: NodeCore, attempt: AttemptView): AttemptView {
  const { outcome, hash } = attempt
  return outcome === 'open' && hash !== null && hasTimedOut(core, hash) ? { ...attempt, isTimedOut: true } : attempt
}

/** Reports the latest turn, if it is recent, that the running program's block interval let pass. */
function skippedTurns(core: NodeCore, attempts: readonly AttemptView[], fromHeight: number): Restraint[] {
  const { height: final, state } = core.tree.final
  const height = attempts.find(({ outcome, reason }) => outcome === 'passed' && reason === 'interval')?.height
  if (height === undefined || height < fromHeight || height + EFFECTIVENESS_WINDOW_BLOCKS <= final) return []
  const required = core.production.config.blockIntervalMs
  return [{ kind: 'turn', setting: 'block_interval', height, found: state!.config.blockIntervalMs, required }]
}
