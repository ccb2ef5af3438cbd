/** Generates vectors/backing.json: a short chain in which members ally, love, like and withdraw. */
import { playgroundConfig } from '../chain/genesis.ts'
import { equalBytes, toHex, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { settledAgents } from '../families/common.ts'
import { lendersOf } from '../families/midnight/backing.ts'
import { midnight, MODE_BACKED } from '../families/midnight/rules.ts'
import { Genesis } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { readCustomRecord } from '../state/customRecords.ts'
import { ENDORSEMENT_RECORD_NUMBERS } from '../state/endorsements.ts'
import { memeId, REACTION_DISLIKE, REACTION_LIKE, REACTION_LOVE } from '../state/memes.ts'
import { FIRST_VERSION } from '../state/version.ts'
import { compose } from './network.ts'
import { Room } from './room.ts'

const PROPOSERS = 3
const AGENTS = 7
const HEIGHTS = 14

const memeBy = (author: number, text = 'First'): Uint8Array => memeId(1, utf8(`${text} of ${author}`))

/** The transactions of the blocks from height 1 on. */
const SCRIPT: ((room: Room) => Transaction[])[] = [
  room => room.signers.slice(PROPOSERS).map(signer => compose.leave(room.network.networkId, signer, 0)),
  room => [0, 1, 2].map(author => room.meme(author, `First of ${author}`)),
  room => [room.alliance(0, [0, 3]), room.react(4, memeBy(1), REACTION_LOVE), room.meme(1, 'Second of 1')],
  room => [room.join(3, room.state.agent(room.key(0))!.alliances[0]!), room.react(4, memeBy(2), REACTION_LIKE)],
  room => [3, 5, 6, 2].map(lender => room.react(lender, memeBy(1), REACTION_LIKE)),
  room => [room.react(4, memeBy(0), REACTION_LOVE), room.react(5, memeBy(1, 'Second'), REACTION_DISLIKE)]
]

export function backingVectors() {
  const config = playgroundConfig(midnight.defaultConfig(MODE_BACKED))
  const room = new Room(AGENTS, { schemaVersion: FIRST_VERSION.backing, committeeSize: 0, config })
  const { genesis, rules } = room.network
  const numberOf = (key: Uint8Array): number => room.signers.findIndex(({ publicKey }) => equalBytes(publicKey, key))
  room.submit(...SCRIPT[0]!(room)).mine()
  const proposersNow = () => settledAgents(room.state, genesis.heartbeatTtl)
  const proposerNumbers = proposersNow().map(({ publicKey }) => numberOf(publicKey))

  const blocks = Array.from({ length: HEIGHTS }, () => {
    const parent = room.state
    const proposers = proposersNow()
    const { header } = room.submit(...(SCRIPT[parent.height]?.(room) ?? [])).mine().tip
    return {
      height: header.height,
      rankSeed: toHex(parent.chain.previousSeed),
      lenders: lendersOf(parent, proposers).map(({ position, backs }) => ({
        lender: numberOf(parent.agentAt(position).publicKey),
        backs: backs.map(({ proposer, reason }) => ({ proposer: proposerNumbers[proposer]!, reason }))
      })),
      ranking: rules
        .familyOf(parent)
        .ranking(parent)
        .map(({ publicKey, ticket, lender }) => ({
          proposer: numberOf(publicKey),
          ticket: toHex(ticket),
          lender: lender === undefined ? null : numberOf(lender)
        })),
      claim: toHex(header.claim),
      endorsements: toHex(readCustomRecord(room.state, ENDORSEMENT_RECORD_NUMBERS[0]!) ?? new Uint8Array(0)),
      stateRoot: toHex(header.stateRoot)
    }
  })
  return {
    about: 'Golden vectors of backing (R22), from src/core/testing/backingVectors.ts. Numbers refer to `agents`.',
    genesis: toHex(encode(Genesis, genesis)),
    agents: room.signers.map(({ publicKey }) => toHex(publicKey)),
    proposers: proposerNumbers,
    blocks
  }
}
