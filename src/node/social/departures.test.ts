import { describe, expect, it } from 'vitest'
import { playgroundConfig } from '#core/chain/genesis'
import { utf8 } from '#core/encoding/bytes'
import { midnight, MODE_BACKED } from '#core/families/midnight/rules'
import { nameToBytes } from '#core/names'
import { PERSONALITY_TYPES } from '#core/opinions/personalities'
import { memeId, REACTION_LOVE } from '#core/state/memes'
import { compose, signerAt } from '#core/testing/network'
import { Room } from '#core/testing/room'
import { signMarkedRegistration } from '#core/transactions/lightRegistration'
import { abandonedAlliances, AWAITED_ALLIANCES, DEPARTURE_BLOCKS, LIGHT_VISIT_BLOCKS } from './departures.ts'

const [SERVER, VISITOR, PHONE] = [0, 1, 2]
const TERMS = { durationBlocks: 5000, supportVote: 0, exclusive: 0, memeBoost: 0, rewardShare: 0, breakPenalty: 0 }

function openRoom(mode: number, size = 2): Room {
  const config = playgroundConfig(midnight.defaultConfig(mode))
  return new Room(size, {
    config,
    epochLength: 2,
    lookahead: 2
  })
}

function allyWithServer(room: Room, member: number): void {
  room.submit(room.alliance(member, [member, SERVER], { terms: TERMS })).mine()
  room.submit(room.join(SERVER, room.state.agent(room.key(member))!.alliances[0]!)).mine()
}

const abandonedIn = ({ state, network, signers }: Room): number =>
  abandonedAlliances(state, network.genesis, state.agent(signers[SERVER]!.publicKey)!).length

describe('an ally of an unattended node', () => {
  it.each([
    ['counts as gone some blocks after it has left a room with backing', MODE_BACKED, 1],
    ['is kept in a room without backing', 0, 0]
  ])('%s', (_, mode, abandoned) => {
    const room = openRoom(mode)
    allyWithServer(room, VISITOR)
    room.submit(compose.leave(room.network.networkId, room.signers[VISITOR]!, 1)).mine()
    expect(abandonedIn(room.mineTo(room.tip.height + DEPARTURE_BLOCKS - 1))).toBe(0)
    expect(abandonedIn(room.mine())).toBe(abandoned)
  })

  it('that is a bot is kept, unless too many others have left after it', () => {
    const visitors = Array.from({ length: AWAITED_ALLIANCES + 1 }, (_, index) => VISITOR + index)
    const room = openRoom(MODE_BACKED, 1 + visitors.length)
    for (const visitor of visitors) allyWithServer(room, visitor)
    for (const visitor of visitors) room.submit(compose.leave(room.network.networkId, room.signers[visitor]!, 1)).mine()
    const { state, network } = room.mineTo(room.tip.height + DEPARTURE_BLOCKS)
    const personality = PERSONALITY_TYPES.indexOf('memetic') + 1
    const bot = { ...state.agent(room.key(SERVER))!, name: nameToBytes('GiggleBot'), personality }
    const ended = abandonedAlliances(state, network.genesis, bot)
    expect(ended.map(({ offer }) => offer.proposer)).toEqual([room.key(VISITOR)])
  })

  it('that is a light node is kept for a visit, and then while it reacts', { tags: 'slow' }, () => {
    const room = openRoom(MODE_BACKED)
    room.network.signers.push(signerAt(PHONE))
    room.submit(signMarkedRegistration(room.network.networkId, nameToBytes('Phone'), signerAt(PHONE))).mine()
    allyWithServer(room, PHONE)
    expect(abandonedIn(room.mineTo(LIGHT_VISIT_BLOCKS))).toBe(0)
    expect(abandonedIn(room.mineTo(LIGHT_VISIT_BLOCKS + 2))).toBe(1)
    room.submit(room.meme(VISITOR, 'Still here?')).mine()
    room.submit(room.react(PHONE, memeId(1, utf8('Still here?')), REACTION_LOVE)).mine()
    expect(abandonedIn(room)).toBe(0)
  })
})
