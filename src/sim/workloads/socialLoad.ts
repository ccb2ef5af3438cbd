/**
 * Generates random social transactions for a simulated room: memes, reactions, alliances, praise,
 * disputes, dispute votes and polls. Each transaction is based on the state that the sender's own
 * node currently has, as a real user's would be. Most are therefore valid when submitted, but some
 * are no longer valid by the time a block is built.
 */
import { compareBytes, equalBytes, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import {
  ALLIANCE_ACTIVE,
  ALLIANCE_OFFERED,
  AlliancePayload,
  AllianceReferencePayload,
  ClashEvidence,
  ConflictOpinionPayload,
  ConflictPayload,
  CustomPayload,
  MemePayload,
  PollAction,
  ProfilePayload,
  ReactPayload,
  SocialPayload
} from '#core/schema'
import type { AllianceRecord } from '#core/schema'
import { CHOICE_FIRST, CONFLICT_CLASH, conflictAt } from '#core/state/conflicts'
import { recentMemes } from '#core/state/memes'
import { poll, POLL_ANSWER, POLL_ASK } from '#core/state/poll'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CONFLICT,
  TX_CONFLICT_OPINION,
  TX_CUSTOM,
  TX_MEME,
  TX_PROFILE,
  TX_REACT,
  TX_SOCIAL
} from '#core/transactions/dispatcher'
import type { WorldState } from '#core/state/worldState'
import type { Intent } from '#node/base/messages'
import { composeIntent } from '#node/transactions/payloads'
import type { Random } from '../engine/random.ts'

const VOCABULARY = [
  'cat',
  'quorum',
  'seven',
  'fork',
  'tea',
  'late',
  'again',
  'moon',
  'vote',
  'nobody',
  'slot',
  'dog'
] as const
/**
 * The duration of a short simulated alliance, in blocks. Both this and the long duration below let
 * alliances expire during a run.
 */
const SHORT_ALLIANCE_BLOCKS = 6
const LONG_ALLIANCE_BLOCKS = 40
/**
 * Maximum number of recent memes or alliances from which an agent picks the target of an action.
 */
const MAX_CANDIDATES = 16

/**
 * Picks a random social action.
 * @param self the agent's public key
 * @returns null if no action of the chosen kind is possible
 */
export function socialIntent(random: Random, state: WorldState, self: Uint8Array): Intent | null {
  const others = state
    .agents()
    .map(({ publicKey }) => publicKey)
    .filter(key => !equalBytes(key, self))
  if (others.length === 0) return null
  switch (random.below(10)) {
    case 0:
    case 1:
      return randomMeme(random, state, others)
    case 2:
    case 3:
      return reaction(random, state, self)
    case 4:
      return offer(random, self, others)
    case 5:
    case 6:
      return signOrBreak(random, state, self)
    case 7:
      return composeIntent(
        TX_SOCIAL,
        SocialPayload,
        random.chance(300)
          ? { to: random.pick(others), kind: 3, amount: 500n }
          : { to: random.pick(others), kind: 1 + random.below(2), amount: 0n }
      )
    case 8:
      return voteOrOpenDispute(random, state, self)
    default:
      return profileOrPoll(random)
  }
}

export function randomMeme(random: Random, state: WorldState, others: readonly Uint8Array[]): Intent {
  const text = Array.from({ length: random.between(3, 12) }, () => random.pick(VOCABULARY)).join(' ')
  const [newest] = recentMemes(state)
  const references = newest !== undefined && random.chance(400) ? [newest.id] : []
  return composeIntent(TX_MEME, MemePayload, {
    format: 1 + random.below(4),
    recipe: utf8(text),
    caption: utf8(random.pick(VOCABULARY)),
    tags: [utf8(random.pick(VOCABULARY))],
    references,
    targets: random.chance(500) ? [random.pick(others)] : []
  })
}

function reaction(random: Random, state: WorldState, self: Uint8Array): Intent | null {
  const memes = [...recentMemes(state)].slice(0, MAX_CANDIDATES).filter(({ creator }) => !equalBytes(creator, self))
  return memes.length === 0
    ? null
    : composeIntent(TX_REACT, ReactPayload, { meme: random.pick(memes).id, reaction: 1 + random.below(3) })
}

