/** Text for a student's own results of earlier lessons. */
import { isolate } from '#core/text/direction'

export const earlierResultsText = {
  loading: 'Loading your results…',
  offline: 'Your results are on the class’s server, which does not respond. Connect to its network and try again.',
  unknown: 'The class does not recognise this browser. Join a lesson first.',
  retry: 'Try again',
  none: 'You have no results yet. They appear here when a lesson has ended.',
  date: (time: number) => new Date(time).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' }),
  score: (right: number, all: number) => `${right} of ${all} right`,
  right: (answer: string) => `✓ You answered “${isolate(answer)}”, which is right.`,
  chosen: (answer: string) => `You answered “${isolate(answer)}”.`,
  unanswered: 'You did not answer.',
  correct: (answer: string) => `The right answer is “${isolate(answer)}”.`,
  round: (round: number, rank: number, score: number) =>
    `Match, round ${round}: place ${rank}, with a score of ${score.toFixed(2)}.`,
  noQuestions: 'This lesson had no questions.'
}
