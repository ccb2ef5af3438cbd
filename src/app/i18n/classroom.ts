/** Text for a class: the projector view, the teacher's screen and the students' pages. */
import type { ExperimentName } from '../../bridge/classroom'
import { plural } from './en'

const seconds = (ms: number): string => plural(Math.max(1, Math.round(ms / 1000)), 'second')

/**
 * For each experiment: the teacher's button, the question that the class answers beforehand, and
 * the headline shown while the experiment runs.
 */
const experiments: Readonly<Record<ExperimentName, { name: string; about: string; ask: string; options: readonly string[]; now: string; nowMore: string }>> = {
  split: {
    name: 'Split the room',
    about: 'Two halves, no contact',
    ask: 'We cut the room in two. Which half can still make a block final?',
    options: ['The bigger half', 'Both halves', 'Neither half'],
    now: 'The room is split.',
    nowMore: 'The two halves cannot hear each other.'
  },
  out: {
    name: 'Knock one out',
    about: 'One device hears nobody',
    ask: 'One of us is out. Do blocks still become final?',
    options: ['Yes, as ever', 'Yes, but some take longer', 'No'],
    now: 'One of us is out.',
    nowMore: 'Nobody hears it, and it hears nobody.'
  },
  third: {
    name: 'Knock a third out',
    about: 'Too many for a quorum',
    ask: 'A third of us is out at once. Do blocks still become final?',
    options: ['Yes, as ever', 'Yes, but some take longer', 'No'],
    now: 'A third of us is out.',
    nowMore: 'Nobody hears them, and they hear nobody.'
  },
  slow: {
    name: 'Slow one down',
    about: 'What it says comes late',
    ask: 'What one of us says arrives late. Who has to wait?',
    options: ['Everybody, all the time', 'Nobody', 'Everybody, when its turn comes'],
    now: 'One of us is slow.',
    nowMore: 'All that it says arrives two and a half seconds late.'
  },
  lie: {
    name: 'Ask for a liar',
    about: 'A volunteer signs two blocks',
    ask: 'One of us signs two blocks for one turn. What happens?',
    options: ['We get two chains', 'One block counts, and the liar is found out', 'Nothing becomes final any more'],
    now: 'Whose node will lie?',
    nowMore: 'The first who says yes signs two blocks at its next turn.'
  },
  pause: {
    name: 'Pause all',
    about: 'Every node stands still',
    ask: '',
    options: [],
    now: 'Pause.',
    nowMore: 'All nodes stand still, and go on where they are.'
  }
}

