import { expect, it } from 'vitest'
import { LabRecorder } from '#sim/lab/labRecorder'
import { Trace } from './trace.ts'

it('attributes a double vote to the validator that cast it, not to the block’s proposer', () => {
  const [proposer, reporter, voter] = [1, 2, 3]
  const recorder = new LabRecorder(new Uint8Array(32), 0, 100)
  recorder.recordEvent('evidence', reporter, 1, 'aa', 500, voter)
  recorder.recordEvent('evidence', proposer, 1, 'aa', 600, voter)
  const piece = recorder.drain()
  piece.blocks[0].proposer = proposer

  const trace = new Trace({ intervalMs: 2000 }, 1000)
  trace.add({ ...piece, until: 1000, digest: '', broken: null })
  expect([...trace.convicted]).toEqual([[voter, 500]])
})
