/** Text for asking the teacher's own questions, and for the results of a class. */
export const questionText = {
  reveal: 'Show the results',
  prepared: {
    askNumber: (n: number) => `Ask question ${n}`,
    next: 'Next prepared question'
  },
  download: {
    title: 'Results',
    button: 'Download results (CSV)',
    more: 'One row per student, with each answer and whether it was correct. Download them before you leave. They are discarded 30 minutes after you close this screen and the projector view.',
    empty: 'There are no results yet. Ask the class a question first.',
    failed: 'The results could not be loaded. Try again when the class is reachable.',
    student: 'Student',
    answered: 'Questions answered',
    right: 'Correct answers',
    scored: 'Questions with a correct answer',
    question: (n: number, text: string) => `Q${n}: ${text}`,
    expected: (n: number) => `Q${n} correct answer`,
    mark: (n: number) => `Q${n} result`,
    marks: { right: 'correct', wrong: 'incorrect', unanswered: 'no answer', unscored: 'not scored' }
  }
}
