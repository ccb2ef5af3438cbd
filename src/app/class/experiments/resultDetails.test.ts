import { describe, expect, it } from 'vitest'
import { classText } from '#app/i18n/class/classroom'
import { outlineText } from '#app/i18n/course/outline'
import { headline, resultText } from '../boardText.ts'
import { discardedBlocksOf, resultFacts, voteLanes } from './resultDetails.ts'

const conclusive = finding => ({ state: 'conclusive', finding, answer: 0 })
const times = { finals: 3, lastedMs: 20_000, usualMs: 2000, longestMs: 10_000, afterMs: 3000, convicted: 0 }

describe.each([
  { voters: 4, needed: 3, cut: 2, validatorsLeft: 1 },
  { voters: 6, needed: 5, cut: 2, validatorsLeft: 4 },
  { voters: 7, needed: 5, cut: 3, validatorsLeft: 4 },
  { voters: 30, needed: 21, cut: 11, validatorsLeft: 19 }
])('a result in a room of $voters voters', ({ voters, needed, cut, validatorsLeft }) => {
  const outcome = (name, finding, change) => ({
    ...times,
    name,
    verdict: conclusive(finding),
    voters,
    needed,
    halves: null,
    ...change
  })
  const half = { voters: Math.floor((voters - 1) / 2), blocks: [], finals: 0, dropped: 0 }
  const split = change => outcome('split', 'neither-half', { hit: 0, halves: [half, half], ...change })

  it.each([
    ['out', 'continued', 1],
    ['third', 'recovered', cut],
    ['third', 'halted', cut]
  ])('states the others’ votes apart from the quorum (%s, %s)', (name, finding, hit) => {
    const observed = outcome(name, finding, { hit, hitVotes: hit })
    expect(resultText(observed).more).toContain(`held ${voters - hit} of ${voters} votes, and a quorum was ${needed}.`)
    expect(voteLanes(observed).map(({ votes }) => votes)).toEqual([hit, voters - hit])
  })

  it('relates the discarded blocks of each half to those that it reported', () => {
    const blocks = Array.from({ length: 3 }, () => ({ final: false }))
    const halves = [3, 2].map(dropped => ({ ...half, blocks, dropped }))
    expect(resultFacts(split({ halves }), voters).slice(0, 2)).toEqual([
      'The room discarded the 3 tentative blocks of the left half.',
      'The room discarded 2 of the 3 tentative blocks of the right half, and kept the rest.'
    ])
  })

  it.each([
    [null, [0, 0]],
    [0, [0, 0]],
    [1, [0, 1]],
    [3, [2, 1]]
  ])('divides a half’s %s discarded blocks among their proposers', (dropped, counts) => {
    const blocks = ['ada', 'ada', 'ben'].map(maker => ({ maker, final: false }))
    const observed = split({ halves: [half, { ...half, blocks, dropped }] })
    expect(['ada', 'ben'].map(key => discardedBlocksOf(observed, key))).toEqual(counts)
  })

  it('says who still votes after a recovery, and why the course has another answer', () => {
    const facts = resultFacts(
      outcome('third', 'recovered', { hit: cut, hitVotes: cut, validatorsLeft }),
      validatorsLeft
    )
    expect(facts).toContain(classText.withoutAuthority)
    expect(facts.at(-1)).toContain(validatorsLeft === 1 ? 'the only validator' : `kept ${validatorsLeft} validators`)
    const experiment = { name: 'third', hadCheckpoint: true, validatorsLeft }
    expect(headline({ experiment, pupils: [{ name: 'Ada', part: 'out' }] }).more.includes('only validator')).toBe(
      validatorsLeft === 1
    )
  })

  it('draws the votes that ended a split, and none before they arrive', () => {
    expect(voteLanes(split({ afterVotes: needed })).at(-1)).toMatchObject({ label: 'Reconnected', votes: needed })
    expect(voteLanes(split({ afterMs: null }))).toHaveLength(2)
    expect(resultFacts(split({ afterMs: null }), voters)).toEqual([classText.finalSoon])
  })

  it('draws no reconnection if a checkpoint ended a split', () => {
    const observed = split({ resumedByCheckpoint: true, validatorsLeft })
    expect(voteLanes(observed).map(({ label }) => label)).toEqual(classText.halves)
    expect(resultFacts(observed, validatorsLeft)).toEqual([
      classText.resumedByCheckpoint,
      classText.validatorsLeft(validatorsLeft)
    ])
  })

  it('does not draw the votes of a smaller validator set against the old quorum', () => {
    const observed = split({ afterMs: 2000, afterVotes: needed - 1 })
    expect(voteLanes(observed).map(({ label }) => label)).toEqual(classText.halves)
    expect(resultFacts(observed, voters - 1)).toEqual([
      'Reconnected: new block final after 2 seconds',
      classText.votesNow(voters, voters - 1)
    ])
  })

  it('says so if a validator has joined since', () => {
    expect(resultFacts(split({ afterVotes: needed }), voters + 1)).toEqual([
      `The room had ${voters} votes then, and has ${voters + 1} now.`
    ])
  })

  it('shows a convicted node’s vote as lost', () => {
    expect(voteLanes(outcome('lie', 'caught', { hit: 1, hitVotes: 1, convicted: 1 }))[0].label).toBe(
      classText.excludedNode
    )
  })
})

it('names the course’s lesson by its current title', () => {
  expect(classText.withoutAuthority).toContain(`“${outlineText.lessons['quorum-size'].title}”`)
})
