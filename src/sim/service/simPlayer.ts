/**
 * Plays the on-screen simulation in real time. It publishes the view of one focused node and
 * applies the faults that the user injects.
 */
import type { SimFault, SimStart, SimUpdate } from '#shared/api'
import type { Update } from '#shared/views/update'
import { findInTree } from '#node/queries/findBlock'
import type { FoundBlock } from '#node/queries/findBlock'
import type { Clock } from '#node/clock'
import type { NodeCore } from '#node/full/nodeCore'
import { Narrator } from '#node/views/narrator'
import { Publisher } from '#node/runtime/driver/publisher'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import type { SimNode, SimObserver, SimPlatform } from '../engine/simulation.ts'
import { messageEventOf, simNodeView, simSlices } from './simViews.ts'

/** Real time between two simulation steps, one frame at 30 frames per second. */
const STEP_MS = 33
/**
 * The maximum amount of elapsed real time that one step simulates. It limits catching up, for
 * example after the tab was suspended.
 */
const MAX_STEP_MS = 500
/**
 * The number of block intervals that are simulated before the first frame. By then some blocks are
 * final, and the next round is less than a second away.
 */
const WARM_UP_INTERVALS = 4.8

export class SimPlayer {
  readonly simulation: Simulation
  readonly publisher: Publisher<SimUpdate>
  readonly #speed: number
  readonly #clock: Clock
  readonly #narrator = new Narrator('onlooker')
  #focus = 0
  /** False while the Simulation constructor runs, during which nodes already send messages. */
  #isConstructed = false
  #playing = false
  /** The real time of the last step. */
  #steppedAt = 0
  #cancelStep: (() => void) | null = null
  /** The offset from virtual time to wall-clock time, which the page's countdowns need. */
  #shift = 0

  constructor(scenario: Scenario, { speed }: Pick<SimStart, 'speed'>, platform: SimPlatform, clock: Clock) {
    this.#speed = speed
    this.#clock = clock
    this.simulation = new Simulation(scenario, platform, this.#observer(scenario))
    this.#isConstructed = true
    this.publisher = new Publisher<SimUpdate>(
      {
        slices: () => simSlices(this.simulation, this.focusedNode, this.#shift),
        eventsSince: seq => this.#narrator.since(seq),
        decorate: update => this.#decorate(update)
      },
      clock
    )
  }

  /** The node whose view the page shows. */
  get focusedNode(): SimNode {
    return this.simulation.nodes[this.#focus]!
  }

  /** Simulates the first blocks before anything is displayed. */
  warmUp(): void {
    const warmUpMs = WARM_UP_INTERVALS * this.simulation.scenario.blockIntervalMs
    this.#shift = this.#clock.now() - SIM_EPOCH_MS - warmUpMs
    this.simulation.runUntil(SIM_EPOCH_MS + warmUpMs)
  }

  #observer(scenario: Scenario): SimObserver {
    return {
      sent: ({ from, to, message, sentAt, arriveAt, lost }) => {
        if (!this.#isConstructed) return
        const { nodes } = this.simulation
        const messageEvent = messageEventOf(nodes[from]!, nodes[to]!, message.bytes, {
          sentAt: sentAt + this.#shift,
          arriveAt: arriveAt + this.#shift,
          lost
        })
        if (messageEvent !== null) this.publisher.addPulse(messageEvent)
      },
      // Keep the on-screen simulation running after a violation, and show the seed so that the
      // violation can be reproduced.
      violation: ({ message }) => {
        const text = `The simulation violated an invariant (${message}). You can reproduce this with seed ${scenario.seed.toString(16)}.`
        this.#narrator.add({ kind: 'error', text }, this.#clock.now())
      },
      event: (node, event, now) => {
        if (this.#isConstructed && node === this.#focus)
          this.#narrator.narrate(this.focusedNode.core, event, now + this.#shift)
      }
    }
  }

  #decorate(update: Update): SimUpdate {
    return { ...update, virtualNow: this.simulation.now + this.#shift, nodes: this.simulation.nodes.map(simNodeView) }
  }

  play(): void {
    if (this.#playing) return
    this.#playing = true
    this.#steppedAt = this.#clock.now()
    this.#step()
  }

  pause(): void {
    this.#playing = false
    this.#cancelStep?.()
  }

  /** Stops the player permanently. */
  close(): void {
    this.pause()
    this.publisher.stop()
  }

  /** Runs one step and only then schedules the next, so that slow steps never pile up. */
  #step(): void {
    const now = this.#clock.now()
    const elapsed = Math.min(MAX_STEP_MS, now - this.#steppedAt)
    this.#steppedAt = now
    this.simulation.runUntil(this.simulation.now + elapsed * this.#speed)
    // Virtual time stops while paused or suspended, so update the offset to keep countdowns
    // correct.
    this.#shift = now - this.simulation.now
    this.publisher.changed()
    this.#cancelStep = this.#clock.after(STEP_MS, () => this.#step())
  }

  setFocus(node: number): void {
    if (this.simulation.nodes[node] === undefined) return
    this.#focus = node
    this.publisher.changed()
  }

  /**
   * Finds a block that the node shown on the page knows. If the block lost its round, that node may
   * have only its header, and the body comes from the block's proposer.
   */
  find(id: number | string): { core: NodeCore; block: FoundBlock } | null {
    const { core } = this.focusedNode
    const block = findInTree(core, id) ?? this.#findOnAnyNode(id)
    return block === null ? null : { core, block }
  }

  #findOnAnyNode(id: number | string): FoundBlock | null {
    // Search other nodes only if the focused node has the block's header.
    if (typeof id !== 'string' || this.focusedNode.core.tree.get(id) === undefined) return null
    for (const { core } of this.simulation.nodes) {
      const found = findInTree(core, id)
      if (found !== null) return found
    }
    return null
  }

  injectFault(fault: SimFault): void {
    const { simulation } = this
    switch (fault.kind) {
      case 'offline':
        if (simulation.nodes[fault.node] !== undefined) simulation.crash(fault.node, null)
        if (fault.node === this.#focus)
          this.#focus = Math.max(
            0,
            simulation.nodes.findIndex(node => node.online)
          )
        break
      case 'online':
        if (simulation.nodes[fault.node] !== undefined) simulation.restart(fault.node)
        break
      case 'split':
        simulation.heal('all')
        simulation.partition(fault.left)
        break
      case 'heal':
        simulation.heal('all')
        simulation.setLoss(0)
        for (const node of simulation.nodes) simulation.restart(node.index)
        break
      case 'drop':
        simulation.setLoss(Math.max(0, Math.min(1000, fault.milli)))
    }
    this.publisher.changed()
  }
}
