/** Checks each forecast against what the chain does after the move. */
import { describe, expect, it } from 'vitest'
import { playgroundConfig } from '#core/chain/genesis'
import { toHex, utf8 } from '#core/encoding/bytes'
import { midnight, MODE_BACKED } from '#core/families/midnight/rules'
import { memeId, REACTION_DISLIKE, REACTION_LIKE, REACTION_LOVE } from '#core/state/memes'
import { compose } from '#core/testing/network'
import { Room, TERMS } from '#core/testing/room'
import { familyViews } from '../views/nodeViews.ts'
import { backingView, MAX_LOANS_SHOWN } from './backingView.ts'
import { NextDraw } from './nextDraw.ts'

const BACKED = playgroundConfig(midnight.defaultConfig(MODE_BACKED))
const REACTIONS = { love: REACTION_LOVE, like: REACTION_LIKE, dislike: REACTION_DISLIKE }

/** The members after the proposers have stepped aside, as light nodes do. */
function createRoom(proposers: number, fans: number): Room {
  const room = new Room(proposers + fans, { config: BACKED, epochLength: 2, lookahead: 2 })
  for (const signer of room.signers.slice(proposers)) room.submit(compose.leave(room.network.networkId, signer, 0))
  return room.mine()
}

function viewOf(room: Room, self: number) {
  const others = room.signers.slice(0, 5).filter((_, number) => number !== self)
  const alliances = others.map(({ publicKey }) => ({ id: toHex(publicKey), others: [publicKey] }))
  return backingView(NextDraw.after(room.network, room.state)!, room.key(self), alliances)
}

const rowOf = (room: Room, self: number, agent: number) =>
  viewOf(room, self).proposers.find(({ publicKey }) => publicKey === toHex(room.key(agent)))

const chancesOf = (room: Room, self: number, other: number) => ({
  own: viewOf(room, self).ownChance,
  other: rowOf(room, self, other)?.chance ?? null
})

function publish(room: Room, author: number): Uint8Array {
  const text = `Meme in block ${room.next}`
  room.submit(room.meme(author, text)).mine()
  return memeId(1, utf8(text))
}

function ally(room: Room, first: number, second: number): void {
  const idsOf = () => room.state.agent(room.key(first))!.alliances
  const known = idsOf().map(toHex)
  room.submit(room.alliance(first, [first, second], { terms: { ...TERMS, durationBlocks: 100 } })).mine()
  const offer = idsOf().find(id => !known.includes(toHex(id)))!
  room.submit(room.join(second, offer)).mine()
}

describe('the view of backing', () => {
  it('says who lends to whom and why', () => {
    const room = createRoom(4, 1)
    ally(room, 4, 0)
    room.submit(room.react(4, publish(room, 1), REACTION_LOVE)).mine()
    const [fan, first, second] = [4, 0, 1].map(number => toHex(room.key(number)))
    const view = viewOf(room, 0)
    expect(view.loans).toEqual([
      { lender: fan, proposer: first, reasons: ['ally'], share: 600 },
      { lender: fan, proposer: second, reasons: ['love'], share: 400 }
    ])
    expect(view.proposers.map(({ chance }) => chance)).toEqual([320, 280, 200, 200])
    expect([view.ownChance, viewOf(room, 4).ownChance]).toEqual([320, null])
  })

  it('forecasts each reaction, also one that replaces or withdraws an earlier one', () => {
    const room = createRoom(5, 0)
    ally(room, 0, 4)
    const moves = [
      [1, 'love'],
      [2, 'like'],
      [3, 'love'],
      [3, 'like'],
      [2, 'dislike']
    ] as const
    for (const [author, reaction] of moves) {
      const meme = publish(room, author)
      const before = chancesOf(room, 0, author)
      const forecast = rowOf(room, 0, author)!.ifReacted![reaction]
      room.submit(room.react(0, meme, REACTIONS[reaction])).mine()
      expect(chancesOf(room, 0, author)).toEqual(forecast)
      expect(forecast).not.toEqual(before)
    }
  })

  it('forecasts an alliance with a proposer, with a light node and with an ally', () => {
    const room = createRoom(4, 1)
    room.submit(room.react(4, publish(room, 2), REACTION_LIKE)).mine()
    for (const other of [1, 4, 1]) {
      const forecast = viewOf(room, 0).ifAllied[toHex(room.key(other))]
      ally(room, 0, other)
      expect(chancesOf(room, 0, other)).toEqual(forecast)
    }
  })

  it('does not grow with the number of lenders', () => {
    const room = createRoom(4, 2 * MAX_LOANS_SHOWN)
    const meme = publish(room, 1)
    for (let fan = 4; fan < room.signers.length; fan++) room.submit(room.react(fan, meme, REACTION_LOVE))
    const last = room.signers.length - 1
    const view = viewOf(room.mine(), last)
    expect(view.lenders).toBe(2 * MAX_LOANS_SHOWN)
    expect(view.loans).toHaveLength(MAX_LOANS_SHOWN)
    expect(view.loans[0]!.lender).toBe(toHex(room.key(last)))
    expect(view.proposers[0]).toMatchObject({ chance: 625, lenders: 2 * MAX_LOANS_SHOWN })
  })

  it('is absent from a room without backing, which is not offered the mode either', () => {
    const room = new Room(4)
    expect(NextDraw.after(room.network, room.state)).toBeNull()
    const offersBacking = (rules: number) => familyViews(rules).some(({ modes }) => modes.includes('backed'))
    expect([9, 10].map(offersBacking)).toEqual([false, true])
  })
})
