/**
 * A user may answer an offer that is only in a tentative block. When the stall ends, that block is
 * abandoned, and the answer is invalid until another block includes the offer.
 */
import { expect, it } from 'vitest'
import { toHex } from '../../core/encoding/bytes'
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

function statusAfterPartition(seed) {
  const { sim, core, pass, join } = defaultRoom(4, { seed })
  const submit = (node, request) => sim.submit(node, parseIntent(request, core(node)).value)
  const allianceAt = node => new SocialViewCache(core(node)).view().alliances[0]
  join([1, 2, 3])
  // The result depends on where the partition falls between two heartbeats.
  pass(24 + 2 * (seed % 8))
  const partition = sim.partition([1, 2])
  pass(3)
  submit(1, { kind: 'propose-alliance', members: [toHex(core(2).publicKey)], purpose: 'defence', terms: TERMS })
  for (let i = 0; i < 300 && allianceAt(2) === undefined; i++) pass(0.1)
  submit(2, { kind: 'accept-alliance', alliance: allianceAt(2).id })
  pass(0.1)
  sim.heal(partition)
  pass(30)
  return allianceAt(0).status
}

it.for(range(1, 24))(
  'an offer that is accepted during a partition forms an alliance afterwards (seed %i)',
  { tags: 'slow' },
  seed => {
    expect(statusAfterPartition(seed)).toBe('active')
  }
)
