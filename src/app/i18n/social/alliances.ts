/** Text for the Allies screen. */
import type { AllianceStatus } from '#shared/social/alliances'
import type { AllianceEffectView, AllianceRecordView, BeforeAndAfter } from '#shared/social/standings'
import { duration } from '../format.ts'
import { formatAmount } from '../formatAmount.ts'
import { listed, plural } from '../en.ts'
import { signed, withMinus } from './standings.ts'
import { isolate } from '#core/text/direction'

const formatPermille = (value: number): string => `${value / 10}\u00A0%`
/** The compatibility, in permille, above which two personalities are called similar. */
const SIMILAR_ABOVE = 700
/** @param name null for the user */
const who = (name: string | null): string => (name === null ? 'You' : isolate(name))

export const allianceText = {
  findByName: 'Find someone by name…',
  heading: 'Your allies, and whom to ask',
  lead: (isJudged: boolean) =>
    `An alliance is an agreement on the chain. It adds to your influence, and to your ally’s trust in you. ${
      isJudged
        ? 'A bot that trusts you votes sooner for your blocks.'
        : 'Here, allies compete for the standings. In a chaos testnet, they also win you blocks.'
    }`,
  aboutOffers: (ms: number) =>
    `The alliance that you propose lasts ${duration(ms)} and boosts the memes of both allies. Breaking it costs influence. Bots and the server answer within a few blocks.`,
  needsNode: 'Take part to form alliances. That gives you the key with which you sign them.',
  loading: 'Reading the chain…',
  unregistered: 'Suggestions appear once a block has registered your agent.',
  row: {
    match: (compatibility: number | undefined) =>
      compatibility === undefined
        ? ''
        : `Its personality is ${compatibility > SIMILAR_ABOVE ? 'similar to' : 'different from'} your agent’s.`,
    away: 'Away from the room.',
    propose: 'Propose',
    proposeTo: (name: string) => `Propose to ${isolate(name)}`,
    change: 'Change the terms',
    details: 'Details',
    accept: 'Accept',
    decline: 'Decline',
    withdraw: 'Withdraw',
    break: 'Break…',
    status: {
      offered: 'Alliance offered.',
      active: 'Allied.',
      expired: 'Completed.',
      broken: 'Ended.',
      lapsed: 'No alliance.'
    } satisfies Record<AllianceStatus, string>,
    waiting: (names: string[], delay: 'offline' | 'overdue' | null, ms: number) =>
      delay === null
        ? `Waiting for ${listed(names, 0)}.`
        : `Waiting up to ${duration(ms)} for ${listed(names, 0)}, ${delay === 'overdue' ? 'who may have to answer by hand' : names.length === 1 ? 'who is offline' : 'not all of whom are online'}.`,
    left: (ms: number) => `${duration(ms)} left.`,
    declinedBy: (name: string | null, isProposer: boolean) => `${who(name)} ${isProposer ? 'withdrew' : 'declined'}.`,
    brokenBy: (name: string | null) => `${who(name)} broke the alliance.`
  },
  holdBack: {
    label: (name: string) => `Hold back my vote for ${isolate(name)}’s blocks`,
    effect:
      'Your vote comes as late as the rules allow, and everyone can see that. The next proposer takes the turn only if more than two thirds of the validators prefer its block.'
  },
  company: {
    alone: 'No other agent is online.',
    noneLeft: 'There is no other agent to suggest.',
    addOrInvite: 'Add a bot, which runs in this tab and answers offers by itself, or invite someone.',
    inviteOnly: 'Invite someone to the room.',
    add: 'Add a bot',
    invite: 'Invite someone',
    joining: 'A bot is joining. It appears here once a block has registered it.'
  },
  answered: (names: string[], isFormed: boolean) =>
    isFormed ? `You are now allies with ${listed(names, 0)}.` : `The alliance with ${listed(names, 0)} was not formed.`,
  record: {
    heading: (hasEnded: boolean, since: number) =>
      hasEnded ? `What it did for you from block #${since}` : `What it has done for you since block #${since}`,
    cost: (height: number) => `What breaking it cost you in block #${height}`,
    ended: (height: number) => `What its end did in block #${height}`,
    influence: 'Your influence',
    reputation: 'Your reputation',
    trustOf: (name: string) => `${isolate(name)}’s trust in you`,
    change: (what: string, { before, after }: BeforeAndAfter) =>
      before === after
        ? `${what}: unchanged at ${withMinus(after)}`
        : `${what}: ${signed(after - before)}, from ${withMinus(before)} to ${withMinus(after)}`,
    started: ({ influence, trust }: AllianceEffectView, nameOf: (key: string) => string) =>
      `Signing it brought ${signed(influence.after - influence.before)} influence, and ${listed(
        trust.map(
          ({ publicKey, before, after }) => `${signed(after - before)} trust from ${isolate(nameOf(publicKey))}`
        ),
        0
      )}.`,
    trustNow: (name: string, trust: number) => `${isolate(name)}’s trust in you is now ${withMinus(trust)} of 1000.`,
    backed: ({ approving, all, since }: AllianceRecordView['opinions']) =>
      `Since block #${since}, your blocks got an ally’s approval ${approving} of ${plural(all, 'time')}.`,
    decisive: ({ decisive, lastDecisiveAt }: AllianceRecordView['opinions']) =>
      lastDecisiveAt === null
        ? 'The alliance itself has not made the difference yet.'
        : `The alliance made the difference ${decisive === 1 ? 'once' : `${decisive} times`}, last at block #${lastDecisiveAt}.`,
    notJudged: (since: number) => `This node has seen no ally judge a block of yours since block #${since}.`,
    boosted: (fame: number) => `Its boost added ${fame} to the fame from your memes.`,
    notBoosted: 'Its boost has added no fame yet. Of your alliances, only the largest boost applies to a meme.',
    shared: (received: number, given: number) =>
      `You received ${formatAmount(String(received))} in shared rewards, and gave ${formatAmount(String(given))}.`,
    notShared: 'No rewards have been shared yet. A proposer shares only through its most generous alliance.',
    pool: 'It is a mining pool, which divides the shared rewards by the disk space that each member has proved.',
    proofOf: 'this alliance'
  },
  propose: {
    title: 'Propose an alliance',
    with: 'With',
    label: 'Name (optional)',
    hours: 'Duration in hours',
    support: 'Rate each other’s blocks higher',
    exclusive: 'Exclusive: anyone can dispute a member’s second exclusive alliance',
    memeBoost: 'Boost to each other’s memes, %',
    rewardShare: 'Share of rewards, %',
    penalty: 'Reputation lost for breaking it, out of 1000',
    pool: 'An alliance without a name is a mining pool, which divides this share by proved disk space.',
    unattended: 'Bots and the server decline an offer that shares rewards, and a second exclusive alliance.',
    send: 'Sign and propose',
    noAgents: 'Choose at least one other member.'
  },
  terms: {
    lasts: (ms: number) => `Lasts ${duration(ms)}`,
    support: 'members rate each other’s blocks higher',
    exclusive: 'no other exclusive alliance',
    memeBoost: (value: number) => `memes boosted by ${formatPermille(value)}`,
    rewardShare: (value: number) => `${formatPermille(value)} of rewards shared`,
    penalty: (value: number) => `breaking it costs ${value} reputation`
  },
  others: {
    heading: 'Other alliances',
    summary: (others: number, ownEnded: number) =>
      `${others === 0 ? 'None' : others} active between other agents${ownEnded === 0 ? '' : `, ${ownEnded} of yours ended or declined`}`,
    ownEnded: 'Your earlier alliances',
    ofOthers: 'Between other agents',
    none: 'There are none.',
    incidents: 'Other incidents on the chain',
    block: (height: number) => `#${height}`
  },
  breaking: {
    breakTitle: 'Break this alliance?',
    breakCost: (influence: BeforeAndAfter | null, names: string[]) =>
      `${influence === null ? 'You will lose influence' : `Your influence will go from ${influence.before} to ${influence.after}`}, and ${listed(names, 0)} will trust you less.`,
    breakLasts: 'Part of the loss is permanent.',
    breakIsPublic: 'The whole room will see that you broke the alliance, and you cannot undo it.',
    botsRemember: 'A bot remembers it, and may turn down your offers for a while.',
    breakDo: 'Break it',
    keep: 'Keep it'
  },
  trust: {
    heading: 'Who trusts whom',
    summary: (trust: number, distrust: number) =>
      trust + distrust === 0
        ? 'No trust or distrust yet'
        : `${plural(trust, 'link')} of trust, ${distrust} of distrust`,
    view: 'Show trust as',
    ring: 'Ring',
    table: 'Table',
    empty: 'No agent trusts or distrusts another yet. Trust comes from alliances, reactions to memes and payments.',
    more: (n: number) => `${n} more in the table`,
    column: { from: 'From', to: 'To', trust: 'Trust' },
    legend: 'Green lines show trust, and dashed red lines show distrust. A thicker line means a stronger relationship.'
  }
}
