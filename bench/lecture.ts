/**
 * Measures how much of a simulated lecture goes by without a final block while its phones lock and
 * wake (lectureMix.ts), and how many blocks the server finalises alone. Every invariant is checked on the way.
 */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { DEFAULT_ROOM, measureLecture } from '#sim/testing/lectures'
import type { LectureResult } from '#sim/testing/lectures'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { formatNumber } from './report.ts'
import type { Report, Row } from './report.ts'

const SEEDS = [1, 2, 3]
const LECTURE_MS = 540_000
/** With the server, this many devices that never lock are the smallest validator set. */
const LAPTOPS = 3
const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

/** `QUORUMBLE_LECTURE=12,30` selects other sizes. */
const CLASS_SIZES = (process.env.QUORUMBLE_LECTURE ?? '12,30,60,150').split(',').map(Number)

function rows(students: number, lostPermille: number, laptops = 0): Row[] {
  const results = SEEDS.map(seed =>
    measureLecture({ seed, students, lectureMs: LECTURE_MS, lostPermille, laptops }, platform, DEFAULT_ROOM)
  )
  const each = (format: (result: LectureResult) => string): string => results.map(format).join(', ')
  const lecture = `${students} students${laptops > 0 ? `, ${laptops} with laptops` : ''}, ${lostPermille / 10} % of goodbyes lost`
  return [
    {
      what: `${lecture}: longest wait for a final block; time beyond 5 s`,
      absolute: `${each(({ longestMs }) => formatNumber(longestMs / 1000))} s`,
      ratio: `${each(({ overdueMs }) => ((100 * overdueMs) / LECTURE_MS).toFixed(1))} %`
    },
    {
      what: `${lecture}: blocks that the server finalised alone`,
      absolute: each(({ blocks, blocksByServerAlone }) => `${blocksByServerAlone}/${blocks}`),
      ratio: `${each(({ blocks, blocksByServerAlone }) => ((100 * blocksByServerAlone) / blocks).toFixed(0))} %`
    }
  ]
}

export function lecture(): Report {
  if (!CLASS_SIZES.every(size => Number.isInteger(size) && size > 0))
    throw new Error('QUORUMBLE_LECTURE must list numbers of students, such as 12,30.')
  return {
    title: `A lecture of ${LECTURE_MS / 60_000} minutes, seeds ${SEEDS.join(', ')}`,
    ratioOf: 'share',
    rows: [
      ...[0, 200].flatMap(lostPermille => CLASS_SIZES.flatMap(students => rows(students, lostPermille))),
      ...rows(CLASS_SIZES[0]!, 0, LAPTOPS)
    ]
  }
}
