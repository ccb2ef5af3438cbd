/**
 * Text for the lab's lessons. All numbers in the results come from the simulation that was just
 * run.
 */
import { plural } from './en'

const time = (ms: number) => (ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`)

interface Words {
  title: string
  /** Describes the setup in a sentence or two. */
  scene: string
  question: string
  answers: readonly string[]
  why: string
  /** A follow-up question that tests the same idea with another seed or another room. */
  again: string
  againAnswers?: readonly string[]
  /** Notes for the teacher: common misconceptions and questions to ask the class. */
  notes: string
}

const lessons = {
  leader: {
    title: 'Leader, or everybody at once',
    scene:
      'Four nodes, and one of them is out. By one set of rules a leader is drawn for each block, and the others speak only if it stays silent. By the other all make a block at once, and the smallest ticket wins.',
    question: 'By which rules do blocks come late?',
    answers: ['With a leader', 'With everybody at once', 'They are equally quick'],
    why: 'Either way the others give the first in line a moment before they take the next: a leader that is drawn, or whoever has the smallest ticket. What all those blocks at once cost is messages.',
    again: 'Seven nodes now, two of them out, and other luck. By which rules do blocks come late?',
    notes: 'Many expect that many blocks at once save the wait. Ask who is waited for, and why nobody can know yet that it is out.'
  },
  ownBlock: {
    title: 'Why did nothing become final?',
    scene: 'Four nodes make a block each. The rule says: approve the best block if it is your own.',
    question: 'How many approvals does the best block get?',
    answers: ['One', 'Two', 'All four'],
    why: 'The four blocks have four makers, so the best one is approved by its maker alone. A vote is worth something only if it can go to somebody else’s block.',
    again: 'Other luck. Does the chain get on with this rule?',
    againAnswers: ['Yes', 'No'],
    notes: 'The rule sounds modest. Let the class vote by it, with paper slips: each holds up its own.'
  },
  speed: {
    title: 'Fair, or fast',
    scene: 'Otter’s messages take 0.4 s longer than all others. By one rule the smallest ticket wins, by the other the block that most have seen first.',
    question: 'By which rule does Otter lose its share?',
    answers: ['Smallest ticket', 'First to be seen', 'By neither'],
    why: 'A ticket does not ask how fast a line is, as long as the block arrives before its turn is over. Being first does nothing but that.',
    again: 'Other luck, and Wren is the slow one. By which rule does it lose its share?',
    notes: 'Ask who has the best connection in the room, and whether that person should make most of the blocks.'
  },
  grinding: {
    title: 'Trying until it fits',
    scene: 'Ten nodes make a block each, and the block with the smallest hash wins. One of them tries a thousand versions of its block before it shows one.',
    question: 'How often does it win?',
    answers: ['One time in ten, as everybody', 'Every second time', 'Nearly always'],
    why: 'A hash is chance only for who tries once. So a ticket may depend on nothing that its holder can change: here on the seed of the chain and the own key.',
    again: 'Other luck. Does one node still win nearly everything by this rule?',
    againAnswers: ['Yes', 'No'],
    notes: 'People believe that hashes are fair because they look random. Let one of them roll a die ten times and keep the best throw.'
  },
  tear: {
    title: 'A room falls apart',
    scene: 'Five nodes, and the room tears: once into two and three, once into one and four.',
    question: 'Where does a side go on by itself?',
    answers: ['Two and three', 'One and four', 'In both', 'In neither'],
    why: 'A block needs more than two thirds of all votes, not of those who happen to be heard. Two sides can never both have that, so the chain stops rather than split.',
    again: 'Seven nodes: torn into two and five, or into three and four. Where does a side go on?',
    againAnswers: ['Two and five', 'Three and four', 'In both', 'In neither'],
    notes: 'Most say that the larger half goes on. Ask how it could know that it is the larger one.'
  },
  ofWhom: {
    title: 'Two thirds of whom?',
    scene: 'The room tears in two. The rule says: a block is final with two thirds of the votes that have arrived.',
    question: 'What happens to the chain?',
    answers: ['It stops until the room is whole', 'One side goes on', 'Two different blocks of one height become final'],
    why: 'On each side all votes that arrive agree, so each side makes its own block final. Votes have to be counted against everybody who has one.',
    again: 'Other luck. Does it happen again?',
    againAnswers: ['Yes', 'No'],
    notes: 'The difference is one word. Let two halves of the class vote on lunch, without hearing each other.'
  },
  backup: {
    title: 'The winner is away',
    scene: 'One winner is drawn for each block, with backups behind it. Fern is out, and is drawn now and then.',
    question: 'What happens when it is?',
    answers: ['The chain waits until Fern is back', 'A backup speaks after a short while', 'The height stays empty'],
    why: 'Everybody knows the order, and how long each one has. Nobody has to agree that Fern is out: it is enough that its time is over.',
    again: 'Five nodes, and two of them are out. What happens now?',
    againAnswers: ['The chain waits until somebody is back', 'A backup speaks, and the chain goes on'],
    notes: 'A backup can make a block, but not replace a vote. The second question shows the difference.'
  },
  sameWinner: {
    title: 'Does everybody see the same winner?',
    scene: 'The winner is drawn among those “that I am connected to, and me”. One link is missing.',
    question: 'Do all name the same winner?',
    answers: ['Yes: they use the same dice', 'Hardly more often than by chance', 'Yes, after a moment'],
    why: 'The same dice over different lists give different winners. So the list has to stand on the chain, where it is the same for all.',
    again: 'Other luck. Does the rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Let three people pick “the fifth one” from lists of which one lacks a name.'
  },
  cheats: {
    title: 'How many cheats does a room bear?',
    scene: 'Four nodes. Once one of them says nothing, once two of them do: no block, no vote.',
    question: 'When does the chain go on?',
    answers: ['Never', 'With one of them', 'With one, and with two'],
    why: 'A block needs three of four votes. One can be missing, two cannot. With n nodes it is always fewer than a third.',
    again: 'Seven nodes: with two who say nothing, or with three. When does the chain go on?',
    againAnswers: ['Never', 'With two', 'With two, and with three'],
    notes: 'Ask for the formula only after the second question.'
  },
  space: {
    title: 'A proof that proves nothing',
    scene: 'Blocks go to whoever shows the best leaf of the disk space set aside. The rule says: believe the fingerprint that comes with the block.',
    question: 'Who wins?',
    answers: ['Whoever has the most space', 'Whoever has none, and makes leaves up', 'Everybody in turn'],
    why: 'A fingerprint that nobody has registered before fits any leaf. What counts has to be fixed before the question is known.',
    again: 'Other luck. Does the rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Like homework that is checked against the solution that the pupil has handed in with it.'
  },
  moods: {
    title: 'Can taste stop a chain?',
    scene: 'Agents may like or dislike blocks. The rule says: whoever dislikes a block may reject it for as long as it likes.',
    question: 'What do a few stubborn ones do to the chain?',
    answers: ['Nothing: the others outvote them', 'They delay it for a moment', 'They stop it'],
    why: 'A vote that can be held back for ever is a veto. Here taste may delay a vote by some moments, and then it is over.',
    again: 'Other luck. Does the chain stop again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Ask which delay would be fair, and who should set it.'
  },
  influence: {
    title: 'Can fame make wrong right?',
    scene: 'There are no fixed rules: a popular agent shows a block that pays it money from nowhere, and the others may approve what they like.',
    question: 'What becomes of the block?',
    answers: ['Nobody approves it', 'It is approved, and the money is there', 'It is delayed'],
    why: 'If everything is a matter of taste, so is the sum of all money. Taste may choose among valid blocks; what is valid is nobody’s opinion.',
    again: 'Other luck. Does the rule fail again?',
    againAnswers: ['Yes', 'No'],
    notes: 'Ask for things in the class that are voted on, and for things that are not.'
  }
} satisfies Record<string, Words>
export type LessonName = keyof typeof lessons

export const lessonText = {
  heading: 'Twelve lessons',
  lead: 'Ten minutes each: say what you expect, let it run, and see. What it says then is read from the run.',
  lessons: lessons as Record<LessonName, Words>,
  lesson: (number: number) => `Lesson ${number}`,
  done: 'done',
  predict: 'What do you expect?',
  run: 'Let it run',
  running: 'It runs on real nodes …',
  happened: 'What happened',
  right: 'You were right.',
  wrong: (answer: string) => `You said: ${answer}. The run says: `,
  why: 'Why',
  again: 'And now?',
  all: 'All lessons',
  next: 'Next lesson',
  play: 'Play with it',
  notes: 'For whoever teaches',
  print: 'Print',
  written: 'The rule',
  sound: 'A rule that holds',
  figure: 'Measured',
  failed: (why: string) => `It could not be run: ${why}`,
  facts: {
    wait: (name: string, ms: number, messages: number) =>
      `${name}: a block is final ${time(ms)} after it is due, on average, with ${Math.round(messages)} messages.`,
    made: (name: string, node: string, made: number, all: number) => `${name}: ${node} made ${made} of ${plural(all, 'block')}.`,
    goesOn: (name: string, blocks: number) => `${name}: ${blocks === 0 ? 'nothing became final' : `${plural(blocks, 'block')} became final`} meanwhile.`
  }
}
