/**
 * What all scenes share: their openings, their comparisons and their activities.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { nameAt } from '#agent/names'
import { TIMING } from '#sim/lab/labRun'
import { sceneText } from '#app/i18n/course/screen'
import { HEIGHT, WIDTH, wordsOf } from '#app/ui/drawing/marks'
import { firstNodes, partition } from '#app/lab/scriptedFaults'
import { hasProgress, simulate } from '../experiments.ts'
import { SceneState } from '../lessonState.svelte.ts'
import { loadLesson } from '../loadLesson.ts'
import { LESSONS } from '#app/session/progress/outline'
import { TIMEOUT_MS } from './cast.ts'
import { api } from '../testing/checkScene.ts'

const sceneOf = async slug => (await loadLesson(slug)).scene
/** Returns the position after tapping the moves with these indices. */
const after = async (slug, taps) =>
  taps.reduce((position, tap) => position.moves[tap].play(), (await sceneOf(slug)).activity())

it('draws an opening with the names and the timeout of the simulator', () => {
  expect(sceneText.nodeNames).toEqual(sceneText.nodeNames.map((_, node) => nameAt(node)))
  expect(TIMEOUT_MS).toBe(TIMING.slotMs)
})

it.each(LESSONS)('shows no result in the opening picture of $slug', async ({ slug }) => {
  const { opening } = await sceneOf(slug)
  const words = 'creatures' in opening ? sceneText.describe(opening) : wordsOf(opening.marks).join()
  expect(words).toMatch(/\w/)
  expect(words).not.toMatch(/final|quorum|fork|halts|proof|owners|undefined/)
})

describe('a lesson that compares runs', () => {
  it.each([
    ['partition', 2],
    ['quorum-overlap', 2],
    ['fault-threshold', 4],
    ['longest-chain-partition', 2],
    // A flawed rule and its repair.
    ['own-block', 2],
    ['validity', 2],
    ['quorum-size', 2],
    ['two-phases', 2],
    ['veto', 2],
    ['same-leader', 2],
    ['grinding', 2],
    ['sybil', 2],
    ['proof-of-space', 2],
    ['forced-recovery', 2],
    ['fairness', 2]
  ])('plays all runs of %s before its verdict, and ends with them together', async (slug, runs) => {
    const state = new SceneState(await sceneOf(slug))
    // A quick student presses Run while the page's own request is still being simulated.
    await Promise.all([state.load(api, state.option), state.load(api, state.option)])
    const seen = new Set()
    for (state.start(); !state.isWatched; state.index++) seen.add(state.story.steps[state.index].runName.split(': ')[1])
    expect(seen.size).toBe(runs)
    expect(wordsOf(state.story.steps[state.index].frameAt(0).marks)).toEqual(expect.arrayContaining([...seen]))
  })
})

describe('an activity', () => {
  const PLAYS = [
    ['double-spending', [1, 2], /Four match, but Alice herself gave Wren/],
    ['partition', [1], /One side has a quorum/],
    ['quorum-overlap', [3, 3], /^B has no quorum/],
    ['quorum-overlap', [3, 3, 1], /only if Fern voted twice/],
    ['fault-threshold', [1], /^With a quorum of 4, the chain can halt/],
    ['forks', [1], /equally long/],
    ['forks', [1, 1], /Branch B is now longer.* undo 2 blocks/],
    ['longest-chain-partition', [0, 0, 2], /the 3 miners drop 2 blocks/],
    ['light-clients', [4], /the phone notices/],
    ['light-clients', [4, 4], /true again/]
  ] as const

  it.each(PLAYS)('of %s answers the taps %j', async (slug, taps, sentence) => {
    expect((await after(slug, taps)).sentence).toMatch(sentence)
  })

  it.each([...new Set(PLAYS.map(([slug]) => slug))])(
    'of %s keeps its buttons in the picture, however long it is played',
    async slug => {
      let position = await after(slug, [])
      const count = position.moves.length
      for (let tap = 0; tap < 11 * count; tap++) {
        position = position.moves[Math.floor(tap / 11)].play()
        expect(position.moves.length).toBeGreaterThanOrEqual(count)
        expect(JSON.stringify(position)).not.toMatch(/undefined|NaN/)
        for (const {
          at: [x, y],
          size: [width, height]
        } of position.moves)
          expect(
            Math.min(x - width / 2, y - height / 2, WIDTH - x - width / 2, HEIGHT - y - height / 2)
          ).toBeGreaterThanOrEqual(0)
      }
    }
  )

  it('of light-clients rejects every possible lie', async () => {
    for (let lie = 1; lie < 256; lie++) {
      const forged = firstNodes(8).filter(account => lie & (1 << account))
      expect((await after('light-clients', forged)).sentence).toMatch(/the phone notices/)
    }
  })

  it.each([1, 2, 3])('agrees with the simulator about %i nodes that are cut off', async count => {
    const nodes = firstNodes(count)
    const split = await after('partition', [0, 1, ...nodes])
    expect(wordsOf(split.marks).includes('final')).toBe(
      hasProgress(await simulate(api, '', { acts: [partition(nodes)] }))
    )
  })
})
