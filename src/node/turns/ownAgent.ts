/** The agent of a live node, as its page sees it. */
import type { AgentProgram } from '../../agent/config/config'
import type { Failure, Result } from '../../bridge/api'
import type { AgentRunView, DryRunRow } from '../../bridge/views'
import { AgentRunner } from './agentRunner'
import type { AgentHost } from './agentRunner'

const STOPPED: Failure = { ok: false, code: 'unavailable', message: 'The node has stopped. Start it again to run an agent.' }

export class OwnAgent {
  /** Null until somebody runs an agent of their own. */
  #runner: AgentRunner | null = null
  #stopped = false

  constructor(readonly host: AgentHost) {}

  /** Hot: from the next block on, without a restart. */
  async run(program: AgentProgram): Promise<Result<{ fromHeight: number }>> {
    return this.#started()?.run(program) ?? STOPPED
  }

  async dryRun(program: AgentProgram): Promise<Result<DryRunRow[]>> {
    return this.#started()?.dryRun(program) ?? STOPPED
  }

  #started(): AgentRunner | null {
    return this.#stopped ? null : (this.#runner ??= new AgentRunner(this.host))
  }

  /** Call after each input: a new round is a new question to the script. */
  follow(): void {
    this.#runner?.follow()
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
