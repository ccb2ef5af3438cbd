/** Selects the events that the feed shows and assigns their icons. */
import type { EventView } from '../../../bridge/views/events'

export type FeedFilter = 'all' | 'blocks' | 'social' | 'network' | 'faults'

/** Maximum number of rows in the feed. Older activity can be found in the chain. */
export const MAX_FEED_ROWS = 60

const FILTER_BY_KIND: Record<EventView['kind'], Exclude<FeedFilter, 'all'>> = {
  final: 'blocks',
  won: 'blocks',
  lost: 'blocks',
  opinion: 'blocks',
  reorg: 'faults',
  evidence: 'faults',
  'no-quorum': 'faults',
  'quorum-back': 'faults',
  warning: 'faults',
  error: 'faults',
  joined: 'network',
  left: 'network',
  social: 'social',
  sync: 'network',
  peer: 'network'
}

const EVENT_ICON: Record<EventView['kind'], string> = {
  final: '✓',
  won: '★',
  lost: '·',
  opinion: '·',
  reorg: '⤺',
  evidence: '⚠',
  'no-quorum': '⏸',
  'quorum-back': '▶',
  warning: '⚠',
  error: '✕',
  joined: '→',
  left: '←',
  social: '♥',
  sync: '⇣',
  peer: '⇄'
}

const TOPIC_ICON: Partial<Record<NonNullable<EventView['topic']>, string>> = {
  offer: '?',
  declined: '–',
  broken: '✕',
  heldBack: '⏸',
  skipped: '⏸'
}

export const iconOf = ({ kind, topic }: EventView): string => (topic && TOPIC_ICON[topic]) ?? EVENT_ICON[kind]

/** Returns an event's sentence without the block number that leads a social event. */
export const sentenceOf = ({ text }: EventView): string => text.replace(/^#\d+: /, '')

/**
 * Returns at most MAX_FEED_ROWS matching events, newest first.
 * @param events oldest first
 */
export function feedRows(events: readonly EventView[], filter: FeedFilter): EventView[] {
  return events
    .filter(({ kind, aside }) => aside !== true && (filter === 'all' || FILTER_BY_KIND[kind] === filter))
    .slice(-MAX_FEED_ROWS)
    .reverse()
}

/**
 * The maximum age at which an event is still announced. Older events come from the first update or
 * from a sync.
 */
const RECENT_EVENT_MS = 10_000

/** How long a reaction to another agent's meme is shown. Bots react often, and would never fall silent. */
const ASIDE_SHOWN_MS = 4000

/**
 * @param now Unix time in milliseconds
 * @returns the event of each agent's speech bubble, by public key. It is the latest that concerns
 *   the user, or else the latest.
 */
export function speechBubbles(events: readonly EventView[], now: number): Map<string, EventView> {
  const recent = events.filter(
    ({ at, says, aside, mine }) => says !== undefined && now - at < (aside && !mine ? ASIDE_SHOWN_MS : RECENT_EVENT_MS)
  )
  return new Map([...recent, ...recent.filter(({ mine }) => mine)].map(event => [event.agents[0]!, event]))
}

/**
 * Whether an event is recent and important enough for a toast and a screen reader announcement. A
 * resolved fork is routine, so it appears only in the feed.
 * @param now Unix time in milliseconds
 */
export const shouldAnnounce = (event: EventView, now: number) =>
  now - event.at < RECENT_EVENT_MS &&
  event.kind !== 'reorg' &&
  (event.kind === 'won' ||
    FILTER_BY_KIND[event.kind] === 'faults' ||
    (event.mine === true && (event.topic === 'alliance' || event.topic === 'broken')))

/** Splits an event's text around its block number, so that the number can be rendered as a link. */
export function linkParts(event: EventView): { before: string; label: string; after: string } | null {
  if (event.hash === null || event.height === null) return null
  const label = `#${event.height}`
  const at = event.text.search(new RegExp(`${label}(?!\\d)`))
  return at < 0
    ? { before: `${event.text} `, label, after: '' }
    : { before: event.text.slice(0, at), label, after: event.text.slice(at + label.length) }
}
