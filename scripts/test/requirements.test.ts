/**
 * An empty PATH stands for a machine without the programs and privileges.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { afterEach, expect, it, vi } from 'vitest'
import { missingRequirements } from './requirements.ts'

afterEach(() => vi.unstubAllEnvs())

it.each([
  ['', []],
  ['coturn', ['coturn']],
  ['namespaces, coturn', ['namespaces', 'coturn']]
])('QUORUMBLE_REQUIRE="%s" reports %j as missing', (required, missing) => {
  vi.stubEnv('PATH', '')
  vi.stubEnv('QUORUMBLE_REQUIRE', required)
  expect(missingRequirements().map(({ name }) => name)).toEqual(missing)
})

it.each([
  ['', 0, /^Skipped all network tests[^]*0 passed, 0 failed\n$/],
  ['coturn', 0, /^Skipped all network tests/],
  ['namespaces', 1, /^QUORUMBLE_REQUIRE demands the network tests[^]*0 passed, 1 failed\n$/],
  ['all', 1, /0 passed, 1 failed\n$/],
  ['networks', 1, /^QUORUMBLE_REQUIRE contains "networks"/]
])('in CI without namespaces, QUORUMBLE_REQUIRE="%s" ends test:networks with code %i', (required, code, output) => {
  const script = fileURLToPath(new URL('testNetworks.ts', import.meta.url))
  const env = { PATH: '', CI: 'true', QUORUMBLE_REQUIRE: required }
  const { status, stdout, stderr } = spawnSync(process.execPath, [script], { env, encoding: 'utf8' })
  expect(stderr + stdout).toMatch(output)
  expect(status).toBe(code)
})
