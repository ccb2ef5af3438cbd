import { describe, expect, it } from 'vitest'
import { toHex, utf8 } from '#core/encoding/bytes'
import { agentIdOf } from '#core/crypto/signing'
import { memeId } from '#core/state/memes'
import { Room } from '#core/testing/room'
import { wholeBlock } from './storedBlock.ts'
import { subjectsOf } from './blockSubjects.ts'

describe('subjectsOf', () => {
  const mineSubjects = (room: Room): string[] => subjectsOf(wholeBlock(room.mine().tip))
  const agent = (room: Room, index: number): string => toHex(agentIdOf(room.key(index)))

  it('indexes a block by the memes that it publishes, references or reacts to, and by the agents that its memes target', () => {
    const room = new Room(5)
    const [first, second] = [utf8('the first'), utf8('the second')].map(recipe => toHex(memeId(1, recipe))) as [
      string,
      string
    ]
    expect(mineSubjects(room.submit(room.meme(1, 'the first')))).toEqual(
      expect.arrayContaining([first, agent(room, 1)])
    )
    const remixed = mineSubjects(
      room.submit(room.meme(2, 'the second', { references: [memeId(1, utf8('the first'))], targets: [room.key(3)] }))
    )
    expect(remixed).toEqual(expect.arrayContaining([first, second, agent(room, 2), agent(room, 3)]))
    expect(mineSubjects(room.submit(room.react(3, memeId(1, utf8('the first')), 1)))).toEqual(
      expect.arrayContaining([first, agent(room, 3)])
    )
    expect(mineSubjects(room)).toEqual([
      agent(
        room,
        room.signers.findIndex(({ publicKey }) => toHex(publicKey) === toHex(room.tip.header.proposer))
      )
    ])
  })

  it("lists the members of an offered alliance and the recipient of praise as a block's index keys, sorted and without duplicates", () => {
    const room = new Room(5)
    const ids = mineSubjects(room.submit(room.alliance(1, [1, 2, 3])).submit(room.social(1, 4, 1)))
    expect(ids).toEqual(expect.arrayContaining([1, 2, 3, 4].map(index => agent(room, index))))
    expect(ids).toEqual([...new Set(ids)].sort())
  })
})
