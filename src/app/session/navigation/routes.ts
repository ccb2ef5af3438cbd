/**
 * Parses and builds the app's URLs. Routes live in the URL hash, so the app works on any static
 * host.
 */
import type { Hex } from '#shared/hex'
import type { Checkpoint } from '#shared/views/light'
import { repairHash } from './repairHash.ts'

export type Route =
  | { screen: 'now' }
  | { screen: 'chain' }
  /**
   * The lab interprets `path` (see src/app/lab/labRoutes.ts). `query` is the encoded run
   * (see src/shared/lab/labLink.ts), or ''.
   */
  | { screen: 'lab'; path: string; query: string }
  | { screen: 'block'; id: string }
  | { screen: 'node' }
  | { screen: 'testnet' }
  /** The connection check, which needs no node. */
  | { screen: 'check' }
  /**
   * `subject` is what this tab's node should prove (see core/proofs/subject.ts). If it is null, the
   * user opens a proof file instead.
   */
  | { screen: 'proof'; subject: string | null }
  | { screen: 'you' }
  /**
   * `studio` creates a meme (a remix of `meme`, if set), `gallery` lists all memes and `meme` shows
   * a single one.
   */
  | { screen: 'memes'; view: 'studio' | 'gallery' | 'meme'; meme: Hex | null }
  | { screen: 'alliances' }
  /** `id` is one of the room's applications, or `try` for the file that the user has opened. Null lists them. */
  | { screen: 'apps'; id: string | null }
  /**
   * `shared` is an agent's compressed configuration and script, as carried by the link (see
   * `packAgent`).
   */
  | { screen: 'agent'; shared: string | null }
  /** A match outside any room: played by hand, or opened from a file. */
  | { screen: 'match'; view: 'hand' | 'saved' }
  /** The `messages` and `glossary` pages show all their entries, or only `entry` if it is set. */
  | {
      screen: 'learn'
      page: 'course' | 'concepts' | 'messages' | 'glossary' | 'protocols' | 'teach'
      entry: string | null
    }
  /** `checkpoint` is the trusted checkpoint in the link, or `damaged` if it cannot be parsed. */
  | { screen: 'room'; networkId: Hex; relays: string[]; checkpoint: Checkpoint | 'damaged' | null }
  | { screen: 'unknown'; path: string; reason: 'no-such-screen' | 'bad-room-link' }

/**
 * Maximum number of relays in a room link, so that its QR code can be scanned from the back row.
 */
export const MAX_ROOM_RELAYS = 8
/** Longest multiaddr that a room link may carry. Real addresses have fewer than 200 characters. */
export const MAX_RELAY_ADDRESS_LENGTH = 512
/** Longest proof subject taken from a URL, in characters. */
const MAX_SUBJECT_LENGTH = 192
/** A block id is a height, a hash or a hash prefix, so a full hex hash is the longest. */
const MAX_BLOCK_ID_LENGTH = 64

/** A shared agent is a packed configuration and script of at most 32,000 characters. */
const SHARED_AGENT_PATTERN = /^[\w-]{1,32000}$/
const HASH_PATTERN = /^[0-9a-f]{64}$/
/** The screens whose address is just their name. */
const PLAIN_SCREENS = ['chain', 'alliances', 'testnet', 'you', 'node', 'check'] as const

/**
 * Never throws. A hash that cannot be parsed yields the `unknown` screen.
 * @param hash `location.hash`, with or without the leading `#`
 */
