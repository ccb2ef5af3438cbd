/** @module-tag slow */
import { expect } from 'vitest'
import { crash, FAULT_MS, FERN, firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { finalBlocks } from '#app/lab/finalBlocks'
import { messageRecords, simulate } from '../experiments.ts'
import { api, checkEvidence, checkScene, votingRun } from '../testing/checkScene.ts'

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

const leaderClaims = [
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
]

checkScene('leader-failure', leaderClaims)
checkEvidence('leader-failure', [
  ...leaderClaims,
  [
    /^Moth, the leader, proposes its block on time/,
    run => {
      const { rank, madeAt } = run.trace.blocks[blockOf(run, 'Moth')]
      expect([rank, inSeconds(madeAt - dueAt(run, 3)), faulty(run, 'slow')]).toEqual([0, '0.0', [MOTH]])
    }
  ],
  [
    /after (\S+)\ss, when (\w+)’s is already final/,
    (run, time, name) => {
      const arrivals = arrived(run, { kind: 'block', block: blockOf(run, 'Moth', 3) })
      expect([arrivals.length, inSeconds(run.at - dueAt(run, 3))]).toEqual([4, time])
      for (const { to, arriveAt } of arrivals) {
        const { block, at } = run.trace.heights.get(3).final.get(to)
        expect([block, at < arriveAt]).toEqual([blockOf(run, name, 3), true])
      }
    }
  ]
])

/** Measures a block of each protocol, for which the first-ranked node has crashed or not. */
async function bothProtocols(_, option) {
  const hasCrashed = option === 'crashed'
  const protocols = []
  for (const mode of ['leader', 'lowestHash']) {
    const run = await simulate(api, '', { nodes: 4, mode, acts: hasCrashed ? [crash(FERN)] : [] }, 20_000)
    const { height, finalAt } = finalBlocks(run.trace, { since: FAULT_MS }).find(({ rank }) => rank > 0 === hasCrashed)
    const sent = kind => messageRecords(run.trace).filter(m => m.kind === kind && m.height === height)
    const due = dueAt(run, height)
    protocols.push({
      hasBestBlock: run.trace.blocks.some(block => block.height === height && block.rank === 0),
      votedAfter: sent('vote')[0].sentAt - due,
      finalAfter: (finalAt - due) / 1000,
      messages: String(sent('block').length)
    })
  }
  return () => ({ each: field => protocols.map(protocol => protocol[field]) })
}

checkScene(
  'leader-or-lottery',
  [
    [
      /ranked first (has crashed|is healthy)/,
      ({ each }, state) => expect(each('hasBestBlock')).toEqual(Array(2).fill(state === 'is healthy'))
    ],
    [
      /both wait for the timeout of (\S+)\ss/,
      ({ each }, time) => expect(each('votedAfter').map(inSeconds)).toEqual([time, time])
    ],
    [
      /^It is a trade-off/,
      ({ each, words }) => {
        const [leaderTime, allTime] = each('finalAfter')
        const [leaderMessages, allMessages] = each('messages')
        expect(Math.abs(leaderTime - allTime)).toBeLessThan(0.1)
        expect(allMessages / leaderMessages).toBeGreaterThan(2)
        expect(words).toContain(`a leader needs only 1/${allMessages / leaderMessages} of the messages`)
      }
    ],
    [/there is no timeout/, ({ each }) => expect(Math.max(...each('votedAfter'))).toBeLessThan(TIMEOUT_MS / 4)],
    [
      /after (\S+)\ss instead of (\S+)\ss, but the proposals take (\d+) messages instead of (\d+)/,
      ({ each, words }, allTime, leaderTime, allMessages, leaderMessages) => {
        // A round begins a few ms after the time at which it is scheduled.
        for (const [i, time] of [leaderTime, allTime].entries())
          expect(Math.abs(each('finalAfter')[i] - time)).toBeLessThan(0.015)
        expect(each('messages')).toEqual([leaderMessages, allMessages])
        expect(words.filter(word => /^\d+$/.test(word))).toEqual([leaderMessages, allMessages])
      }
    ]
  ],
  bothProtocols
)

/** For a story that compares sizes: simulates each, and returns its messages and final blocks at the third height. */
const networksOf = (sizes, acts) => async () => {
  const networks = {}
  for (const nodes of sizes) {
    const { trace } = await simulate(api, '', { nodes, acts }, 11_500)
    const votes = messageRecords(trace).filter(({ kind, height }) => kind === 'vote' && height === 3)
    const voters = new Set(votes.map(({ from }) => from)).size
    networks[nodes] = { votes, voters, quorum: trace.room.quorum, isFinal: trace.heights.get(3).final.size > 0 }
  }
  return () => ({ networks })
}

checkEvidence(
  'leader-or-lottery',
  [
    [/every node sends its vote/, ({ networks }) => expect([networks[5].voters, networks[10].voters]).toEqual([5, 10])],
    [
      /^(\d+) nodes each send a vote to (\d) others, which takes (\d+)/,
      ({ networks, words }, nodes, others, messages) => {
        expect([networks[nodes].votes.length, nodes * others]).toEqual([+messages, +messages])
        expect(words).toContain(`${nodes} × ${others} = ${messages}`)
      }
    ]
  ],
  networksOf([5, 10], [])
)

checkScene('fault-threshold', [
  [
    /^With (.+) (crashed|signing conflicting blocks), a block still needs (\d) of the (\d)/,
    (run, names, fault, quorum, nodes) => {
      expect([run.trace.nodes, run.trace.room.quorum, faulty(run, fault === 'crashed' ? 'off' : 'lie')]).toEqual([
        +nodes,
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
      expect(run.words).toContain(`${votes} votes, ${run.trace.room.quorum} needed`)
    }
  ],
  [
    /^(\d) nodes tolerate (one|two) crash/,
    (run, nodes, count) => {
      expect([run.trace.nodes, faulty(run, 'off').length]).toEqual([+nodes, count === 'one' ? 1 : 2])
      expect(run.finalisers(3)).not.toEqual([])
    }
  ],
  [/a Byzantine node too/, run => expect([faulty(run, 'lie'), run.finalisers(3).length > 0]).toEqual([[FERN], true])],
  [/^Two crashes are too many/, run => expect([faulty(run, 'off').length, run.finalisers(3)]).toEqual([2, []])]
])

checkEvidence(
  'fault-threshold',
  [
    [/^(\d) validators have crashed/, ({ networks }, crashed) => expect(networks[7].voters).toBe(7 - crashed)],
    [
      /^(\d+) validators need (\d) votes and have (\d), so the (chain halts|block becomes final)/,
      ({ networks, words }, nodes, quorum, voters, result) => {
        const isFinal = result !== 'chain halts'
        expect(networks[nodes]).toMatchObject({ quorum: +quorum, voters: +voters, isFinal })
        expect(words.includes(`f = 3 faults need 3f + 1 = ${nodes} nodes`)).toBe(isFinal)
      }
    ]
  ],
  networksOf(
    [7, 9, 10],
    firstNodes(3).map(node => crash(node))
  )
)

const fromFern = run => arrived(run, { from: FERN, to: MOTH }).filter(({ sentAt }) => sentAt > FAULT_MS)

/** The link opens the run in which Fern is slow. This adds the one in which it crashes. */
async function slowAndDead(story) {
  const factsAt = await votingRun(story)
  const { seed } = factsAt(story.steps[0]).script
  const { trace: dead } = await simulate(api, '', { seed, acts: [crash(FERN)] })
  return step => ({ ...factsAt(step), dead })
}

const mothsInbox = (trace, until) =>
  messageRecords(trace)
    .filter(({ to, fate, arriveAt }) => to === MOTH && fate === 'arrived' && arriveAt <= until)
    .map(({ kind, from, height, arriveAt }) => [kind, from, height, arriveAt].join())
    .toSorted()

checkScene(
  'slow-or-dead',
  [
    [
      /its messages take (\d)\ss longer/,
      (run, time) => expect(run.script.acts).toMatchObject([{ do: 'slow', node: FERN, ms: 1000 * time }])
    ],
    [
      /^Moth receives the same messages/,
      ({ trace, dead, at, words }) => {
        expect(mothsInbox(trace, at)).toEqual(mothsInbox(dead, at))
        expect(words.filter(word => word === 'slow or dead?')).toHaveLength(2)
      }
    ],
    [
      /^Only at (\S+)\ss does a delayed message/,
      (run, time) => {
        expect(inSeconds(Math.min(...fromFern(run).map(({ arriveAt }) => arriveAt)))).toBe(time)
        expect(run.words).toEqual(expect.arrayContaining(['slow or dead?', 'only slow']))
      }
    ],
    [
      /their (\d) votes are a quorum without Fern’s/,
      (run, votes) => {
        expect([run.heldBy(MOTH, { kind: 'vote', height: 3 }), run.trace.room.quorum]).toEqual([[0, 2, 3, 4], +votes])
        const chips = run.step.frameAt(run.at).creatures.flatMap(creature => creature.chips)
        expect(chips.map(({ seats }) => [seats.voters.length, seats.needed])).toEqual(Array(4).fill([4, 4]))
      }
    ],
    [
      /for block (\d), they wait only (\S+)\ss and then finalise the next-best/,
      (run, height, time) => {
        const others = run.trace.blocks.filter(block => block.height === +height && block.proposer !== FERN)
        expect(others.map(({ rank }) => rank).toSorted()).toEqual([1, 2, 3, 4])
        const [{ sentAt, block }] = run.sent({ kind: 'vote', height: +height, from: MOTH })
        expect([inSeconds(sentAt - dueAt(run, height)), run.trace.blocks[block].rank]).toEqual([time, 1])
        expect(run.finalisers(+height, block)).toEqual([0, 2, 3, 4])
      }
    ],
    [
      /^The same blocks become final in both/,
      ({ trace, dead, at }) => {
        const chainOf = each => finalBlocks(each, { until: at }).map(({ proposer, finalAt }) => [proposer, finalAt])
        expect(chainOf(trace)).toEqual(chainOf(dead))
        expect(chainOf(trace).length).toBeGreaterThan(4)
      }
    ]
  ],
  slowAndDead
)

const waitsOf = run => finalBlocks(run.trace, { until: run.at }).map(({ waitMs }) => waitMs)

checkEvidence('slow-or-dead', [
  [
    /^Two blocks become final on time, .* (\S+)\ss longer/,
    (run, time) => {
      expect(waitsOf(run).map(ms => ms < TIMEOUT_MS)).toEqual([true, true])
      expect(run.script.acts).toMatchObject(Array(5).fill({ do: 'slow', ms: 1000 * time }))
    }
  ],
  [
    /take up to (\S+)\ss, but only one/,
    (run, time) => expect([inSeconds(Math.max(...waitsOf(run))), run.trace.broken]).toEqual([time, null])
  ],
  [/on time again/, run => expect(Math.max(...waitsOf(run).slice(-2))).toBeLessThan(TIMEOUT_MS)]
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
  [
    /^The votes split in the same way, .* at most (\S+)\ss/,
    (run, time) => {
      expect([votersFor(run, 'Wren'), run.senders({ kind: 'vote', height: 1 })]).toEqual([[2, 3], firstNodes(4)])
      const isGivingIn = m => m.kind === 'vote' && m.from === MOTH && m.block === blockOf(run, 'Wren', 1)
      expect(inSeconds(messageRecords(run.trace).find(isGivingIn).sentAt - dueAt(run, 1))).toBe(time)
    }
  ],
  [
    /^(\w+)’s block becomes final once a later block/,
    (run, name) => {
      expect(run.finalisers(1, blockOf(run, name, 1))).toHaveLength(4)
      expect(run.senders({ kind: 'final', height: 1 }).length).toBeLessThan(run.trace.room.quorum)
    }
  ],
  [/^(With|Without) a limit/, (run, word) => expect(run.finalisers(1)).toHaveLength(word === 'With' ? 4 : 0)]
])

checkEvidence('veto', [
  [
    /^(\w+)’s block is ranked first, and Moth will never vote/,
    (run, name) => {
      expectFirst(run, run.nodes(name)[0], heightOf(run))
      expect(run.script.acts).toMatchObject([{ do: 'lie', node: MOTH, how: 'quiet' }])
    }
  ],
  [
    /^(.+) are a quorum without Moth/,
    (run, names) => {
      expect(run.senders({ kind: 'vote', height: heightOf(run), fate: 'arrived' })).toEqual(run.nodes(names))
      expect(run.nodes(names)).toHaveLength(run.trace.room.quorum)
    }
  ],
  [/final after only (\S+)\ss/, (run, time) => expect(inSeconds(waitsOf(run).at(-1))).toBe(time)]
])
