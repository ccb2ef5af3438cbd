/** @module-tag slow */
/** Plays each run that the glossary links to, and checks what its note says about that moment. */
import { describe, expect, it } from 'vitest'
import type { LabScript } from '#shared/lab/lab'
import { parseLabLink } from '#shared/lab/labLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { LabRunManager } from '#sim/lab/labRunManager'
import type { TermId } from '#app/i18n/learn/glossary'
import { FINAL_VOTE, VOTE, momentAt } from '#app/lab/moment'
import { Trace } from '#app/lab/trace'
import { TERM_RUNS } from './termRuns.ts'

/** Every run is played this far, which is past the latest linked moment. */
const RUN_MS = 14_000
const runs = new LabRunManager(async () => ({ fastVerify: null, trustOwn: true, cache: new VerificationCache() }))
const traces = new Map<string, Trace>()

async function play(script: LabScript): Promise<Trace> {
  const key = JSON.stringify(script)
  if (traces.has(key)) return traces.get(key)!
  const opened = await runs.open(script)
  if (!opened.ok) throw new Error(opened.message)
  const piece = await runs.play(opened.value.id, RUN_MS)
  if (!piece.ok) throw new Error(piece.message)
  const trace = new Trace(opened.value, RUN_MS)
  trace.add(piece.value)
  traces.set(key, trace)
  return trace
}

/** Describes a term's run at the linked moment, using the nodes' names. */
async function open(id: TermId) {
  const { script, at } = parseLabLink(TERM_RUNS[id].split('?')[1]!)!
  const trace = await play(script)
  const { names } = trace.room
  const timeline = (height: number) => trace.heights.get(height)!
  /** Maps each node that has reached the milestone to the proposer of its block. */
  const reached = (kind: 'notarised' | 'final', height: number, time = at) =>
    Object.fromEntries(
      [...timeline(height)[kind]]
        .filter(([, milestone]) => milestone.at <= time)
        .map(([node, { block }]) => [names[node]!, names[trace.blocks[block]!.proposer]!])
    )
  const blocksAt = (height: number) => trace.blocks.filter(block => block.height === height && block.madeAt <= at)
  const { nodeStates, timeline: shown } = momentAt(trace, script, at)
  return {
    trace,
    at,
    shownHeight: shown!.height,
    blocksAt,
    node: (name: string) => nodeStates[names.indexOf(name)]!,
    proposers: (height: number) =>
      blocksAt(height)
        .map(({ proposer }) => names[proposer]!)
        .sort(),
    notarised: (height: number) => reached('notarised', height),
    final: (height: number, time = at) => reached('final', height, time),
    convicted: [...trace.convicted].flatMap(([node, time]) => (time <= at ? [names[node]!] : [])).sort(),
    sent: (kind: number, height: number, time = at) =>
      trace.messages.kind
        .slice(0, trace.sentBy(time))
        .filter((each, i) => each === kind && trace.messages.height[i] === height).length
  }
}

type Run = Awaited<ReturnType<typeof open>>
const ALL = ['Fern', 'Moth', 'Otter', 'Quartz', 'Wren']
const except = (absent: string) => ALL.filter(name => name !== absent)
const agreeing = (nodes: readonly string[], proposer: string) => Object.fromEntries(nodes.map(node => [node, proposer]))

