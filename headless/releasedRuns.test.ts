/**
 * Runs that release 9675733 recorded produce the same results today. Unlike stored data, these
 * depend on the node's exact behaviour: a new message, timer or effect can change them.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createNodeFast } from '../src/platform/crypto/nodeFast'
import { openSandbox } from '../src/platform/sandbox/quickjs'
import { linesOfLink } from '../src/sim/lab/linkRun'
import { MODEL_VRF } from '../src/sim/modelVrf'
import { decodeRun } from '../src/sim/runFile'
import { Simulation } from '../src/sim/simulation'
import { readOptions } from './options'
import { relive } from './relive'
import { sampleText, unpack } from './testing/released'

const linesOf = name => sampleText(name).trimEnd().split('\n')

it('--relive replays every step of the recording', async () => {
  const folder = unpack('server/vision.tar.gz')
  const file = join(folder, 'recording.jsonl')
  writeFileSync(file, sampleText('recording/vision-life.jsonl.gz'))
  const summary = await relive(readOptions(['--data', join(folder, 'data')], {}), file)
  expect(summary).toMatch(/^380 steps .*#71, 36f875b86ec5d30a8b6a8d818ff49851e903290d1351069187de527b1cb7c5af/)
})

it('the exported simulator run holds every invariant and writes the same log', () => {
  const [header, ...recorded] = linesOf('sim/run.jsonl.gz')
  const { scenario, plan } = decodeRun(header)
  const log = []
  new Simulation(scenario, { fastVerify: createNodeFast(), vrf: MODEL_VRF }, { log: line => log.push(JSON.stringify(line)) }, plan).run()
  const firstDifference = recorded.findIndex((line, i) => line !== log[i])
  expect(log[firstDifference], `line ${firstDifference + 2}`).toBe(recorded[firstDifference])
  expect(log).toHaveLength(recorded.length)
})

const links = linesOf('links/lab-links.tsv')
  .slice(1)
  .map(line => line.split('\t'))

it.each(links)('the lab link %s keeps its four words', async (link, words) => {
  const lines = await linesOfLink(link, { fastVerify: createNodeFast() }, openSandbox)
  expect(lines.at(-1)).toBe(`four words: ${words}`)
})
