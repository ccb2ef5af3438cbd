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

const questions: Accepted<QuestionsInput>[] = [
  {
    reason: 'The release misread or refused a question that is now read exactly as it was meant.',
    applies: isCorrected
  },
  {
    reason: 'The release misread or refused a question that is now shown as in doubt.',
    applies: ({ before, after, meant }) => isProblem(after) && before !== meant
  },
  {
    reason:
      'The release did not read a table with spaces after its commas. Each row is now right, or shown as in doubt.',
    applies: ({ after, meant }, { format }) =>
      'separator' in format &&
      format.separator === ', ' &&
      Array.isArray(after) &&
      Array.isArray(meant) &&
      meant.every((entry, at) => after[at] === entry || isProblem(after[at]))
  },
  {
    reason: 'In such a table, a marked "*p" reads as the code "**p", as it does in the release without the spaces.',
    applies: ({ after }, { format }) =>
      'separator' in format &&
      format.separator === ', ' &&
      format.keyHeading === null &&
      String(after).includes('"**p"')
  }
]

const gradebooks: Accepted<GradebookInput>[] = [
  {
    reason: 'A grade that is already in the gradebook stays. The release replaced it.',
    applies: (_, { students }) => students.some(({ grade }) => grade !== '' && grade !== 'EX')
  },
  {
    reason: 'A copy without a new grade is no longer offered for upload.',
    applies: ({ after }) => String(after).includes('There is nothing to upload.')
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
