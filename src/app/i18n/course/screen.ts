/** Text for the list of lessons and for the parts that every lesson has. */
import { plural } from '../en'

const duration = (minutes: number) => (minutes < 90 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} hours`)

export const courseText = {
  heading: 'A course in consensus',
  lead: (lessons: number, minutes: number) =>
    `How do computers agree when none of them is in charge? In each of ${lessons} lessons, you predict what will happen and then run it. The course needs no prior knowledge and takes about ${duration(minutes)}.`,
  start: 'Start the course',
  resume: (label: string, title: string) => `Continue: ${label} ${title}`,
  progress: (done: number, all: number) => `${done} of ${plural(all, 'lesson')} done`,
  syllabus: 'For teachers',
  glossary: 'Glossary',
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
  notLoaded: 'The lesson could not be loaded. Check your connection, and then reload the page.',
  steps: { prediction: 'Predict', transfer: 'Apply it' },
  predict: 'What do you expect?',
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
  terms: 'Terms',
  inPractice: 'In real protocols',
  forPapers: 'For reading the papers',
  sources: 'Sources',
  next: (title: string) => `Next lesson: ${title}`,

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
