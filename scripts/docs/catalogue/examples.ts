/**
 * Builds a real example of every catalogue entry by running small rooms under the production rules.
 * Every transaction is valid in its state and every signature is real. Keys are derived from fixed
 * indices, so the bytes are the same on every machine.
 */
import { DIGEST_HASH_BYTES } from '#core/limits'
import { makeStateHeader } from '#core/light/stateHeader'
import { compareBytes, fromHex, utf8 } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import type { ChainRules } from '#core/chain/execute'
import { Fallback } from '#core/consensus/fallback'
import { signFallbackStatus } from '#core/consensus/fallbackMessages'
import { decode } from '#core/encoding/codec'
import { proveValues } from '#core/proofs/stateValues'
import { proveAgents } from '#core/proofs/agentRecords'
import { branchOf } from '#core/proofs/merkleBranch'
import { blockHashSubject } from '#core/proofs/blockWitness'
import { AGENTS_PATH, prove } from '#core/proofs/prove'
import { GOODBYE } from '#core/consensus/abstention'
import { formatSubject } from '#core/proofs/subject'
import type { Subject } from '#core/proofs/subject'
import { assert } from '#core/result'
import type { Result } from '#core/result'
import {
  CustomPayload,
  POINTS_OFFSET,
  PollAction,
  PollMemory,
  ABSTENTION_BEGIN,
  ROLE_FULL,
  State,
  VERDICT_APPROVE,
  VOTE_FINALISE
} from '#core/schema'
import type { Announce, Block, ClashEvidence, Transaction } from '#core/schema'
import { claimBytes, fallbackPrepareBytes, presenceBytes, signOpinion, signAbstention } from '#core/crypto/signing'
import { batchesOf } from '#core/channels/batches'
import { withSignatures } from '#core/channels/signedBatches'
import { proveChannel } from '#core/channels/channelProof'
import { channelId } from '#core/channels/schema'
import { chunkOf, manifestOf, readManifest } from '#core/state/chunks'
import { conflictAt } from '#core/state/conflicts'
import { poll } from '#core/state/poll'
import { ledgerOf } from '#core/state/provedSpace'
import { packWitness } from '#core/state/packedWitness'
import { makeWitness } from '#core/state/witness'
import { HeaderFeed } from '#node/lightServer/headerFeed'
import { certificateFor, compose, TEST_TIME, voteFor } from '#core/testing/network'
import { Room, TERMS } from '#core/testing/room'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { MessageName, MessageOf } from '#core/encoding/wire'
import type { TransactionName } from '#core/transactions/dispatcher'
import type { RecordName } from './meanings.ts'
import {
  ZERO_BYTES,
  accept,
  agentTransactions,
  divergentEvidence,
  governanceTransactions,
  newestAlliance,
  postExample
} from './transactions.ts'

export interface Examples {
  readonly networkIds: readonly Uint8Array[]
  /** The rules of the chain that the example messages belong to. */
  readonly rules: ChainRules
  readonly messages: { readonly [N in MessageName]: MessageOf<N>['value'] }
  readonly transactions: Readonly<Record<TransactionName, Transaction>>
  readonly records: Readonly<Record<RecordName, unknown>>
}

const EMPTY = new Uint8Array(0)

function unwrap<T>(result: Result<T>): T {
  assert(result.ok, 'the example is valid')
  return result.value
}

const toBlock = ({ header, signature, transactions }: BlockEntry): Block => ({
  header,
  signature,
  transactions: transactions!
})
/**
 * Builds a two-block chain with four genesis members, and one example of every message about that
 * chain.
 */
