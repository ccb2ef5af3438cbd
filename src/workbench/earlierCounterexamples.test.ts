import { beforeAll, expect, it } from 'vitest'
import { openProtocolSandbox } from '#platform/sandbox/protocolSandbox'
import { check } from './check.ts'

let sandbox
beforeAll(async () => {
  sandbox = await openProtocolSandbox()
})

/** Every node believes any message, so a node that skips a condition breaks the agreement. */
const TRUSTING = `export const model = 'byzantine', nodes = 4, goal = 'value'
export function start(node) {
  if (node.id === 0) node.broadcast({ type: 'v', v: node.nextValue() })
  if (node.id === 9) node.send(1, { type: 'v', v: node.nextValue() })
}
export function receive(node, from, { v }) {
  node.decide(0, v)
}`
const CAREFUL = TRUSTING.replace('node.decide', 'if (from === 0) node.decide')
const FORCED = { seed: 1, twins: [3], faults: [{ kind: 'mutate', from: [3], line: 4, index: 0, at: 0, until: null }] }

const checkAfter = (source, options = {}) =>
  check(sandbox, source, { runs: 1, attacks: ['twins', 'alter'], counterexamples: [FORCED], ...options })

it('finds a forced condition again after its line has moved', () => {
  const moved = `// A comment\n\n${TRUSTING}`
  expect(checkAfter(moved, { counterexamples: [] }).violation).toBeNull()
  expect(checkAfter(moved)).toMatchObject({ violation: expect.any(String), faults: [{ kind: 'mutate' }] })
})

it('passes a corrected protocol, and replays no attack that the search lacks', () => {
  expect(checkAfter(CAREFUL)).toMatchObject({ violation: null, error: null })
  expect(checkAfter(TRUSTING, { attacks: ['delay'] })).toMatchObject({ violation: null, error: null })
})

it('leaves the search all of its steps', () => {
  const calm = Array.from({ length: 30 }, (_, seed) => ({ seed, twins: [], faults: [] }))
  const options = { runs: 100, attacks: [], stepLimit: 2000 }
  for (const counterexamples of [[], calm])
    expect(checkAfter(CAREFUL, { ...options, counterexamples }).error).toBeNull()
})
