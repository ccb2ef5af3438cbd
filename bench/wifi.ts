/** Measures how much of a simulated class on bad Wi-Fi goes by without a final block (wifiMix.ts). */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { slowClassRun } from '#sim/faults/wifiMix'
import { DEFAULT_ROOM, measureRun } from '#sim/testing/lectures'
import type { LectureResult } from '#sim/testing/lectures'
import { formatNumber } from './report.ts'
import type { Report, Row } from './report.ts'

const SEEDS = [1, 2, 3]
const CLASS_SIZES = [12, 30, 100]
/** The Wi-Fi turns bad once the whole class has joined. */
const PERIOD = { at: 40_000, until: 240_000 }
const BAD_MS = PERIOD.until - PERIOD.at
const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

function row(students: number): Row {
  const results = SEEDS.map(seed =>
    measureRun(slowClassRun({ seed, students, period: PERIOD }, DEFAULT_ROOM), platform)
  )
  const each = (format: (result: LectureResult) => string): string => results.map(format).join(', ')
  return {
    what: `${students} students: longest wait for a final block, and recoveries; time beyond 5 s`,
    absolute: `${each(({ longestMs }) => formatNumber(longestMs / 1000))} s; ${each(({ recoveries }) => String(recoveries))}`,
    ratio: `${each(({ overdueMs }) => ((100 * overdueMs) / BAD_MS).toFixed(1))} %`
  }
}

export const wifi = (): Report => ({
  title: `${BAD_MS / 1000} s of bad Wi-Fi, seeds ${SEEDS.join(', ')}`,
  ratioOf: 'share',
  rows: CLASS_SIZES.map(row)
})
