/**
 * Records a trial of a flawed or sound rule in the format that the lab displays. It only observes,
 * so the trial keeps its own randomness and no message is intercepted.
 */
import type { LabViolation, LabPiece, LabRoom } from '#shared/lab/lab'
import type { SimObserver, Simulation } from '../engine/simulation.ts'
import { LOST } from '../engine/simNetwork.ts'
import { SIM_EPOCH_MS } from '../engine/simGenesis.ts'
import { describeMessage } from './labInterceptor.ts'
import { LabRecorder } from './labRecorder.ts'

/**
 * The highest number that distinguishes repeats of the same message. The number is stored in one
 * byte, so all later repeats share this value.
 */
const MAX_OCCURRENCE = 255

export class TrialRecorder {
  #simulation: (() => Simulation) | null = null
  #recorder: LabRecorder | null = null
  readonly #occurrences = new Map<string, number>()
  #firstFork: LabViolation | null = null

  /**
   * Creates the observer that records a simulation. If the trial of a rule runs several
   * simulations, only the first is recorded.
   */
  readonly createObserver = (simulation: () => Simulation): SimObserver | null => {
    if (this.#simulation !== null) return null
    this.#simulation = simulation
    return {
      sent: ({ from, to, message, sentAt, arriveAt, lost }) => {
        const description = describeMessage(message)
        if (description === null) return
        const { kind, height } = description
        const key = [kind, height, from, to].join('.')
        const nth = Math.min(MAX_OCCURRENCE, this.#occurrences.get(key) ?? 0)
        this.#occurrences.set(key, nth + 1)
        const lossReason = simulation().nodes[to]!.online
          ? simulation().network.isPartitioned(from, to)
            ? 'cut'
            : 'lost'
          : 'off'
        const name = { kind, height, from, to, nth }
        this.#activeRecorder.recordMessage(
          {
            name,
            hash: description.hash ?? new Uint8Array(0),
            message,
            sentAt,
            arriveAt: lost ? LOST : arriveAt,
            userAction: null
          },
          lossReason
        )
      },
      event: (node, event, now) => {
        if (event.kind === 'notarised') this.#activeRecorder.recordEvent('proved', node, event.height, event.hash, now)
        if (event.kind === 'final') this.#activeRecorder.recordEvent('final', node, event.height, event.hash, now)
        if (event.kind === 'evidence') {
          const offender = simulation().indexOfKey(event.proposer)
          this.#activeRecorder.recordEvent('evidence', node, event.height, event.hash, now, offender)
        }
      },
      violation: ({ invariant, message }) => {
        if (invariant === 'S1') this.#firstFork ??= { at: simulation().now - SIM_EPOCH_MS, isFork: true, text: message }
      }
    }
  }

  get #activeRecorder(): LabRecorder {
    const { rules, scenario } = this.#simulation!()
    return (this.#recorder ??= new LabRecorder(rules.networkId, SIM_EPOCH_MS, scenario.latencyMs[1]))
  }

  toLabRun(): { room: LabRoom; piece: LabPiece } {
    const simulation = this.#simulation!()
    const { blockIntervalMs, family, latencyMs, nodes } = simulation.scenario
    const names = simulation.nodes.map(({ name }) => name)
    const quorum = Math.floor((2 * nodes) / 3) + 1
    return {
      room: {
        rules: { family, mode: '' },
        families: [],
        names,
        quorum,
        intervalMs: blockIntervalMs,
        wayMs: latencyMs[1]
      },
      piece: {
        until: simulation.now - SIM_EPOCH_MS,
        ...this.#activeRecorder.drain(),
        digest: '',
        broken: this.#firstFork
      }
    }
  }
}
