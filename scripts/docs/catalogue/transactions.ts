/**
 * The catalogue's description and example of each transaction kind. The compiler checks that every
 * kind has both.
 */
import { compareBytes, utf8 } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import { plotOf } from '#core/families/spacetime/testing/spaceNetwork'
import { nameToBytes } from '#core/names'
import { assert } from '#core/result'
import {
  AGENT_LEFT,
  ConfigurePayload,
  DepositPayload,
  DivergentEvidence,
  EvidencePayload,
  HeartbeatPayload,
  InvitePayload,
  PlotPayload,
  PollAction,
  ProducerPayload,
  ProfilePayload,
  CheckpointPayload,
  SharesPayload,
  UpgradePayload,
  VOTE_FINALISE,
  VoteEvidencePayload
} from '#core/schema'
import type { Transaction } from '#core/schema'
import { blockHash, proposalBytes, transactionId } from '#core/crypto/signing'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { ALLIANCE_PURPOSES } from '#core/state/alliances'
import { CONFLICT_DIVERGENT, conflictAt } from '#core/state/conflicts'
import { memeId } from '#core/state/memes'
import { HIGHEST_UPGRADE } from '#core/state/version'
import { poll, POLL_ASK } from '#core/state/poll'
import {
  checkTransaction,
  TX_CONFIGURE,
  TX_DEPOSIT,
  TX_EVIDENCE,
  TX_HEARTBEAT,
  TX_INVITE,
  TX_PLOT,
  TX_PRODUCER,
  TX_PROFILE,
  TX_CHECKPOINT,
  TX_SHARES,
  TX_VOTE_EVIDENCE,
  TX_UPGRADE,
  TX_WITHDRAW
} from '#core/transactions/dispatcher'
import { compose, makeBlock, signerAt, voteFor } from '#core/testing/network'
import { Room } from '#core/testing/room'
import type { TransactionName } from '#core/transactions/dispatcher'
import type { Meaning } from './meanings.ts'

