/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { compareBytes, toHex } from '../encoding/bytes.ts'
import { decode, encode } from '../encoding/codec.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { MAX_ALLIANCES_PER_AGENT } from '../limits.ts'
import {
  ALLIANCE_ACTIVE,
  ALLIANCE_BROKEN,
  ALLIANCE_EXPIRED,
  ALLIANCE_LAPSED,
  ALLIANCE_OFFERED,
  AlliancePayload
} from '../schema.ts'
import { Room, TERMS } from '../testing/room.ts'
import { transactionBytes } from '../crypto/signing.ts'
import { allianceId, OFFER_BLOCKS } from '../state/alliances.ts'
import { recentDrama, dramaName } from '../state/drama.ts'
import { influenceOf, trustIn } from '../state/trust.ts'

function newestAlliance(room: Room) {
  const { alliances, allianceCount } = room.state.view.social
  return alliances.getReadonly(allianceCount - 1).toValue()
}

/** Forms an active alliance of `members`, offered by the first of them, and returns its id. */
function formAlliance(room: Room, members: number[], terms: Partial<typeof TERMS> = {}): Uint8Array {
  room.submit(room.alliance(members[0]!, members, { terms: { ...TERMS, ...terms } })).mine()
  const { id } = newestAlliance(room)
  for (const member of members.slice(1)) room.submit(room.join(member, id))
  room.mine()
  return id
}

const dramas = (room: Room) => [...recentDrama(room.state)].map(({ kind }) => dramaName(kind))

