/** @module-tag slow */
import { expect } from 'vitest'
import { FAULT_MS, FERN, MOTH } from '../../scriptedFaults'
import { checkScene } from '../testing/checkScene'

const TIMEOUT_MS = 1200
const inSeconds = ms => (ms / 1000).toFixed(1)
const dueAt = (run, height) => height * run.trace.room.intervalMs
const heightOf = run => Math.floor(run.at / run.trace.room.intervalMs)
const blockOf = (run, name, height = heightOf(run)) => run.blockBy(run.nodes(name)[0], height)
const faulty = (run, kind) => run.script.acts.flatMap(act => (act.do === kind ? act.node : []))
const arrived = (run, fields) => run.sent(fields).filter(m => m.fate === 'arrived' && m.arriveAt <= run.at)

/** A crashed node leaves no block, so its rank is the one that no other block of that height has. */
function expectFirst(run, node, height) {
  const blocks = run.trace.blocks.filter(block => block.height === height)
  const first = blocks.find(({ rank }) => rank === 0)
  expect(first === undefined ? faulty(run, 'off') : [first.proposer]).toEqual([node])
}

checkScene('leader-failure', [
  [
    /^Block (\d) is due, .* Moth (has crashed|is slow)/,
    (run, height, fault) => {
      expectFirst(run, MOTH, +height)
      expect([heightOf(run), faulty(run, fault === 'is slow' ? 'slow' : 'off')]).toEqual([+height, [MOTH]])
    }
  ],
  [
    /no block has arrived after (\S+)\ss/,
    (run, time) => expect([arrived(run, { height: 3 }), inSeconds(run.at - dueAt(run, 3))]).toEqual([[], time])
  ],
  [
    /timeout, so (\w+), the first backup, proposes/,
    (run, name) => {
      const { rank, madeAt } = run.trace.blocks[blockOf(run, name)]
      expect([rank, inSeconds(madeAt - dueAt(run, 3))]).toEqual([1, inSeconds(TIMEOUT_MS)])
    }
  ],
  [
    /^Moth’s block arrives after (\S+)\ss, which is before the timeout/,
    (run, time) => {
      const times = arrived(run, { kind: 'block', height: 3 }).map(m => inSeconds(m.arriveAt - dueAt(run, 3)))
      expect([times.length, times.toSorted().at(-1)]).toEqual([4, time])
      expect(run.trace.heights.get(3).blocks).toEqual([blockOf(run, 'Moth')])
    }
  ],
  [
    /^(\w+)’s block gets a quorum, which is at least (\d)/,
    (run, name, quorum) => {
      expect(run.trace.room.quorum).toBe(+quorum)
      expect(run.heldBy(FERN, { kind: 'vote', block: blockOf(run, name) }).length).toBeGreaterThanOrEqual(+quorum)
    }
  ],
  [
    /^(\w+)’s block becomes final/,
    (run, name) => expect(run.finalisers(3, blockOf(run, name))).toHaveLength(5 - faulty(run, 'off').length)
  ]
])

const expectMessages = (run, fields, senders, others, total) => {
  expect([run.senders(fields).length, run.trace.nodes - 1]).toEqual([+senders, +others])
  expect(run.sent({ height: heightOf(run), ...fields })).toHaveLength(+total)
}

checkScene('leader-or-lottery', [
  [
    /that (\w+) is ranked first for block (\d+), (but|and no node)/,
    (run, name, height, crash) => {
      expectFirst(run, run.nodes(name)[0], +height)
      expect(faulty(run, 'off')).toEqual(crash === 'but' ? run.nodes(name) : [])
    }
  ],
  [
    /block to the \d others, which takes (\d) × (\d) = (\d+)/,
    (run, ...numbers) => expectMessages(run, { kind: 'block', height: heightOf(run) }, ...numbers)
  ],
  [
    /^(They have blocks|Fern’s block).* timeout of (\S+)\ss/,
    (run, blocks, time) => {
      const height = heightOf(run)
      expect(arrived(run, { kind: 'block', height }).length > 0).toBe(blocks === 'They have blocks')
      expect(inSeconds(run.sent({ kind: 'vote', height })[0].sentAt - dueAt(run, height))).toBe(time)
    }
  ],
  [
    /^(With one leader|If all propose), it takes (\S+)\ss/,
    (run, protocol, time) => {
      const [{ at }] = run.trace.heights.get(heightOf(run)).final.values()
      expect([inSeconds(at - dueAt(run, heightOf(run))), run.script.mode === 'leader']).toEqual([
        time,
        protocol.includes('leader')
      ])
      expect(run.words.join('\n')).toContain(`final after ${time}`)
    }
  ],
  [
    /final (\S+)\ss after it was due, (and most|because)/,
    (run, time, cause) => {
      const [{ at }] = run.trace.heights.get(heightOf(run)).final.values()
      const ms = at - dueAt(run, heightOf(run))
      expect([inSeconds(ms), ms > TIMEOUT_MS && ms < 2 * TIMEOUT_MS]).toEqual([time, cause === 'and most'])
    }
  ]
])

