/** Selects the recent events shown near the headline. Those that concern the user come first. */
import type { Hex } from '../../../bridge/hex'
import type { AgentView } from '../../../bridge/views/agents'
import type { EventView } from '../../../bridge/views/events'
import { liveText } from '../../i18n/live'
import { sentenceOf } from './feedEvents'

export interface RecentEvent {
  seq: number
  at: number
  text: string
  mine: boolean
  /** The meme that the event is about, if any. */
  meme: Hex | null
}

/**
 * The maximum number of events shown. More lines would push the chain out of its position beside
 * the clock.
 */
const MAX_RECENT_EVENTS = 3
/** Older events are no longer news, and remain only in the feed. */
const MAX_AGE_MS = 60_000
/** For this long, an event that concerns the user keeps its line against newer ones that do not. */
const PRIORITY_MS = 30_000

/**
 * Returns the events to show, newest first, with at most one per agent and one about the user's turns.
 * @param events the node's events, oldest first
 * @param isShown whether a meme is known and not hidden
 * @param now Unix time in milliseconds
 */
export function recentEvents(
  events: readonly EventView[],
  agents: readonly Pick<AgentView, 'publicKey' | 'status'>[],
  isShown: (meme: Hex) => boolean,
  now: number
): RecentEvent[] {
  const hasPriority = ({ mine, at }: EventView): boolean => mine === true && now - at <= PRIORITY_MS
  const isNews = ({ kind, topic, subject, mine, aside, at, agents: [agent] }: EventView): boolean => {
    if (now - at > MAX_AGE_MS) return false
    // A reload gives up the vote too, and the chain reports no event when the agent takes it back.
    if (kind === 'left') return !agents.some(({ publicKey, status }) => publicKey === agent && status === 'active')
    if (topic === 'meme') return isShown(subject!)
    return mine === true || kind === 'joined' || kind === 'won' || (kind === 'social' && aside !== true)
  }
  const news = events.filter(isNews).reverse()
  const speakerOf = ({ kind, mine, agents: [agent] }: EventView) =>
    kind === 'won' || (mine === true && kind !== 'social') ? 'turn' : agent
  const latestTurn = news.find(event => speakerOf(event) === 'turn')
  const chosen = new Map<string | undefined, EventView>()
  for (const event of [...news.filter(hasPriority), ...news]) {
    const speaker = speakerOf(event)
    if (chosen.size < MAX_RECENT_EVENTS && !chosen.has(speaker) && (speaker !== 'turn' || event === latestTurn))
      chosen.set(speaker, event)
  }
  return [...chosen.values()]
    .sort((a, b) => b.seq - a.seq)
    .map(event => ({
      seq: event.seq,
      at: event.at,
      text: event.kind === 'won' && event.topic === undefined ? liveText.wonBefore(event.height!) : sentenceOf(event),
      mine: event.mine === true,
      meme: event.topic === 'meme' || event.topic === 'reaction' ? event.subject! : null
    }))
}