export const classText = {
  experiments,
  order: ['split', 'out', 'third', 'slow', 'lie', 'pause'] as const satisfies readonly ExperimentName[],
  title: 'Class',
  loading: 'Looking for the class…',
  noServer:
    'Nobody has a class here. For devices: start a server with “npm start”, and open the address that it prints for the teacher. For the tabs of this browser: take part in the first one, and leave it open.',
  notTeacher: 'This address is not the one that the server has printed for the teacher. Copy it whole, with all that follows the # sign.',
  noPast: 'There is no class here at the moment. Open a file that was saved with “Save the class as a file”.',
  lostTab: 'The tab that directs the room is gone. Open another one and take part: it takes that place, and the class goes on.',
  lost: 'The server does not answer. This page comes back by itself when it does.',

  // -------------------------------------------------------------------------------- projector view
  wayIn: 'The way in',
  qr: 'QR code of the address',
  here: (n: number) => (n === 0 ? 'Nobody is here yet.' : n === 1 ? 'One of us is here.' : `${n} of us are here.`),
  open: 'Open this address and type your name.',
  anotherTab: 'Open another tab of this browser, and take part.',
  tabsOnly: 'This page has no server: the class are the tabs of this browser.',
  openTab: 'Open another one',
  sameLetters: 'Your page then says the same six letters.',
  onlyHere: 'Only this computer can open this address. For a class, start the server with --host 0.0.0.0.',
  people: 'Who is here',
  states: {
    here: 'here',
    votes: 'votes',
    asleep: 'asleep',
    gone: 'gone',
    out: 'out',
    slow: 'slow',
    liar: 'signs twice',
    thinking: 'thinking',
    answered: 'answered'
  },
  answered: (n: number, of: number) => `${n} of ${of} have answered`,
  chain: 'The newest final blocks',
  block: (height: number) => `#${height}`,
  lastOfAll: 'Last block of all',
  final: 'final',
  notFinal: 'not final',
  halves: ['Left half', 'Right half'] as const,
  ofVotes: (n: number, all: number) => `${n} of ${plural(all, 'vote')}`,
  canMake: 'Can make blocks',
  canFinal: 'Can make them final',
  cannotFinal: 'Cannot make one final',
  missing: (needed: number, have: number) => `It takes ${plural(needed, 'vote')}, and ${needed - have === 1 ? '1 is' : `${needed - have} are`} missing.`,
  enough: (needed: number) => `It takes ${plural(needed, 'vote')}, and they are here.`,
  left: (ms: number) => `${seconds(ms)} left`,
  said: 'What you said',
  happened: 'What happened',
  right: 'right',
  votesNeeded: (n: number) => `${plural(n, 'vote')} ${n === 1 ? 'makes' : 'make'} it final`,
  together: 'Together again',
  blocksOf: (blocks: number, finals: number) => `${plural(blocks, 'block')}, ${finals === 0 ? 'none' : finals} final`,
  finalAfter: (ms: number) => `final after ${seconds(ms)}`,
  finalSoon: 'The next final block is on its way.',
  dropped: (half: string, n: number) => `${half}: ${n === 1 ? '1 block was' : `${n} blocks were`} dropped when the room was one again.`,
  usual: (ms: number) => `Usual time between two final blocks: ${seconds(ms)}`,
  longest: (ms: number) => `Longest while it lasted: ${seconds(ms)}`,
  finals: (n: number, ms: number) => `${plural(n, 'block')} became final in ${seconds(ms)}`,
  convicted: (n: number) =>
    n === 0 ? 'Nobody was found out: the liar had no turn in this time.' : 'Everybody saw the two signatures. The liar’s node is out of the room for good.',
  over: 'That was today’s class.',
  overMore: 'Your page shows what you did.',
  wound: (time: string) => `This was ${time}`,

  results: {
    split: (finals: readonly [number, number]) =>
      finals[0] === 0 && finals[1] === 0 ? 'Neither half could.' : finals[0] > 0 && finals[1] > 0 ? 'Both halves could.' : 'Only the bigger half could.',
    splitMore: (needed: number, voters: number) => `It takes more than two thirds of all votes: ${needed} of ${voters}.`,
    checkpoint: 'The others were too few for a quorum. Blocks became final again only after a checkpoint had replaced the missing validators.',
    none: 'Nothing became final.',
    longer: 'Blocks became final, but some took longer.',
    same: 'Blocks became final as ever.',
    slowAll: 'All of us had to wait.',
    slowTurn: 'We waited when its turn came.',
    slowNone: 'Nobody had to wait.',
    liar: 'One block counted, and the liar was found out.',
    noLiar: 'Nobody lied.',
    pause: 'And on we go.'
  },

  // --------------------------------------------------------------------------------------- teacher
  code: (letters: string) => `Class ${letters}`,
  wall: 'Show the wall',
  next: 'Next class',
  nextSure: 'Open a new room for the next class? This one is put aside with all its keys, and nothing is lost. Open pages are told to join.',
  nextYes: 'Open a new room',
  opening: 'The new room opens…',
  lesson: 'Lesson',
  steps: ['Predict', 'Do it', 'Compare'] as const,
  pick: 'Choose an experiment',
  pickMore: 'The class predicts first. Then the room shows who was right.',
  askIt: 'Ask the class',
  doIt: 'Do it now',
  compare: 'Compare',
  doneWith: 'Done',
  backToNormal: 'Back to normal',
  experimentsTitle: 'Experiments',
  own: 'Your own question',
  question: 'Question',
  answers: 'Answers, one a line',
  sendOwn: 'Ask the class',
  students: 'Students',
  nobody: 'Nobody is here yet. Show the wall: it has the way in.',
  choose: 'Choose whom it hits, or nobody for chance',
  move: (name: string, half: string) => `${name}, to the ${half.toLowerCase()}`,
  sidesHow: 'Drag somebody to the other half, or press the name.',
  deal: 'Deal anew',
  byChance: 'Both halves need somebody, or they are drawn by chance.',
  more: (name: string) => `More about ${name}`,
  rename: 'Rename',
  newName: (name: string) => `New name of ${name}`,
  remove: 'Remove',
  bringBack: 'Bring back',
  removed: 'removed',
  rules: 'Who goes first?',
  family: 'Rules',
  pace: 'A block every',
  change: 'Change',
  changed: 'The room changes with one of the next blocks.',
  orderTitle: 'Order in class',
  lockStudio: 'No new memes',
  memes: 'Memes',
  noMemes: 'Nobody has made one yet.',
  by: (name: string, words: string) => (words === '' ? `by ${name}` : `“${words}” by ${name}`),
  hide: 'Hide for all',
  show: 'Show again',
  hideNames: 'Names off the wall',
  windBack: 'Wind back',
  windMore: 'The wall follows',
  ago: (ms: number) => (ms < 1500 ? 'now' : ms < 90_000 ? `${Math.round(ms / 1000)} s ago` : `${Math.round(ms / 60_000)} minutes ago`),
  saveClass: 'Save the class as a file',
  openFile: 'Open a saved class',
  notAClass: 'This file holds no class. Choose one that was saved with “Save the class as a file”.',
  endClass: 'End the class',
  endMore: 'Everybody sees what they did',
  goOn: 'Go on with the class',
  can: 'You direct the room, and students see what you do. Nobody’s votes, keys or balances are yours.',

  // ------------------------------------------------------------------------------------ class code
  letters: {
    open: 'I have six letters from a class',
    label: 'Six letters from the wall, or the address beside them',
    go: 'Go to the class',
    opening: (host: string) => `Opening ${host}. If nothing comes, this device is not in the same network as the class.`,
    astray: {
      count: 'The wall of a class shows six letters. Type them, or the address beside them.',
      named: 'These letters only tell the class from others. Type the address that stands above them.',
      unknown: 'No class has these letters. Compare them with the wall.'
    }
  },

  host: {
    title: (letters: string) => `You direct class ${letters}`,
    more: 'This tab has founded the room. It stands still where the room is split or paused, and belongs to neither half. Leave it open.',
    rests: 'This tab is no part of it, and stands still where it has to.',
    teach: 'Teacher’s screen'
  },

  real: {
    title: 'With the real room',
    lead: 'Split it, knock somebody out, slow somebody down, or let somebody lie: the teacher’s screen does it to real nodes, and everybody sees what follows.',
    server: 'Whoever has started the server opens that screen by the address that the terminal shows.'
  },

  // --------------------------------------------------------------------------------------- student
  student: {
    in: (letters: string, n: number) => `Class ${letters}, ${n === 1 ? 'you are the first' : `${n} are in`}`,
    name: 'Your name on the wall',
    tooLong: (n: number) => `Choose a shorter name: ${n} letters of English fit, and fewer of most other scripts.`,
    join: (name: string) => (name === '' ? 'Join' : `Join as ${name}`),
    keep: 'That’s me',
    changeName: 'Change my name',
    answersOpen: 'You can change your answer until it begins. Nobody sees who said what.',
    yours: 'yours',
    halves: (half: string, n: number, all: number) => `You are in the ${half.toLowerCase()}: ${n} of ${all} votes.`,
    canMake: (needed: number, have: number) =>
      have >= needed
        ? 'You can make blocks, and they become final.'
        : `You can make blocks; nothing becomes final. ${needed - have === 1 ? 'One vote is' : `${needed - have} votes are`} missing.`,
    out: 'You are out.',
    outMore: 'Your node hears nobody, and nobody hears it. It comes back by itself.',
    slow: 'You are slow.',
    slowMore: 'All that your node says arrives two and a half seconds late.',
    others: (name: string) => `${name} Your node goes on.`,
    liar: 'Your node lies at its next turn.',
    liarMore: 'It signs two blocks. Everybody can prove it, and your node is out for good; you can come back as a new one.',
    lieAsk: 'Who lets their node lie? It will be found out, lose its deposit and its vote, and you can come back as a new one.',
    lieYes: 'My node will lie',
    stepOut: 'My node does not take part',
    stepIn: 'Take part again',
    stepped: 'Your node stays out of this experiment.',
    teacherCan: 'The teacher can cut links for a while. Your key, votes and balance are yours.',
    yourBlock: (n: number) => `${n === 1 ? 'A block of yours was' : `${n} blocks of yours were`} dropped: the other chain counted.`,
    newNode: 'Come back as a new node',
    certificate: 'What I did in class',
    made: (n: number) => `I made ${plural(n, 'block')} that everybody keeps.`,
    guessed: (right: number, all: number) => `I foresaw ${right} of ${plural(all, 'experiment')}.`,
    memes: (n: number) => `I published ${plural(n, 'meme')}.`,
    since: (height: number) => `I joined with block #${height}.`,
    print: 'Print',
    removed: 'The teacher has taken your node out of the class, and can bring it back.',
    watching: 'Look back at the class'
  }
}
