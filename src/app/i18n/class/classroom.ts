/** Text for a class: the projector view and the teacher's screen. */
import type {
  ClassTally,
  ExperimentName,
  Finding,
  InconclusiveReason,
  PartitionSide
} from '#shared/classroom/classroom'
import type { Obstacle } from '#shared/classroom/readiness'
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'

const seconds = (ms: number): string => plural(Math.max(1, Math.round(ms / 1000)), 'second')
const ofVotes = (n: number, all: number): string => `${n} of ${plural(all, 'vote')}`
const votesOfHalf = ({ hasServer, voters }: PartitionSide): string =>
  `${plural(voters, 'vote')}${hasServer ? ' including the server’s' : ''}`

/**
 * For each experiment: the teacher's button, the question that the class answers beforehand, and
 * the headline shown while the experiment runs. The order of the options must match `ANSWERS` in
 * src/classHost/verdict.ts.
 */
const experiments: Readonly<
  Record<
    ExperimentName,
    { name: string; about: string; ask: string; options: readonly string[]; now: string; nowMore: string }
  >
> = {
  split: {
    name: 'Split the room',
    about: 'Partition it into two halves',
    ask: 'We split the network into two halves. Which half can still finalise blocks?',
    options: ['The bigger half', 'Both halves', 'Neither half'],
    now: 'The room is split.',
    nowMore: 'No messages pass between the halves, and the server is in neither.'
  },
  out: {
    name: 'Disconnect one',
    about: 'One validator loses its connection',
    ask: 'One voting node is disconnected. Do blocks still become final?',
    options: ['Yes, the others carry on', 'Only after it is replaced', 'No, not until it returns'],
    now: 'One node is disconnected.',
    nowMore: 'A disconnected node cannot send or receive any messages.'
  },
  third: {
    name: 'Disconnect a third',
    about: 'Too few remain for a quorum',
    ask: 'At least a third of the voting nodes are disconnected. Do blocks still become final?',
    options: ['Yes, the others carry on', 'Only after they are replaced', 'No, not until they return'],
    now: 'A third of the nodes are disconnected.',
    nowMore: 'A disconnected node cannot send or receive any messages.'
  },
  slow: {
    name: 'Slow one down',
    about: 'Delay one validator’s messages',
    ask: 'One voting node’s messages are delayed. Who has to wait?',
    options: ['All nodes, for every block', 'No node has to wait', 'All nodes, when it is the slow node’s turn'],
    now: 'One node is slow.',
    nowMore: 'Its blocks and votes arrive 2.5 seconds late. Watch for its turn to propose.'
  },
  lie: {
    name: 'Byzantine node',
    about: 'A volunteer signs two blocks',
    ask: 'One node breaks the rules and signs two different blocks in one turn as proposer. What happens?',
    options: ['The chain splits in two', 'The node is caught, and the chain continues', 'No more blocks become final'],
    now: 'Who volunteers to break the rules?',
    nowMore: 'The first volunteer’s node will sign two different blocks on its next turn to propose.'
  },
  campaign: {
    name: 'Campaign',
    about: 'Win tickets with memes and allies',
    ask: 'Memes and allies win tickets in the draw for each block. Could the most popular student make a block final alone?',
    options: ['Yes, with the most tickets', 'Only with over half of them', 'No, tickets are never enough'],
    now: 'Campaign for tickets!',
    nowMore: 'Post memes and find allies. A love, a like or an alliance lends your ticket.'
  },
  pause: {
    name: 'Pause all',
    about: 'Freeze every node',
    ask: '',
    options: [],
    now: 'Paused.',
    nowMore: 'All nodes are paused and will resume where they left off.'
  }
}

