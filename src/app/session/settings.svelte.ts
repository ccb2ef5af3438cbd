/** Stores the user's preferences and what this tab needs to resume its node after a reload. */
import type { Checkpoint } from '#shared/views/light'
import type { FamilyRules } from '#shared/views/room'
import { loadFields, saveFields, onStorageChange } from './browserStorage.ts'

export type Theme = 'auto' | 'light' | 'dark'
export interface Transports {
  tab: boolean
  webrtc: boolean
  relay: boolean
}
/** The room last joined through a link, stored so that a reload returns to it. */
export interface Room {
  networkId: string
  relays: string[]
  /**
   * The link's trusted checkpoint, stored so that a reload starts from it again. Without one, the
   * node starts from genesis.
   */
  checkpoint?: Checkpoint | null
  /** Set for this browser's testnet, which has nothing to do with the page's server. */
  isTestnet?: true
  /** Set, as well as `isTestnet`, for the testnet in which a visitor plays with the bots. */
  isChaosRoom?: true
}

/** Where a tab was before it joined the testnet. */
interface PreviousRoom {
  wasNode: boolean
  room: Room | null
  name: string | null
  place: string | null
  role: Stored['role']
}

/**
 * A testnet's plan is in `localStorage` under this key, a dot and its network id (see
 * testnetPlan.ts). Plans that releases up to 0.4.0 stored are under the key alone, and under the next one.
 */
export const TESTNET_STORAGE_KEY = 'quorumble.testnet'
export const CHAOS_ROOM_STORAGE_KEY = 'quorumble.chaosRoom'

interface Stored {
  theme: Theme
  /**
   * Whether this browser ran a node last time. If so, the node starts automatically on the next
   * visit.
   */
  wasNode: boolean
  room: Room | null
  /** The id of the server's network at the last visit. */
  network: string | null
  /**
   * The id of the server's previous network. It is kept until the user has been told that the key
   * and chain from that network are still stored.
   */
  earlier: string | null
  /**
   * The name of the last agent, so that the Room screen can show which name the user will join
   * under.
   */
  name: string | null
  /**
   * The consensus family and mode chosen for the simulation, or null if the user has never chosen.
   */
  simulated: FamilyRules | null
  transports: Transports
  /** The role that the user chose, or null to choose by device. */
  role: 'light' | 'full' | null
  /** Whether single-key shortcuts are enabled. WCAG 2.1.4 requires a way to turn them off. */
  shortcuts: boolean
  /** Whether chain events are announced in the live region. */
  announcements: boolean
  /** Whether Live opens the list of goals. */
  guided: boolean
  /**
   * The browser stores several node identities, and each open tab holds a different one. This value
   * identifies the one that this tab held when its node started.
   */
  place: string | null
  beforeTestnet: PreviousRoom | null
}

const STORAGE_KEY = 'quorumble.settings'
const DEFAULTS: Stored = {
  theme: 'auto',
  wasNode: false,
  room: null,
  network: null,
  earlier: null,
  name: null,
  simulated: null,
  transports: { tab: true, webrtc: true, relay: true },
  role: null,
  shortcuts: true,
  announcements: true,
  guided: false,
  place: null,
  beforeTestnet: null
}
/**
 * Settings that belong to one tab. A reload restores them regardless of what other tabs have
 * changed, and a new tab starts with the values written last.
 */
const PER_TAB_KEYS = ['wasNode', 'room', 'name', 'transports', 'role', 'place', 'beforeTestnet'] as const
/** Settings that all tabs share. */
const SHARED_KEYS = ['theme', 'shortcuts', 'announcements', 'guided'] as const
/** Settings that apply in every room of the origin. */
const PREFERENCE_KEYS = [...SHARED_KEYS, 'simulated'] as const

const pick = (from: object, names: readonly string[]): object =>
  Object.fromEntries(Object.entries(from).filter(([name]) => names.includes(name)))

export class Settings {
  theme = $state<Theme>(DEFAULTS.theme)
  wasNode = $state(DEFAULTS.wasNode)
  room = $state.raw<Room | null>(DEFAULTS.room)
  network: string | null = DEFAULTS.network
  earlier = $state<string | null>(DEFAULTS.earlier)
  name = $state<string | null>(DEFAULTS.name)
  simulated = $state.raw<FamilyRules | null>(DEFAULTS.simulated)
  transports = $state.raw<Transports>(DEFAULTS.transports)
  role = $state<'light' | 'full' | null>(DEFAULTS.role)
  shortcuts = $state(DEFAULTS.shortcuts)
  announcements = $state(DEFAULTS.announcements)
  guided = $state(DEFAULTS.guided)
  place: string | null = DEFAULTS.place
  beforeTestnet = DEFAULTS.beforeTestnet
  readonly #storage: Storage | null
  readonly #tabStorage: Storage | null
  readonly #originStorage: Storage | null

