/**
 * Remembers which of this browser's stored identities are bots, so that each comes back with its key and its votes.
 * Tabs take the lowest free identity and new bots the highest, so neither takes the other's while it is not running.
 */
import type { Hex } from '#shared/hex'
import { databaseName, databasePrefix, MAX_SLOTS } from '#platform/browser/databaseName'
import { loadFields, saveFields } from '../browserStorage.ts'

/**
 * `bots` maps each stored identity (`StartOptions.place`) to its bot. `serverRoom` is the last room whose server ran
 * bots on request. Up to 0.10.0, `places` listed the bots of the one room `networkId`, which its first tab ran.
 */
const STORAGE_KEY = 'quorumble.practice'

export interface StoredBot {
  place: string
  /** The character that it plays, or null for a bot with a generated name. */
  name: string | null
  /** The stored identity of the tab that runs it, or null if the user has stopped it. */
  owner: string | null
}

const textOrNull = (value: unknown): string | null => (typeof value === 'string' ? value : null)

function parseBot(place: string, stored: unknown): StoredBot {
  const { name, owner }: Record<string, unknown> = { ...(stored as object | null) }
  return { place, name: textOrNull(name), owner: textOrNull(owner) }
}

export class StoredBots {
  private readonly storage: Storage | null
  readonly networkId: Hex

  constructor(storage: Storage | null, networkId: Hex) {
    this.storage = storage
    this.networkId = networkId
  }

  get list(): StoredBot[] {
    return this.#loadAll().filter(({ place }) => this.#isInRoom(place))
  }

  get hasAskedServer(): boolean {
    return loadFields(this.storage, STORAGE_KEY).serverRoom === this.networkId
  }

  noteServerRequest(): void {
    saveFields(this.storage, STORAGE_KEY, { serverRoom: this.networkId })
  }

  /** Assigns a bot to the tab `owner`: the stored one of that name, or else a new one. A nameless bot is reused only once stopped. */
  claim(name: string | null, owner: string | null): StoredBot {
    const stored = this.list.find(bot => bot.name === name && (name !== null || bot.owner === null))
    const bot = { place: stored?.place ?? this.#unusedPlace(), name, owner }
    this.save(bot)
    return bot
  }

  save(bot: StoredBot): void {
    this.#saveAll([...this.#loadAll().filter(({ place }) => place !== bot.place), bot])
  }

  /** Keeps a bot from returning by itself. It keeps its identity for when the user adds it again. */
  release(place: string | null): void {
    const bot = this.list.find(each => each.place === place)
    if (bot !== undefined) this.save({ ...bot, owner: null })
  }

  forgetAll(): void {
    this.#saveAll(this.#loadAll().filter(({ place }) => !this.#isInRoom(place)))
  }

  #isInRoom(place: string): boolean {
    return place.startsWith(databasePrefix(this.networkId))
  }

  #unusedPlace(): string {
    const used = new Set(this.list.map(({ place }) => place))
    let slot = MAX_SLOTS - 1
    while (used.has(databaseName(this.networkId, slot))) slot--
    return databaseName(this.networkId, slot)
  }

  #loadAll(): StoredBot[] {
    const { bots, networkId, places } = loadFields(this.storage, STORAGE_KEY)
    if (typeof bots === 'object' && bots !== null)
      return Object.entries(bots).map(([place, bot]) => parseBot(place, bot))
    if (typeof networkId !== 'string' || !Array.isArray(places)) return []
    const owner = databaseName(networkId, 0)
    return places.flatMap(place => (typeof place === 'string' ? [{ place, name: null, owner }] : []))
  }

  #saveAll(all: readonly StoredBot[]): void {
    const bots = Object.fromEntries(all.map(({ place, ...bot }) => [place, bot]))
    saveFields(this.storage, STORAGE_KEY, { bots, networkId: undefined, count: undefined, places: undefined })
  }
}