/** Why an experiment has shown nothing, and what to do about it. */
const reasons: Readonly<Record<InconclusiveReason, string>> = {
  paused: 'The room was already paused, so the experiment could not change anything.',
  'too-few-voters': 'Too few devices were voting for this experiment to show its point.',
  'voters-joining': 'The validator set was still changing. Try again in a few seconds.',
  'seats-absent': 'Too many on the committee were absent. Try again once their seats are refilled.',
  'no-turns': 'The room’s rules name no first proposer, so no node waits for another’s turn.',
  'no-vote': 'The chosen student had no vote, so the room did not depend on that node.',
  'empty-half': 'One half had no votes, so the validators were not split.',
  'needs-anchor':
    'One half held a quorum, but a block also needed the vote of the room’s anchor, a server that was in neither half.',
  'quorum-kept': 'Less than a third of the votes were disconnected, so the others still formed a quorum.',
  'quorum-lost': 'The other validators did not form a quorum, so this was more than one tolerable fault.',
  'opted-out': 'Students left the experiment, so the fault was not in force for long enough.',
  asleep: 'Devices that the experiment needed were asleep. Wake them and try again.',
  'not-applied': 'The votes show that some nodes did not apply the fault in time. Try again.',
  'too-short': 'The experiment ended too early to show an effect. Let it run for longer.',
  'others-missing': 'Other validators were missing too, so the result was not due to this fault alone.',
  'not-recovered': 'The room’s rules let it replace the missing validators, but it had not done so yet. Try again.',
  'no-progress': 'One half held a quorum but finalised no block, so some of its nodes were not voting.',
  'turn-not-reached': 'The slow node never had a turn to propose. Try again, and wait for its turn.',
  'seat-ended': 'The student’s turn on the committee ended first. Try again with one who stays for longer.',
  'no-volunteer': 'No student volunteered, so no node signed two blocks.',
  'not-caught': 'No proof of two signed blocks reached the chain. The volunteer may not have had a turn.',
  unchecked: 'The room has not finalised a block since, so the result could not be verified.',
  'no-favourite': 'No student held a lent ticket, so none was the most popular. Try again with memes or alliances.',
  'own-quorum': 'The most popular student’s own votes were a quorum, which no ticket had caused.'
}

const findings: Readonly<Record<Finding, string>> = {
  'bigger-half': 'Only the bigger half finalised blocks.',
  'both-halves': 'Both halves finalised conflicting blocks.',
  'neither-half': 'Neither half finalised a block.',
  continued: 'The others carried on finalising blocks.',
  recovered: 'Blocks became final only after the missing nodes were replaced.',
  halted: 'The room paused without the missing nodes.',
  'waited-on-turn': 'The room waited on the slow node’s turn.',
  caught: 'The Byzantine node was caught, and the chain continued.',
  resumed: 'The nodes have resumed.',
  'needed-quorum': 'Lent tickets added no votes.'
}

/** The votes during an experiment. `others` are those of the nodes that the fault spared. */
interface VoteCount {
  all: number
  needed: number
  others: number
}
const othersHeld = ({ all, needed, others }: VoteCount): string =>
  `The others held ${ofVotes(others, all)}, and a quorum was ${needed}`

/** Why each finding came about, in the standard terms. */
const explanations: Readonly<Record<Finding, (votes: VoteCount) => string>> = {
  'bigger-half': ({ all, needed }) =>
    `A quorum was ${ofVotes(needed, all)}, which only one side of a partition can hold. The other side waits, which preserves safety: no conflicting blocks.`,
  'both-halves': () =>
    'This violates safety. It takes at least a third of the votes signing for both halves, or an inactivity leak.',
  'neither-half': ({ all, needed }) =>
    `A quorum was ${ofVotes(needed, all)}, and each side of the partition had fewer. The room gave up liveness (progress) to keep safety (no conflicting blocks).`,
  continued: votes =>
    `${othersHeld(votes)}. To them, a disconnected node looks like a crash fault, which the room tolerates.`,
  recovered: votes =>
    `${othersHeld(votes)}. The room’s authority (its creator) signed a checkpoint with new validators: a reconfiguration.`,
  halted: votes => `${othersHeld(votes)}. The room gave up liveness (progress) to keep safety (no conflicting blocks).`,
  'waited-on-turn': () =>
    'Validators wait for the first proposer’s block until a timeout, and then take the next. They did not need the slow node’s vote for a quorum.',
  caught: () =>
    'Signing two blocks in one turn is equivocation. The two signatures proved it, so the node was penalised (slashing) and permanently excluded.',
  resumed: () => '',
  'needed-quorum': ({ all, needed, others }) =>
    `The most popular student held ${ofVotes(all - others, all)}, and a quorum was ${needed}. Tickets choose the proposer, but only a quorum makes a block final.`
}

