/** Confines an application to the channels of its launch. */
import type { ApiResult } from '#shared/apiResult'
import { MAX_APP_CHANNELS } from '#shared/apps/apps'
import type { OutboxEntry } from '../outbox/outboxStore.ts'

const OWN_NAME = /^[A-Za-z0-9][\w.-]*$/

export class LaunchChannels {
  readonly #prefix: string
  readonly #used = new Set<string>()

  constructor(launch: string) {
    this.#prefix = `${launch}.`
  }

  /** Returns the chain's name for one of the application's channels. */
  claim(name: string): ApiResult<string> {
    if (!OWN_NAME.test(name)) {
      const message =
        'A channel’s name must be English letters, digits, dots, hyphens and underscores, starting with a letter or digit.'
      return { ok: false, code: 'bad-channel', message }
    }
    if (!this.#used.has(name) && this.#used.size >= MAX_APP_CHANNELS) {
      const message = `An application can use at most ${MAX_APP_CHANNELS} channels in the room. Put several kinds of action into one.`
      return { ok: false, code: 'bad-channel', message }
    }
    this.#used.add(name)
    return { ok: true, value: this.#prefix + name }
  }

  owns({ action }: OutboxEntry): boolean {
    return action?.channel.startsWith(this.#prefix) === true
  }

  /** Returns the entries that are this launch's actions, with the application's names for their channels. */
  ownEntries(entries: readonly OutboxEntry[]): OutboxEntry[] {
    return entries.flatMap(entry => {
      const { action } = entry
      if (action === null || !this.owns(entry)) return []
      return { ...entry, action: { ...action, channel: action.channel.slice(this.#prefix.length) } }
    })
  }
}
