import { expect, it } from 'vitest'
import type { MatchResults } from '#shared/match/match'
import { joinResults, splitResults } from './roundResults.ts'

const NAMES = ['Moth', 'Wren']
const problemOf = (name: string) => ({ part: 'script' as const, line: 1, message: `secret error of ${name}` })
const entrantOf = (name: string) => ({
  kind: 'file' as const,
  name,
  program: { toml: `secret of ${name}`, script: `secret of ${name}` }
})

function matchWith(logLines: number): MatchResults {
  const entries = NAMES.map(name => ({
    score: 1,
    blocksWon: 4,
    memes: 0,
    failedTurns: 1,
    problem: { ...problemOf(name), seed: 1, turn: 1 }
  }))
  const turn = {
    entries: NAMES.map(() => ({ meme: null, ally: null, offer: null, chance: 1, score: 1 })),
    listeners: [],
    proposers: [0]
  }
  const logs = NAMES.map(name =>
    Array.from({ length: logLines }, () => ({
      turn: 1,
      kind: 'log' as const,
      text: `secret log of ${name}`,
      line: null
    }))
  )
  return {
    settings: { firstSeed: 1, seeds: 1, blocks: 8 },
    entrants: NAMES.map(entrantOf),
    refused: [{ ...entrantOf('Vole'), problem: problemOf('Vole') }],
    seeds: [{ seed: 1, fingerprint: 'ab', entries, replay: { seed: 1, turns: [turn], logs } }]
  }
}

it('gives the whole match back to a reader who has every part', () => {
  expect(joinResults(splitResults(matchWith(2)))).toEqual({ ok: true, value: matchWith(2) })
})

it('keeps code, logs and errors in their own entry’s part', () => {
  const { shared, parts } = splitResults(matchWith(1))
  expect(shared).not.toContain('secret')
  const own = joinResults({ shared, parts: [parts[1]!] })
  expect(own).toMatchObject({ value: { isRedacted: true } })
  expect(new Set(JSON.stringify(own).match(/secret[^"]*/g))).toEqual(
    new Set(['secret of Wren', 'secret error of Wren', 'secret log of Wren'])
  )
})

it('shortens a long log, and says so', () => {
  const { text } = splitResults(matchWith(5000)).parts[0]!
  expect(text.length).toBeLessThan(50_000)
  expect(text).toContain('The class keeps no more of this log')
})
