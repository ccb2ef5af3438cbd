/**
 * Records a trial of a flawed or sound rule in the format that the lab displays. It only observes,
 * so the trial keeps its own randomness and no message is intercepted.
 */
import type { Broken, LabPiece, LabRoom } from '../../bridge/lab'
import type { SimObserver, Simulation } from '../simulation'
import { LOST } from '../network'
import { SIM_EPOCH_MS } from '../simGenesis'
import { aboutOf } from './hands'
import { Recorder } from './recorder'

/**
 * The occurrence number is stored in one byte, so all later repeats of a message share this number.
 */
const MOST_SAID = 255

export class RuleRecorder {
  #simulation: (() => Simulation) | null = null
  #recorder: Recorder | null = null
  readonly #said = new Map<string, number>()
  #broken: Broken | null = null

  /** If a rule runs in several rooms, only the first is recorded. */
  readonly onlooker = (simulation: () => Simulation): SimObserver | null => {
    if (this.#simulation !== null) return null
    this.#simulation = simulation
    return {
      sent: ({ from, to, message, sentAt, arriveAt, lost }) => {
        const about = aboutOf(message)
        if (about === null) return
        const { kind, height } = about
        const key = [kind, height, from, to].join('.')
        const nth = Math.min(MOST_SAID, this.#said.get(key) ?? 0)
        this.#said.set(key, nth + 1)
        const why = simulation().nodes[to]!.online ? (simulation().network.isCut(from, to) ? 'cut' : 'lost') : 'off'
        const name = { kind, height, from, to, nth }
        this.#book.sent({ name, hash: about.hash ?? new Uint8Array(0), message, sentAt, arriveAt: lost ? LOST : arriveAt, byHand: null }, why)
      },
      event: (node, event, now) => {
        if (event.kind === 'notarised') this.#book.mark('proved', node, event.height, event.hash, now)
        if (event.kind === 'final' || event.kind === 'evidence') this.#book.mark(event.kind, node, event.height, event.hash, now)
      },
      violation: ({ invariant, message }) => {
        if (invariant === 'S1') this.#broken ??= { at: simulation().now - SIM_EPOCH_MS, isFork: true, text: message }
      }
    }
  }

  get #book(): Recorder {
    const { rules, scenario } = this.#simulation!()
    return (this.#recorder ??= new Recorder(rules.networkId, SIM_EPOCH_MS, scenario.latencyMs[1]))
  }

  told(): { room: LabRoom; piece: LabPiece } {
    const simulation = this.#simulation!()
    const { blockIntervalMs, family, latencyMs, nodes } = simulation.scenario
    const names = simulation.nodes.map(({ name }) => name)
    const quorum = Math.floor((2 * nodes) / 3) + 1
    return {
      room: { rules: { family, mode: '' }, families: [], names, quorum, intervalMs: blockIntervalMs, wayMs: latencyMs[1] },
      piece: { until: simulation.now - SIM_EPOCH_MS, ...this.#book.take(), digest: '', broken: this.#broken }
    }
  }
}
