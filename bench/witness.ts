/**
 * Measures how much a light node downloads to re-execute one block, for different numbers of
 * registered agents and validators. It compares the full and the packed encoding of the witness,
 * which is the part of the state that the block reads.
 */
import { toHex, u32le } from '#core/encoding/bytes'
import { rootEntry } from '#core/chain/blockTree'
import { makeCertificate } from '#core/consensus/certificates'
import { epochOf } from '#core/consensus/validatorSet'
import { taggedHash } from '#core/crypto/hash'
import { makeStateHeader } from '#core/light/stateHeader'
import { nameToBytes } from '#core/names'
import { blockHashSubject } from '#core/proofs/blockWitness'
import { BlockWitness } from '#core/proofs/blockWitnessSchema'
import { prove } from '#core/proofs/prove'
import { assert } from '#core/result'
import type { Result } from '#core/result'
import { AGENT_LEFT, VOTE_FINALISE } from '#core/schema'
import { newAgent } from '#core/state/agentRecord'
import { settleAttendance } from '#core/state/attendanceUpdate'
import { packWitness } from '#core/state/packedWitness'
import { makeWitness } from '#core/state/witness'
import { headerOver } from '#core/testing/lightChain'
import { compose, createNetwork, makeBlock, voteFor } from '#core/testing/network'
import { encodeMessage } from '#core/encoding/wire'
import { formatNumber, formatRatio } from './report.ts'
import type { Report, Row } from './report.ts'

const ROOMS = [10, 100, 1000].flatMap(agents => [4, 30].map(voting => ({ agents, voting: Math.min(agents, voting) })))
/** The height of the parent block, long after most agents have left. */
const HEIGHT = 5001

function unwrap<T>(result: Result<T>): T {
  assert(result.ok, 'building the witness or its proof failed')
  return result.value
}

/** Returns the sizes in bytes of the full and the packed reply for a block with one transfer. */
function replySizes({ agents, voting }: (typeof ROOMS)[number]): { whole: number; packed: number } {
  const network = createNetwork(voting)
  const { genesis, networkId, rules, signers } = network
  const edit = network.tree.final.state!.edit()
  for (let i = voting; i < agents; i++) {
    const record = newAgent(taggedHash('bench-key', u32le(i)), nameToBytes(`Agent ${i}`), 100_000n, i)
    edit.append({ ...record, status: AGENT_LEFT, nonce: i % 50, blocksMade: i % 9 })
  }
  for (const { publicKey } of signers) edit.update(publicKey, { lastHeartbeat: HEIGHT - 1 })
  edit.decideSets(epochOf(HEIGHT + 1, genesis.epochLength), edit.decidedSets().sets)
  edit.chain.height = HEIGHT
  edit.chain.timestamp = genesis.time + HEIGHT * genesis.config.blockIntervalMs
  settleAttendance(edit, edit.presencePredicate(HEIGHT, genesis.heartbeatTtl), true)
  const state = edit.finish()
  const parent = rootEntry(
    taggedHash('bench-parent'),
    { ...headerOver(state, HEIGHT), timestamp: state.timestamp },
    state
  )
  const transfer = compose.transfer(networkId, signers[0]!, 0, signers[1]!.publicKey, 5n)
  const entry = makeBlock(network, parent, { transactions: [transfer] })
  const votes = new Map(
    signers.map(signer => [toHex(signer.publicKey), voteFor(network, signer, entry, VOTE_FINALISE)])
  )
  const stateHeader = makeStateHeader(
    entry.header,
    entry.state!,
    makeCertificate(VOTE_FINALISE, entry.height, entry.hashBytes, votes)
  )
  const block = { header: entry.header, signature: entry.signature, transactions: entry.transactions! }
  const witness = unwrap(makeWitness(rules, state, block))
  const common = {
    proof: unwrap(prove(networkId, stateHeader, entry.state!, blockHashSubject(entry.height, true), () => null)),
    parent: [parent.header],
    block
  }
  const code = new Uint8Array(0)
  return {
    whole: BlockWitness.value_serializedSize({ ...common, witness }),
    packed: encodeMessage('packedWitnessReply', { found: [{ ...common, witness: packWitness(witness) }], code }).length
  }
}

export function witness(): Report {
  const rows = ROOMS.map((room): Row => {
    const { whole, packed } = replySizes(room)
    return {
      what: `${room.agents} agents, ${room.voting} validators: full ${formatNumber(whole / 1024)} KiB, packed`,
      absolute: `${formatNumber(packed / 1024)} KiB`,
      ratio: formatRatio(packed / whole)
    }
  })
  return { title: 'A block with its witness', ratioOf: 'vs full', rows }
}
