/**
 * Pins simulator histories, so that a refactoring cannot change behaviour unnoticed. After a
 * deliberate change, `UPDATE_VECTORS=1 npx vitest run src/sim/scenarios/baseline.test.ts` records
 * them again.
 * @module-tag slow
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { FIRST_VERSION, HIGHEST_UPGRADE, RULES_VERSION } from '#core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { openSandbox } from '#platform/sandbox/quickjs'
import { FLAWED_RULES } from '../flawedRules/index.ts'
import { describeLinkedRun } from '../lab/linkRun.ts'
import { runRoom } from '../engine/runRoom.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { roomMixRun } from '../faults/roomMix.ts'
import { ADVERSARY_KINDS } from '../engine/scenario.ts'

const FILE = new URL('../../../vectors/baseline.json', import.meta.url)
const recorded = JSON.parse(readFileSync(FILE, 'utf8'))
const crypto = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign }
const platform = { ...crypto, vrf: MODEL_VRF, trustOwn: true }

/**
 * A user script for the lab's custom rules. It uses every field that the lab passes to a script.
 */
const SCRIPT = `const rank = (node, height) => (node.luck + node.made + node.name.length + height) % 7 + Math.random()
const taste = (judge, block) => (judge.number + block.height + block.rank + block.maker.number) % 3
const lie = (from, to, message) => message.kind === "vote" && message.maker ? 20 * (to.number + message.height + message.maker.number) : undefined`
const escapedScript = SCRIPT.replace(
  /[^a-z0-9]/gi,
  character => `-${character.charCodeAt(0).toString(16).padStart(2, '0')}`
)

const LINKS = {
  chaos: 'r=chaos&n=4&s=1&t=0&a=off.1.500.3000',
  midnight: 'r=midnight&n=4&s=2&t=0&a=split.0-1.500.2500',
  spacetime: 'r=spacetime&n=4&s=3&t=0&a=slow.300.2.0',
  vision: 'r=vision&n=4&s=4&t=0&a=forget.3.1000.2000',
  script: `r=chaos&n=4&s=5&t=0&j=1${escapedScript}`
}

function expectRecorded(name, actual) {
  if (process.env['UPDATE_VECTORS'] === '1')
    writeFileSync(FILE, `${JSON.stringify(Object.assign(recorded, { [name]: actual }), null, 2)}\n`)
  expect(actual).toBe(recorded[name])
}

// Odd seeds have visitors; even seeds have a Byzantine node.
it.each(
  [HIGHEST_UPGRADE, FIRST_VERSION.channels, FIRST_VERSION.anchor, RULES_VERSION].flatMap(rules =>
    FAMILIES.map(({ name }, index) => [name, rules, index + 1])
  )
)(
  'a simulated run of the %s consensus family under rules %i with random faults still produces its recorded event log hash (seed %i)',
  (family, rules, seed) => {
    const run = roomMixRun({
      seed,
      family,
      mode: 0,
      nodes: 4,
      byzantine: null,
      liars: ADVERSARY_KINDS,
      virtualMs: 30_000,
      mutant: null,
      blockIntervalMs: 4000,
      rules
    })
    const { simulation } = runRoom(run, platform)
    expectRecorded(`room mix: ${family}, rules ${rules}`, simulation.result().logHash)
  }
)

it.each(Object.entries(LINKS))(
  'the simulated run shared as the link "%s" still produces its recorded four-word fingerprint',
  async (name, link) => {
    const lines = await describeLinkedRun(link, crypto, openSandbox)
    expect(lines.join()).not.toContain('own rules')
    expectRecorded(`lab link: ${name}`, /: (\w+ \w+ \w+ \w+)$/.exec(lines.at(-1))[1])
  }
)

it('a run of a deliberately flawed consensus rule still gives its recorded event log hash', () => {
  const rule = FLAWED_RULES.find(({ id }) => id === 'leader-only')
  const simulations = []
  const onlooker = simulation => {
    simulations.push(simulation)
    return null
  }
  rule.run(false, rule.storedSeed, { ...platform, createObserver: onlooker })
  expectRecorded('flawed rule: leader-only', simulations.at(-1)().result().logHash)
})
