/** The interface through which the page runs and inspects the agent of a live node. */
import type { AgentProgram } from '../../../agent/config/config'
import type { ScriptListener } from '../../../agent/script/message'
import type { Failure, Result } from '../../../bridge/api'
import type { AgentRunView, DryRunRow } from '../../../bridge/views'
import { OfferResponder } from '../social/offerResponder'
import { AgentRunner } from './agentRunner'
import type { AgentHost } from './agentRunner'

const STOPPED: Failure = {
  ok: false,
  code: 'unavailable',
  message: 'The node has stopped. Start it again to run an agent.'
}

export class OwnAgent {
  /** Created when the user first runs a program or a dry run. */
  #runner: AgentRunner | null = null
  #stopped = false
  readonly #responder: OfferResponder | null

  /** @param isUnattended whether to answer alliance offers while no program of the user's runs */
  constructor(
    readonly host: AgentHost,
    isUnattended = false
  ) {
    this.#responder = isUnattended ? new OfferResponder(host) : null
  }

  /** Applies a program from the next block, without restarting the node. */
  async run(program: AgentProgram, listener?: ScriptListener): Promise<Result<{ fromHeight: number }>> {
    return this.#ensureRunner()?.run(program, listener) ?? STOPPED
  }

  async dryRun(program: AgentProgram): Promise<Result<DryRunRow[]>> {
    return this.#ensureRunner()?.dryRun(program) ?? STOPPED
  }

  #ensureRunner(): AgentRunner | null {
    return this.#stopped ? null : (this.#runner ??= new AgentRunner(this.host))
  }

  /** Call this after each input, so that the script runs once in every new round. */
  follow(): void {
    this.#runner?.follow()
    if (!this.#stopped && this.#runner?.hasOwnProgram !== true) this.#responder?.follow()
  }

  view(): AgentRunView {
    const { production, mempool, publicKey } = this.host.core
    return {
      ...(this.#runner?.view() ?? { program: 'default', fromHeight: 0, script: null, social: null }),
      metrics: production.metrics(this.host.core.agent(publicKey)?.missed ?? 0),
      attempts: production.attempts(),
      mempool: { waiting: mempool.size, capacity: mempool.capacity }
    }
  }

  stop(): void {
    this.#stopped = true
    this.#runner?.stop()
  }
}
