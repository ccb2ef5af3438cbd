/** Text for asking the teacher's own questions, and for the results of a class. */
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

export const questionText = {
  reveal: 'Show the results',
  prepared: {
    askNumber: (n: number) => `Ask question ${n}`,
    next: 'Next prepared question'
  },
  withdraw: {
    button: 'Withdraw',
    current: 'Withdraw this question',
    of: (question: string) => `Withdraw “${isolate(question)}”`,
    done: (question: string) => `“${isolate(question)}” is withdrawn, and counts for nobody.`,
    undo: 'Undo',
    title: 'Questions of this lesson',
    more: 'A withdrawn question counts for nobody. Restoring it puts its answers back into the results.',
    count: (asked: number, withdrawn: number) => `${asked} asked${withdrawn > 0 ? `, ${withdrawn} withdrawn` : ''}`,
    mark: 'withdrawn',
    restore: 'Restore',
    restoreOf: (question: string) => `Restore “${isolate(question)}”`
  },
  download: {
    title: 'Results',
    button: 'Download results (CSV)',
    more: 'One row per student, with each answer and whether it was correct. Download this lesson’s results, or the term with all lessons of this group. They are kept until you delete them.',
    empty: 'There are no results yet. Ask the class a question or play a match first.',
    failed: 'The results could not be loaded. Try again when the class is reachable.',
    student: 'Student',
    answered: 'Questions answered',
    right: 'Correct answers',
    scored: 'Questions with a correct answer',
    prepared: (n: number) => `Q${n}`,
    repeated: (label: string, time: number) => `${label} (round ${time})`,
    prediction: 'Prediction',
    unprepared: 'Extra',
    question: (label: string, text: string) => `${label}: ${text}`,
    expected: (label: string) => `${label} correct answer`,
    round: (n: number) => [`Match ${n} name`, `Match ${n} rank`, `Match ${n} score`],
    mark: (label: string) => `${label} result`,
    marks: { right: 'correct', wrong: 'incorrect', unanswered: 'no answer', unscored: 'not scored' }
  },
  term: {
    button: 'Download the term (CSV)',
    buttonOf: (group: string) => `Download the term (CSV) of ${group}`,
    attended: 'Lessons attended',
    attendance: 'Attendance',
    present: 'present',
    absent: 'absent',
    laterLesson: (day: string, number: number) => `${day} (${number})`,
    column: (lesson: string, heading: string) => `${lesson} ${heading}`
  },
  past: {
    title: 'Past lessons',
    none: 'None yet. This lesson will be listed here when the next one starts.',
    presentGroup: 'This group',
    earlierGroup: (dates: string) => `Earlier group, ${dates}`,
    size: (students: number, questions: number, rounds = 0) =>
      `${plural(students, 'student')}, ${plural(questions, 'question')}${rounds > 0 ? `, ${plural(rounds, 'round')} of a match` : ''}`,
    download: 'Download CSV',
    downloadOf: (date: string) => `Download CSV of ${date}`,
    delete: 'Delete…',
    deleteOf: (date: string) => `Delete the lesson of ${date}`,
    sure: 'This deletes the names and answers of that lesson. It cannot be undone.',
    yes: 'Delete them',
    no: 'Keep them'
  }
}
