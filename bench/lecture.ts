/**
 * Measures how much of a simulated lecture goes by without a final block while its phones lock and
 * wake (lectureMix.ts). Every invariant is checked on the way.
 */
import { createNodeFastVerifier, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { measureLecture } from '../src/sim/testing/lectures'
import { MODEL_VRF } from '../src/sim/engine/modelVrf'
import { formatNumber } from './report'
import type { Report, Row } from './report'

const SEEDS = [1, 2, 3]
const LECTURE_MS = 540_000
const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

function row(students: number, lostPermille: number): Row {
  const results = SEEDS.map(seed => measureLecture({ seed, students, lectureMs: LECTURE_MS, lostPermille }, platform))
  const each = (format: (result: (typeof results)[number]) => string): string => results.map(format).join(', ')
  return {
    what: `${students} students, ${lostPermille / 10} % of goodbyes lost`,
    absolute: `${each(({ longestMs }) => formatNumber(longestMs / 1000))} s`,
    ratio: `${each(({ overdueMs }) => ((100 * overdueMs) / LECTURE_MS).toFixed(1))} %`
  }
}

export function lecture(): Report {
  return {
    title: `Longest time without a final block in ${LECTURE_MS / 60_000} minutes, seeds ${SEEDS.join(', ')}`,
    ratioOf: 'time beyond 5 s without one',
    rows: [0, 200].flatMap(lostPermille => [30, 60, 150].map(students => row(students, lostPermille)))
  }
}