/** Why an experiment cannot show its point at the moment. */
const obstacles: Readonly<Record<Obstacle, string>> = {
  paused: 'The room is paused, so an experiment would change nothing.',
  'too-few-voters': 'Too few devices vote for this experiment to show its point.',
  'voters-joining': 'Enough students have joined, but the validator set is still changing. Wait a few blocks.',
  'seats-absent': 'Too many on the committee are absent. Their seats will go to students who are waiting.',
  'no-turns': 'The room’s rules name no first proposer, so no node would wait for a slow one.',
  'no-vote': 'The selected student has no vote, so the room would not notice.',
  'empty-half': 'One half has no votes, so the validators would not be split.',
  'needs-anchor':
    'One half has a quorum, but a block also needs the vote of the server that founded the room, which is in neither half.',
  'quorum-kept': 'The selected students hold less than a third of the votes, so the others still form a quorum.',
  'quorum-lost': 'Without the selected students, the others do not form a quorum.'
}

export const classText = {
  experiments,
  order: ['split', 'out', 'third', 'slow', 'lie', 'pause'] as const satisfies readonly ExperimentName[],
  title: 'Class',
  loading: 'Looking for the class…',
  noClassOpen:
    'No class is open. To show one here, open the teacher’s screen and press “Projector view”, or copy that button’s link to this computer.',
  keylessProjector:
    'For the class code and the typed names, press “Projector view” on the teacher’s screen, or copy that button’s link.',
  mainPage: 'Main page',
  howToTeach: 'How to run a class',
  noServer: 'No class is running here.',
  waitsForRoom: 'This page keeps trying, and opens the class as soon as the room is available.',
  notTeacher:
    'This is not the teacher’s address of this server. Copy the whole address, including everything after the # sign. To get it, run the server’s command with --teacher-url added.',
  noPast: 'No class is running here at the moment. You can open a file that was saved with “Save the class as a file”.',
  lostTab: 'The tab that hosted this class was closed. Open a new tab and press “Take part” to continue the class.',
  lost: 'The server is not responding. This page may be out of date, and will reconnect automatically. If the Wi-Fi has a sign-in page, sign in again in another tab.',

  // -------------------------------------------------------------------------------- projector view
  howToJoin: 'How to join',
  qr: 'QR code of the address',
  codeLabel: 'Class code',
  scanInstead: 'Class code (scanning is faster)',
  askForCode: 'Ask the teacher for the code',
  here: (n: number) =>
    n === 0 ? 'No students have joined yet.' : n === 1 ? 'One student is here.' : `${n} students are here.`,
  joined: (n: number) => (n === 1 ? 'One student has joined.' : `${n} students have joined.`),
  /** @param host the class's host, if it votes too */
  voting: (n: number, of: number, host: 'server' | 'hosting tab' | null) =>
    n === 0 && of === 1
      ? 'The only device does not vote on blocks'
      : `${n} of ${plural(of, 'device')} ${n === 1 ? 'votes' : 'vote'} on blocks${host && n > 0 ? `, and so does the ${host}` : ''}`,
  asleepCount: (n: number) => `${plural(n, 'device')} ${n === 1 ? 'is' : 'are'} asleep`,
  blockedCount: (n: number) => `${plural(n, 'device')} cannot connect`,
  everyoneAnswers: 'Everyone can answer.',
  simulatedCount: (n: number) => `${n} ${n === 1 ? 'is' : 'are'} simulated`,
  serverAlone: 'The server decides alone',
  serverName: (name: string) => `${isolate(name)} (server)`,
  open: 'Scan the QR code, or open the address and type the code.',
  closed: 'The class is closed to new students. Its members can still return.',
  unlock: 'Unlock your phone, and keep its page open.',
  anotherTab: 'Open another tab in this browser and press “Take part”.',
  tabsOnly: 'This page has no server, so only tabs of this browser can join the class.',
  openTab: 'Open another tab',
  participants: 'Who is here',
  states: {
    noVote: 'not voting',
    voted: 'voted',
    missing: 'no vote seen',
    votes: 'voting',
    asleep: 'asleep',
    out: 'cut off',
    slow: 'slow',
    liar: 'signs twice',
    excluded: 'excluded',
    thinking: 'thinking',
    answered: 'answered'
  },
  answered: (n: number, of: number) => (of === 0 ? 'Unlock your phone to answer' : `${n} of ${of} have answered`),
  stillThinking: (names: readonly string[]) => `Still thinking: ${names.map(name => isolate(name)).join(', ')}.`,
  chain: 'The newest final blocks',
  block: (height: number) => `#${height}`,
  lastShared: (height?: number) => (height === undefined ? 'Last shared block' : `#${height}, last shared block`),
  final: 'final',
  notFinal: 'not final',
  halves: ['Left half', 'Right half'] as const,
  ofVotes,
  askSplitOf: ({ left, right }: { left: number; right: number }) =>
    `We split the network into halves of ${left} and ${right} votes. Which half can still finalise blocks?`,
  halvesVotes: ([left, right]: readonly [PartitionSide, PartitionSide], all: number, needed: number) =>
    `The left half has ${votesOfHalf(left)}, and the right half has ${votesOfHalf(right)}.${left.voters + right.voters < all ? ' The other votes are in neither half.' : ''} A quorum is ${needed} of ${all}.`,
  tally: ({ excluded, height, needed, status, total, votes }: ClassTally) =>
    status === 'checkpoint'
      ? `Block #${height} is final by a recovery checkpoint`
      : status === 'final'
        ? `Block #${height} is final with ${ofVotes(votes, total)}${excluded ? `, ${excluded} of them from an excluded node` : ''}`
        : `Block #${height} is ${votes < needed ? 'waiting with' : 'not final yet, with'} ${ofVotes(votes, total)}`,
  live: {
    out: (who: string, n: number) => `${who} ${n === 1 ? 'is' : 'are'} disconnected.`,
    slow: (who: string, n: number) => `${who} ${n === 1 ? 'is' : 'are'} slow.`,
    equivocates: (who: string) => `${who} signs two blocks in one turn.`,
    caughtEquivocating: (who: string) => `${who} was caught signing two blocks.`,
    students: (n: number) => (n === 1 ? 'One node' : `${n} nodes`),
    optedOut: 'The chosen students have left the experiment.',
    recovered: 'A recovery checkpoint has replaced the missing validators.',
    recoveredAlone:
      'A recovery checkpoint left the server as the only validator, because too few remain to tolerate a fault.',
    lostTurn: 'On its turn, the room waited for its block and then took the next best one.',
    uncaught: 'The other nodes will get both blocks, each with that node’s signature.',
    caught:
      'The proof is in a final block. An excluded node votes for a few more blocks, because validators are chosen in advance.'
  },
  tentative: 'Dashed blocks are reported by this half and are not final.',
  canFinal: 'Can finalise blocks',
  cannotFinal: 'Cannot finalise blocks',
  missing: (needed: number, have: number) =>
    `A quorum is ${plural(needed, 'vote')}, and this half needs ${needed - have} more.`,
  enough: (needed: number) => `A quorum is ${plural(needed, 'vote')}, and this half has enough.`,
  needsAnchor: 'This half has a quorum, but a block also needs the server’s vote.',
  quorumAsleep: (needed: number) =>
    `A quorum is ${plural(needed, 'vote')}, and too many devices in this half are asleep.`,
  left: (ms: number) => `${seconds(ms)} left`,
  predictions: 'The class’s predictions',
  answersTitle: 'The class’s answers',
  happened: 'What happened',
  right: 'correct',
  votesNeeded: (n: number) => `Quorum: ${plural(n, 'vote')}`,
  votes: (n: number) => plural(n, 'vote'),
  laterVotes: '(later ones omitted)',
  together: 'Reconnected',
  blocksOf: (blocks: number, finals: number) =>
    finals > 0 ? plural(finals, 'final block') : `${plural(blocks, 'tentative block')} reported, none final`,
  otherNodes: 'Votes of all other nodes',
  affectedNodes: (n: number) => `Votes of the affected ${n === 1 ? 'node' : 'nodes'}`,
  excludedNode: 'Votes that the Byzantine node lost',
  finalAfter: (ms: number) => `new block final after ${seconds(ms)}`,
  resumedByCheckpoint: 'Too few nodes were back in time, so the room resumed by a recovery checkpoint.',
  validatorsLeft: (n: number) =>
    n === 1
      ? 'Too few remained to tolerate a fault, so the server became the only validator until more return.'
      : `The checkpoint kept ${n} validators. The others vote again soon after they are back.`,
  withoutAuthority: 'The lesson “Two thirds of which votes?” has no authority, so there the others keep waiting.',
  votesNow: (then: number, now: number) => `The room had ${plural(then, 'vote')} then, and has ${now} now.`,
  serverInSplit: {
    name: 'Server',
    predicted: 'The server is one of the validators, and joins one half.',
    planned: 'The server joins the bigger half, unless its vote makes the halves equal.',
    running: (half: string) => `No messages pass between the halves. The server votes in the ${half.toLowerCase()}.`,
    ended: (half: string) => `The votes of the ${half.toLowerCase()} include the server’s.`
  },
  finalSoon: 'Waiting for the next final block.',
  dropped: (half: string, n: number, reported: number) =>
    `The room discarded ${n === reported ? 'the' : `${n} of the`} ${plural(reported, 'tentative block')} of the ${half.toLowerCase()}${n === reported ? '' : ', and kept the rest'}.`,
  convicted: (n: number) => `${plural(n, 'node')} penalised for signing two blocks`,
  usual: (ms: number) => `Usual gap between final blocks: ${seconds(ms)}`,
  longest: (ms: number) => `Longest gap during the experiment: ${seconds(ms)}`,
  finals: (n: number, ms: number) => `${plural(n, 'block')} became final in ${seconds(ms)}`,
  over: 'The class has ended.',
  overMore: 'The page on your own device shows a summary of what you did.',
  replayNotice: (time: string) => `Replay: the class as it was ${time}`,

  drawings: {
    signedBoth: (name: string) => `${name === '' ? 'One node' : isolate(name)} signed both`,
    allWait: 'all wait for its block',
    tooLate: 'too late',
    nextBest: 'next proposer’s block',
    quorum: 'quorum',
    noQuorum: 'no quorum'
  },
  results: {
    findings,
    explanations,
    reasons,
    checking: 'Checking the result…',
    checkingMore: 'The server is verifying the blocks and votes from the experiment.',
    inconclusive: 'Inconclusive.',
    notVerified: 'Not verified.',
    unverified: 'An earlier version saved this result without verifying it.',
    noAnswer: 'No answer counts as correct.',
    lostTurns: (n: number) => `The slow node lost ${plural(n, 'turn')} to the next proposer`
  },

  // --------------------------------------------------------------------------------------- teacher
  projector: 'Projector view',
  lesson: 'Lesson',
  steps: ['Predict', 'Run', 'Compare'] as const,
  pick: 'Choose an experiment',
  pickMore: 'The class predicts the result first. Then you run the experiment to see which prediction was right.',
  readiness: {
    obstacles,
    general: 'Too few devices vote for the experiments to show their point.',
    missing: (n: number) => `The class needs ${plural(n, 'more student')} to take part.`,
    unlock: (asleep: number) =>
      `Ask the class to unlock ${asleep === 1 ? 'the phone that is' : `the ${asleep} phones that are`} asleep.`,
    running: 'This run will be inconclusive.'
  },
  hasResult: 'You can end the experiment now.',
  noResultYet: 'Ending it now would be inconclusive.',
  checking: 'Checking…',
  askIt: 'Ask the class',
  doIt: 'Run it now',
  compare: 'Compare',
  doneWith: 'Done',
  backToNormal: 'Back to normal',
  endCampaign: 'End the campaign',
  experimentsTitle: 'Experiments',
  students: 'Students',
  noStudents: 'No students yet. Open the projector view to show them how to join.',
  choose: 'Select the students that this experiment affects, or select none for a random choice',
  move: (name: string, half: string) => `Move ${isolate(name)} to the ${half.toLowerCase()}`,
  sidesHow: (needed: number) =>
    `A quorum is ${plural(needed, 'vote')}. Drag or tap a name to move that student to the other half.`,
  deal: 'Shuffle',
  randomHalves: 'If either half is empty, students are assigned to the halves at random.',
  more: (name: string) => `More about ${isolate(name)}`,
  rename: 'Rename',
  newName: (name: string) => `New name for ${isolate(name)}`,
  remove: 'Remove',
  bringBack: 'Bring back',
  removed: 'removed',
  rules: 'Who proposes blocks?',
  family: 'Rules',
  pace: 'A block every',
  change: 'Change',
  changing: 'The change takes effect within the next few blocks.',
  changed: 'The change is in force.',
  rulesInForce: (family: string, intervalMs: number) => `Rules: ${family}, with a block every ${intervalMs / 1000} s.`,
  orderTitle: 'Moderation',
  lockStudio: 'No new memes',
  memes: 'Memes',
  noMemes: 'No memes have been published yet.',
  by: (name: string, caption: string) =>
    caption === '' ? `by ${isolate(name)}` : `“${isolate(caption)}” by ${isolate(name)}`,
  hide: 'Hide for all',
  show: 'Show again',
  hideNames: 'Hide names on the projector and from classmates',
  rewind: 'Rewind',
  rewindMore: 'Also shown on the projector',
  ago: (ms: number) =>
    ms < 1500 ? 'now' : ms < 90_000 ? `${Math.round(ms / 1000)} s ago` : `${Math.round(ms / 60_000)} minutes ago`,
  saveClass: 'Save the class as a file',
  openFile: 'Open a saved class',
  notAClass: 'This file is not a saved class. Choose a file that was saved with “Save the class as a file”.',
  endClass: 'End the class',
  endMore: 'Each student sees a summary of what they did. When the group meets again, press “Start the next lesson”.',
  goOn: 'Continue the class',
  can: 'You control the experiments, and students can see what you do. You cannot use their votes, keys or balances.',

  // ------------------------------------------------------------------------------------ class code
  addressForm: {
    open: 'I have a class’s address',
    label: 'Address from the projector',
    go: 'Go to the class',
    opening: (host: string) =>
      `Opening ${host}. If the page does not load, check that this device is on the same network as the class.`,
    errors: {
      code: 'This is the class code, which you need in the next step. First enter the address on the projector.',
      'no-address': 'Enter the address shown on the projector, or paste the class’s link.'
    }
  },

  host: {
    title: 'You are hosting a class',
    more: 'This tab created the room, so leave it open. While an experiment splits or pauses the network, this tab takes no part and waits for the experiment to end.',
    notInExperiment: 'This tab is not part of the experiment, and waits while the room is split or paused.',
    teach: 'Teacher’s screen'
  }
}