function messageExamples(): {
  messages: Examples['messages']
  records: Partial<Record<RecordName, unknown>>
  room: Room
} {
  const room = new Room(4)
  const { network } = room
  const { networkId, genesis, signers, rules } = network
  const transfer = compose.transfer(networkId, signers[0]!, 0, room.key(1), 5_000n, 20n)
  const root = room.tip
  const first = room.submit(transfer).mine().tip
  const second = room.mine().tip
  const quorum = signers.slice(0, 3)
  const notarised = certificateFor(network, quorum, first)
  const final = certificateFor(network, quorum, second, VOTE_FINALISE)
  const announce: Announce = {
    header: second.header,
    signature: second.signature,
    parentCertificate: [notarised],
    body: [second.transactions!]
  }
  const unsigned = {
    sender: room.key(0),
    time: TEST_TIME + 4000,
    height: 2,
    finalHeight: 2,
    finalHash: second.hashBytes,
    signature: new Uint8Array(64)
  }
  const reasons = [
    { code: 1, points: POINTS_OFFSET + 250 },
    { code: 2, points: POINTS_OFFSET - 40 }
  ]
  const opinion = signOpinion(
    networkId,
    { height: 2, hash: second.hashBytes, verdict: VERDICT_APPROVE, score: POINTS_OFFSET + 210, reasons },
    signers[1]!
  )
  const hello = {
    protocolMajor: PROTOCOL_MAJOR,
    role: ROLE_FULL,
    networkId,
    publicKey: room.key(0),
    height: 2,
    finalHeight: 2,
    finalHash: second.hashBytes
  }
  const stateHeader = makeStateHeader(second.header, second.state!, final)
  const agent: Subject = { kind: 'agent', key: room.key(0) }
  const proof = unwrap(prove(networkId, stateHeader, second.state!, agent, () => null))
  const manifest = unwrap(readManifest(manifestOf(second.state!).bytes, second.state!.root))
  const chunk = manifest.chunkRefs[0]!
  const block = toBlock(first)
  const witness = {
    proof: unwrap(prove(networkId, stateHeader, second.state!, blockHashSubject(first.height, false), () => null)),
    parent: [],
    block,
    witness: unwrap(makeWitness(rules, root.state!, block))
  }
  const packed = { ...witness, witness: packWitness(witness.witness) }
  const prepared = { view: 1, hash: second.hashBytes }
  const prepareBytes = fallbackPrepareBytes(networkId, second.height, prepared)
  const prepares = {
    ...prepared,
    signatures: quorum
      .map(signer => ({ voter: signer.publicKey, signature: signer.sign(prepareBytes) }))
      .sort((a, b) => compareBytes(a.voter, b.voter))
  }
  const fallback = new Fallback(second.height)
  fallback.addCertificate(prepares)
  fallback.noteStored({ phase: 'prepare', view: 1, hash: second.hash })
  const posted = postExample().tip
  const channel = channelId(utf8('auction-1'))
  const batches = [...batchesOf(posted.header, posted.transactions!, posted.state!).values()]
  const messages: Examples['messages'] = {
    announce,
    vote: voteFor(network, signers[0]!, second),
    transaction: transfer,
    presence: { ...unsigned, signature: signers[0]!.sign(presenceBytes(networkId, unsigned)) },
    certificate: notarised,
    opinion,
    rest: signAbstention(
      networkId,
      { what: ABSTENTION_BEGIN, height: first.height, until: GOODBYE, number: 1, about: new Uint8Array(32) },
      signers[0]!
    ),
    fallback: signFallbackStatus(networkId, fallback, 1, signers[0]!),
    helloRequest: hello,
    bodiesRequest: { hashes: [first.hashBytes] },
    rangeRequest: { from: 1, count: 2 },
    roundsRequest: { from: 1 },
    roundGapsRequest: { from: 0, blocks: [first.hashBytes.slice(0, DIGEST_HASH_BYTES)], ballots: [] },
    genesisRequest: { networkId },
    submitRequest: { transactions: [transfer] },
    stateHeaderRequest: { above: 0, height: 2 },
    proofRequest: { subject: utf8(formatSubject(agent)) },
    manifestRequest: { above: 0 },
    chunksRequest: { roots: [fromHex(chunk.root)!] },
    packedWitnessRequest: { hash: [first.hashBytes], height: 0 },
    valuesRequest: { subjects: [utf8('state/memes/count')] },
    lightListRequest: { limit: 48 },
    agentsRequest: { keys: [room.key(1)] },
    signedChannelRequest: { channel, height: 1, from: 0 },
    helloReply: { ...hello, publicKey: room.key(1) },
    bodiesReply: { blocks: [block] },
    rangeReply: { blocks: [block, toBlock(second)], certificate: [final] },
    roundsReply: { announces: [announce], votes: [voteFor(network, signers[0]!, second)], certificates: [notarised] },
    genesisReply: { genesis: [genesis] },
    rehearsalRequest: { transactions: [transfer] },
    rehearsalReply: { finalHeight: 1, codes: [utf8('bad-recipient')] },
    submitReply: { accepted: 1 },
    stateHeaderReply: { headers: [stateHeader] },
    proofReply: { proof: [proof], code: EMPTY },
    manifestReply: { headers: [stateHeader], blocks: [toBlock(second)], manifest: manifest.bytes },
    chunksReply: { chunks: [chunkOf(second.state!, chunk)] },
    packedWitnessReply: { found: [packed], code: EMPTY },
    valuesReply: proveValues(networkId, stateHeader, second.state!, ['state/memes/count']),
    lightListReply: { count: 1, keys: [room.key(1)] },
    agentsReply: { headers: [stateHeader], records: proveAgents(second.state!, [room.key(1)]) },
    signedChannelReply: {
      proof: [proveChannel(posted.state!, channel)],
      batches: batches.map(batch => withSignatures(batch, posted.transactions!))
    },
    headerUpdate: new HeaderFeed().next([first, second], { entry: second, header: stateHeader })!
  }
  const { signature: _, ...unsignedTransfer } = transfer
  return {
    room,
    messages,
    records: {
      Header: first.header,
      Block: block,
      FallbackCertificate: prepares,
      UnsignedTransaction: unsignedTransfer,
      ChainConfig: genesis.config,
      Genesis: genesis,
      StateHeader: stateHeader,
      PackedSets: stateHeader.validators,
      StateProof: proof,
      Claim: proof.claim[0],
      BlockWitness: witness,
      StateWitness: witness.witness,
      PackedBlockWitness: packed,
      PackedWitness: packed.witness,
      State: State.toValueFromViewDU(second.state!.view),
      ValidatorSets: second.state!.view.blocks.validators.toValue(),
      ValidatorEntry: second.state!.view.blocks.validators.toValue().sets[0]![0]
    }
  }
}

