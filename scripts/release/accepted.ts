/**
 * The differences from the last release that are intended. One that changes what a user gets also needs a line under
 * Upgrading in the changelog. Empty these lists when the release that they compare with changes.
 */
import { isDeepStrictEqual } from 'node:util'
import type { AgentFile } from './agents'
import type { Action } from './applicationRules'
import type { Accepted, Difference } from './driver'
import type { GradebookInput } from './gradebooks'
import type { HttpRequest } from './http'
import type { QuestionsInput } from './questions'

const isCorrected = ({ after, meant }: Difference): boolean => isDeepStrictEqual(after, meant)

const isProblem = (entry: unknown): boolean => String(entry).startsWith('problem: ')
const isDoubt = (entry: unknown): boolean => entry === 'problem: unknown-key' || entry === 'problem: unclear-star'

const withoutKey = (entry: unknown): string => String(entry).replace(/,\w+\]$/, '')

const questions: Accepted<QuestionsInput>[] = [
  {
    reason: 'The release misread or refused a question that is now read exactly as it was meant.',
    applies: isCorrected
  },
  {
    reason: 'The release misread or refused a question whose key or asterisk is now shown as in doubt.',
    applies: ({ before, after, meant }) => isDoubt(after) && before !== meant
  },
  {
    reason: 'The release lost a question. Each is now read as it was meant, or shown as in doubt.',
    applies: ({ before, after, meant }) =>
      Array.isArray(before) &&
      Array.isArray(after) &&
      Array.isArray(meant) &&
      before.length < meant.length &&
      meant.every((entry, at) => after[at] === entry || isDoubt(after[at]))
  },
  {
    reason: 'The release misread a text, which is now right. Both read keys from 0 that have no 0 as counting from 1.',
    applies: ({ before, after, meant }, { format, questions: all }) =>
      withoutKey(before) !== withoutKey(meant) &&
      'key' in format &&
      format.key === 'from 0' &&
      all.every(({ correct }) => correct !== 0) &&
      withoutKey(after) === withoutKey(meant)
  },
  {
    reason: 'If every key is both a position and an answer’s text, the teacher says which. The release guessed.',
    applies: ({ after }, { format, questions: all }) =>
      after === 'problem: unknown-key' &&
      'key' in format &&
      format.key === 'from 1' &&
      all.every(({ options, correct }) => correct === null || options.includes(String(correct + 1)))
  },
  {
    reason: 'The release did not know the heading "CorrectAnswer", and read no question below it.',
    applies: ({ before }, { format }) =>
      'keyHeading' in format && format.keyHeading === 'CorrectAnswer' && [before].flat().every(isProblem)
  },
  {
    reason: 'The release took indented answers below a colon for the code of the next question.',
    applies: ({ before, after }, { format, questions: all }) =>
      format.type === 'typed' &&
      all.some(({ text }) => text.endsWith(':')) &&
      (String(before).includes('```') || before === 'problem: too-few-answers') &&
      !String(after).includes('```')
  },
  {
    reason: 'The release refused a key that names two answers. The other keys now settle it, and none of them is 0.',
    applies: ({ before }, { format, questions: all }) =>
      before === 'problem: unknown-key' &&
      'keyHeading' in format &&
      format.key === 'from 0' &&
      all.every(({ correct }) => correct !== 0)
  },
  {
    reason: 'If a key is 0, the teacher says whether numbers are the answers themselves or count from 0.',
    applies: ({ after }, { format, questions: all }) =>
      after === 'problem: unknown-key' &&
      'keyHeading' in format &&
      format.key === 'text' &&
      all.some(({ options, correct }) => options[correct ?? -1] === '0')
  },
  {
    reason:
      'The marks in "a[x]*" and "int*", and in "*p" beside "&p", are in doubt. Where they were code, the release misread them.',
    applies: ({ after, meant }) => {
      if (after !== 'problem: unclear-star' || typeof meant !== 'string') return false
      const [, options, correct] = JSON.parse(meant) as [string, string[], number | null]
      const answer = options[correct ?? -1]
      return answer === 'a[x]' || answer === 'int' || (answer === 'p' && options.includes('&p'))
    }
  }
]

const gradebooks: Accepted<GradebookInput>[] = [
  {
    reason: 'A login in a translated Moodle worksheet matches, as it does below the English heading.',
    applies: (difference, { platform }) => ['de', 'fr'].includes(platform) && isCorrected(difference)
  }
]

const withoutNotes = (result: unknown): string => String(result).replace(/"notes":.*(?="dice")/, '')

const applications: Accepted<Action[]>[] = [
  {
    reason: 'An action with a word such as "constructor" now has the result that it has with a harmless word.',
    applies: isCorrected
  },
  {
    reason: 'An action that needs a word both as a key and as JavaScript’s own is refused. The release miscounted it.',
    applies: ({ before, after, meant }) =>
      String(before).startsWith('accepted') && before !== meant && String(after).startsWith('refused')
  },
  {
    reason: 'No correction, but a limit that APPS.md states: after a check for "constructor", a test of it is false.',
    applies: ({ before, after, meant }, actions) =>
      String(before).startsWith('refused') &&
      withoutNotes(after) === withoutNotes(meant) &&
      actions.some(
        ({ name, steps }) =>
          steps.some(([step]) => step === 'merge') &&
          steps.some(([step]) => step.startsWith('need')) &&
          [name, ...steps.map(([, word]) => word)].includes('constructor')
      )
  }
]

const agents: Accepted<AgentFile>[] = [
  {
    reason: 'A script that returns a promise or a generator is told so. The release ignored its decision.',
    applies: ({ before, after }, { text }) =>
      /async function decide|function\* decide|return Promise\./.test(text) &&
      (before as { json?: string } | null)?.json === '{}' &&
      after === 'bad-result at line null'
  }
]

const http: Accepted<HttpRequest>[] = [
  {
    reason: '/healthz and /metrics now also answer with a final slash, for which the release had no route.',
    applies: (_, { path }) => path === '/healthz/' || path === '/metrics/'
  },
  {
    reason: 'A page of another origin may now read /healthz.',
    applies: ({ path, before }, { route }) =>
      route === '/healthz' && path.includes('.headers.access-control-') && before === null
  }
]

export const ACCEPTED = { questions, gradebooks, applications, agents, http }
