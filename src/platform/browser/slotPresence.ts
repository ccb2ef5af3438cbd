/**
 * Lets a tab that holds a stored identity (slot) confirm that it is running, so that other tabs can
 * skip that identity without waiting. A missing answer proves nothing, because the holder may be
 * busy, throttled or frozen.
 */
import { openChannel } from './openChannel'

/**
 * How long a tab waits for the holder of an identity to answer a liveness probe. An idle worker
 * answers within a few milliseconds.
 */
const PROBE_TIMEOUT_MS = 300

interface Probe {
  kind: 'ask' | 'answer'
  /** The name of the stored identity (slot) whose holder is probed. */
  name: string
  /** Identifies the tab that sent the probe. */
  token: string
}

export class SlotPresence {
  /** A random id for this tab. `crypto.randomUUID` is not used because it needs a secure origin. */
  readonly token = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte =>
    byte.toString(16).padStart(2, '0')
  ).join('')
  readonly #channel = openChannel('quorumble/slots')
  /**
   * The names of the identities (slots) whose holders have answered a liveness probe, even if the
   * answer was late.
   */
  readonly #answered = new Set<string>()
  #held: string | null = null
  #onAnswer: (() => void) | null = null

  constructor() {
    this.#channel?.addEventListener('message', event => this.#receive(event.data as Probe))
  }

  /** Makes this tab answer other tabs' liveness probes for this identity (slot) from now on. */
  hold(name: string): void {
    this.#held = name
  }

  /**
   * Returns whether the slot's holder has answered, waiting at most `PROBE_TIMEOUT_MS`. Only one
   * probe may run at a time.
   */
  async probe(name: string): Promise<boolean> {
    await new Promise<void>(resolve => {
      const timer = setTimeout(resolve, PROBE_TIMEOUT_MS)
      this.#onAnswer = () => {
        if (!this.#answered.has(name)) return
        clearTimeout(timer)
        resolve()
      }
      this.#send({ kind: 'ask', name, token: this.token })
    })
    return this.#answered.has(name)
  }

  close(): void {
    this.#held = null
    this.#channel?.close()
  }

  #receive({ kind, name, token }: Probe): void {
    if (kind === 'ask' && name === this.#held) this.#send({ kind: 'answer', name, token })
    if (kind !== 'answer' || token !== this.token) return
    this.#answered.add(name)
    this.#onAnswer?.()
  }

  #send(probe: Probe): void {
    this.#channel?.postMessage(probe)
  }
}
