/**
 * Measures the time and memory that the lab (the page's interactive simulator) needs to simulate
 * five nodes for one hour. The benchmark runs the code of the lab's worker in Node.js.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { LabScript } from '../src/bridge/lab'
import { PIECE_MS } from '../src/bridge/lab'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { LabRunManager } from '../src/sim/lab/labRunManager'
import { formatDuration, formatNumber, formatRatio } from './report'
import type { Report } from './report'

const HOUR_MS = 3_600_000
const SCRIPT: LabScript = { family: 'midnight', mode: null, seed: 7, nodes: 5, acts: [] }
const MIB = 2 ** 20

export async function lab(): Promise<Report> {
  const runs = new LabRunManager(async () => ({
    fastVerify: createNodeFastVerifier(),
    fastSign: nodeFastSign,
    trustOwn: true,
    cache: new VerificationCache()
  }))
  const opened = await runs.open(SCRIPT)
  if (!opened.ok) throw new Error(opened.message)
  const startedAt = performance.now()
  let memoryAtHalf = 0
  let messages = 0
  for (let until = PIECE_MS; until <= HOUR_MS; until += PIECE_MS) {
    const piece = await runs.play(opened.value.id, until)
    if (!piece.ok) throw new Error(piece.message)
    messages += piece.value.messages.kind.length
    if (until === HOUR_MS / 2) memoryAtHalf = usedMemory()
  }
  const elapsedMs = performance.now() - startedAt
  const memoryGrowth = usedMemory() - memoryAtHalf
  return {
    title: `Lab: one hour with five nodes, ${messages} messages`,
    ratioOf: 'ratio',
    rows: [
      {
        what: 'time to simulate the hour',
        absolute: formatDuration(elapsedMs),
        ratio: `${formatRatio(HOUR_MS / elapsedMs)} real time`
      },
      {
        what: 'memory added in the second half hour',
        absolute: `${formatNumber(memoryGrowth / MIB)} MiB`,
        ratio: `${formatNumber(memoryGrowth / memoryAtHalf)} of the memory at 30 min`
      }
    ]
  }
}

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

function usedMemory(): number {
  collectGarbage()
  return process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers
}
