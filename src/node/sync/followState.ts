/**
 * The states of a full node between gossip and a server's feed (R20), and every transition between them.
 *
 * In these the node asks for the feed. Where no server offers one, its network stays in gossip all the same.
 * - `waking`: it has slept in a hall, so it trusts nothing that its chain says about seats. It asks a
 *   server for its height, and the answer ends the state.
 * - `following`: it takes final blocks from the feed, until it has caught up and has a duty or there is room for it.
 * - `joining`: there seems to be room, but its registration is pending, and a crowd may be arriving with it.
 *   It gossips once it is registered or has waited long enough, and follows if the room fills first.
 *
 * In these it takes part in gossip.
 * - `gossiping`: it has a duty, or there is room for every member. The state ends when neither holds. A server,
 *   the authority and the nodes of a room without a committee never leave it.
 * - `lingering`: it stays a few blocks after its last duty to answer peers that lag, and for as long as it may
 *   get a seat while the authority is silent. Then it follows.
 */
export type FollowState = 'waking' | 'following' | 'joining' | 'gossiping' | 'lingering'

/** What decides a transition. The functions are called only when needed, because they cost time or send a hello. */
export interface FollowFacts {
  hasSlept: boolean
  hasDuty: boolean
  hadDutyLately: boolean
  isLagging(): boolean
  isCurrent(): boolean
  hasRoom(): boolean
  mayBeSeatedWithoutServer(): boolean
  knowsHeight(): boolean
  awaitsAdmission(): boolean
}

export const isInGossip = (state: FollowState): boolean => state === 'gossiping' || state === 'lingering'

export function firstState({ hasSlept, hasDuty }: Pick<FollowFacts, 'hasSlept' | 'hasDuty'>): FollowState {
  if (hasSlept) return 'waking'
  return hasDuty ? 'gossiping' : 'following'
}

export function nextState(state: FollowState, facts: FollowFacts): FollowState {
  if (isInGossip(state)) {
    if (facts.hasSlept) return 'waking'
    if (facts.hasDuty || facts.hasRoom()) return 'gossiping'
    return facts.hadDutyLately || facts.mayBeSeatedWithoutServer() ? 'lingering' : 'following'
  }
  if ((state === 'waking' || facts.hasSlept) && !facts.knowsHeight()) return 'waking'
  if (facts.hasDuty) return facts.isLagging() ? 'following' : 'gossiping'
  if (!facts.hasRoom() || !facts.isCurrent()) return 'following'
  return facts.awaitsAdmission() ? 'joining' : 'gossiping'
}
