/** @module-tag slow */
import { expect } from 'vitest'
import { FERN, MOTH, OTTER, WREN } from '#app/lab/scriptedFaults'
import { messageRecords, simulate } from '../experiments.ts'
import { api, checkEvidence, checkScene } from '../testing/checkScene.ts'

const number = text => Number(text.replace(',', ''))

async function proofOf(claimedBalance, size) {
  const { steps } = await api.checkMerkleProof({ balance: 25, claimedBalance })
  const path = steps.slice(0, Math.log2(size) + 1)
  return () => ({ claimedBalance, path, top: path.at(-1) })
}

const proofClaims = [
  [/^The server has all ([\d,]+) accounts/, ({ top }, accounts) => expect(top.accounts).toBe(number(accounts))],
  [
    /^A lying server could say ([\d,]+),/,
    ({ words, claimedBalance }, lie) =>
      expect(words).toEqual(expect.arrayContaining([`Alice: ${lie}`, `Alice: ${claimedBalance}`]))
  ],
  [
    /^The server says ([\d,]+), and/,
    async ({ claimedBalance, path }, balance) => {
      expect(claimedBalance).toBe(number(balance))
      expect((await proofOf(claimedBalance + 1, 1))().top.computed).not.toBe(path[0].computed)
    }
  ],
  [
    /which covers 2 accounts/,
    ({ path }) => expect(path[1]).toMatchObject({ accounts: 2, sibling: expect.any(String) })
  ],
  [
    /sends just (\d+) hashes for all ([\d,]+)/,
    ({ path, top }, hashes, accounts) =>
      expect([path.filter(({ sibling }) => sibling !== null).length, top.accounts]).toEqual([+hashes, number(accounts)])
  ],
  [
    /so (\d) hashes cover (\d)/,
    ({ path, words }, hashes, accounts) => {
      expect(path[hashes].accounts).toBe(+accounts)
      for (const { sibling } of path.slice(1, +hashes + 1)) expect(words).toContain(`#${sibling.slice(0, 4)}`)
    }
  ],
  [/equals the root/, ({ top }) => expect(top.computed).toBe(top.genuine)],
  [
    /^All (\d+) results differ/,
    ({ path }, all) => expect(path.map(({ computed, genuine }) => computed !== genuine)).toEqual(Array(+all).fill(true))
  ]
]

checkScene('light-clients', proofClaims, (_, option) => proofOf(25, { large: 1024, medium: 64, small: 8 }[option]))

checkEvidence('light-clients', proofClaims, () => proofOf(2500, 1024))

const FIVE = [2, 3, 4, 5, 6]
const votedBy = (run, from) => run.sent({ kind: 'vote', height: 3, from })[0].block

checkScene('forced-recovery', [
  [
    /Moth, is cut off together with Fern, and (\d) of the 7/,
    ({ script, trace }, quorum) =>
      expect([script.acts[0].left, trace.room.quorum, trace.nodes]).toEqual([[MOTH, FERN], +quorum, 7])
  ],
  [/they finalise block A/, run => expect(run.finalisers(3, votedBy(run, OTTER))).toEqual(FIVE)],
  [
    /only (\d) votes for block B/,
    (run, votes) => expect(run.heldBy(MOTH, { kind: 'vote', block: votedBy(run, MOTH) })).toHaveLength(+votes)
  ],
  [
    /^After a long pause, the server signs a checkpoint/,
    run => {
      const { final, proposedAt } = run.trace.heights.get(3)
      expect(final.get(MOTH).at - proposedAt).toBeGreaterThan(10_000)
      expect(run.sent({ kind: 'final', height: 3, from: MOTH }), 'it finalises without commit votes').toEqual([])
    }
  ],
  [
    /declares B final/,
    run => expect([MOTH, OTTER].map(node => run.finalisers(3, votedBy(run, node)))).toEqual([[MOTH], FIVE])
  ],
  [
    /^The split is the same, but now the server may not remove/,
    run => {
      expect([run.script.acts[0].left, run.trace.broken]).toEqual([[MOTH, FERN], null])
      expect(run.at - run.trace.heights.get(3).proposedAt).toBeGreaterThan(10_000)
    }
  ],
  [
    /^So B still needs (\d) votes and the two wait/,
    (run, quorum) => {
      expect([run.finalisers(3), run.finalisers(3, votedBy(run, OTTER))]).toEqual([FIVE, FIVE])
      expect(run.trace.room.quorum).toBe(+quorum)
    }
  ],
  [/^(Removing|Keeping)/, (run, verb) => expect(run.finalisers(3).includes(MOTH)).toBe(verb === 'Removing')]
])

