/** Cuts off a testnet's leader through the testnet's own partition, and keeps track of what follows. */
import type { Hex } from '#shared/hex'
import type { Session } from '../../session/session.svelte.ts'
import { afterCut, leaderToCut, type CutStage } from './familySteps.ts'

const UNTRIED: CutStage = { kind: 'untried' }

class LeaderCut {
  #stage = $state.raw(UNTRIED)
  #networkId = $state<Hex>()
  /** Whether the node has reported the cut. If it then reports none, the user has healed it on another screen. */
  #isInForce = false

  stageIn(networkId: Hex): CutStage {
    return networkId === this.#networkId ? this.#stage : UNTRIED
  }

  start(): void {
    this.#stage = { kind: 'armed' }
    this.#isInForce = false
  }

  end(session: Session): void {
    const isCancelled = this.#stage.kind === 'armed'
    if (!isCancelled) void session.tab.cut([])
    this.#stage = isCancelled ? UNTRIED : { kind: 'done' }
  }

  /** Advances the experiment with the node's view. Call it in an effect. */
  follow({ node, tab }: Session): void {
    if (node.status?.networkId !== this.#networkId) {
      this.#networkId = node.status?.networkId
      this.#stage = UNTRIED
    }
    const stage = this.#stage
    if (stage.kind === 'armed') {
      const leader = leaderToCut(node, node.now())
      if (leader === undefined) return
      void tab.cut([leader.peerId])
      this.#stage = { kind: 'cut', leader: leader.publicKey!, heights: [node.round!.height] }
    } else if ('leader' in stage) {
      const isCut = node.peers.some(({ cut }) => cut)
      if (this.#isInForce && !isCut) this.#stage = { kind: 'done' }
      else if (stage.kind === 'cut') this.#stage = afterCut(stage, node)
      this.#isInForce = isCut
    }
  }
}

export const leaderCut = new LeaderCut()
