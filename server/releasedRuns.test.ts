/**
 * Checks that runs recorded by release 9675733 still replay. That release had different recovery
 * rules and timers, so a replay compares only what does not depend on them and reports what it
 * skipped.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createNodeFastVerifier } from '../src/platform/crypto/nodeFast'
import { openSandbox } from '../src/platform/sandbox/quickjs'
import { describeLinkedRun } from '../src/sim/lab/linkRun'
import { LogComparison } from '../src/sim/engine/logComparison'
import { MODEL_VRF } from '../src/sim/engine/modelVrf'
import { Simulation } from '../src/sim/engine/simulation'
import { readOptions } from './cli/options'
import { replayRecording } from './cli/replay'
import { sampleText, unpack } from './testing/released'

const linesOf = name => sampleText(name).trimEnd().split('\n')

it('--relive replays every step of a server recording from an earlier release', async () => {
  const folder = unpack('server/vision.tar.gz')
  const file = join(folder, 'recording.jsonl')
  writeFileSync(file, sampleText('recording/vision-life.jsonl.gz'))
  const summary = await replayRecording(readOptions(['--data', join(folder, 'data')], {}), file)
  expect(summary).toMatch(/^380 steps .*#71, 36f875b86ec5d30a8b6a8d818ff49851e903290d1351069187de527b1cb7c5af/)
  expect(summary).toContain('Wake-up times were not compared')
})

it('--relive detects that one of the node’s recorded outputs was altered', async () => {
  const folder = unpack('server/vision.tar.gz')
  const file = join(folder, 'recording.jsonl')
  const steps = linesOf('recording/vision-life.jsonl.gz').map(line => JSON.parse(line))
  const changed = steps.findIndex(step => step.effects?.length > 2)
  steps[changed].effects[0] = '0'.repeat(16)
  writeFileSync(file, steps.map(step => `${JSON.stringify(step)}\n`).join(''))
  await expect(replayRecording(readOptions(['--data', join(folder, 'data')], {}), file)).rejects.toThrow(
    `Step ${changed} of 380`
  )
})

it('the simulator replays the faults of a run exported by an earlier release without violating an invariant', () => {
  const log = new LogComparison(linesOf('sim/run.jsonl.gz').values())
  const { scenario, plan } = log.run
  const { minFinalHeight } = new Simulation(
    scenario,
    { fastVerify: createNodeFastVerifier(), vrf: MODEL_VRF },
    { log: line => log.compare(line) },
    plan
  ).run()
  expect(minFinalHeight).toBeGreaterThan(10)
  expect(log.finish()).toEqual({ isAccepted: true, lines: [expect.stringContaining('earlier recovery rules')] })
})

const links = linesOf('links/lab-links.tsv')
  .slice(1)
  .map(line => line.split('\t'))

it.each(links)(
  'the simulation link %s from an earlier release still produces a run with the same fingerprint (event log hash)',
  async (link, digest) => {
    const lines = await describeLinkedRun(link, { fastVerify: createNodeFastVerifier() }, openSandbox)
    expect(lines.at(-1)).toBe(`four words: ${digest}`)
  }
)
