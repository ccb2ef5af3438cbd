import { describe, expect, it } from 'vitest'
import { createSpaceNetwork } from '../families/spacetime/testing/spaceNetwork.ts'
import { makeBlock, signerAt } from '../testing/network.ts'
import { Room, TERMS } from '../testing/room.ts'
import { sharesPayloadOf, sharesTransactionOf } from '../testing/shares.ts'
import { ALLIANCE_PURPOSES } from './alliances.ts'
import { rewardWeightsOf } from './miningPool.ts'
import { FIRST_VERSION } from './version.ts'

const RULES = { minCommittee: 1, heartbeatTtl: 1000 }
const BLOCK_PRODUCTION_PURPOSE = ALLIANCE_PURPOSES.indexOf('blockProduction') + 1

describe('mining pool', () => {
  /**
   * Runs a chain of `heights` blocks in which three founders prove disk space in the ratio 1 : 2 :
   * 2. The first two form a mining pool that divides the whole block reward.
   */
  function minePool(heights, change = {}) {
    const network = createSpaceNetwork([256, 512, 512], RULES)
    const room = new Room(3, { ...network.genesis, ...change })
    const id = () => room.state.view.social.alliances.getReadonly(0).toValue().id
    room
      .submit(
        room.alliance(0, [0, 1], {
          purpose: BLOCK_PRODUCTION_PURPOSE,
          terms: { ...TERMS, durationBlocks: 10_000, rewardShare: 1000 }
        })
      )
      .mine()
    room.submit(room.join(1, id())).mine()
    const before = room.signers.map(({ publicKey }) => room.state.agent(publicKey).balance)
    const [made, earned] = [
      [0, 0, 0],
      [0, 0, 0]
    ]
    for (let i = 0; i < heights; i++) {
      const { state } = room
      for (const signer of room.signers)
        if (sharesPayloadOf(state, signer).shares.length > 0)
          room.submit(sharesTransactionOf(room.network, state, signer))
      room.mine()
      made[room.signers.findIndex(({ publicKey }) => Buffer.compare(publicKey, room.tip.header.proposer) === 0)]++
    }
    room.signers.forEach(({ publicKey }, i) => (earned[i] = Number(room.state.agent(publicKey).balance - before[i])))
    return { room, made, earned }
  }

  it(
    'divides each block reward by proved disk space, regardless of which member proposed the block',
    { tags: 'slow' },
    () => {
      const { room, made, earned } = minePool(60)
      const reward = Number(room.network.genesis.blockReward)
      expect(earned[2], 'an agent outside the pool keeps its whole reward').toBe(made[2] * reward)
      expect(earned[0] + earned[1]).toBe((made[0] + made[1]) * reward)
      // The earnings have the same 1 : 2 ratio as the plots.
      expect(earned[0] / (earned[0] + earned[1])).toBeCloseTo(1 / 3, 1)
    }
  )

  it("divides an alliance's part of the block reward equally among the proposer's allies while no member has proved disk space", () => {
    const { state } = makeBlock(createSpaceNetwork([256, 256], RULES), createSpaceNetwork([256, 256], RULES).tree.final)
    const members = [0, 1, 2].map(i => signerAt(i).publicKey)
    const others = [1, 2].map(i => ({ member: signerAt(i).publicKey, weight: 1n }))
    for (const purpose of ALLIANCE_PURPOSES.keys())
      expect(rewardWeightsOf(state, { purpose: purpose + 1, members }, members[0])).toEqual(others)
  })

  it('allows only a mining pool under the current rules to share more than half of the block reward', () => {
    const rejectionOf = (purpose, rewardShare, schemaVersion) => {
      const room = new Room(2, { schemaVersion })
      return room.rejectionCode(room.alliance(0, [0, 1], { purpose, terms: { ...TERMS, rewardShare } }))
    }
    expect(rejectionOf(BLOCK_PRODUCTION_PURPOSE, 1000, FIRST_VERSION.shares)).toBeNull()
    expect(rejectionOf(BLOCK_PRODUCTION_PURPOSE, 1001, FIRST_VERSION.shares)).toBe('bad-alliance')
    expect(rejectionOf(BLOCK_PRODUCTION_PURPOSE, 501, FIRST_VERSION.pagedPlots)).toBe('bad-alliance')
    expect(rejectionOf(BLOCK_PRODUCTION_PURPOSE + 1, 501, FIRST_VERSION.shares)).toBe('bad-alliance')
  })
})