export const TRANSACTION_MEANINGS: Record<TransactionName, Meaning> = {
  register: {
    what: 'Adds a new agent to the registry and pays it the room’s starting grant.',
    who: 'A new agent, as its first transaction. There is no fee.',
    rules: ['R9']
  },
  transfer: {
    what: 'Sends an amount to another agent.',
    who: 'Any agent with a sufficient balance.',
    rules: ['S6', 'S9']
  },
  heartbeat: {
    what: 'Shows that the sender is online and knows a recent block of this chain.',
    who: 'Every node, automatically, three times per heartbeat lifetime.',
    rules: ['R9']
  },
  leave: {
    what: 'Marks the sender as having left the room. It takes effect immediately and has no penalty.',
    who: 'A tab that is closing, if leaving helps the remaining validators.',
    rules: ['R9']
  },
  evidence: {
    what: 'Proves that a proposer signed two headers with the same height and parent (equivocation). The proposer is removed from the validator set and loses its deposit and half of its balance.',
    who: 'Any node that has seen both headers.',
    rules: ['R3']
  },
  voteEvidence: {
    what: 'Proves that a validator signed two conflicting votes. The validator is removed from the validator set and loses its deposit and half of its balance.',
    who: 'Any node that has seen both votes.',
    rules: ['R5']
  },
  deposit: {
    what: 'Locks an amount as a deposit, which is lost if the agent is caught breaking the rules. In stake rooms, the deposit sets the agent’s voting weight.',
    who: 'Any agent with a sufficient balance.',
    rules: ['R9']
  },
  withdraw: {
    what: 'Moves an amount from the deposit back to the balance.',
    who: 'An agent that has left, more than 256 blocks after it could last vote. Until then, evidence against it is still accepted.',
    rules: ['R9']
  },
  producer: {
    what: 'Adds the sender to the list of block proposers, or removes it.',
    who: 'An agent in a room whose family ranks only the agents that opt in.',
    rules: ['R1']
  },
  plot: {
    what: 'Registers a plot, which is storage space tied to its owner’s key.',
    who: 'A miner, once per plot.',
    rules: ['R1']
  },
  invite: {
    what: 'Adds a member to an invitation-only room.',
    who: 'The room’s authority.',
    rules: ['R9']
  },
  configure: {
    what: 'Schedules a change of family, block interval or parameters for the start of a later epoch.',
    who: 'The authority, or any agent that has collected the signatures of a quorum.',
    rules: ['R9']
  },
  reanchor: {
    what: 'Records a recovery checkpoint, which lets the room continue without its missing validators. It names a block as final and lists the new validator set.',
    who: 'The authority. Its node sends it automatically after validators have left, or when the operator forces a restart.',
    rules: ['R9']
  },
  profile: {
    what: 'Sets the sender’s status (active, inactive or in maintenance) and personality.',
    who: 'The agent whose profile changes.',
    rules: []
  },
  meme: {
    what: 'Publishes a meme as a recipe of at most 4 KiB that describes how to draw it, not as pixels. The chain computes its quality score.',
    who: 'A user in the meme studio, or an agent that adds the meme to its own next block.',
    rules: []
  },
  react: {
    what: 'Reacts to another agent’s meme with love, like, neutral or dislike.',
    who: 'Any agent, once per meme.',
    rules: []
  },
  alliance: {
    what: 'Offers an alliance. Every member must sign these terms.',
    who: 'One of the proposed members.',
    rules: []
  },
  allianceSign: {
    what: 'Adds a member’s signature to an alliance offer. The alliance starts when the last member signs.',
    who: 'A member named in the offer.',
    rules: []
  },
  allianceBreak: {
    what: 'Ends an alliance for the penalty stated in its terms, or declines an offer at no cost.',
    who: 'Any member.',
    rules: []
  },
  social: {
    what: 'Supports, opposes or pays another agent, which changes the trust between the two.',
    who: 'Any agent.',
    rules: []
  },
  conflict: {
    what: 'Submits evidence of a contradiction and opens a dispute. Agents can give their opinions for 16 blocks.',
    who: 'Any agent that has the evidence.',
    rules: []
  },
  conflictOpinion: {
    what: 'Votes in an open conflict for the first side, the second side or neither.',
    who: 'Any agent that is not the subject of the conflict, once.',
    rules: []
  },
  custom: {
    what: 'Performs an action of a custom transaction type that this version adds, such as a poll.',
    who: 'Any agent that uses the custom type.',
    rules: []
  },
  upgrade: {
    what: 'Switches the network to the next version of the rules, starting with the next block.',
    who: 'The authority.',
    rules: []
  },
  shares: {
    what: 'Submits shares, which are the entries of the sender’s plots that best answer a height’s challenge. They show how much space the sender stores.',
    who: 'Every node, automatically and about once per height, in rooms where storage space selects the validators or proposers.',
    rules: ['R9']
  },
  post: {
    what: 'Appends a message to a channel. The first message opens the channel.',
    who: 'Any agent, usually from an application.',
    rules: ['R21']
  }
}

const NEWCOMER_INDEX = 20
const RECIPE = 'the old man and the chain'
/**
 * The block height for the withdrawal example. By this height, an agent that left at the start of
 * the chain may withdraw its deposit.
 */
const WITHDRAWAL_HEIGHT = 300
export const ZERO_BYTES = new Uint8Array(32)

/** Asserts that the transaction is valid and includes it in a new block. */
export function accept(room: Room, transaction: Transaction): Transaction {
  const rejection = room.rejectionCode(transaction)
  assert(rejection === null, `the rules accept the example transaction (got ${rejection})`)
  room.submit(transaction).mine()
  return transaction
}

const signedHeader = ({ header, signature }: BlockEntry) => ({ header, signature })
export const newestAlliance = (room: Room): Uint8Array =>
  room.state.view.social.alliances.getReadonly(room.state.view.social.allianceCount - 1).toValue().id

