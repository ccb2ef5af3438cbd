/** Switches the agent program of this tab's node and whom it holds back, and stores both for the next start. */
import type { ApiResult } from '#shared/apiResult'
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'
import type { AgentPrograms, RememberedProgram } from './agentPrograms.ts'
import { NOT_A_NODE, type NodeClient } from './nodeClient.ts'

export class RunningAgent {
  /** The stored program of each agent in this browser. Null until the first start. */
  programs = $state.raw<AgentPrograms | null>(null)
  /** The program that the node runs, or null for the default one. */
  program = $state.raw<RememberedProgram | null>(null)
  /** The proposers whose blocks get this node's vote as late as the rules allow. */
  heldBack = $state.raw<Hex[]>([])
  readonly #node: NodeClient

  constructor(node: NodeClient) {
    this.#node = node
  }

  /**
   * Runs the user's choice.
   * @param program null to run the default program and clear the stored choice
   * @param options `renewsSpendLimit` forgets what earlier scripts have spent
   */
  async run(
    program: RememberedProgram | null,
    options: { renewsSpendLimit: boolean }
  ): Promise<ApiResult<{ fromHeight: number }>> {
    const agentId = this.#node.view.status?.agentId
    if (agentId === undefined) return NOT_A_NODE
    const result = await this.#node.ask(api => api.runAgent(program ?? { toml: '', script: null }, options))
    if (!result.ok) return result
    this.program = program
    this.programs?.save(agentId, program)
    return result
  }

  holdBack(proposer: Hex, isOn: boolean): void {
    const agentId = this.#node.view.status?.agentId
    if (agentId === undefined) return
    this.#setHeldBack([...this.heldBack.filter(key => key !== proposer), ...(isOn ? [proposer] : [])])
    this.programs?.saveHeldBack(agentId, this.heldBack)
  }

  #setHeldBack(proposers: Hex[]): void {
    this.heldBack = proposers
    void this.#node.query(api => api.holdBack(proposers))
  }

  /**
   * Resumes the program that this agent ran before the tab was closed, with what is left of its
   * spend limit. A light node proposes no blocks, so it runs no program.
   */
  resume({ agentId, role }: Status): void {
    const program = role === 'light' ? null : (this.programs?.get(agentId) ?? null)
    this.program = program
    if (program !== null) void this.#node.ask(api => api.runAgent(program))
    this.heldBack = role === 'light' ? [] : (this.programs?.heldBackBy(agentId) ?? [])
    if (this.heldBack.length > 0) this.#setHeldBack(this.heldBack)
  }
}
