/** Follows the actions that the players of a trial send in one run, so that the next run can send them again. */
import type { ActionOutbox } from '#library/app/actionSender'
import { LaunchChannels } from '#library/host/launchChannels'
import type { RecordedAction } from '#library/host/replaySource'
import type { OutboxEntry } from '#library/outbox/outboxStore'

export interface PendingAction {
  player: string
  /** The application's own name for the channel, without a launch. */
  channel: string
  text: string
}

export class PendingActions {
  /** The number of pending actions, by player. Those of earlier runs on the same testnet do not count. */
  readonly counts = $state<Record<string, number>>({})
  readonly #channels: LaunchChannels
  /** The inherited actions, until their players' nodes have started. */
  #unsent: readonly PendingAction[]
  /** The run's actions that have not failed, oldest first, by player and number in the outbox. */
  readonly #sent = new Map<string, { action: PendingAction; id: string | undefined }>()
  readonly #subscriptions: (() => void)[] = []

  constructor(launch: string, inherited: readonly PendingAction[]) {
    this.#channels = new LaunchChannels(launch)
    this.#unsent = inherited
    const counts: Record<string, number> = {}
    for (const { player } of inherited) counts[player] = (counts[player] ?? 0) + 1
    Object.assign(this.counts, counts)
  }

  /** Sends a player's inherited actions, and follows their outbox from now on. */
  follow(player: string, outbox: ActionOutbox): void {
    const onChange = (changed: readonly OutboxEntry[]): void => {
      for (const entry of this.#channels.ownEntries(changed)) this.#note(player, entry)
      this.counts[player] = outbox.open.filter(entry => this.#channels.owns(entry)).length
    }
    this.#subscriptions.push(outbox.subscribe(onChange))
    for (const { channel, text } of this.#unsent.filter(action => action.player === player)) {
      const name = this.#channels.claim(channel)
      if (name.ok) outbox.enqueue({ channel: name.value, text })
    }
    this.#unsent = this.#unsent.filter(action => action.player !== player)
  }

  /**
   * Returns the actions that a replay of `record` would lose. The outbox and the record learn at different
   * moments that an action is final, so only the record decides.
   */
  missingFrom(record: readonly RecordedAction[]): PendingAction[] {
    const recorded = new Set<string | undefined>(record.map(({ message }) => message.id))
    const missing = [...this.#sent.values()].filter(({ id }) => !recorded.has(id))
    return [...this.#unsent, ...missing.map(({ action }) => action)]
  }

  close(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe()
  }

  #note(player: string, entry: OutboxEntry): void {
    const key = `${player}/${entry.number}`
    const hasFailed = entry.outcome !== null && entry.outcome.status !== 'final'
    if (hasFailed) this.#sent.delete(key)
    else this.#sent.set(key, { action: { player, ...entry.action! }, id: entry.signed?.id })
  }
}
