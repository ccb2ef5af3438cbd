/**
 * Lets a tab that holds a stored identity (slot) confirm that it is running, so that other tabs can
 * skip that identity without waiting. A missing answer proves nothing, because the holder may be
 * busy, throttled or frozen.
 */
import { openChannel } from './openChannel.ts'

/**
 * How long a tab waits for the holder of an identity to answer a liveness probe. An idle worker
 * answers within a few milliseconds.
 */
const PROBE_TIMEOUT_MS = 300

/**
 * Why a tab asks. It matters only to a node that has borrowed the slot:
 * - `take`: the tab wants the slot, so the borrower gives it up.
 * - `borrow`: the tab would only borrow it too, so the borrower answers.
 * - `look`: the tab wants to know whether it could take the slot, so the borrower stays silent.
 */
type Purpose = 'take' | 'borrow' | 'look'

interface Probe {
  kind: 'ask' | 'answer'
  purpose?: Purpose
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
  #onWanted: (() => void) | undefined
  #onAnswer: (() => void) | null = null

  constructor() {
    this.#channel?.addEventListener('message', event => this.#receive(event.data as Probe))
  }

  /**
   * Makes this tab answer other tabs' liveness probes for this identity (slot) from now on.
   * @param onWanted marks the slot as borrowed, and is called when a tab wants to take it
   */
  hold(name: string, onWanted?: () => void): void {
    this.#held = name
    this.#onWanted = onWanted
  }

  /**
   * Returns whether the slot's holder has answered, waiting at most `PROBE_TIMEOUT_MS`. Only one
   * probe may run at a time.
   */
  async probe(name: string, purpose: Purpose = 'look'): Promise<boolean> {
    await new Promise<void>(resolve => {
      const timer = setTimeout(resolve, PROBE_TIMEOUT_MS)
      this.#onAnswer = () => {
        if (!this.#answered.has(name)) return
        clearTimeout(timer)
        resolve()
      }
      this.#send({ kind: 'ask', purpose, name, token: this.token })
    })
    return this.#answered.has(name)
  }

  close(): void {
    this.#held = null
    this.#channel?.close()
  }

  #receive({ kind, purpose, name, token }: Probe): void {
    if (kind === 'ask' && name === this.#held) {
      if (this.#onWanted === undefined || purpose === 'borrow') this.#send({ kind: 'answer', name, token })
      else if (purpose === 'take') this.#onWanted()
    }
    if (kind !== 'answer' || token !== this.token) return
    this.#answered.add(name)
    this.#onAnswer?.()
  }

  #send(probe: Probe): void {
    this.#channel?.postMessage(probe)
  }
}

/** Whether a running node holds this slot, as its own or borrowed. */
export async function isSlotInUse(name: string): Promise<boolean> {
  const presence = new SlotPresence()
  return presence.probe(name, 'borrow').finally(() => presence.close())
}