describe('alliances', () => {
  it('activates an alliance once every member has sent a transaction that signs the offer', () => {
    const room = new Room(4)
    const before = toHex(room.state.view.social.hashTreeRoot())
    room.submit(room.alliance(0, [0, 1, 2])).mine()
    const offered = newestAlliance(room)
    expect(offered).toMatchObject({ status: ALLIANCE_OFFERED, offeredAt: 1, offer: { purpose: 1, terms: TERMS } })
    expect(room.state.agent(room.key(0))!.alliances).toEqual([offered.id])
    expect(room.state.agent(room.key(1))!.alliances, 'an agent does not join until it signs').toEqual([])
    room.submit(room.join(1, offered.id)).mine()
    expect(newestAlliance(room).status).toBe(ALLIANCE_OFFERED)
    room.submit(room.join(2, offered.id)).mine()
    expect(newestAlliance(room)).toMatchObject({
      status: ALLIANCE_ACTIVE,
      formedAt: 3,
      until: 3 + TERMS.durationBlocks
    })
    for (const who of [0, 1, 2]) expect(room.state.agent(room.key(who))!.alliances).toEqual([offered.id])
    expect(room.state.agent(room.key(3))!.alliances).toEqual([])
    expect(toHex(room.state.view.social.hashTreeRoot())).not.toBe(before)
    expect(dramas(room)).toEqual(['alliance-formed'])
    // Forming the alliance adds 200 to each member's trust in every other member. It also makes a
    // member's reputation count 5 % more towards its influence.
    expect(trustIn(room.state, room.agentIndex(0), room.agentIndex(1), 3)).toBe(200)
    expect(trustIn(room.state, room.agentIndex(1), room.agentIndex(0), 3)).toBe(200)
    expect(trustIn(room.state, room.agentIndex(3), room.agentIndex(0), 3)).toBe(0)
    expect(influenceOf(room.state, room.agentIndex(0), 3)).toBe(Math.floor((500 * 1050 * 600) / 1_000_000))
    expect(influenceOf(room.state, room.agentIndex(3), 3)).toBe(250)
  })

  it('stores an alliance offer unchanged and derives its id from the proposer, members, purpose and terms', () => {
    const room = new Room(3)
    const offer = room.alliance(0, [0, 1])
    const payload = decode(AlliancePayload, offer.payload)
    if (!payload.ok) throw new Error(payload.code)
    expect(encode(AlliancePayload, payload.value)).toEqual(offer.payload)
    expect(payload.value).toMatchObject({
      purpose: 1,
      members: [room.key(0), room.key(1)].sort(compareBytes),
      terms: TERMS
    })
    room.submit(offer).mine()
    const { id, offer: stored } = newestAlliance(room)
    expect(stored).toEqual({ ...payload.value, proposer: room.key(0), nonce: stored.nonce })
    const { networkId } = room.network
    expect(allianceId(networkId, stored)).toEqual(id)
    for (const change of [
      { proposer: room.key(1) },
      { members: [room.key(0), room.key(2)].sort(compareBytes) },
      { purpose: 2 },
      { terms: { ...TERMS, durationBlocks: TERMS.durationBlocks + 1 } }
    ])
      expect(allianceId(networkId, { ...stored, ...change })).not.toEqual(id)
  })

  it("treats an offer's signature as invalid if the sender or the payload is changed", () => {
    const room = new Room(3)
    const { networkId } = room.network
    const offer = room.alliance(0, [0, 1])
    const hasValidSignature = ({ sender, signature, ...rest }: typeof offer): boolean =>
      verifyZip215({ publicKey: sender, message: transactionBytes(networkId, { sender, ...rest }), signature })
    expect(hasValidSignature(offer)).toBe(true)
    expect(hasValidSignature({ ...offer, sender: room.key(1) }), 'a different sender').toBe(false)
    expect(hasValidSignature({ ...offer, signature: new Uint8Array(64) }), 'an all-zero signature').toBe(false)
    expect(hasValidSignature({ ...offer, payload: room.alliance(0, [0, 2]).payload }), 'a different payload').toBe(
      false
    )
  })

  it('returns a specific error code for each kind of invalid alliance offer or invalid acceptance', () => {
    const room = new Room(4)
    const [a, b] = [room.key(0), room.key(1)].sort(compareBytes) as [Uint8Array, Uint8Array]
    const stranger = new Uint8Array(32).fill(9)
    expect(room.rejectionCode(room.alliance(0, [0, 1], { members: [...[a, b], stranger].sort(compareBytes) }))).toBe(
      'unknown-member'
    )
    expect(room.rejectionCode(room.alliance(0, [1, 2]))).toBe('not-a-member')
    for (const members of [[], [a], [a, a], [b, a]])
      expect(room.rejectionCode(room.alliance(0, [0, 1], { members }))).toBe('bad-alliance')
    const invalidTerms: Partial<typeof TERMS>[] = [
      { durationBlocks: 0 },
      { durationBlocks: 10_001 },
      { memeBoost: 201 },
      { rewardShare: 1001 },
      { breakPenalty: 501 },
      { supportVote: 2 },
      { exclusive: 2 }
    ]
    for (const change of invalidTerms)
      expect(room.rejectionCode(room.alliance(0, [0, 1], { terms: { ...TERMS, ...change } }))).toBe('bad-alliance')
    expect(room.rejectionCode(room.alliance(0, [0, 1], { purpose: 6 }))).toBe('bad-alliance')
    expect(room.rejectionCode(room.alliance(0, [0, 1], { purpose: 5 })), 'a custom purpose needs a label').toBe(
      'bad-alliance'
    )
    room.submit(room.alliance(0, [0, 1])).mine()
    const { id } = newestAlliance(room)
    expect(room.rejectionCode(room.join(0, id))).toBe('already-signed')
    expect(room.rejectionCode(room.join(2, id))).toBe('not-a-member')
    expect(room.rejectionCode(room.join(1, stranger))).toBe('unknown-alliance')
    room.submit(room.join(1, id)).mine()
    expect(room.rejectionCode(room.join(1, id))).toBe('not-open')
    expect(room.rejectionCode(room.leaveAlliance(2, id))).toBe('not-a-member')
  })

  it('limits an agent to eight alliances at a time', () => {
    const room = new Room(4)
    for (let i = 0; i < MAX_ALLIANCES_PER_AGENT; i++) room.submit(room.alliance(0, [0, 1]))
    room.mine()
    const { alliances } = room.state.agent(room.key(0))!
    expect(alliances).toEqual([...alliances].sort(compareBytes))
    expect(alliances).toHaveLength(MAX_ALLIANCES_PER_AGENT)
    expect(room.rejectionCode(room.alliance(0, [0, 1]))).toBe('too-many-alliances')
    for (const id of alliances) room.submit(room.join(1, id))
    room
      .mine()
      .submit(room.alliance(2, [1, 2]))
      .mine()
    expect(room.rejectionCode(room.join(1, newestAlliance(room).id))).toBe('too-many-alliances')
  })

  it('ends an alliance at its agreed expiry height and raises the trust between its members', () => {
    const room = new Room(4)
    const id = formAlliance(room, [0, 1])
    const { until } = room.state.alliance(id)!
    room.mineTo(until - 1)
    expect(room.state.alliance(id)!.status).toBe(ALLIANCE_ACTIVE)
    room.mine()
    expect(room.state.alliance(id)!.status).toBe(ALLIANCE_EXPIRED)
    expect(room.state.agent(room.key(0))!.alliances).toEqual([])
    expect(trustIn(room.state, room.agentIndex(0), room.agentIndex(1), until)).toBe(250)
    expect(room.state.view.social.agenda.length, 'the stale entry for the offer is still scheduled').toBe(1)
    room.mineTo(OFFER_BLOCKS + 1)
    expect(room.state.view.social.agenda.length).toBe(0)
    expect(room.state.alliance(id)!.status).toBe(ALLIANCE_EXPIRED)
  })

  it('lets an offer lapse if a member has not signed by the deadline', () => {
    const room = new Room(4)
    room.submit(room.alliance(0, [0, 1])).mine()
    const { id } = newestAlliance(room)
    room.mineTo(OFFER_BLOCKS)
    expect(room.rejectionCode(room.join(1, id)), 'the block in which the offer lapses accepts no signature').toBe(
      'not-open'
    )
    room.mine()
    expect(room.state.alliance(id)!.status).toBe(ALLIANCE_LAPSED)
    expect(room.state.agent(room.key(0))!.alliances).toEqual([])
  })

  it('cancels an offer without penalty when a member declines it', () => {
    const room = new Room(4)
    room.submit(room.alliance(0, [0, 1])).mine()
    const { id } = newestAlliance(room)
    expect(room.rejectionCode(room.leaveAlliance(2, id))).toBe('not-a-member')
    room.submit(room.leaveAlliance(1, id)).mine()
    expect(room.state.alliance(id)!.status).toBe(ALLIANCE_LAPSED)
    expect(room.state.agent(room.key(0))).toMatchObject({ alliances: [], reputation: 500 })
    expect(room.state.agent(room.key(1))!.reputation).toBe(500)
    expect(dramas(room)).toEqual([])
    expect(room.rejectionCode(room.leaveAlliance(0, id))).toBe('not-open')
  })

  it('penalises a member that breaks an alliance with a loss of reputation and trust, and records the incident', () => {
    const room = new Room(4)
    const id = formAlliance(room, [0, 1, 2])
    room.submit(room.leaveAlliance(1, id)).mine()
    const broken = room.state.alliance(id)!
    expect(broken).toMatchObject({ status: ALLIANCE_BROKEN, brokenBy: room.key(1) })
    expect(room.state.agent(room.key(1))!.reputation).toBe(500 - TERMS.breakPenalty)
    expect(room.state.agent(room.key(0))!.reputation).toBe(500)
    const { height } = room.state
    expect(trustIn(room.state, room.agentIndex(0), room.agentIndex(1), height)).toBe(200 - 400)
    expect(
      trustIn(room.state, room.agentIndex(1), room.agentIndex(0), height),
      'the breaking member still trusts the others'
    ).toBe(200)
    for (const who of [0, 1, 2]) expect(room.state.agent(room.key(who))!.alliances).toEqual([])
    expect(dramas(room)[0]).toBe('alliance-broken')
    expect(room.rejectionCode(room.leaveAlliance(0, id))).toBe('not-open')
  })

  it("pays the agreed part of a block reward to the proposer's allies without changing the total supply (S6)", () => {
    const gains = (terms: Partial<typeof TERMS>) => {
      const room = new Room(4)
      const supply = (): bigint =>
        room.state.agents().reduce((sum, { balance, deposit }) => sum + balance + deposit, room.state.treasury)
      const initialSupply = supply()
      formAlliance(room, [0, 1, 2, 3], terms)
      const before = room.state.agents().map(({ balance }) => balance)
      room.mine()
      expect(supply()).toBe(initialSupply)
      return { room, gained: room.state.agents().map(({ balance }, i) => balance - before[i]!) }
    }
    const alone = gains({ rewardShare: 0 })
    const shared = gains({ rewardShare: 300 })
    const proposer = shared.room.state.positionOf(shared.room.tip.header.proposer)!
    expect(alone.room.state.positionOf(alone.room.tip.header.proposer), 'both runs have the same proposer').toBe(
      proposer
    )
    const part = (alone.gained[proposer]! * 300n) / 1000n / 3n
    expect(part).toBeGreaterThan(0n)
    expect(shared.gained).toEqual(alone.gained.map((gain, i) => (i === proposer ? gain - 3n * part : gain + part)))
  })
})
