/**
 * Plays again a match that 0.10.0 saved, which built real blocks.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { parseMatchFile } from '#shared/match/matchFile'
import { runMatch } from '#shared/match/runMatch'
import { scaledTimeout } from '#scripts/test/timeouts'
import { RELEASE_E5E29C06 as samples } from './testing/released.ts'
import { openMatchThreads } from './threads/matchThreads.ts'

it('gives the same scores, errors and replay', { timeout: scaledTimeout(120_000) }, async () => {
  const saved = parseMatchFile(samples.text('match/match.json.gz')).value
  await using threads = openMatchThreads(saved.settings.seeds, () => undefined)
  const { seeds } = await runMatch(saved.entrants, saved.settings, threads.lanes)

  // The draw has another beacon, so the blocks go to other proposers.
  const withoutDraw = ({ entries, replay }) => ({
    entries: entries.map(({ blocksWon: _, ...entry }) => entry),
    turns: replay?.turns.map(({ proposers: _, ...turn }) => turn),
    // 0.10.0 logged lists as JSON, without spaces.
    logs: replay?.logs.map(log => log.map(line => ({ ...line, text: line.text.replaceAll(', ', ',') })))
  })
  expect(saved.seeds.length).toBeGreaterThan(1)
  expect(seeds.map(withoutDraw)).toMatchObject(saved.seeds.map(withoutDraw))
})