/**
 * Creates a signed claim in which an agent misstates its own state record after block 1. Also
 * creates the evidence against the claim: a Merkle proof of the real record.
 */
function inconsistentClaim(): Pick<Record<RecordName, unknown>, 'RecordClaim' | 'InconsistentEvidence'> {
  const room = new Room(4).mine()
  const place = room.agentIndex(3)
  const unsigned = { agent: room.key(3), height: 1, record: ZERO_BYTES.slice().fill(1) }
  const claim = { ...unsigned, signature: room.signers[3]!.sign(claimBytes(room.network.networkId, unsigned)) }
  const record = room.state.view.agents.records.getReadonly(place).hashTreeRoot()
  const branch = branchOf(room.state.view.node, State.getPathInfo([...AGENTS_PATH, place]).gindex)
  return { RecordClaim: claim, InconsistentEvidence: { claim, place, record, branch } }
}

/** Creates evidence that one agent belongs to two exclusive alliances. */
function clashEvidence(): ClashEvidence {
  const room = new Room(5)
  const terms = { ...TERMS, exclusive: 1 }
  const ids = [1, 2].map(other => {
    accept(room, room.alliance(0, [0, other], { terms }))
    const id = newestAlliance(room)
    accept(room, room.join(other, id))
    return id
  })
  const [first, second] = ids.sort(compareBytes)
  return { member: room.key(0), first: first!, second: second! }
}

export function buildExamples(): Examples {
  const room = new Room(6)
  const agentExamples = agentTransactions(room)
  const governance = governanceTransactions()
  const traffic = messageExamples()
  const { agents, blocks, social, memes } = room.state.view
  const relations = Array.from({ length: social.relationships.length }, (_, i) =>
    social.relationships.getReadonly(i).toValue()
  ).find(list => list.length > 0)
  const memory = social.custom.toValue().find(({ kind }) => kind === poll.number)!
  const records = {
    ...traffic.records,
    ...inconsistentClaim(),
    DivergentEvidence: divergentEvidence(room),
    ClashEvidence: clashEvidence(),
    PollAction: unwrap(decode(PollAction, unwrap(decode(CustomPayload, agentExamples.custom.payload)).action)),
    AgentRecord: agents.records.getReadonly(2).toValue(),
    Plot: agents.plots.getReadonly(0).toValue(),
    BlockRecord: blocks.recent.getReadonly(1).toValue(),
    AllianceOffer: social.alliances.getReadonly(0).toValue().offer,
    AllianceRecord: social.alliances.getReadonly(0).toValue(),
    Relation: relations?.[0],
    MemeRecord: memes.records.getReadonly(0).toValue(),
    MemeInfluence: social.memeInfluence.getReadonly(0).toValue(),
    DramaEvent: social.drama.events.getReadonly(0).toValue(),
    ConflictRecord: conflictAt(room.state, 0),
    AgendaEntry: social.agenda.getReadonly(0).toValue(),
    CustomRecord: memory,
    SpaceLedger: ledgerOf(governance.room.state),
    PollMemory: unwrap(decode(PollMemory, memory.data))
  }
  return {
    rules: traffic.room.network.rules,
    networkIds: [room, governance.room, traffic.room, postExample()].map(({ network }) => network.networkId),
    messages: traffic.messages,
    transactions: { ...agentExamples, ...governance.transactions },
    records: records as Record<RecordName, unknown>
  }
}
