/** Decides how an event is shown: its icon, its link, its speech bubble and whether it is announced. */
import type { EventView } from '#shared/views/events'

const ANNOUNCED_KINDS = new Set<EventView['kind']>(['evidence', 'no-quorum', 'quorum-back', 'seat', 'warning', 'error'])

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
  seat: '↻',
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
  const isAnswered = (offer: EventView): boolean =>
    offer.topic === 'offer' &&
    events
      .slice(events.indexOf(offer))
      .some(
        ({ topic, agents }) =>
          (topic === 'alliance' || topic === 'declined') && offer.agents.every(key => agents.includes(key))
      )
  const recent = events
    .filter(
      ({ at, says, aside, mine }) =>
        says !== undefined && now - at < (aside && !mine ? ASIDE_SHOWN_MS : RECENT_EVENT_MS)
    )
    .filter(event => !isAnswered(event))
  return new Map([...recent, ...recent.filter(({ mine }) => mine)].map(event => [event.agents[0]!, event]))
}

/**
 * Whether an event is recent and important enough for a toast and a screen reader announcement. A
 * resolved fork is routine, and a win has the headline.
 * @param now Unix time in milliseconds
 */
export const shouldAnnounce = (event: EventView, now: number) =>
  now - event.at < RECENT_EVENT_MS &&
  (ANNOUNCED_KINDS.has(event.kind) || (event.mine === true && (event.topic === 'alliance' || event.topic === 'broken')))

/** Splits an event's text around its block number, so that the number can be rendered as a link. */
export function linkParts(event: EventView): { before: string; label: string; after: string } | null {
  if (event.hash === null || event.height === null) return null
  const label = `#${event.height}`
  const at = event.text.search(new RegExp(`${label}(?!\\d)`))
  return at < 0
    ? { before: `${event.text} `, label, after: '' }
    : { before: event.text.slice(0, at), label, after: event.text.slice(at + label.length) }
}
