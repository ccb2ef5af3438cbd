import { describe, expect, it } from 'vitest'
import { rootEntry } from '../../chain/blockTree.ts'
import { executeBlock } from '../../chain/execute.ts'
import { checkGenesis, playgroundConfig } from '../../chain/genesis.ts'
import { equalBytes, u32le, utf8 } from '../../encoding/bytes.ts'
import { ENDORSEMENT_BLOCKS, MAX_ENDORSEMENTS, MAX_MEMES } from '../../limits.ts'
import { ConfigurePayload } from '../../schema.ts'
import { endorsementsOf, withVerdict } from '../../state/endorsements.ts'
import {
  memeAt,
  memeId,
  memePosition,
  publishMeme,
  REACTION_DISLIKE,
  REACTION_LIKE,
  REACTION_LOVE
} from '../../state/memes.ts'
import { checkWitness, makeWitness } from '../../state/witness.ts'
import { compose, makeBlock } from '../../testing/network.ts'
import { Room } from '../../testing/room.ts'
import { TX_CONFIGURE } from '../../transactions/dispatcher.ts'
import { lowestTicketFirst, settledAgents } from '../common.ts'
import { lendersOf } from './backing.ts'
import { midnight, MODE_BACKED } from './rules.ts'

const BACKED = playgroundConfig(midnight.defaultConfig(MODE_BACKED))
const PROPOSERS = 4
const FAN = PROPOSERS

/** Four proposers, followed by members that have stepped aside, as light nodes do. */
function roomWithFans(fans: number): Room {
  const room = new Room(PROPOSERS + fans, {
    config: BACKED,
    epochLength: 2,
    lookahead: 2
  })
  for (const signer of room.signers.slice(PROPOSERS)) room.submit(compose.leave(room.network.networkId, signer, 0))
  return room.mine()
}

let memes = 0
function publish(room: Room, author: number): Uint8Array {
  const text = `Meme ${++memes}`
  room.submit(room.meme(author, text)).mine()
  return memeId(1, utf8(text))
}

function ally(room: Room, first: number, second: number): void {
  const known = room.state.agent(room.key(second))!.alliances
  const before = room.state.agent(room.key(first))!.alliances
  const terms = { durationBlocks: 5000, supportVote: 0, exclusive: 0, memeBoost: 0, rewardShare: 0, breakPenalty: 0 }
  room.submit(room.alliance(first, [first, second], { terms })).mine()
  const id = room.state
    .agent(room.key(first))!
    .alliances.find(each => ![...known, ...before].some(other => equalBytes(each, other)))!
  room.submit(room.join(second, id)).mine()
}

const proposersOf = (room: Room) => settledAgents(room.state, room.network.genesis.heartbeatTtl)
const rankingOf = (room: Room) => room.network.rules.familyOf(room.state).ranking(room.state)

/** What each lender backs, such as `4: love 0, ally 1`, with agents by their numbers. */
function lending(room: Room): string[] {
  const numberOf = (key: Uint8Array) => room.signers.findIndex(({ publicKey }) => equalBytes(publicKey, key))
  const proposers = proposersOf(room)
  return lendersOf(room.state, proposers).map(({ position, backs }) => {
    const parts = backs.map(({ proposer, reason }) => `${reason} ${numberOf(proposers[proposer]!.publicKey)}`)
    return `${numberOf(room.state.agentAt(position).publicKey)}: ${parts.join(', ')}`
  })
}

