/** Text for the Allies screen. */
import type { AlliancePurpose, AllianceStatus } from '../../bridge/alliances'
import type { AllianceEffectView, AllianceRecordView, BeforeAndAfter } from '../../bridge/standings'
import { interval, duration } from '../ui/format'
import { formatAmount } from '../ui/formatAmount'
import { listed, plural } from './en'
import { signed, withMinus } from './standings'
import { isolate } from '../../core/text/direction'

const formatPermille = (value: number): string => `${value / 10}\u00A0%`

export const allianceText = {
  heading: 'Allies',
  lead: 'An alliance is a signed commitment between agents, recorded on the chain. Allies can rate each other’s blocks higher, but they get no extra votes.',
  needsNode:
    'Join the room as a node to see suggested allies. Joining gives you the key that you need to sign an alliance.',
  loading: 'Reading the chain…',
  suggestions: {
    noAgents: 'This device cannot see any other agents at the moment.',
    light:
      'Only full nodes, which store the chain, can calculate suggestions, trust and influence. You can still send and answer alliance offers from this device.',
    heading: 'Find an ally',
    unregistered: 'Suggestions appear once a block has registered your agent.',
    match: (personality: string, compatibility: number) => `${personality}, compatibility ${compatibility} of 1000`,
    reasons: 'Why these agents?',
    reasonsSummary: (count: number) =>
      count === 0 ? 'No agent is suggested at the moment' : `The reasons for ${plural(count, 'suggestion')}`,
    scores: (compatibility: number, influence: number) => `compatibility ${compatibility}, influence ${influence}`,
    why: 'Suggested allies are ranked by a score: how well your personalities match, multiplied by the other agent’s influence.',
    propose: (name: string) => `Propose to ${isolate(name)}`,
    change: 'Change the terms'
  },
  company: {
    alone: 'No other agent is online.',
    unanswered: 'Your offer has not been answered, and there is no other agent to suggest.',
    noneLeft: 'There is no other agent to suggest.',
    addOrInvite: 'Add a bot, which runs in this tab and answers offers by itself, or invite someone.',
    inviteOnly: 'Invite someone to the room.',
    add: 'Add a bot',
    invite: 'Invite someone',
    joining: 'A bot is joining. It appears here once a block has registered it.'
  },
  waiting: {
    forYou: 'Waiting for your answer.',
    forOthers: (names: string) => `Waiting for ${names} to sign.`,
    offline: (names: string, count: number) => `${names} ${count === 1 ? 'is' : 'are'} offline.`,
    overdue: 'A person may have to answer by hand, so you can ask another agent meanwhile.',
    lapses: (blocks: number, intervalMs: number) => `The offer lapses in ${duration(blocks * intervalMs)}.`
  },
  answered: (names: string, isFormed: boolean) =>
    isFormed ? `You are now allies with ${names}.` : `The alliance with ${names} was not formed.`,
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
    noOpinions: 'It wins you no blocks, because validators judge blocks only in a chaos room.',
    boosted: (fame: number) => `Its boost added ${fame} to the fame from your memes.`,
    notBoosted: 'Its boost has added no fame yet. Of your alliances, only the largest boost applies to a meme.',
    shared: (received: number, given: number) =>
      `You received ${formatAmount(String(received))} in shared rewards, and gave ${formatAmount(String(given))}.`,
    notShared: 'No rewards have been shared yet. A proposer shares only through its most generous alliance.',
    noSharing: 'Its terms share no rewards.',
    light: 'Only a full node can work out what this alliance has done for you.'
  },
  rule: {
    heading: 'Who answers an offer?',
    summary: 'The server and bots answer by themselves',
    paragraphs: [
      'People answer by hand or through their agent. The server, bots and simulated students answer by themselves within a few blocks, and they accept the suggested terms. A bot declines if you have treated it badly, and BaronBot until you have paid it or gained influence. A bot that runs a preset or a script follows that instead.',
      'They decline an offer that shares rewards or is exclusive, and a second alliance from the same agent. They hold up to eight alliances, at most four of them with a penalty for breaking. When all eight places are taken, they end the oldest alliance without a penalty to make room.',
      'An alliance with the server does not change how it rates blocks.'
    ]
  },
  propose: {
    title: 'Propose an alliance',
    with: 'With',
    purpose: 'Purpose',
    purposes: {
      blockProduction: 'Proposing blocks',
      mutualVote: 'Voting for each other',
      memePromotion: 'Spreading memes',
      defence: 'Defence',
      custom: 'Something else'
    } satisfies Record<AlliancePurpose, string>,
    label: 'Description',
    hours: 'Duration in hours',
    support: 'Rate each other’s blocks higher',
    exclusive: 'Exclusive: no other alliance for this purpose',
    memeBoost: 'Boost to each other’s memes, %',
    rewardShare: 'Share of rewards, %',
    penalty: 'Reputation lost for breaking it, out of 1000',
    send: 'Sign and propose',
    noAgents: 'Choose at least one other member.'
  },
  terms: {
    lasts: (blocks: number, intervalMs: number) =>
      `${duration(blocks * intervalMs)} (${plural(blocks, 'block')} at ${interval(intervalMs)})`,
    support: 'members rate each other’s blocks higher',
    exclusive: 'no other alliance for this purpose',
    memeBoost: (value: number) => `memes boosted by ${formatPermille(value)}`,
    rewardShare: (value: number) => `${formatPermille(value)} of rewards shared`,
    penalty: (value: number) => `breaking it costs ${value} reputation points out of 1000`
  },
  others: {
    heading: 'Other alliances',
    summary: (others: number, ownEnded: number) =>
      `${others === 0 ? 'None' : others} between other agents${ownEnded === 0 ? '' : `, ${ownEnded} of yours ended`}`,
    filter: 'Show',
    filters: { mine: 'Mine', all: 'All' },
    empty: { mine: 'You have no earlier alliances.', all: 'There are no other alliances in this room.' }
  },
  lists: {
    toAnswer: (count: number) => (count === 1 ? 'An offer for you' : `${count} offers for you`),
    own: 'Your alliances',
    ownEmpty: 'None at the moment. Your offers and alliances appear here.',
    status: {
      offered: 'Pending',
      active: 'Active',
      expired: 'Completed',
      broken: 'Broken',
      lapsed: 'Not formed'
    } satisfies Record<AllianceStatus, string>,
    signedBy: (have: number, all: number) => `${have} of ${all} have signed`,
    until: (height: number, blocks: number, intervalMs: number) =>
      `until block #${height}, ${duration(blocks * intervalMs)} left`,
    ended: (height: number) => `ended at block #${height}`,
    declined: 'declined or withdrawn',
    declinedBy: (name: string, isProposer: boolean) => `${isolate(name)} ${isProposer ? 'withdrew' : 'declined'} it`,
    aboutBot: (name: string, likes: string) => `About ${isolate(name)}: ${likes}`,
    brokenBy: (name: string) => `${isolate(name)} broke it`,
    accept: 'Accept',
    acceptWhy: 'Accepting adds your signature. The alliance starts when all members have signed.',
    decline: 'Decline',
    withdraw: 'Withdraw',
    break: 'Break…',
    breakTitle: 'Break this alliance?',
    breakRules: (penalty: number, names: string) =>
      `You will lose ${penalty} reputation points out of 1000 and 400 points of trust from ${names}, which lowers your influence.`,
    breakPenalty: (points: number) =>
      `${points === 0 ? 'You will lose no reputation.' : `You will lose ${points} reputation points out of 1000, and reputation never grows back.`} If the next block breaks the alliance, it will cost:`,
    breakIsPublic: 'The whole room will see that you broke the alliance, and you cannot undo it.',
    botsRemember: 'A bot remembers it, and may turn down your offers for a while.',
    breakDo: 'Break it',
    keep: 'Keep it',
    pool: 'This alliance is a mining pool: when a member earns a reward for a block, all members share an agreed part of that reward. Members that have proved more disk space get a larger share.',
    proofOf: 'this alliance'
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
    empty: 'No agent trusts or distrusts another yet. Trust develops through votes, reactions and alliances.',
    more: (n: number) => `${n} more in the table`,
    column: { from: 'From', to: 'To', trust: 'Trust' },
    legend: 'Green lines show trust, and dashed red lines show distrust. A thicker line means a stronger relationship.'
  },
  drama: {
    heading: 'Drama',
    summary: (latest: string | null) => (latest === null ? 'No notable events yet' : `Latest: ${latest}`),
    lead: 'The chain automatically records notable events between agents, such as a broken alliance. Users cannot post here.',
    empty: 'No dramatic events have been recorded yet.',
    level: (level: number) => `level ${level} of 10`,
    block: (height: number) => `#${height}`
  },
  listed
}