checkScene('fault-threshold', [
  [
    /^With (.+) (crashed|signing conflicting blocks), a block still needs (\d) of the 4/,
    (run, names, fault, quorum) => {
      expect([run.trace.nodes, run.trace.room.quorum, faulty(run, fault === 'crashed' ? 'off' : 'lie')]).toEqual([
        4,
        +quorum,
        run.nodes(names)
      ])
      expect(run.trace.blocks.filter(({ height, proposer }) => height === 3 && proposer === FERN)).toHaveLength(
        fault === 'crashed' ? 0 : 2
      )
    }
  ],
  [
    /^The other (\d) are (a|no) quorum/,
    (run, votes, article) => {
      const voters = run.senders({ kind: 'vote', height: 3 }).filter(node => node !== FERN)
      expect([voters.length, run.finalisers(3).length >= 3]).toEqual([+votes, article === 'a'])
      expect(run.words).toContain(`${votes} votes, 3 needed`)
    }
  ],
  [
    /^(One|Two) (crash|Byzantine).* (tolerated|too many)/,
    (run, count, fault, verdict) =>
      expect([faulty(run, fault === 'crash' ? 'off' : 'lie').length, run.finalisers(3).length > 0]).toEqual([
        count === 'One' ? 1 : 2,
        verdict === 'tolerated'
      ])
  ]
])

const fromFern = run => arrived(run, { from: FERN }).filter(({ sentAt }) => sentAt > FAULT_MS)

checkScene('slow-or-dead', [
  [
    /^Fern (has crashed|is healthy)/,
    (run, fault) => expect(faulty(run, fault === 'has crashed' ? 'off' : 'slow')).toEqual([FERN])
  ],
  [
    /^Fern’s vote for block (\d) is missing/,
    (run, height) =>
      expect([run.heldBy(MOTH, { kind: 'vote', height: +height }), fromFern(run)]).toEqual([[0, 2, 3, 4], []])
  ],
  [
    /^Fern is ranked first for block (\d), and the timeout expires after (\S+)\ss/,
    (run, height, time) => {
      const others = run.trace.blocks.filter(block => block.height === +height && block.proposer !== FERN)
      expect(others.map(({ rank }) => rank).toSorted()).toEqual([1, 2, 3, 4])
      const [{ sentAt }] = run.sent({ kind: 'vote', height: +height })
      expect([inSeconds(sentAt - dueAt(run, height)), fromFern(run)]).toEqual([time, []])
    }
  ],
  [/^A (slow|crashed) node causes/, (run, fault) => expect(fromFern(run).length > 0).toBe(fault === 'slow')],
  [
    /^Only at (\S+)\ss does a delayed block/,
    (run, time) =>
      expect(fromFern(run).map(m => [m.kind, inSeconds(m.arriveAt)])).toEqual(Array(4).fill(['block', time]))
  ],
  [/^At (\S+)\ss nothing has come/, (run, time) => expect([inSeconds(run.at), fromFern(run)]).toEqual([time, []])]
])

const votersFor = (run, name) => run.senders({ kind: 'vote', block: blockOf(run, name, 1) })

checkScene('veto', [
  [
    /^(\w+)’s block is ranked first, but (.+) dislike it/,
    (run, name, critics) => {
      expectFirst(run, run.nodes(name)[0], 1)
      expect([0, 1, 2, 3].filter(node => run.sent({ kind: 'vote', from: node }).length === 0)).toEqual(
        expect.arrayContaining(run.nodes(critics))
      )
    }
  ],
  [
    /^(.+) follow the ranking .* quorum is (\d)/,
    (run, names, quorum) => expect([votersFor(run, 'Wren'), run.trace.room.quorum]).toEqual([run.nodes(names), +quorum])
  ],
  [
    /^After a timeout, (.+) vote for (\w+)’s block, but/,
    (run, critics, name) => {
      expect(votersFor(run, name)).toEqual(run.nodes(critics))
      expect(run.sent({ kind: 'vote', from: MOTH })[0].sentAt - dueAt(run, 1)).toBeGreaterThan(TIMEOUT_MS)
    }
  ],
  [
    /after (\d+)\ss there is still no final/,
    (run, time) => expect([run.at, run.finalisers(1)]).toEqual([time * 1000, []])
  ],
  [
    /^After (\S+)\ss their limit runs out, and (.+) must vote/,
    (run, time, critics) => {
      const votes = run.nodes(critics).map(from => run.sent({ kind: 'vote', from, block: blockOf(run, 'Wren', 1) })[0])
      expect(votes.map(({ sentAt }) => inSeconds(sentAt - dueAt(run, 1)))).toEqual([time, time])
    }
  ],
  [/^(\w+)’s block becomes final/, (run, name) => expect(run.finalisers(1, blockOf(run, name, 1))).toHaveLength(4)]
])