function offer(random: Random, self: Uint8Array, others: readonly Uint8Array[]): Intent {
  const partner = random.pick(others)
  const third = random.pick(others)
  const members = [self, partner, ...(equalBytes(partner, third) || random.chance(500) ? [] : [third])].sort(
    compareBytes
  )
  const terms = {
    durationBlocks: random.chance(500) ? SHORT_ALLIANCE_BLOCKS : LONG_ALLIANCE_BLOCKS,
    supportVote: random.below(2),
    exclusive: random.below(2),
    memeBoost: random.below(201),
    rewardShare: random.below(501),
    breakPenalty: random.below(501)
  }
  return composeIntent(TX_ALLIANCE, AlliancePayload, {
    purpose: 1 + random.below(4),
    label: new Uint8Array(32),
    members,
    terms
  })
}

/** Returns the alliances and offers that include this agent, newest first. */
export function ownAlliances(state: WorldState, self: Uint8Array): AllianceRecord[] {
  const { alliances } = state.view.social
  const found: AllianceRecord[] = []
  for (let index = alliances.length - 1; index >= 0 && found.length < MAX_CANDIDATES; index--) {
    const record = alliances.getReadonly(index).toValue()
    if (record.offer.members.some(member => equalBytes(member, self))) found.push(record)
  }
  return found
}

export const activeAlliances = (state: WorldState, self: Uint8Array): AllianceRecord[] =>
  ownAlliances(state, self).filter(({ status }) => status === ALLIANCE_ACTIVE)

/** Returns the offers that wait for this agent's signature. */
export function unsignedOffers(state: WorldState, self: Uint8Array): AllianceRecord[] {
  const signed = state.agent(self)?.alliances ?? []
  return ownAlliances(state, self).filter(
    ({ status, id }) => status === ALLIANCE_OFFERED && !signed.some(other => equalBytes(other, id))
  )
}

/** Breaking an alliance that is only offered declines it. */
export const allianceAction = (action: 'sign' | 'break', { id }: AllianceRecord): Intent =>
  composeIntent(action === 'sign' ? TX_ALLIANCE_SIGN : TX_ALLIANCE_BREAK, AllianceReferencePayload, { alliance: id })

function signOrBreak(random: Random, state: WorldState, self: Uint8Array): Intent | null {
  const open = unsignedOffers(state, self)
  if (open.length > 0) return allianceAction(random.chance(900) ? 'sign' : 'break', random.pick(open))
  const active = activeAlliances(state, self)
  return active.length > 0 && random.chance(200) ? allianceAction('break', random.pick(active)) : null
}

function voteOrOpenDispute(random: Random, state: WorldState, self: Uint8Array): Intent | null {
  const open = state.view.social.conflicts
    .getAllReadonly()
    .map((_, index) => conflictAt(state, index))
    .filter(({ outcome, subject }) => outcome === 0 && !equalBytes(subject, self))
  if (open.length > 0)
    return composeIntent(TX_CONFLICT_OPINION, ConflictOpinionPayload, {
      conflict: random.pick(open).id,
      choice: CHOICE_FIRST + random.below(3)
    })
  const exclusive = activeAlliances(state, self).filter(({ offer: { terms } }) => terms.exclusive === 1)
  if (exclusive.length < 2) return null
  const [first, second] = exclusive
    .slice(0, 2)
    .map(({ id }) => id)
    .sort(compareBytes) as [Uint8Array, Uint8Array]
  return composeIntent(TX_CONFLICT, ConflictPayload, {
    kind: CONFLICT_CLASH,
    evidence: encode(ClashEvidence, { member: self, first, second })
  })
}

function profileOrPoll(random: Random): Intent {
  if (random.chance(300))
    return composeIntent(TX_PROFILE, ProfilePayload, {
      status: 1,
      personality: 1 + random.below(9),
      traitsHash: new Uint8Array(32)
    })
  const nothing = new Uint8Array(0)
  const action = random.chance(300)
    ? { step: POLL_ASK, question: utf8(`${random.pick(VOCABULARY)}?`), options: [utf8('yes'), utf8('no')], option: 0 }
    : { step: POLL_ANSWER, question: nothing, options: [], option: random.below(2) }
  return composeIntent(TX_CUSTOM, CustomPayload, { kind: poll.number, action: encode(PollAction, action) })
}
