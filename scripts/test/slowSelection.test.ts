import { describe, expect, it } from 'vitest'
import { root } from '../build/runCommand.ts'
import { balancedShards, isSpec, secondsIn } from './durations.ts'
import { BROAD_TESTS, FEATURES, specFile } from './features.ts'
import { projectFiles } from './projectFiles.ts'
import { mergeByAge, selectSlowTests, takeWithin } from './slowSelection.ts'

const files = projectFiles(root)

describe('the table of features', () => {
  it('lists every browser spec, and no other', () => {
    const listed = new Set(Object.values(FEATURES).flatMap(({ specs }) => specs.map(specFile)))
    expect([...listed].sort()).toEqual(files.filter(path => path.startsWith('e2e/') && isSpec(path)))
  })

  it('names no path that has gone', () => {
    const starts = Object.values(FEATURES).flatMap(({ sources, slowTests = [] }) => [...sources, ...slowTests])
    expect(starts.filter(start => !files.some(path => path.startsWith(start)))).toEqual([])
  })
})

describe('the slow tests of a change', () => {
  it('begin with an edited spec, and then take one spec of each feature', () => {
    const changed = ['public/examples/gone.html', 'src/app/room/memes/Gone.svelte', 'e2e/offline.spec.ts']
    const { features, tests, unknown } = selectSlowTests([changed])
    expect([features, unknown]).toEqual([['applications', 'memes and alliances'], []])
    expect(tests.slice(0, 3)).toEqual(['offline', 'applications', 'memes'].map(specFile))
    expect(tests).toContain('server/testnet/apps.test.ts')
    expect(tests).not.toContain(specFile('classLesson'))
  })

  it('follow a text to the feature that shows it, and a guide to the spec that runs it', () => {
    const { features, tests, unknown } = selectSlowTests([['src/app/i18n/node/keyLock.ts', 'docs/guides/using.md']])
    expect(features).toContain('keys')
    expect(tests).toEqual(expect.arrayContaining(['keyLock', 'console'].map(specFile)))
    expect(unknown).toEqual([])
  })

  it.each([
    ['src/node/full/nodeCore.ts', specFile('serverRestart')],
    ['src/core/state/worldState.ts', 'src/core/state/witness.test.ts'],
    ['deploy/gradescope/run_autograder', 'server/cli/check/gradescope.test.ts']
  ])('to %s include %s', (path, test) => {
    const { tests, unknown } = selectSlowTests([[path]])
    expect(takeWithin(tests, 15 * 60, secondsIn('all')).taken).toContain(test)
    expect(unknown).toEqual([])
  })

  it('begin with the broad specs for configuration, or for source that most features import', () => {
    const changed = ['vite.config.ts', 'src/core/result.ts']
    const { tests, unknown } = selectSlowTests([['CHANGELOG.md'], changed])
    expect([unknown, tests.slice(0, BROAD_TESTS.length)]).toEqual([changed, BROAD_TESTS])
  })

  it('include no spec for a stray file, the settings of a check or a suite’s helper', () => {
    const changed = [
      'notes.txt',
      '.size-limit.ts',
      'oxlint.config.ts',
      'config/knip.jsonc',
      'e2e/networks/support/lan.ts'
    ]
    const { tests, unknown } = selectSlowTests([changed])
    expect([unknown, tests.filter(isSpec)]).toEqual([[], []])
  })

  it('give the newest commit most of the first places, and each older one its first', () => {
    const merged = mergeByAge([['a1', 'a2', 'a3', 'a4'], [], ['b1', 'b2', 'b3'], ['c1', 'a1']])
    expect(merged).toEqual(['a1', 'a2', 'b1', 'a3', 'c1', 'a4', 'b2', 'b3'])
  })
})

describe('durations', () => {
  it('limit a run, but never to nothing', () => {
    expect(takeWithin(['60', '70', '50', '40'], 100, Number)).toEqual({
      taken: ['60', '70', '40'],
      leftOut: ['50'],
      seconds: 100
    })
    expect(takeWithin(['400', '1'], 100, Number).taken).toEqual(['400'])
  })

  it('count a long spec and a long unit test in full, because one stage follows the other', () => {
    expect(takeWithin(['60.spec.ts', '60.test.ts', '50.spec.ts'], 100, parseFloat).leftOut).toEqual(['60.test.ts'])
  })

  it('divide the specs into shards that differ by less than the longest of them', () => {
    const secondsOf = secondsIn('all')
    const specs = files.filter(isSpec)
    const totals = balancedShards(specs, 8, secondsOf).map(shard =>
      shard.reduce((sum, path) => sum + secondsOf(path), 0)
    )
    expect(Math.max(...totals) - Math.min(...totals)).toBeLessThan(Math.max(...specs.map(secondsOf)))
  })
})
