/** Reads from the chain what a bot needs to know about its room, including how it has been treated. */
import type { BotSituation } from '#agent/social/botBehaviour'
import type { SocialMoment } from '#agent/social/view'
import type { CastMember } from '#shared/social/bots'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import { ALLIANCE_ACTIVE, ALLIANCE_BROKEN, ALLIANCE_LAPSED } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { DRAMA, recentDrama } from '#core/state/drama'
import { OFFER_BLOCKS } from '#core/state/alliances'
import type { WorldState } from '#core/state/worldState'
import { TX_ALLIANCE, TX_ALLIANCE_BREAK, TX_ALLIANCE_SIGN, TX_SOCIAL } from '#core/transactions/dispatcher'
import type { NodeCore } from '../full/nodeCore.ts'
import type { PeerLink } from '../ports.ts'
import { isBot } from '../queries/personality.ts'
import { alliancesNaming } from './socialView.ts'

/** A bot pays a break penalty only if it keeps this much reputation, so that nobody can drain it. */
const MIN_REPUTATION = 300
/**
 * A bot leaves an agent alone for this many blocks after an offer that came to nothing. It is twice
 * the time for which an offer stays open.
 */
const ESTRANGED_BLOCKS = 2 * OFFER_BLOCKS
const MOVE_KINDS: readonly number[] = [TX_ALLIANCE, TX_ALLIANCE_SIGN, TX_ALLIANCE_BREAK, TX_SOCIAL]

interface BotHost {
  readonly core: NodeCore
  links(): readonly Pick<PeerLink, 'peerId' | 'transport'>[]
}

export function botSituationOf(
  host: BotHost,
  state: WorldState,
  own: AgentRecord,
  moment: SocialMoment,
  habits: CastMember['habits']
): BotSituation {
  const { core } = host
  const alliances = alliancesNaming(own.publicKey, state)
  // With backing, a bot ends alliances if too many visitors have left, and asks them again when they return.
  const isFarewell = (brokenBy: Uint8Array): boolean => moment.backing !== null && equalBytes(brokenBy, own.publicKey)
  const failed = alliances.filter(
    ({ status, offeredAt, offer, brokenBy }) =>
      offeredAt + ESTRANGED_BLOCKS > state.height &&
      ((status === ALLIANCE_BROKEN && !isFarewell(brokenBy)) ||
        (status === ALLIANCE_LAPSED && equalBytes(offer.proposer, own.publicKey)))
  )
  const affordable = alliances.filter(
    ({ status, offer: { terms } }) =>
      status === ALLIANCE_ACTIVE && terms.breakPenalty <= Math.max(0, own.reputation - MIN_REPUTATION)
  )
  return {
    habits,
    moment,
    bots: { has: key => isBotKey(state, key) },
    server: serverOf(host, state),
    resented: betrayersOf(state, own.publicKey, habits.grudgeBlocks),
    estranged: new Set(failed.flatMap(({ offer }) => offer.members.map(toHex))),
    breakable: new Set(affordable.map(({ id }) => toHex(id))),
    opinionsCount: core.rules.familyOf(state).tasteSlots > 0,
    isBusy: core.mempool.of(own.publicKey).some(({ kind, nonce }) => nonce >= own.nonce && MOVE_KINDS.includes(kind))
  }
}

/** The chain does not say whether a server or a person founded the room. A person's bots run in the same browser. */
function serverOf(host: BotHost, state: WorldState): string | null {
  const founder = toHex(state.agentAt(0).publicKey)
  const peer = host.core.peers.linkTo(founder)
  return host.links().some(({ peerId, transport }) => peerId === peer && transport === 'tab') ? null : founder
}

function isBotKey(state: WorldState, publicKey: string): boolean {
  const record = state.agent(fromHex(publicKey)!)
  return record !== null && isBot(record)
}

/** Returns the agents that broke an alliance with this one within the last `blocks` blocks. */
function betrayersOf(state: WorldState, publicKey: Uint8Array, blocks: number): Set<string> {
  const found = new Set<string>()
  for (const { kind, height, participants } of recentDrama(state)) {
    if (height + blocks <= state.height) break
    const [breaker, ...others] = participants
    if (kind === DRAMA.allianceBroken.kind && others.some(other => equalBytes(other, publicKey)))
      found.add(toHex(breaker!))
  }
  return found
}