  /**
   * @param storage the room's `localStorage`, or null if access is denied
   * @param search `location.search`; `?transports=tab,relay` and `?role=light` override the stored
   *   values, and `?identity=` names the stored identity that a new tab takes
   * @param tab `sessionStorage`, or null if access is denied
   * @param origin the `localStorage` that all rooms share
   */
  constructor(storage: Storage | null, search: string, tab: Storage | null = null, origin = storage) {
    this.#originStorage = origin
    this.#storage = storage
    this.#tabStorage = tab
    const stored = parseSettings({
      ...this.#load(),
      ...pick(loadFields(tab, STORAGE_KEY), PER_TAB_KEYS)
    })
    onStorageChange(STORAGE_KEY, () => this.#followOtherTab(parseSettings(this.#load())))
    Object.assign(this, stored)
    this.transports = transportsFromQuery(search) ?? stored.transports
    const query = new URLSearchParams(search)
    this.role = parseRole(query.get('role')) ?? stored.role
    this.place ??= query.get('identity')
  }

  #load(): Record<string, unknown> {
    const preferences = pick(loadFields(this.#originStorage, STORAGE_KEY), PREFERENCE_KEYS)
    return { ...loadFields(this.#storage, STORAGE_KEY), ...preferences }
  }

  #followOtherTab(latest: Stored): void {
    Object.assign(this, pick(latest, SHARED_KEYS))
    // Another tab has joined as the agent that this one was offering, so this one needs a name of its own.
    const hasOwnAgent = this.wasNode || this.place !== null
    if (!hasOwnAgent && latest.wasNode && latest.name === this.name) this.name = null
  }

  /** Applies the changes and persists them. */
  change(changes: Partial<Stored>): void {
    Object.assign(this, changes)
    saveFields(this.#storage, STORAGE_KEY, { ...changes, place: undefined })
    const preferences = pick(changes, PREFERENCE_KEYS)
    if (Object.keys(preferences).length > 0) saveFields(this.#originStorage, STORAGE_KEY, preferences)
    saveFields(this.#tabStorage, STORAGE_KEY, pick(changes, PER_TAB_KEYS))
  }

  /** Whether this tab's room is the testnet, which it may also have joined through a room link. */
  get isInTestnet(): boolean {
    const { room } = this
    if (room === null) return false
    const keys = [`${TESTNET_STORAGE_KEY}.${room.networkId}`, TESTNET_STORAGE_KEY, CHAOS_ROOM_STORAGE_KEY]
    return room.isTestnet ?? keys.some(key => loadFields(this.#storage, key).networkId === room.networkId)
  }

  get isInChaosRoom(): boolean {
    return this.room?.isChaosRoom === true
  }

  /** Records the tab's room and agent before the tab joins the testnet. */
  rememberRoom(): void {
    const { wasNode, room, name, place, role } = this
    if (!this.isInTestnet) this.change({ beforeTestnet: { wasNode, room, name, place, role } })
  }

  /**
   * Restores what `rememberRoom` recorded.
   * @returns whether the tab was a node then
   */
  restoreRoom(): boolean {
    this.change({ ...(this.beforeTestnet ?? { name: null }), beforeTestnet: null })
    return this.wasNode
  }

  /**
   * Discards the link's checkpoint. From the next start, verification begins at genesis or at the
   * start of this tab's stored chain.
   */
  forgetCheckpoint(): void {
    if (this.room) this.change({ room: { ...this.room, checkpoint: null } })
  }
}

/** Validates every field and uses the default for those that are missing or invalid. */
function parseSettings(raw: Record<string, unknown>): Stored {
  const flag = (name: 'wasNode' | 'shortcuts' | 'announcements' | 'guided') =>
    typeof raw[name] === 'boolean' ? raw[name] : DEFAULTS[name]
  const theme = (['auto', 'light', 'dark'] as const).find(t => t === raw.theme) ?? DEFAULTS.theme
  const transports = (raw.transports ?? {}) as Partial<Transports>
  return {
    theme,
    wasNode: flag('wasNode'),
    room: parseRoom(raw.room),
    network: stringOrNull(raw.network),
    earlier: stringOrNull(raw.earlier),
    name: stringOrNull(raw.name),
    simulated: parseRules(raw.simulated),
    transports: {
      tab: transports.tab !== false,
      webrtc: transports.webrtc !== false,
      relay: transports.relay !== false
    },
    role: parseRole(raw.role),
    shortcuts: flag('shortcuts'),
    announcements: flag('announcements'),
    guided: flag('guided'),
    place: stringOrNull(raw.place),
    beforeTestnet: parsePreviousRoom(raw.beforeTestnet)
  }
}

function parsePreviousRoom(raw: unknown): PreviousRoom | null {
  if (typeof raw !== 'object' || raw === null) return null
  const { wasNode, room, name, place, role } = raw as Record<string, unknown>
  return {
    wasNode: wasNode === true,
    room: parseRoom(room),
    name: stringOrNull(name),
    place: stringOrNull(place),
    role: parseRole(role)
  }
}

const stringOrNull = (raw: unknown): string | null => (typeof raw === 'string' ? raw : null)

function parseRole(raw: unknown): 'light' | 'full' | null {
  return raw === 'light' || raw === 'full' ? raw : null
}

function parseRoom(raw: unknown): Room | null {
  const room = raw as Partial<Room> | null | undefined
  if (typeof room?.networkId !== 'string' || !Array.isArray(room.relays)) return null
  // The checkpoint is not validated here. The node rejects an invalid checkpoint when it starts.
  const { networkId, relays, checkpoint = null } = room
  const parsed = { networkId, relays: relays.filter(relay => typeof relay === 'string'), checkpoint }
  if (room.isTestnet !== true) return parsed
  return { ...parsed, isTestnet: true, ...(room.isChaosRoom === true && { isChaosRoom: true }) }
}

/**
 * Checks only the shape of the stored rules. The simulator decides whether the consensus family
 * exists.
 */
function parseRules(raw: unknown): FamilyRules | null {
  const rules = raw as Partial<FamilyRules> | null | undefined
  return typeof rules?.family === 'string' && typeof rules.mode === 'string'
    ? { family: rules.family, mode: rules.mode }
    : null
}

function transportsFromQuery(search: string): Transports | null {
  const named = new URLSearchParams(search).get('transports')?.split(',')
  return named ? { tab: named.includes('tab'), webrtc: named.includes('webrtc'), relay: named.includes('relay') } : null
}
