import { describe, expect, it } from 'vitest'
import { contestProgress, DEFAULT_CONTEST, MAX_AGENT_FILE_BYTES, replayCommand, runContest } from './contest.ts'
import type { Entrant, EntrantResults, RoomScore } from './contest.ts'
import { describeProblem, readEntrants } from './contestEntrants.ts'
import type { AgentFile } from './contestEntrants.ts'
import { contestTable, differenceOf, hasClearLead, rankEntrants } from './contestRanking.ts'
import { toCsv } from '../text/csv.ts'

const entrant = (name: string): Entrant => ({ kind: 'file', name, program: { toml: '', script: name } })
const score = (seed: number, blocksWon: number, influence = 250): RoomScore => ({
  seed,
  blocksWon,
  influence,
  turnsLost: 0,
  memes: 0,
  warning: null
})
const resultsOf = (name: string, blocks: number[], influence?: number): EntrantResults => ({
  entrant: entrant(name),
  scores: blocks.map((won, i) => score(i + 1, won, influence)),
  problem: null
})

function file(path: string, content: string | Uint8Array = ''): AgentFile {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content
  return { path, size: bytes.length, read: async () => bytes }
}

describe('the files of a workshop', () => {
  it('pair up by path, and give the same entrants in any order', async () => {
    const files = [
      file('in/bo/agent.js', 'b'),
      file('in/ann/agent.TOML', 't'),
      file('in/ann/agent.js.txt', 'a'),
      file('in/cy.toml', 'c')
    ]
    const entrants = await readEntrants(files)
    expect(entrants.map(({ name, program }) => [name, program])).toEqual([
      ['ann/agent', { toml: 't', script: 'a' }],
      ['bo/agent', { toml: '', script: 'b' }],
      ['cy', { toml: 'c', script: null }]
    ])
    expect(await readEntrants(files.toReversed())).toEqual(entrants)
  })

  it('may have a byte order mark, Windows line endings or UTF-16', async () => {
    const text = '\ufeffname = "Zoë"\r\n'
    const entrants = await readEntrants([file('a.toml', text), file('b.toml', Buffer.from(text, 'utf16le'))])
    expect(entrants.map(({ program }) => program.toml)).toEqual(['name = "Zoë"\n', 'name = "Zoë"\n'])
  })

  it.each([
    [[file('a.toml', Buffer.from('# Zoë', 'latin1'))], /^a.toml is saved in an old encoding/],
    [[file('a.docx')], /^a.docx is not a TOML or JavaScript file/],
    [[file('a.js', ' '.repeat(MAX_AGENT_FILE_BYTES + 1))], /^a.js is larger than 100 kB/],
    [[file('a.js'), file('a.js.txt')], /^a.js and a.js.txt belong to the same agent/],
    [[{ ...file('a.js'), read: () => Promise.reject(new Error('gone')) }], /^a.js cannot be read/]
  ])('name the cause if they cannot be used, case %#', async (files, cause) => {
    const [broken, other] = await readEntrants([...files, file('b.js')])
    expect(describeProblem(broken!, broken!.problem!)).toMatch(cause)
    expect(other!.problem).toBeUndefined()
  })
})

describe('a contest', () => {
  it('runs one seed at a time, and continues without an entrant that fails', async () => {
    const played: string[] = []
    const problem = { part: 'script', line: 2, message: 'Broken.' } as const
    const results = await runContest(
      ['a', 'b'].map(entrant),
      { firstSeed: 4, seeds: 3, blocks: 8 },
      async ({ script }, seed) => {
        played.push(`${script}${seed}`)
        return script === 'a' && seed === 5 ? { ok: false, problem } : { ok: true, score: score(seed, 2) }
      }
    )
    expect(played).toEqual(['a4', 'b4', 'a5', 'b5', 'b6'])
    expect(results[0]!.problem).toBe(problem)
    expect(rankEntrants(results).map(({ entrant: { name } }) => name)).toEqual(['b'])
    expect(contestProgress(results, 3)).toBe(1)
  })

  it('ranks by blocks and then influence, over the seeds that all have played', () => {
    const standings = rankEntrants([
      resultsOf('ahead in the schedule', [1, 1, 99]),
      resultsOf('twin', [2, 2]),
      resultsOf('other twin', [2, 2]),
      resultsOf('influential', [2, 2], 600)
    ])
    expect(standings.map(({ rank, entrant: { name } }) => `${rank} ${name}`)).toEqual([
      '1 influential',
      '2 other twin',
      '2 twin',
      '4 ahead in the schedule'
    ])
  })

  it('calls a small lead clear if it holds in every room, and a larger erratic one noise', () => {
    const base = resultsOf('base', [10, 14, 18, 12, 16])
    const steady = rankEntrants([base, resultsOf('steady', [11, 15, 19, 13, 18])])
    const erratic = rankEntrants([base, resultsOf('erratic', [20, 10, 24, 9, 17])])
    expect([hasClearLead(steady, 0), hasClearLead(erratic, 0), hasClearLead(steady, 1)]).toEqual([true, false, null])
    // The differences 1, 1, 1, 1, 2 have a standard error of 0.2, and t is 2.776.
    expect(differenceOf(steady[0]!, steady[1]!, 'blocksWon').margin).toBeCloseTo(0.555, 2)
  })

  it('judges the lead by influence if the blocks are equal', () => {
    const blocks = [10, 10, 10, 10, 10]
    expect(hasClearLead(rankEntrants([resultsOf('a', blocks, 700), resultsOf('b', blocks, 500)]), 0)).toBe(true)
  })

  it('calls nothing clear after too few seeds', () => {
    expect(hasClearLead(rankEntrants([resultsOf('a', [9, 9]), resultsOf('b', [1, 1])]), 0)).toBe(false)
  })

  it('keeps a name that looks like a formula as text in a spreadsheet', () => {
    expect(toCsv(contestTable([resultsOf('=1+1', [3])]))).toContain(`\r\n1,"'=1+1","file",1,3,`)
  })

  it('quotes the paths in its replay command', () => {
    expect(replayCommand(['in/a.js', 'agent (1).js', "$x's.js", '-b.js'], DEFAULT_CONTEST, [])).toBe(
      `quorumble try in/a.js "agent (1).js" '$x'\\''s.js' ./-b.js --seeds 8 --seed-start 1 --blocks 40`
    )
  })
})
