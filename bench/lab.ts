/**
 * Measures the time and memory needed for a one-hour lab run with five nodes. It runs the code of
 * the page's worker in Node.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { LabScript } from '../src/bridge/lab'
import { PIECE_MS } from '../src/bridge/lab'
import { VerificationCache } from '../src/core/crypto/verificationCache'
import { createNodeFast, nodeFastSign } from '../src/platform/crypto/nodeFast'
import { LabRuns } from '../src/sim/lab/labRuns'
import { duration, figure, times } from './report'
import type { Report } from './report'

const HOUR_MS = 3_600_000
const SCRIPT: LabScript = { family: 'midnight', mode: null, seed: 7, nodes: 5, acts: [] }
const MIB = 2 ** 20

export async function lab(): Promise<Report> {
  const runs = new LabRuns(async () => ({ fastVerify: createNodeFast(), fastSign: nodeFastSign, trustOwn: true, cache: new VerificationCache() }))
  const opened = await runs.open(SCRIPT)
  if (!opened.ok) throw new Error(opened.message)
  const begun = performance.now()
  let half = 0
  let messages = 0
  for (let until = PIECE_MS; until <= HOUR_MS; until += PIECE_MS) {
    const piece = await runs.play(opened.value.id, until)
    if (!piece.ok) throw new Error(piece.message)
    messages += piece.value.messages.kind.length
    if (until === HOUR_MS / 2) half = used()
  }
  const playedMs = performance.now() - begun
  const grown = used() - half
  return {
    title: `Lab: one hour with five nodes, ${messages} messages`,
    ratioOf: 'ratio',
    rows: [
      { what: 'time to simulate the hour', absolute: duration(playedMs), ratio: `${times(HOUR_MS / playedMs)} real time` },
      { what: 'memory added in the second half hour', absolute: `${figure(grown / MIB)} MiB`, ratio: `${figure(grown / half)} of the memory at 30 min` }
    ]
  }
}

setFlagsFromString('--expose-gc')
const collectGarbage = runInNewContext('gc') as () => void

function used(): number {
  collectGarbage()
  return process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers
}
