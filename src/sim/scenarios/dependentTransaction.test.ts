/**
 * A user may answer an offer that is only in a tentative block. When the stall ends, that block is
 * abandoned, and the answer is invalid until another block includes the offer. The same holds for a
 * reaction to a meme.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '../../core/encoding/bytes'
import { influenceAt, recentMemes } from '../../core/state/memes'
import { parseIntent } from '../../node/intents/intents'
import { SocialViewCache } from '../../node/social/socialView'
import { defaultRoom, range } from '../testing/defaultRoom'

const TERMS = {
  durationBlocks: 5000,
  supportVote: false,
  exclusive: true,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 100
}

const DRAFT = { content: { format: 'text', text: 'split brain' }, caption: '', tags: [], references: [], targets: [] }

/**
 * Node 1 submits `first` during a partition, and node 2 answers just before the partition heals.
 * @param answer returns node 2's request, or undefined until it has seen the first one
 * @returns the server's core
 */
function answerDuringPartition(seed, first, answer) {
  const { sim, core, pass, join } = defaultRoom(4, { seed })
  const submit = (node, request) => sim.submit(node, parseIntent(request, core(node)).value)
  join([1, 2, 3])
  // The result depends on where the partition falls between two heartbeats.
  pass(24 + 2 * (seed % 8))
  const partition = sim.partition([1, 2])
  pass(3)
  submit(1, first(toHex(core(2).publicKey)))
  for (let i = 0; i < 300 && answer(core(2)) === undefined; i++) pass(0.1)
  submit(2, answer(core(2)))
  pass(0.1)
  sim.heal(partition)
  pass(30)
  return core(0)
}

const allianceAt = core => new SocialViewCache(core).view().alliances[0]
const memeAt = core => [...recentMemes(core.head().state)][0]

describe.for(range(1, 24))('seed %i', seed => {
  it('an offer that is accepted during a partition forms an alliance afterwards', () => {
    const server = answerDuringPartition(
      seed,
      partner => ({ kind: 'propose-alliance', members: [partner], purpose: 'defence', terms: TERMS }),
      core => allianceAt(core) && { kind: 'accept-alliance', alliance: allianceAt(core).id }
    )
    expect(allianceAt(server).status).toBe('active')
  })

  it('a reaction during a partition counts once afterwards', () => {
    const server = answerDuringPartition(
      seed,
      () => ({ kind: 'meme', draft: DRAFT, attach: false }),
      core => memeAt(core) && { kind: 'react', meme: toHex(memeAt(core).id), reaction: 'love' }
    )
    expect(influenceAt(server.tree.final.state, 0).reactions).toHaveLength(1)
  })
})