describe('R22: a member’s ticket', () => {
  it('stays unused while nobody allies or reacts, so the room draws as it does without backing', () => {
    const room = roomWithFans(1)
    for (let block = 0; block < 10; block++) {
      const keys = proposersOf(room).map(({ publicKey }) => publicKey)
      expect(rankingOf(room)).toEqual(lowestTicketFirst(room.state.chain.previousSeed, keys))
      publish(room, block % PROPOSERS)
    }
  })

  it('goes to its allies and to the authors of the last two memes that it has loved or liked', () => {
    const room = roomWithFans(1)
    ally(room, 3, FAN)
    for (const [author, reaction] of [REACTION_LOVE, REACTION_LIKE, REACTION_LOVE].entries())
      room.submit(room.react(FAN, publish(room, author), reaction)).mine()
    expect(lending(room)).toEqual(['4: ally 3, like 1, love 2'])
  })

  it(
    'follows a love for a fixed time from the reaction, however old the meme is, or until a dislike',
    { tags: 'slow' },
    () => {
      const room = roomWithFans(2)
      const [old, other] = [publish(room, 0), publish(room, 0)]
      room.mineTo(ENDORSEMENT_BLOCKS + 10)
      room.submit(room.react(FAN, old, REACTION_LOVE), room.react(FAN + 1, old, REACTION_LOVE)).mine()
      const lovedAt = room.tip.height
      room.submit(room.react(FAN + 1, other, REACTION_DISLIKE)).mineTo(lovedAt + ENDORSEMENT_BLOCKS - 1)
      expect(lending(room)).toEqual(['4: love 0'])
      expect([lending(room.mine()), endorsementsOf(room.state)]).toEqual([[], []])
    }
  )

  it('is not moved by payments, targeted memes, offers or a flood of memes', () => {
    const room = roomWithFans(1)
    room.submit(room.react(FAN, publish(room, 0), REACTION_LIKE)).mine()
    room.submit(room.meme(1, 'For you', { targets: [room.key(FAN)] }))
    room.submit(room.alliance(1, [1, FAN]))
    room.submit(compose.transfer(room.network.networkId, room.signers[2]!, 0, room.key(FAN), 1000n))
    for (let i = 0; i < 100; i++) room.submit(room.meme(3, `Flood ${i}`))
    expect(lending(room.mine())).toEqual(['4: like 0'])
  })

  it('does not go to a proposer that evicts the loved meme and publishes it again', { tags: 'slow' }, () => {
    const room = roomWithFans(1)
    const oldest = memeId(1, utf8('Oldest'))
    const edit = room.submit(room.meme(0, 'Oldest')).mine().state.edit()
    const plain = { format: 1, caption: new Uint8Array(0), tags: [], references: [], targets: [] }
    for (let i = 1; i < MAX_MEMES; i++) publishMeme(edit, room.key(1), { ...plain, recipe: u32le(i) }, 100 * i)
    room.tip = rootEntry(room.tip.hashBytes, room.tip.header, edit.finish())
    room.submit(room.react(FAN, oldest, REACTION_LOVE))
    room.submit(room.meme(1, 'Newest')).submit(room.meme(1, 'Oldest')).mine()
    expect(memeAt(room.state, memePosition(room.state, oldest)!).creator).toEqual(room.key(1))
    expect(lending(room)).toEqual([])
  })

  it('keeps its place in a full table, in which a lender can still replace its own entry', () => {
    const entry = (lender: number, author = 0) => ({ lender, author, height: 1, reaction: REACTION_LOVE })
    const full = Array.from({ length: MAX_ENDORSEMENTS }, (_, lender) => entry(lender))
    expect(withVerdict(full, { ...entry(MAX_ENDORSEMENTS), endorses: true })).toEqual(full)
    expect(withVerdict(full, { ...entry(0, 1), endorses: true })).toEqual([...full.slice(1), entry(0, 1)])
  })
})

describe('R22: a block', () => {
  it('names the lender of its ticket and no other, and a witness proves that', () => {
    const room = roomWithFans(2)
    for (const fan of [FAN, FAN + 1]) ally(room, 0, fan)
    while (rankingOf(room)[0]!.lender === undefined) room.mine()
    const { header, signature } = makeBlock(room.network, room.tip)
    const { rules } = room.network
    expect([header.proposer, header.claim]).toEqual([room.key(0), rankingOf(room)[0]!.lender])
    for (const claim of [new Uint8Array(0), room.key(1)])
      expect(executeBlock(rules, room.state, room.tip.hashBytes, { ...header, claim }, [])).toMatchObject({
        code: 'bad-claim'
      })
    const block = { header, signature, transactions: [] }
    const witness = makeWitness(rules, room.state, block)
    expect(witness.ok && checkWitness(rules, room.state.root, block, witness.value, () => true)).toMatchObject({
      ok: true
    })
  })
})

it('backing needs rules 10, in a genesis and in a change of the family', () => {
  const room = new Room(4, { schemaVersion: 9, config: playgroundConfig(), committeeSize: 32 })
  const { genesis } = room.network
  const config = BACKED
  expect(checkGenesis({ ...genesis, config })).toMatchObject({ detail: expect.stringContaining('rules 10') })
  const rejectionUnder = (schemaVersion: number) => {
    const governed = new Room(4, { schemaVersion, authority: room.key(0) })
    return governed.rejectionCode(governed.sign(0, TX_CONFIGURE, ConfigurePayload, { epoch: 9, config, approvals: [] }))
  }
  expect([rejectionUnder(9), rejectionUnder(10)]).toEqual(['bad-config', null])
})
