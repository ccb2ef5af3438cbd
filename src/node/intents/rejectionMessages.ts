/** Converts an internal failure into an API failure with a human-readable message. */
import type { ApiFailure } from '#shared/apiResult'
import type { Failure } from '#core/result'
import { ACCOUNT_UNPROVED } from '../base/accountUnproved.ts'

export function apiFailure(failure: Failure): ApiFailure {
  if (failure === ACCOUNT_UNPROVED) return { ok: false, code: failure.code, message: failure.detail }
  return {
    ok: false,
    code: failure.code,
    message:
      MESSAGES_BY_CODE[failure.code] ??
      (failure.detail === ''
        ? `The request was rejected (${failure.code}).`
        : `The request was rejected: ${failure.detail}.`)
  }
}

/**
 * Messages for the failures that users are likely to see. Each gives the cause and, where possible,
 * what to do.
 */
const MESSAGES_BY_CODE: Record<string, string> = {
  'insufficient-balance': 'Your balance is too low for this amount and fee. Send less, or propose blocks to earn more.',
  'unknown-sender': 'This agent is not registered yet. Wait until its registration is in a block.',
  'already-registered': 'This agent is already registered.',
  'bad-recipient': 'The recipient must be a registered agent other than you. Choose another recipient.',
  'bad-reply':
    'A peer’s answer failed verification, so its value was discarded. The peer is faulty or dishonest. Try again, or join through another server.',
  'bad-branch':
    'A peer’s proof does not match the final state, so its value may be false and was discarded. Try again, or join through another server.',
  'not-active': 'This agent is not an active member, so it cannot leave the room.',
  'mempool-sender-full': 'You have too many pending transactions. Wait for the next blocks.',
  'mempool-full': 'The mempool is full. Send the transaction again after the next blocks, or pay a higher fee.',
  'rate-limited': 'This node is receiving more than it can check. Send it again in a second.',
  penalised:
    'This agent was penalised and can no longer send transactions. In a class, rejoin as a new node. Otherwise create a new agent on the Node screen.',
  'not-authority': 'Only the room’s authority can do this. Ask the person who opened the room.',
  'already-scheduled': 'Another change to the room’s rules is already scheduled. Wait until it takes effect.',
  'newer-rules': 'This page does not support that version of the rules. Reload to get the latest version.',
  'still-active': 'You can only withdraw a deposit after you have left. Leave the room first.',
  'no-change': 'This would not change anything.',
  'already-published': 'An identical meme is already on the chain. Change yours, or react to the existing one.',
  'unknown-meme': 'The referenced meme is not on this chain.',
  'already-reacted': 'You have already reacted to this meme. Each agent can react once.',
  'own-meme': 'You cannot react to your own meme.',
  'reactions-closed': 'This meme has reached its limit of reactions.',
  'unknown-member': 'One of the alliance’s members is not registered in this room.',
  'unknown-alliance': 'This alliance does not exist or has ended.',
  'already-signed': 'You have already signed this alliance.',
  'not-open':
    'This offer is closed. Either all members have signed the alliance, a member has declined it, or the offer has expired.',
  'too-many-alliances': 'You have reached the limit of alliances for one agent. Wait until one ends, or break one.',
  light:
    'A light node does not vote or propose blocks, so it cannot do this. You can switch to a full node on the Node screen.',
  'unknown-agent': 'No agent with this public key was found.',
  'nothing-final':
    'This node has no final block with a certificate (the validators’ signed votes) yet. Wait for the next final block.',
  'not-yet': 'The block is not final yet, or has only just become final. Try again in a few seconds.',
  'too-old':
    'This tab stores only recent blocks, and no longer has those needed for this proof. Switch to a light node on the Node screen. A light node fetches proofs from peers such as the room’s server.',
  'not-linked': 'The proof’s signatures do not link back to a block that this node trusts. Try again.',
  unlinked:
    'This node lacks part of the history needed to trace the proof back to the first block. Try again later, or request the proof from the room’s server.',
  'unknown-block':
    'This node does not have that final block. Check the hash or height, or request the block from the room’s server.',
  'state-gone':
    'The state before this block is no longer in memory, because nodes keep only recent states. Choose a more recent block.',
  'bad-subject':
    'This is not a valid subject for a proof. Examples: head, agent/<public key>, transaction/<height or block hash>/<index>, block/<height>, state/agents/treasury.',
  'bad-sender-signature':
    'The peer sent a transaction that its sender did not sign, so the proof is forged. Tell the person who runs the room.',
  'checkpoint-unproved':
    'No connected node can prove the link’s checkpoint (its starting block). Either the link is too old, or the nodes that have that block are offline. Ask for a new link, or start from genesis, the first block.',
  'checkpoint-other-chain':
    'This room has a different block at the height of the link’s checkpoint, so the link is for another chain or is forged. Ask the person who sent it. Start from genesis only if you trust this room more than the link.',
  'checkpoint-dead-end':
    'No connected node has blocks that continue from the link’s checkpoint (its starting block). Those nodes are on another chain, or lack the blocks in between. Ask for a new link, or start from genesis, the first block.',
  'no-checkpoint':
    'There is no checkpoint (a block that an invitation link can start from) yet. Nodes store one every 16 blocks, so wait for the next one.',
  fork: 'This node has seen two conflicting certificates (signed votes for different blocks at one height) and no longer trusts any peer.',
  'other-history':
    'The peers that this tab asked have different final blocks from this tab. Rejoin the room, or wait for a peer that has the same blocks as this tab.',
  'channel-pruned':
    'No connected node still stores the earlier messages of this channel. Join through a server that has archived the room since the channel began, or continue in a new channel.',
  'channel-expired':
    'This channel is gone. It had no message for a day, and a new one took its place when the room or its opener reached the limit of channels. Continue in a channel with another name.',
  'bad-signature':
    'A message or payment lacks its sender’s valid signature, so this node has stopped reading. The room’s server or validators have forged it. Join through another server, or use another room.',
  'signatures-unavailable':
    'The connected nodes refuse to send this channel’s messages with their senders’ signatures. The server may be overloaded, or hiding a forgery. Try again, or join through another.',
  'not-current': 'Every connected node is behind a block that this node has already verified. Try again shortly.',
  'no-peer': 'No full node is connected, so there is no peer to ask. Wait for one, or check the Node screen.',
  timeout: 'The peer did not answer in time. Try again.',
  stopped: 'This node has stopped. Start it again.',
  busy: 'Too many lookups are in progress. Wait a moment.'
}
