/** @module-tag slow */
import { expect, it } from 'vitest'
import type { ChainRules } from '../../chain/execute.ts'
import { playgroundConfig } from '../../chain/genesis.ts'
import { elect } from '../../consensus/committee.ts'
import { signTransaction } from '../../crypto/signing.ts'
import { utf8 } from '../../encoding/bytes.ts'
import { encode } from '../../encoding/codec.ts'
import { MemePayload, ReactPayload } from '../../schema.ts'
import { endorsementsOf } from '../../state/endorsements.ts'
import { memeId, REACTION_DISLIKE, REACTION_LOVE } from '../../state/memes.ts'
import { Hall } from '../../testing/hall.ts'
import { TX_MEME, TX_REACT } from '../../transactions/dispatcher.ts'
import { midnight, MODE_BACKED } from './rules.ts'

const MEMBERS = 12
const BLOCKS = 80

/**
 * Plays a crowded room in which each member in turn publishes a meme, and all others react to it. The
 * authority proposes every block, so that rooms with different reactions have the same beacon.
 */
function play(reaction: number, rules: Pick<ChainRules, 'elect'> = {}) {
  const config = playgroundConfig(midnight.defaultConfig(MODE_BACKED))
  const hall = new Hall({ config, committeeSize: 4 })
  Object.assign(hall.network.rules, rules)
  hall.soleProposer = 0
  hall.admit(MEMBERS - 1).mine(8)
  const { networkId, signers } = hall.network
  const committees: number[][] = []
  let lentBlocks = 0
  for (let block = 0; block < BLOCKS; block += 2) {
    const author = (block / 2) % MEMBERS
    const recipe = utf8(`Meme ${block}`)
    const meme = { format: 1, recipe, caption: new Uint8Array(0), tags: [], references: [], targets: [] }
    const moves = signers.map((signer, member) => {
      const move =
        member === author
          ? { kind: TX_MEME, payload: encode(MemePayload, meme) }
          : { kind: TX_REACT, payload: encode(ReactPayload, { meme: memeId(1, recipe), reaction }) }
      const { publicKey, nonce } = hall.state.agent(signer.publicKey)!
      return signTransaction(networkId, { ...move, sender: publicKey, nonce, fee: 0n }, signer)
    })
    hall.mine(2, [moves[author]!, ...moves.toSpliced(author, 1)])
    committees.push(hall.validators)
    const ranking = hall.network.rules.familyOf(hall.state).ranking(hall.state)
    if (ranking[0]!.lender !== undefined) lentBlocks++
  }
  return { committees, lentBlocks }
}

it('R22: the committee is the same whether or not members lend their tickets', () => {
  const [lending, notLending] = [play(REACTION_LOVE), play(REACTION_DISLIKE)]
  expect([lending.lentBlocks > 0, notLending.lentBlocks]).toEqual([true, 0])
  expect(new Set(lending.committees.flat()).size, 'every member has had a seat').toBe(MEMBERS)
  expect(lending.committees).toEqual(notLending.committees)
})

it('R22: that comparison notices an election that passes over the endorsed members', () => {
  const flawed: typeof elect = (state, members, ...rest) => {
    const endorsed = new Set(endorsementsOf(state).map(({ author }) => author))
    const others = members.filter(({ publicKey }, i) => i === 0 || !endorsed.has(state.positionOf(publicKey)!))
    return elect(state, others, ...rest)
  }
  const committeesWith = (reaction: number) => play(reaction, { elect: flawed }).committees
  expect(committeesWith(REACTION_LOVE)).not.toEqual(committeesWith(REACTION_DISLIKE))
})