type GovernanceName = 'invite' | 'configure' | 'reanchor' | 'upgrade' | 'shares'

/**
 * Creates, in a room of six agents, one example of each transaction kind that an ordinary agent may
 * send.
 */
export function agentTransactions(room: Room): Omit<Record<TransactionName, Transaction>, GovernanceName> {
  const { networkId } = room.network
  const newcomer = signerAt(NEWCOMER_INDEX)
  const register = accept(room, compose.register(networkId, newcomer, 'Newcomer'))
  const transfer = accept(room, compose.transfer(networkId, room.signers[0]!, 0, room.key(1), 5_000n, 20n))
  const parent = room.tip
  const heartbeat = accept(
    room,
    room.sign(0, TX_HEARTBEAT, HeartbeatPayload, { height: parent.height, hash: parent.hashBytes })
  )
  const deposit = accept(room, room.sign(0, TX_DEPOSIT, DepositPayload, { amount: 16_000n }))
  const producer = accept(room, room.sign(1, TX_PRODUCER, ProducerPayload, { on: 0 }))
  const plot = accept(
    room,
    room.sign(1, TX_PLOT, PlotPayload, {
      seed: ZERO_BYTES.slice().fill(3),
      leaves: 1024,
      leafFunction: PAGE_FUNCTION,
      root: ZERO_BYTES.slice().fill(4)
    })
  )
  const profile = accept(
    room,
    room.sign(2, TX_PROFILE, ProfilePayload, { status: 1, personality: 4, traitsHash: ZERO_BYTES })
  )
  const meme = accept(
    room,
    room.meme(1, RECIPE, { caption: utf8('after Hemingway'), tags: [utf8('sea')], targets: [room.key(2)] })
  )
  const react = accept(room, room.react(2, memeId(1, utf8(RECIPE)), 1))
  const alliance = accept(
    room,
    room.alliance(2, [2, 3], { purpose: ALLIANCE_PURPOSES.length, label: nameToBytes('Night watch') })
  )
  const allianceSign = accept(room, room.join(3, newestAlliance(room)))
  const allianceBreak = accept(room, room.leaveAlliance(3, newestAlliance(room)))
  const social = accept(room, room.social(0, 3, 3, 9_000n))
  const conflict = accept(room, room.conflict(0, CONFLICT_DIVERGENT, DivergentEvidence, divergentEvidence(room)))
  const conflictOpinion = accept(room, room.opinion(1, conflictAt(room.state, 0).id, 1))
  const question = { step: POLL_ASK, question: utf8('Go on?'), options: [utf8('yes'), utf8('no')], option: 0 }
  const custom = accept(room, room.custom(0, poll.number, PollAction, question))
  const post = postExample().tip.transactions![0]!
  const leave = accept(room, compose.leave(networkId, newcomer, 1))
  const withdraw = room.sign(0, TX_WITHDRAW, DepositPayload, { amount: 16_000n })
  const afterLeaving = room.state.edit()
  afterLeaving.update(room.key(0), { status: AGENT_LEFT })
  afterLeaving.decideSets(0, [[{ publicKey: room.key(1), weight: 1 }]])
  assert(
    checkTransaction(
      { state: afterLeaving, height: WITHDRAWAL_HEIGHT, genesis: room.network.genesis, networkId },
      withdraw
    ) === null,
    'an agent that left long ago may withdraw'
  )
  const { evidence, voteEvidence } = evidenceTransactions(room)
  return {
    ...{ register, transfer, heartbeat, leave, evidence, voteEvidence, deposit, withdraw, producer, plot, profile },
    ...{ meme, react, alliance, allianceSign, allianceBreak, social, conflict, conflictOpinion, custom, post }
  }
}

/** Returns a room whose rules have channels, with one message in its last block. */
export function postExample(): Room {
  const room = new Room(4)
  accept(room, room.post(2, 'auction-1', '{"price":5}'))
  return room
}

