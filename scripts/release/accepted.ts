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

const questions: Accepted<QuestionsInput>[] = [
  { reason: 'The release misread or refused a question that is now read exactly as it was meant.', applies: isCorrected }
]

const gradebooks: Accepted<GradebookInput>[] = [
  {
    reason: 'A login in a translated Moodle worksheet matches, as it does below the English heading.',
    applies: (difference, { platform }) => ['de', 'fr'].includes(platform) && isCorrected(difference)
  }
]

const applications: Accepted<Action[]>[] = [
  {
    reason: 'An action with a word such as "constructor" now has the result that it has with a harmless word.',
    applies: isCorrected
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
    reason: 'A page of another origin may now read /healthz.',
    applies: ({ path, before }, { route }) =>
      route === '/healthz' && path.includes('.headers.access-control-') && before === null
  }
]

export const ACCEPTED = { questions, gradebooks, applications, agents, http }
