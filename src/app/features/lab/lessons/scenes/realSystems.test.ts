/** @module-tag slow */
import { expect, it } from 'vitest'
import { FERN, MOTH, OTTER } from '../../scriptedFaults'
import { messageRecords, simulate } from '../experiments'
import { loadLesson } from '../loadLesson'
import { api, checkScene, checkStory } from '../testing/checkScene'

const number = text => Number(text.replace(',', ''))

async function proofOf(claimedBalance, size) {
  const { steps } = await api.checkMerkleProof({ balance: 25, claimedBalance })
  const path = steps.slice(0, Math.log2(size) + 1)
  return () => ({ claimedBalance, path, top: path.at(-1) })
}

const proofClaims = [
  [/^The server has all ([\d,]+) accounts/, ({ top }, accounts) => expect(top.accounts).toBe(number(accounts))],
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

it('says only what happens to a forged balance', async () => {
  const [{ story }] = (await (await loadLesson('light-clients')).transfer(api)).figures
  await checkStory(story, await proofOf(2500, 1024), proofClaims)
})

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
    /^The five finalise (\d+) blocks and the two none/,
    (run, blocks) =>
      expect(run.trace.timelines.slice(2).map(({ height }) => run.finalisers(height))).toEqual(
        Array(+blocks).fill(FIVE)
      )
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
    /^Otter proposes the best block(?:.* takes (\d+) ms| while three)/,
    (run, ms) => {
      expect(run.trace.blocks[ottersBlock(run)].rank).toBe(0)
      expect(run.script.acts).toMatchObject(ms ? Array(5).fill({ do: 'slow', ms: +ms }) : Array(3).fill({ do: 'off' }))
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
  ],
  [
    /reaches only Moth/,
    run =>
      expect(run.sent({ kind: 'block', block: ottersBlock(run), fate: 'arrived' }).map(({ to }) => to)).toEqual([MOTH])
  ],
  [
    /^It gets (\d) votes/,
    (run, votes) =>
      expect([run.senders({ kind: 'vote', block: ottersBlock(run) }).length, run.sent({ kind: 'final' })]).toEqual([
        +votes,
        []
      ])
  ],
  [
    /the two add (\d+) tentative blocks/,
    (run, blocks) => {
      expect(+blocks).toBeGreaterThan(1)
      expect(run.trace.timelines.slice(1).map(({ final }) => final.size)).toEqual(Array(+blocks).fill(0))
    }
  ]
])
