/** @module-tag slow */
import { expect, it } from 'vitest'
import { openScriptsInProcess } from '#platform/sandbox/testing/inProcess'
import { playSeed } from './match.ts'

async function play(script: string, scripts = openScriptsInProcess()) {
  const entrants = [{ kind: 'file', name: 'mine', program: { toml: '', script } }]
  return playSeed({ entrants, seed: 1, blocks: 32, records: true }, await scripts, () => undefined)
}

it.each([
  ['let turns = 0\nexport function decide() { turns++; return {} }', 'turns'],
  ['const seen = []\nexport function decide({ match }) { seen.push(match.turn); return {} }', 'seen'],
  ['const state = { last: null }\nexport function decide({ match }) { state.last = match.turn; return {} }', 'state']
])('tells the author once that a top-level variable is lost: %j', async (script, name) => {
  const { replay, entries } = await play(script)
  expect(replay.logs[0]).toMatchObject([{ kind: 'note', text: expect.stringMatching(`^“${name}”.*“memory”`) }])
  expect(entries[0].failedTurns).toBe(0)
})

it.each([
  'const STEPS = [1, 2]\nlet size = 32\nexport function decide() { return { note: STEPS[size] } }',
  'let scratch\nexport function decide({ match }) { scratch = match; return { memory: 1 } }'
])('says nothing about constants, or to an author who uses memory: %j', async script => {
  expect((await play(script)).replay.logs[0]).toEqual([])
})

it('fails the seed, and not the script, if the sandbox itself fails', async () => {
  const result = { ok: false, code: 'unavailable', message: 'Out of memory.', line: null }
  await expect(play('function decide() {}', { run: async () => ({ result }) })).rejects.toThrow('Out of memory.')
})
