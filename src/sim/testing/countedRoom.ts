/** A simulated midnight room that counts its traffic, and whose links can pass through a relay. */
import { messageBytes } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import type { GossipName } from '#node/base/messages'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import type { MessageInterceptor } from '../engine/simTransport.ts'
import { Simulation } from '../engine/simulation.ts'
import type { SimPlatform } from '../engine/simulation.ts'

/** The latency of every link. */
export const HOP_MS = 25

export interface Traffic {
  /** The messages of each kind, counted once per receiver. */
  copies: Record<string, number>
  bytes: number
}

/** Node 0 is the relay. `run` throws if an invariant is violated. */
export class CountedRoom {
  readonly sim: Simulation
  /** Decides which gossip between two other nodes the relay drops. */
  isDropped: (message: MessageOf<GossipName>) => boolean = () => false
  /** Decides how much later than usual gossip arrives. */
  lateMs: (from: number, to: number, message: MessageOf<GossipName>) => number = () => 0
  #traffic: Traffic = { copies: {}, bytes: 0 }
  #delays: number[] = []

  constructor(nodes: number, changes: Partial<Scenario> = {}, platform: Partial<SimPlatform> = {}) {
    const scenario = createScenario('fault-free', {
      family: 'midnight',
      seed: 1,
      nodes,
      latencyMs: [HOP_MS, HOP_MS],
      diskMs: [0, 0],
      transfersPerMinute: 0,
      socialPerMinute: 0,
      ...changes
    })
    const crypto = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
    this.sim = new Simulation(
      scenario,
      { ...crypto, interceptor: this.#relay(), ...platform },
      {
        replied: (_from, _to, reply) => this.#count(reply.kind, messageBytes(reply).length),
        event: (node, event, at) => {
          if (node === 1 && event.kind === 'final') this.#delays.push(at - this.sim.checkers.timestampAt(event.height))
        }
      }
    )
    // A manual fault turns off the checks that only hold in a room without faults.
    this.sim.setLoss(0)
  }

  /** Returns the traffic in this time, and how long each block took to become final on node 1. */
  run(seconds: number): Traffic & { delays: number[] } {
    this.#traffic = { copies: {}, bytes: 0 }
    this.#delays = []
    this.sim.runUntil(this.sim.now + 1000 * seconds)
    return { ...this.#traffic, delays: this.#delays }
  }

  /** The lowest final height of any node. */
  get height(): number {
    return Math.min(...this.sim.nodes.map(({ core }) => core.tree.final.height))
  }

  #count(kind: string, bytes: number): void {
    this.#traffic.copies[kind] = (this.#traffic.copies[kind] ?? 0) + 1
    this.#traffic.bytes += bytes
  }

  #relay(): MessageInterceptor {
    return {
      randomFor: () => this.sim.network.random,
      withholds: () => false,
      intercept: (from, to, { reading: { decoded }, bytes }) => {
        const isRelayed = from !== 0 && to !== 0
        const isSilenced = !decoded.ok || (isRelayed && this.isDropped(decoded.value))
        if (decoded.ok && !isSilenced) this.#count(decoded.value.kind, bytes.length)
        const lateMs = (isRelayed ? HOP_MS : 0) + (decoded.ok ? this.lateMs(from, to, decoded.value) : 0)
        const { random } = this.sim.network
        return { random, changed: null, isLost: false, isSilenced, isDouble: false, lateMs, sent: () => undefined }
      }
    }
  }
}
