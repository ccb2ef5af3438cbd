/** Text for a class: the projector view and the teacher's screen. */
import type { ExperimentName } from '../../bridge/classroom'
import { plural } from './en'

const seconds = (ms: number): string => plural(Math.max(1, Math.round(ms / 1000)), 'second')

/**
 * For each experiment: the teacher's button, the question that the class answers beforehand, and
 * the headline shown while the experiment runs.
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
    nowMore: 'No messages can pass between the two halves.'
  },
  out: {
    name: 'Disconnect one',
    about: 'One node loses its connection',
    ask: 'One node is disconnected. Do blocks still become final?',
    options: ['Yes, as usual', 'Yes, but some take longer', 'No'],
    now: 'One node is disconnected.',
    nowMore: 'It cannot send or receive any messages.'
  },
  third: {
    name: 'Disconnect a third',
    about: 'Too few remain for a quorum',
    ask: 'A third of the nodes are disconnected. Do blocks still become final?',
    options: ['Yes, as usual', 'Yes, but some take longer', 'No'],
    now: 'A third of the nodes are disconnected.',
    nowMore: 'They cannot send or receive any messages.'
  },
  slow: {
    name: 'Slow one down',
    about: 'Delay one node’s messages',
    ask: 'One node’s messages are delayed. Who has to wait?',
    options: ['All nodes, for every block', 'No node has to wait', 'All nodes, when it is the slow node’s turn'],
    now: 'One node is slow.',
    nowMore: 'All of its messages arrive two and a half seconds late.'
  },
  lie: {
    name: 'Byzantine node',
    about: 'A volunteer signs two blocks',
    ask: 'One node breaks the rules and signs two different blocks in one turn as proposer. What happens?',
    options: [
      'The chain splits in two',
      'Only one block counts, and the node is caught',
      'No more blocks become final'
    ],
    now: 'Who volunteers to break the rules?',
    nowMore: 'The first volunteer’s node will sign two different blocks on its next turn to propose.'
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

export const classText = {
  experiments,
  order: ['split', 'out', 'third', 'slow', 'lie', 'pause'] as const satisfies readonly ExperimentName[],
  title: 'Class',
  loading: 'Looking for the class…',
  noServer:
    'No class is running here. To teach with several devices, start a server with “npm start” and open the teacher’s address that it prints. To use tabs of this browser instead, press “Take part” in the first tab and leave it open.',
  notTeacher:
    'This page’s address does not match the teacher’s address that the server printed in its terminal. Copy the whole address, including everything after the # sign.',
  noPast: 'No class is running here at the moment. You can open a file that was saved with “Save the class as a file”.',
  lostTab: 'The tab that hosted this class was closed. Open a new tab and press “Take part” to continue the class.',
  lost: 'The server is not responding. This page will reconnect automatically.',

  // -------------------------------------------------------------------------------- projector view
  howToJoin: 'How to join',
  qr: 'QR code of the address',
  here: (n: number) =>
    n === 0 ? 'No students have joined yet.' : n === 1 ? 'One student is here.' : `${n} students are here.`,
  open: 'Open this address and type your name.',
  anotherTab: 'Open another tab in this browser and press “Take part”.',
  tabsOnly: 'This page has no server, so only tabs of this browser can join the class.',
  openTab: 'Open another tab',
  sameLetters: 'After you join, check that your page shows the same six letters as the class code here.',
  onlyHere: 'Only this computer can open this address. For a class, start the server with --host 0.0.0.0.',
  participants: 'Who is here',
  states: {
    here: 'here',
    votes: 'voting',
    asleep: 'asleep',
    gone: 'offline',
    out: 'cut off',
    slow: 'slow',
    liar: 'signs twice',
    thinking: 'thinking',
    answered: 'answered'
  },
  answered: (n: number, of: number) => `${n} of ${of} have answered`,
  chain: 'The newest final blocks',
  block: (height: number) => `#${height}`,
  lastOfAll: 'Last shared block',
  final: 'final',
  notFinal: 'not final',
  halves: ['Left half', 'Right half'] as const,
  ofVotes: (n: number, all: number) => `${n} of ${plural(all, 'vote')}`,
  canMake: 'Can propose blocks',
  canFinal: 'Can finalise blocks',
  cannotFinal: 'Cannot finalise blocks',
  missing: (needed: number, have: number) =>
    `A quorum is ${plural(needed, 'vote')}, and this half needs ${needed - have} more.`,
  enough: (needed: number) => `A quorum is ${plural(needed, 'vote')}, and this half has enough.`,
  left: (ms: number) => `${seconds(ms)} left`,
  predictions: 'Your predictions',
  happened: 'What happened',
  right: 'correct',
  votesNeeded: (n: number) => `Quorum: ${plural(n, 'vote')}`,
  together: 'Reconnected',
  blocksOf: (blocks: number, finals: number) => `${plural(blocks, 'block')}, ${finals === 0 ? 'none' : finals} final`,
  finalAfter: (ms: number) => `final after ${seconds(ms)}`,
  finalSoon: 'Waiting for the next final block.',
  dropped: (half: string, n: number) =>
    `${half}: ${n === 1 ? '1 block was' : `${n} blocks were`} discarded when the halves reconnected.`,
  usual: (ms: number) => `Usual gap between final blocks: ${seconds(ms)}`,
  longest: (ms: number) => `Longest gap during the experiment: ${seconds(ms)}`,
  finals: (n: number, ms: number) => `${plural(n, 'block')} became final in ${seconds(ms)}`,
  convicted: (n: number) =>
    n === 0
      ? 'No node was caught cheating, because no volunteer had a turn to propose a block during the experiment.'
      : 'The node’s signatures on two different blocks proved that it broke the rules, so it was permanently excluded from the room.',
  over: 'The class has ended.',
  overMore: 'The page on your own device shows a summary of what you did.',
  replayNotice: (time: string) => `Replay: the class as it was ${time}`,

  results: {
    split: (finals: readonly [number, number]) =>
      finals[0] === 0 && finals[1] === 0
        ? 'Neither half finalised a block.'
        : finals[0] > 0 && finals[1] > 0
          ? 'Both halves reported final blocks.'
          : 'Only the bigger half finalised blocks.',
    splitMore: (needed: number, voters: number) =>
      `Finalising a block needs a quorum, which is more than two thirds of all votes: ${needed} of ${voters}.`,
    checkpoint:
      'The remaining validators were too few for a quorum. The room’s authority (its creator) then signed a checkpoint, a statement that replaces the missing validators. Only after that did blocks become final again.',
    none: 'No blocks became final.',
    longer: 'Blocks became final, but some took longer.',
    same: 'Blocks became final as usual.',
    slowAll: 'Every block was delayed by the slow node.',
    slowTurn: 'The room waited only on the slow node’s turn.',
    slowNone: 'No node had to wait.',
    equivocation: 'Only one block counted, and the Byzantine node was caught.',
    noEquivocation: 'No node signed two blocks.',
    pause: 'The nodes have resumed.'
  },

  // --------------------------------------------------------------------------------------- teacher
  code: (letters: string) => `Class ${letters}`,
  projector: 'Projector view',
  next: 'Next class',
  nextSure:
    'Open a new room for the next class? The current room and its keys are archived, so nothing is lost. Pages that are still open will be invited to the new room.',
  nextYes: 'Open a new room',
  opening: 'Opening the new room…',
  lesson: 'Lesson',
  steps: ['Predict', 'Run', 'Compare'] as const,
  pick: 'Choose an experiment',
  pickMore: 'The class predicts the result first. Then you run the experiment to see who was right.',
  askIt: 'Ask the class',
  doIt: 'Run it now',
  compare: 'Compare',
  doneWith: 'Done',
  backToNormal: 'Back to normal',
  experimentsTitle: 'Experiments',
  own: 'Your own question',
  question: 'Question',
  answers: 'Answers, one per line',
  sendOwn: 'Ask the class',
  students: 'Students',
  noStudents: 'No students yet. Open the projector view to show them how to join.',
  choose: 'Select the students that this experiment affects, or select none for a random choice',
  move: (name: string, half: string) => `Move ${name} to the ${half.toLowerCase()}`,
  sidesHow: 'Drag or tap a name to move that student to the other half.',
  deal: 'Shuffle',
  randomHalves: 'If either half is empty, students are assigned to the halves at random.',
  more: (name: string) => `More about ${name}`,
  rename: 'Rename',
  newName: (name: string) => `New name for ${name}`,
  remove: 'Remove',
  bringBack: 'Bring back',
  removed: 'removed',
  rules: 'Who proposes blocks?',
  family: 'Rules',
  pace: 'A block every',
  change: 'Change',
  changed: 'The change takes effect within the next few blocks.',
  orderTitle: 'Moderation',
  lockStudio: 'No new memes',
  memes: 'Memes',
  noMemes: 'No memes have been published yet.',
  by: (name: string, caption: string) => (caption === '' ? `by ${name}` : `“${caption}” by ${name}`),
  hide: 'Hide for all',
  show: 'Show again',
  hideNames: 'Hide names on the projector',
  rewind: 'Rewind',
  rewindMore: 'Also shown on the projector',
  ago: (ms: number) =>
    ms < 1500 ? 'now' : ms < 90_000 ? `${Math.round(ms / 1000)} s ago` : `${Math.round(ms / 60_000)} minutes ago`,
  saveClass: 'Save the class as a file',
  openFile: 'Open a saved class',
  notAClass: 'This file is not a saved class. Choose a file that was saved with “Save the class as a file”.',
  endClass: 'End the class',
  endMore: 'Each student sees a summary of what they did',
  goOn: 'Continue the class',
  can: 'You control the experiments, and students can see what you do. You cannot use their votes, keys or balances.',

  // ------------------------------------------------------------------------------------ class code
  codeForm: {
    open: 'I have a six-letter class code',
    label: 'Class code or address from the projector',
    go: 'Go to the class',
    opening: (host: string) =>
      `Opening ${host}. If the page does not load, check that this device is on the same network as the class.`,
    errors: {
      count: 'Enter the six-letter code or the address shown on the projector.',
      named:
        'This code alone is not enough to find the class. Enter the address shown above the code on the projector.',
      unknown: 'No class has this code. Check it against the projector.'
    }
  },

  host: {
    title: (letters: string) => `You are hosting class ${letters}`,
    more: 'This tab created the room, so leave it open. While an experiment splits or pauses the network, this tab takes no part and waits for the experiment to end.',
    notInExperiment: 'This tab is not part of the experiment, and waits while the room is split or paused.',
    teach: 'Teacher’s screen'
  },

  real: {
    title: 'Experiment on the real room',
    lead: 'From the teacher’s screen you can split the network, disconnect or slow down nodes, or have a node break the rules. These faults affect real nodes, and the whole room sees the result.',
    server: 'To open the teacher’s screen, use the address that the server printed in its terminal.'
  }
}