export function parseRoute(hash: string): Route {
  const { path, query } = repairHash(hash)
  const parts = path.split('/').filter(part => part !== '')
  const unknown = (reason: 'no-such-screen' | 'bad-room-link'): Route => ({ screen: 'unknown', path, reason })
  if (parts.length === 0) return { screen: 'now' }
  if (parts[0] === 'chain' && parts[1] === 'block' && parts.length === 3) {
    const id = parts[2]!.toLowerCase()
    return /^[0-9a-f]+$/.test(id) && id.length <= MAX_BLOCK_ID_LENGTH
      ? { screen: 'block', id }
      : unknown('no-such-screen')
  }
  if (parts[0] === 'lab') return { screen: 'lab', path: parts.slice(1).join('/'), query }
  if (parts[0] === 'proof')
    return parts.length === 1
      ? { screen: 'proof', subject: null }
      : { screen: 'proof', subject: parts.slice(1).join('/').slice(0, MAX_SUBJECT_LENGTH) }
  const plain = PLAIN_SCREENS.find(name => name === parts[0])
  if (plain !== undefined && parts.length === 1) return { screen: plain }
  if (parts[0] === 'agent' && parts.length === 1) return { screen: 'agent', shared: null }
  if (parts[0] === 'agent' && parts[1] === 'shared' && parts.length === 3)
    return SHARED_AGENT_PATTERN.test(parts[2]!) ? { screen: 'agent', shared: parts[2]! } : unknown('no-such-screen')
  if (parts.join('/') === 'match') return { screen: 'match', view: 'hand' }
  if (parts.join('/') === 'match/saved') return { screen: 'match', view: 'saved' }
  if (parts[0] === 'apps' && parts.length <= 2) return { screen: 'apps', id: parts[1] ?? null }
  if (parts[0] === 'learn') return learnRoute(parts.slice(1)) ?? unknown('no-such-screen')
  if (parts[0] === 'memes') return memesRoute(parts.slice(1)) ?? unknown('no-such-screen')
  if (parts[0] === 'room')
    return parts.length === 2 && HASH_PATTERN.test(parts[1]!)
      ? { screen: 'room', networkId: parts[1]!, ...parseRoomQuery(query) }
      : unknown('bad-room-link')
  return unknown('no-such-screen')
}

/** Parses `#/learn`, `#/learn/<page>` and, for messages and terms, `#/learn/<page>/<entry>`. */
function learnRoute([page = 'course', entry = null, ...more]: (string | null)[]): Route | null {
  if (page === 'course' || page === 'concepts' || page === 'protocols' || page === 'teach')
    return entry === null ? { screen: 'learn', page, entry } : null
  return (page === 'messages' || page === 'glossary') && more.length === 0 ? { screen: 'learn', page, entry } : null
}

/** Parses `#/memes`, `#/memes/gallery`, `#/memes/meme/<id>` and `#/memes/remix/<id>`. */
function memesRoute([view, id, ...more]: string[]): Route | null {
  if (view === undefined) return { screen: 'memes', view: 'studio', meme: null }
  if (view === 'gallery' && id === undefined) return { screen: 'memes', view, meme: null }
  if (id === undefined || !HASH_PATTERN.test(id) || more.length > 0) return null
  if (view === 'meme') return { screen: 'memes', view, meme: id }
  return view === 'remix' ? { screen: 'memes', view: 'studio', meme: id } : null
}

export const TRIAL_ID = 'try'
export const appHref = (id: string) => `#/apps/${id}`
export const HAND_PLAY_HREF = '#/match'
export const SAVED_MATCH_HREF = '#/match/saved'
export const GALLERY_HREF = '#/memes/gallery'
export const memeHref = (id: Hex) => `#/memes/meme/${id}`
export const remixHref = (id: Hex) => `#/memes/remix/${id}`

/**
 * Builds a relative room link: `#/room/<network id>?relay=…&relay=…&checkpoint=<height>-<hash>`.
 */
export function roomHref(networkId: Hex, relays: readonly string[], checkpoint: Checkpoint | null = null): string {
  const query = relays
    .slice(0, MAX_ROOM_RELAYS)
    .map(relay => `relay=${encodeURIComponent(relay)}`)
    .concat(checkpoint === null ? [] : `checkpoint=${checkpoint.height}-${checkpoint.hash}`)
    .join('&')
  return `#/room/${networkId}${query === '' ? '' : `?${query}`}`
}

export const proofHref = (subject: string) => `#/proof/${subject}`
export const blockHref = (id: string | number) => `#/chain/block/${id}`

/**
 * Converts a block id from a URL for the node API. A short run of digits is a height, and anything
 * else is a hash.
 */
export function blockQuery(id: string): number | string {
  return /^\d{1,15}$/.test(id) ? Number(id) : id
}

function parseRoomQuery(query: string): { relays: string[]; checkpoint: Checkpoint | 'damaged' | null } {
  const values = new URLSearchParams(query)
  const relays = values
    .getAll('relay')
    .filter(relay => relay.startsWith('/') && relay.length <= MAX_RELAY_ADDRESS_LENGTH)
  const [text, ...more] = values.getAll('checkpoint')
  return {
    relays: [...new Set(relays)].slice(0, MAX_ROOM_RELAYS),
    checkpoint: text === undefined ? null : (more.length === 0 && parseCheckpoint(text)) || 'damaged'
  }
}

function parseCheckpoint(text: string): Checkpoint | null {
  const [, height, hash] = /^([1-9]\d{0,9})-([0-9a-f]{64})$/.exec(text) ?? []
  return hash === undefined || Number(height) >= 2 ** 32 ? null : { height: Number(height), hash }
}