/** Makes agent 5 sign two different transactions with the same nonce. */
export function divergentEvidence(room: Room): DivergentEvidence {
  const pair = [1n, 2n].map(amount =>
    compose.transfer(room.network.networkId, room.signers[5]!, 0, room.key(0), amount)
  )
  const [first, second] = pair.sort((a, b) => compareBytes(transactionId(a), transactionId(b)))
  return { first: first!, second: second! }
}

function evidenceTransactions(room: Room): Pick<Record<TransactionName, Transaction>, 'evidence' | 'voteEvidence'> {
  const { networkId, genesis } = room.network
  const honest = makeBlock(room.network, room.tip)
  const adversary = room.signers.find(({ publicKey }) => compareBytes(publicKey, honest.header.proposer) === 0)!
  const header = { ...honest.header, timestamp: honest.header.timestamp + genesis.config.blockIntervalMs }
  const equivocation = { header, signature: adversary.sign(proposalBytes(networkId, blockHash(networkId, header))) }
  const [first, second] = [signedHeader(honest), equivocation].sort((a, b) =>
    compareBytes(blockHash(networkId, a.header), blockHash(networkId, b.header))
  )
  const reporter = room.signers.findIndex(signer => signer !== adversary)
  const evidence = room.sign(reporter, TX_EVIDENCE, EvidencePayload, { first: first!, second: second! })
  assert(room.rejectionCode(evidence) === null, 'two headers for the same height and parent are valid evidence')
  const finalise = (hash: Uint8Array) =>
    voteFor(room.network, adversary, { height: honest.height, hashBytes: hash }, VOTE_FINALISE)
  const [one, other] = [honest.hashBytes, blockHash(networkId, header)].sort(compareBytes).map(finalise)
  const voteEvidence = room.sign(reporter, TX_VOTE_EVIDENCE, VoteEvidencePayload, { first: one!, second: other! })
  assert(room.rejectionCode(voteEvidence) === null, 'two commit votes at the same height are valid evidence')
  return { evidence, voteEvidence }
}

/**
 * Creates the transactions that only the authority may send, and those that need upgraded rules.
 */
export function governanceTransactions(): {
  room: Room
  transactions: Pick<Record<TransactionName, Transaction>, GovernanceName>
} {
  const plots = [plotOf(signerAt(1).publicKey, 1, 256, 0, PAGE_FUNCTION)]
  const room = new Room(4, {
    authority: signerAt(0).publicKey,
    membership: MEMBERSHIP_INVITED,
    schemaVersion: HIGHEST_UPGRADE - 1,
    plots
  })
  const invite = accept(
    room,
    room.sign(0, TX_INVITE, InvitePayload, {
      publicKey: signerAt(NEWCOMER_INDEX).publicKey,
      name: nameToBytes('Guest')
    })
  )
  const config = { ...room.network.genesis.config, blockIntervalMs: 3000 }
  const configure = accept(room, room.sign(0, TX_CONFIGURE, ConfigurePayload, { epoch: 9, config, approvals: [] }))
  const { height, hashBytes } = room.tip
  const validators = [0, 1].map(index => ({ publicKey: room.key(index), weight: 1 }))
  const reanchor = accept(room, room.sign(0, TX_CHECKPOINT, CheckpointPayload, { height, hash: hashBytes, validators }))
  const upgrade = accept(room, room.sign(0, TX_UPGRADE, UpgradePayload, { version: HIGHEST_UPGRADE }))
  // No proofs of disk space (shares) have been submitted yet, so any page of the plot meets the
  // difficulty target.
  const pages = [3, 14].map(page => ({ plot: 0, page }))
  const shares = accept(
    room,
    room.sign(1, TX_SHARES, SharesPayload, {
      height: room.next + 1,
      seed: room.state.chain.seed.slice(0, 8),
      shares: pages
    })
  )
  return { room, transactions: { invite, configure, reanchor, upgrade, shares } }
}
