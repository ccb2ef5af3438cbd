/** Transaction rules for offering, signing and breaking alliances. */
import { compareBytes, equalBytes } from '../encoding/bytes.ts'
import { MAX_ALLIANCES_PER_AGENT } from '../limits.ts'
import { nameFromBytes } from '../names.ts'
import { ALLIANCE_ACTIVE, ALLIANCE_OFFERED, AlliancePayload, AllianceReferencePayload } from '../schema.ts'
import type { AgentRecord, AllianceOffer, AllianceRecord, Transaction } from '../schema.ts'
import { hasAgendaCapacity } from '../state/agenda.ts'
import {
  allianceId,
  ALLIANCE_PURPOSES,
  breakAlliance,
  declineAlliance,
  hasAllianceCapacity,
  offerAlliance,
  addMemberSignature
} from '../state/alliances.ts'
import { isPool } from '../state/miningPool.ts'
import { reject } from './rule.ts'
import type { PayloadOf, Rejection, Rule } from './rule.ts'

/** The maximum duration of an alliance. */
const MAX_DURATION_BLOCKS = 10_000
/**
 * The maximum bonus, in permille, that an alliance can add to the fame its members gain from memes.
 */
const MAX_MEME_BOOST = 200
/**
 * The maximum fraction of a block reward that the proposer can share with its allies, in permille.
 */
const MAX_REWARD_SHARE = 500
/**
 * The maximum fraction of a block reward that the proposer can share with a mining pool, in
 * permille. The whole reward is allowed, because the proposer is a pool member and gets its own
 * part back.
 */
const MAX_POOL_SHARE = 1000
/**
 * The maximum reputation penalty for breaking an alliance, in permille. It equals a new agent's
 * reputation.
 */
const MAX_BREAK_PENALTY = 500
const CUSTOM_PURPOSE = ALLIANCE_PURPOSES.length

export function offerOf(transaction: Transaction, payload: AlliancePayload): AllianceOffer {
  return { proposer: transaction.sender, nonce: transaction.nonce, ...payload }
}

function checkTerms({ terms, purpose, label }: AlliancePayload): Rejection | null {
  const { durationBlocks, supportVote, exclusive, memeBoost, rewardShare, breakPenalty } = terms
  if (purpose < 1 || purpose > CUSTOM_PURPOSE) return reject('bad-alliance', `unknown alliance purpose ${purpose}`)
  const unnamed = label.every(byte => byte === 0)
  if (purpose === CUSTOM_PURPOSE ? nameFromBytes(label) === null : !unnamed)
    return reject('bad-alliance', 'a custom purpose needs a valid label, and other purposes must not have one')
  if (durationBlocks < 1 || durationBlocks > MAX_DURATION_BLOCKS)
    return reject('bad-alliance', `an alliance must last 1 to ${MAX_DURATION_BLOCKS} blocks (got ${durationBlocks})`)
  if (supportVote > 1 || exclusive > 1) return reject('bad-alliance', 'supportVote and exclusive must each be 0 or 1')
  const withinLimits =
    memeBoost <= MAX_MEME_BOOST &&
    rewardShare <= (isPool({ purpose }, { miningPools: true }) ? MAX_POOL_SHARE : MAX_REWARD_SHARE) &&
    breakPenalty <= MAX_BREAK_PENALTY
  return withinLimits
    ? null
    : reject(
        'bad-alliance',
        `the meme boost, reward share and break penalty must not exceed ${MAX_MEME_BOOST}, ${MAX_REWARD_SHARE} and ${MAX_BREAK_PENALTY}`
      )
}

export const alliance: Rule<AlliancePayload> = {
  payload: AlliancePayload,
  shape(payload) {
    const { members } = payload
    if (members.length < 2) return reject('bad-alliance', 'an alliance needs at least two members')
    const sorted = members.every((member, i) => i === 0 || compareBytes(members[i - 1]!, member) < 0)
    return sorted ? checkTerms(payload) : reject('bad-alliance', 'members must be distinct and in ascending order')
  },
  check({ state }, transaction, { members, purpose, terms }, sender) {
    if (terms.rewardShare > MAX_REWARD_SHARE && !isPool({ purpose }, state.features))
      return reject('bad-alliance', 'only a mining pool can share more than half of the reward')
    if (!members.some(member => equalBytes(member, transaction.sender)))
      return reject('not-a-member', 'the agent that offers an alliance must be one of its members')
    if (members.some(member => state.agent(member) === null)) return reject('unknown-member')
    const limitError = checkAllianceLimit(sender)
    if (limitError !== null) return limitError
    return hasAllianceCapacity(state) && hasAgendaCapacity(state, 1)
      ? null
      : reject('registry-full', 'the alliance list is full; try again when an alliance has ended')
  },
  apply({ state, height, networkId }, transaction, payload) {
    const offer = offerOf(transaction, payload)
    offerAlliance(state, allianceId(networkId, offer), offer, height)
  }
}

function checkAllianceLimit(sender: AgentRecord | null): Rejection | null {
  return (sender?.alliances.length ?? 0) < MAX_ALLIANCES_PER_AGENT
    ? null
    : reject('too-many-alliances', `an agent can be in at most ${MAX_ALLIANCES_PER_AGENT} alliances at a time`)
}

/** @returns a rejection if the agent is not a member of the alliance, otherwise null */
function checkMembership({ offer }: AllianceRecord, agent: Uint8Array): Rejection | null {
  return offer.members.some(member => equalBytes(member, agent)) ? null : reject('not-a-member')
}

type Reference = PayloadOf<typeof AllianceReferencePayload>

export const signAlliance: Rule<Reference> = {
  payload: AllianceReferencePayload,
  check({ state }, transaction, { alliance: id }, sender) {
    const record = state.alliance(id)
    if (record === null) return reject('unknown-alliance')
    if (record.status !== ALLIANCE_OFFERED) return reject('not-open', 'the offer is no longer open')
    const membershipError = checkMembership(record, transaction.sender)
    if (membershipError !== null) return membershipError
    if (sender?.alliances.some(other => equalBytes(other, id)) === true) return reject('already-signed')
    const limitError = checkAllianceLimit(sender)
    return limitError ?? (hasAgendaCapacity(state, 1) ? null : reject('registry-full'))
  },
  apply({ state, height }, transaction, { alliance: id }) {
    addMemberSignature(state, id, transaction.sender, height)
  }
}

/**
 * Breaks an active alliance or declines an open offer. Breaking incurs the agreed penalty, and
 * declining costs nothing.
 */
export const breakOrDeclineAlliance: Rule<Reference> = {
  payload: AllianceReferencePayload,
  check({ state }, transaction, { alliance: id }) {
    const record = state.alliance(id)
    if (record === null) return reject('unknown-alliance')
    if (record.status !== ALLIANCE_ACTIVE && record.status !== ALLIANCE_OFFERED)
      return reject('not-open', 'the alliance has already ended')
    return checkMembership(record, transaction.sender)
  },
  apply({ state, height }, transaction, { alliance: id }) {
    if (state.alliance(id)?.status === ALLIANCE_OFFERED) declineAlliance(state, id)
    else breakAlliance(state, id, transaction.sender, height)
  }
}