/** The number of blocks that each of these nodes has finalised. */
const chainLengths = (run, nodes) =>
  nodes.map(node => run.trace.timelines.filter(({ height }) => run.finalisers(height).includes(node)).length)

checkEvidence('forced-recovery', [
  [
    /have the same (\d) final blocks when the connection breaks/,
    (run, blocks) => {
      expect(chainLengths(run, [MOTH, FERN, OTTER])).toEqual([+blocks, +blocks, +blocks])
      expect(run.script.acts).toMatchObject([{ do: 'split', at: run.at }])
    }
  ],
  [
    /^The five finalise (\d) more blocks/,
    (run, blocks) => expect(chainLengths(run, [MOTH, FERN, OTTER])).toEqual([2, 2, 2 + +blocks])
  ],
  [
    /the two add those (\d) blocks/,
    (run, blocks) => {
      expect([run.finalisers(2 + +blocks).length, run.trace.broken]).toEqual([7, null])
      expect(run.words.filter(word => word === `${2 + +blocks} final blocks`)).toHaveLength(2)
    }
  ]
])

const last = milestones => Math.max(...[...milestones.values()].map(({ at }) => at))
const MILESTONES = {
  'has it': trace =>
    Math.max(
      ...messageRecords(trace).flatMap(m =>
        m.kind === 'block' && m.height === 1 && m.from === OTTER ? m.arriveAt : []
      )
    ),
  'has a quorum': trace => last(trace.heights.get(1).notarised),
  'finalises the block': trace => last(trace.heights.get(1).final)
}
const ottersBlock = run => run.blockBy(OTTER, 1)

checkScene('real-protocols', [
  [
    /^Otter proposes the best block.* takes (\d+)\sms/,
    (run, ms) => {
      expect(run.trace.blocks[ottersBlock(run)].rank).toBe(0)
      expect(run.script.acts).toMatchObject(Array(5).fill({ do: 'slow', ms: +ms }))
    }
  ],
  [
    /the last node (.+) (\d+) ms later than usual/,
    async (run, milestone, ms) => {
      const { trace } = await simulate(api, '', {}, 3000)
      expect([MILESTONES[milestone](run.trace), MILESTONES[milestone](trace) + +ms]).toEqual([run.at, run.at])
    }
  ],
  [
    /take the same three steps/,
    run =>
      expect([...new Set(run.sent({ block: ottersBlock(run) }).map(({ kind }) => kind))]).toEqual([
        'block',
        'vote',
        'final'
      ])
  ]
])

checkEvidence('real-protocols', [
  [
    /^Fern and Wren go offline when (\d) blocks/,
    (run, blocks) => {
      expect(run.script.acts).toMatchObject([FERN, WREN].map(node => ({ do: 'off', node, at: run.at })))
      expect(chainLengths(run, [MOTH])).toEqual([+blocks])
    }
  ],
  [
    /^The next block gets (\d) votes/,
    (run, votes) => {
      expect(run.senders({ kind: 'vote', height: 3 })).toHaveLength(+votes)
      expect(messageRecords(run.trace).filter(({ kind, height }) => kind === 'final' && height >= 3)).toEqual([])
    }
  ],
  [
    /extend the chain by (\d+) tentative blocks/,
    (run, blocks) => {
      expect(+blocks).toBeGreaterThan(1)
      expect(run.trace.timelines.slice(2).map(({ final }) => final.size)).toEqual(Array(+blocks).fill(0))
    }
  ]
])
