/** Text for the course page and for the parts that every lesson or exercise has. */
import { seconds } from '../format.ts'
import { listed, plural } from '../en.ts'

const duration = (minutes: number) => (minutes < 90 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`)

export const courseText = {
  heading: 'A course in consensus',
  lead: 'How do computers agree when none of them is in charge? In each lesson, you predict what will happen and then run it. You need no prior knowledge.',
  hour: {
    heading: 'The first hour',
    place: (step: number, steps: number, label: string, minutes: number) =>
      `The first hour: ${step} of ${steps} · Lesson ${label} · about ${duration(minutes)}`,
    endTopic: 'Four real nodes, in this browser',
    endNote: 'That was the last lesson of the first hour. So far you have watched simulations, and now it is your turn.'
  },
  whole: (lessons: number, exercises: number) => `The whole course: ${lessons} lessons and ${exercises} exercises`,
  extent: (minutes: number) => `The lessons take about ${duration(minutes)}.`,
  complete: 'You have completed the course.',
  progress: (lessons: number, allLessons: number, exercises: number, allExercises: number) =>
    `${lessons} of ${plural(allLessons, 'lesson')} and ${exercises} of ${plural(allExercises, 'exercise')} done.`,
  protocols: 'Compare real protocols',
  part: (number: number) => `Part ${number}`,
  minutes: duration,
  done: 'done',

  place: (label: string, part: string, minutes: number) => `Lesson ${label} · ${part} · about ${duration(minutes)}`,
  all: 'All lessons',
  print: 'Print',
  printBlocked: 'This course page does not allow printing. Choose “Open in a new tab”, and print the lesson there.',
  restart: 'Start over',
  loading: 'Loading the lesson …',
  resuming: 'Returning to your place in the lesson…',
  notLoaded: 'The lesson could not be loaded. Check your connection, and then reload the page.',
  steps: { prediction: 'Predict', transfer: 'Apply it' },
  run: 'Run the simulation',
  running: 'Simulating …',
  chooseFirst: 'Choose an answer first.',
  happened: 'What happened',
  right: 'You were right.',
  wrong: 'Not quite.',
  correctAnswer: (answer: string) => `The right answer is “${answer}”.`,
  marks: { correct: 'right answer', yours: 'your answer' },
  failed: (cause: string) => `The simulation failed: ${cause} Try again, or reload the page.`,
  unexpected: 'The run did not end as this lesson describes.',
  why: 'Why',
  terms: (terms: string[]) => `Terms: ${terms.join(', ')}`,
  levels: 'Levels: short puzzles on this subject',
  inPractice: 'In real protocols',
  forPapers: 'For reading the papers',
  sources: 'Sources',
  lessonDone: (label: string) => `You have completed lesson ${label}.`,
  next: (title: string) => `Next lesson: ${title}`,

  exercise: {
    count: (exercises: number) => plural(exercises, 'exercise'),
    place: (label: string, part: string) => `Exercise ${label} · ${part}`,
    next: (title: string) => `Next exercise: ${title}`,
    skip: 'Skip',
    unknown: 'There is no exercise at this address',
    task: 'Your task',
    rules: (nodes: number, attacks: string[], runs: number) =>
      `${plural(nodes, 'node')}. To pass, survive ${runs.toLocaleString('en')} runs with ${listed(attacks, 0)}.`,
    hint: (number: number) => `Hint ${number}.`,
    showHint: (number: number, all: number) => `Show hint ${number} of ${all}`,
    hideHints: 'Hide the hints',
    showSolution: 'Show the solution',
    hideSolution: 'Hide the solution',
    solution: 'Solution',
    solutionNote: 'Your own code stays as it is.',
    copySolution: 'Copy the solution',
    passed: 'Exercise passed.',
    passedEarlier: 'You have passed this exercise.',
    workbench: 'Write your own protocol'
  },

  teacher: {
    heading: 'Notes for teachers, with the answers',
    goal: 'Goal',
    goalText: (goal: string) => `Students can ${goal}`,
    plan: 'Plan',
    planText: (lesson: number, activity: number, discussion: number) =>
      `Allow about ${lesson + activity + discussion} minutes: ${activity} for the activity, ${lesson} for the two questions and the explanation, and ${discussion} for the discussion. Collect predictions by a show of hands before each run.`,
    activity: 'Activity',
    misconception: 'Common mistake',
    discussion: 'Discussion'
  }
}

/** The parts of a scene's chip that its description reads. */
interface Chip {
  block?: { name?: string }
  text?: string
  seats?: { voters: readonly number[]; needed: number }
}

const describeChip = ({ block, text, seats }: Chip) =>
  [block && (block.name ?? 'a block'), text, seats?.needed && `${seats.voters.length} of ${seats.needed} votes`]
    .filter(Boolean)
    .join(' ')

/** Text that every scene has. */
export const sceneText = {
  /** The simulator's names for its nodes, which an opening picture needs before any run. */
  nodeNames: ['Moth', 'Fern', 'Otter', 'Wren', 'Quartz', 'Comet', 'Maple', 'Heron', 'Basil', 'Ember'],
  compare: 'Compare',
  run: (number: number, all: number, name: string) => `Run ${number} of ${all}: ${name}`,
  failure: (name: string) => `The problem: ${name}`,
  repair: (name: string) => `The repair: ${name}`,
  sideBySide: 'Side by side',
  yourTurn: 'Your turn',
  back: 'Back',
  next: 'Next',
  again: 'Play again',
  verdict: 'Read why',
  place: (step: number, steps: number) => (step === 0 ? 'Start' : `Step ${step} of ${steps}`),
  change: 'Now change it.',
  lab: 'See every message of this run in the lab',
  clock: (ms: number) => seconds(ms, 1),
  legend: { block: 'block', vote: 'vote', final: 'commit vote', proof: 'proof', lost: 'lost' },
  roles: { down: 'crashed', byzantine: 'Byzantine', slow: 'slow' },
  final: 'final',
  commits: 'commits',
  notFinal: 'waiting',
  list: (names: string[]) => listed(names, 0),
  describe: ({ creatures }: { creatures: readonly { name: string; role?: string; chips: readonly Chip[] }[] }) =>
    creatures.map(({ name, role, chips }) => [name, role ?? [], chips.map(describeChip)].flat().join(', ')).join('. ')
}
