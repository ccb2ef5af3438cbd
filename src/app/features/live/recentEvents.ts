/**
 * Selects the recent events shown near the headline: a win by this node, and what other nodes did.
 */
import type { AgentView, BlockView, EventView, Hex } from '../../../bridge/views'
import { liveText } from '../../i18n/live'
import { isolate } from '../../../core/text/direction'

export interface RecentEvent {
  seq: number
  at: number
  text: string
}

/**
 * The maximum number of events shown. More lines would push the chain out of its position beside
 * the clock.
 */
const MAX_RECENT_EVENTS = 3
/** Older events are no longer news, and remain only in the feed. */
const MAX_AGE_MS = 60_000

/**
 * Returns the events to show, newest first, with at most one per agent.
 * @param events the node's events, oldest first
 * @param head the block that the headline describes, whose events are skipped
 * @param now Unix time in milliseconds
 */
export function recentEvents(
  events: readonly EventView[],
  me: { publicKey: Hex; name: string },
  head: Pick<BlockView, 'hash'> | null,
  agents: readonly Pick<AgentView, 'publicKey' | 'status'>[],
  now: number
): RecentEvent[] {
  const listedAgents = new Set<Hex>()
  const recent: RecentEvent[] = []
  for (const event of events.toReversed()) {
    if (recent.length === MAX_RECENT_EVENTS || now - event.at > MAX_AGE_MS) break
    const agent = event.agents[0]
    // A reload gives up the vote too, and the chain reports no event when the agent takes it back.
    if (event.kind === 'left' && agents.some(({ publicKey, status }) => publicKey === agent && status === 'active'))
      continue
    const text =
      agent === undefined || listedAgents.has(agent) || event.hash === head?.hash ? null : textOf(event, agent, me)
    if (text === null) continue
    listedAgents.add(agent!)
    recent.push({ seq: event.seq, at: event.at, text })
  }
  return recent
}

function textOf(
  { kind, text, height, aside }: EventView,
  agent: Hex,
  me: { publicKey: Hex; name: string }
): string | null {
  if (agent === me.publicKey) return kind === 'won' ? liveText.wonBefore(height!) : null
  if (kind === 'joined' || kind === 'left') return text
  if (kind !== 'social' || aside === true) return null
  return addressUser(text.replace(/^#\d+: /, ''), me.name)
}

/**
 * Replaces the user's name with "you" in the recipient list of an alliance offer. No other event of
 * another agent names the user. Quoted captions are left unchanged.
 */
function addressUser(sentence: string, userName: string): string {
  const offer = /^([^“]* proposes an alliance to )(.*)\.$/.exec(sentence)
  if (offer === null) return sentence
  const recipients = `, ${offer[2]}, `.replace(`, ${isolate(userName)}, `, ', you, ').slice(2, -2)
  return `${offer[1]}${recipients}.`
}