/** The height that the lab shows at the linked moment, and what must be true then. */
const CLAIMS: Partial<Record<TermId, [height: number, check: (run: Run) => void | Promise<void>]>> = {
  consensus: [2, run => expect([run.proposers(2), run.final(2)]).toEqual([ALL, agreeing(ALL, 'Otter')])],
  'state-machine-replication': [
    4,
    run => {
      for (const height of [1, 2, 3, 4]) expect(run.final(height)).toEqual(agreeing(ALL, run.final(height).Moth))
    }
  ],
  signature: [2, run => expect(run.node('Moth').votes.toSorted()).toEqual([0, 2])],
  flp: [
    4,
    ({ trace: { messages, length }, at }) => {
      const arrivals = messages.arriveAt.slice(0, length).filter((time, i) => messages.from[i] === 1 && time <= at)
      expect(Math.max(...arrivals)).toBeLessThan(4500)
    }
  ],
  fairness: [
    1,
    run => {
      expect(run.blocksAt(1).find(({ rank }) => rank === 0)).toMatchObject({ proposer: 3 })
      expect(run.final(1)).toEqual(agreeing(except('Wren'), 'Moth'))
    }
  ],
  block: [2, run => expect([run.proposers(2), run.sent(VOTE, 2)]).toEqual([ALL, 0])],
  proposer: [2, run => expect(run.blocksAt(2)).toMatchObject([{ proposer: 2, rank: 0 }])],
  validator: [2, run => expect(run.sent(VOTE, 2)).toBe(20)],
  quorum: [2, run => expect([run.notarised(2), run.node('Wren').votes.length]).toEqual([{ Wren: 'Otter' }, 4])],
  finality: [2, run => expect([run.final(2), run.node('Moth').finalVotes.length]).toEqual([{ Moth: 'Otter' }, 4])],
  safety: [
    3,
    run => {
      expect(run.final(3)).toMatchObject({ Moth: 'Otter', Fern: 'Fern' })
      expect(run.trace.broken).toMatchObject({ isFork: true, at: run.at })
    }
  ],
  partition: [
    3,
    run => {
      expect(Math.max(...ALL.map(name => run.node(name).votes.length))).toBe(3)
      expect(run.final(3, RUN_MS)).toEqual({})
    }
  ],
  'byzantine-fault': [2, run => expect(run.proposers(2)).toEqual(['Fern', ...ALL])],
  bft: [2, run => expect(run.final(2)).toMatchObject(agreeing(except('Fern'), 'Otter'))],
  'quorum-intersection': [
    3,
    run => expect([run.final(3), run.trace.broken]).toEqual([agreeing(['Fern', 'Otter', 'Wren'], 'Otter'), null])
  ],
  notarisation: [2, run => expect([run.notarised(2), run.final(2)]).toEqual([agreeing(ALL, 'Otter'), {}])],
  certificate: [2, run => expect(run.node('Wren')).toMatchObject({ isNotarised: true, votes: { length: 4 } })],
  equivocation: [2, run => expect([run.proposers(2), run.convicted]).toEqual([['Fern', ...ALL], ['Fern']])],
  slashing: [4, run => expect([run.proposers(4), run.convicted]).toEqual([except('Fern'), ['Fern']])],
  'accountable-safety': [3, run => expect([run.trace.broken?.at, run.convicted]).toEqual([run.at, ['Otter', 'Wren']])],
  liveness: [4, run => expect([run.final(3, 9000), run.final(3)]).toEqual([{}, agreeing(except('Wren'), 'Moth')])],
  'crash-fault': [
    3,
    run => expect([run.node('Wren').isDown, run.final(3)]).toEqual([true, agreeing(except('Wren'), 'Moth')])
  ],
  'fault-threshold': [3, run => expect([run.trace.room.quorum, run.final(3, RUN_MS)]).toEqual([3, {}])],
  timeout: [
    3,
    run => {
      expect(run.blocksAt(3)).toMatchObject([{ proposer: 2, rank: 1 }])
      expect(run.blocksAt(3)[0]!.madeAt - run.blocksAt(2)[0]!.madeAt - run.trace.room.intervalMs).toBe(1200)
    }
  ],
  'view-change': [
    3,
    run => expect([run.node('Quartz').isDown, run.final(3)]).toEqual([true, agreeing(except('Quartz'), 'Otter')])
  ],
  'message-complexity': [2, run => expect([run.sent(VOTE, 2), run.sent(FINAL_VOTE, 2, RUN_MS)]).toEqual([90, 90])],
  synchrony: [3, run => expect(run.final(3)).toEqual(agreeing(except('Quartz'), 'Quartz'))],
  asynchrony: [
    3,
    async run => {
      expect(run.blocksAt(3)[0]).toMatchObject({ proposer: 4, rank: 0 })
      expect(run.final(3)).toEqual(agreeing(except('Quartz'), 'Otter'))
      const times = ({ trace }: Run) => [0, 1, 2, 3].map(node => trace.heights.get(3)!.final.get(node)!.at)
      expect(times(run)).toEqual(times(await open('view-change')))
    }
  ],
  'partial-synchrony': [
    5,
    run => {
      expect([run.final(3, 12_000), run.final(3)]).toEqual([{}, agreeing(ALL, 'Moth')])
      expect(run.final(4)).toEqual(agreeing(ALL, 'Quartz'))
    }
  ],
  'leader-election': [3, run => expect([run.proposers(2), run.proposers(3)]).toEqual([['Otter'], ['Quartz']])],
  ticket: [
    2,
    run => {
      expect(run.blocksAt(2).find(({ rank }) => rank === 0)).toMatchObject({ proposer: 2 })
      expect([run.proposers(2), run.notarised(2)]).toEqual([ALL, agreeing(ALL, 'Otter')])
    }
  ]
}

describe('the runs of the glossary', () => {
  const ids = (Object.keys(TERM_RUNS) as TermId[]).filter(id => TERM_RUNS[id].startsWith('#/lab?'))

  it.each(ids)('shows %s at the linked moment', async id => {
    const [height, check] = CLAIMS[id]!
    const run = await open(id)
    expect(run.shownHeight).toBe(height)
    await check(run)
  })

  it('runs the current rules in every example', () => {
    const links = Object.values(TERM_RUNS).filter(href => href.includes('?r='))
    expect(links.filter(href => parseLabLink(href.split('?')[1]!)!.script.rulesVersion !== undefined)).toEqual([])
  })

  it('shows BFT halted in the partition that the longest chain survives', async () => {
    const run = await open('cap-theorem')
    expect([Object.keys(run.final(2)).sort(), run.final(3)]).toEqual([ALL, {}])
  })
})
