import { expect, it } from 'vitest'
import { checkNodeOptions } from './nodeOptions.ts'

const join = 'http://127.0.0.1:8080'

it.each([
  [undefined, /^'options' must be an object.*\(got undefined\)/],
  [join, /^'options' must be an object.*\(got a string\)/],
  [{}, /^'join' must be the address of a server/],
  [{ join: [] }, /^'join' must be/],
  [{ join, name: 42 }, /^'name' must be a string \(got 42\)\.$/],
  [{ join, data: true }, /^'data' must be the path of a folder/],
  [{ join, agent: 'agent.toml' }, /^'agent' must be an object/],
  [{ join, agent: { script: new Uint8Array() } }, /^'agent.script' must be the text of a file/],
  [{ join, agent: { onMessage: 'log' } }, /^'agent.onMessage' must be a function/]
])('names the mistake in %o', (options, message) => {
  expect(checkNodeOptions(options)?.message).toMatch(message)
})

it('accepts null for a name or a folder, as earlier releases did', () => {
  expect(checkNodeOptions({ join, name: null, data: null, agent: {} })).toBeNull()
})

it.each([false, null, 0, ''])('accepts %o for an agent or a part of it that is switched off', unset => {
  expect(checkNodeOptions({ join, agent: unset })).toBeNull()
  expect(checkNodeOptions({ join, agent: { toml: unset, script: unset, onMessage: unset } })).toBeNull()
})
