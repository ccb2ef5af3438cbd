/**
 * Lets the tabs of one agent send transactions in turn. A tab knows only its own pending transactions,
 * so it would otherwise sign another tab's nonce, and two equal payments would count as one.
 */
import type { Failure, Result } from '../../bridge/api'

/** How often a waiting tab checks whether it may send. */
const POLL_MS = 250
/** The number of new heads after which a tab takes another's transactions for lost, as when that tab was closed offline. */
const MAX_WAITED_HEADS = 8
/** The number of checks without a new head (a minute) after which `submit` fails. */
const MAX_IDLE_POLLS = 240

const OTHER_TAB_PENDING: Failure = {
  ok: false,
  code: 'other-tab-pending',
  message:
    'Another tab has a pending transaction of this agent, and no block has become final for a minute. Nothing was sent. Try again when the node is current.'
}

export interface Turn {
  /** The database of the tab that sent last. */
  slotName: string
  /** The agent's nonce once that tab's transactions are final. It is infinite while that tab is signing. */
  nextNonce: number
}

export interface TurnHost {
  slotName: string
  /** Replaces the turn that all tabs share, atomically. Resolves to the new value. */
  updateTurn(change: (turn: Turn | undefined) => Turn): Promise<Turn>
  /** The node's final height and the agent's nonces. */
  progress(): { height: number; provedNonce: number; nextNonce: number }
}

export class TabTurns {
  #queue: Promise<unknown> = Promise.resolve()

  constructor(private readonly host: TurnHost) {}

  /** Runs `submit` once no other tab has a pending transaction. Calls run in the order in which they were made. */
  inTurn<T>(submit: () => Promise<Result<T>>): Promise<Result<T>> {
    const result = this.#queue.then(async () => (await this.#takeTurn()) ?? submit().finally(() => this.#endTurn()))
    this.#queue = result.catch(() => undefined)
    return result
  }

  async #takeTurn(): Promise<Failure | null> {
    const { slotName } = this.host
    const own = { slotName, nextNonce: Infinity }
    let awaited: Turn | undefined
    let [lastHeight, heads, idlePolls] = [0, 0, 0]
    for (;;) {
      const { height, provedNonce } = this.host.progress()
      if (height > lastHeight) [lastHeight, heads, idlePolls] = [height, heads + 1, 0]
      else if (++idlePolls > MAX_IDLE_POLLS) return OTHER_TAB_PENDING
      const isOver = (turn: Turn): boolean =>
        turn.slotName === slotName ||
        provedNonce >= turn.nextNonce ||
        (heads > MAX_WAITED_HEADS && isSame(turn, awaited))
      // Storage that fails must not stop a payment.
      const turn = await this.host
        .updateTurn(last => (last === undefined || isOver(last) ? own : last))
        .catch(() => own)
      if (turn.slotName === slotName) return null
      if (!isSame(turn, awaited)) [awaited, heads] = [turn, 0]
      await new Promise(resolve => setTimeout(resolve, POLL_MS))
    }
  }

  async #endTurn(): Promise<void> {
    const { slotName } = this.host
    const own = { slotName, nextNonce: this.host.progress().nextNonce }
    await this.host.updateTurn(last => (last === undefined || last.slotName === slotName ? own : last)).catch(() => own)
  }
}

const isSame = (a: Turn, b: Turn | undefined): boolean => a.slotName === b?.slotName && a.nextNonce === b.nextNonce
