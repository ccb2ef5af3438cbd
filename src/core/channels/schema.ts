/** The encodings of channels: the transaction, the state's entry, the log and the messages that fetch it. */
import { taggedHash } from '../crypto/hash.ts'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_BLOCK_POSTS, MAX_CHANNEL_NAME_BYTES, MAX_NAME_BYTES, MAX_POST_BYTES } from '../limits.ts'
import { MAX_BRANCH_DEPTH } from '../proofs/merkleBranch.ts'
import { Claim } from '../proofs/proofSchema.ts'
import { Bytes32, Header, Transaction } from '../schema.ts'

/** The length of a channel's id. It is long enough that nobody can find a second name for a given channel. */
const CHANNEL_ID_BYTES = 16
/** The size to which a node fills a reply, which a slow link transfers in about a second. */
export const PAGE_BYTES = 256 * 1024
/** The most batches in a reply. Even the smallest fill a page sooner. */
const MAX_PAGE_BATCHES = 4096

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)
const ChannelId = new ByteVectorType(CHANNEL_ID_BYTES)

export const channelId = (name: Uint8Array): Uint8Array => taggedHash('channel', name).slice(0, CHANNEL_ID_BYTES)

/** Posts a message, which is UTF-8 text, to the channel with this name. */
export const PostPayload = new ContainerType({
  channel: new ByteListType(MAX_CHANNEL_NAME_BYTES),
  text: new ByteListType(MAX_POST_BYTES)
})
export type PostPayload = ValueOf<typeof PostPayload>

/**
 * What the state stores of a channel. It takes exactly two leaves, so it can be proved without the
 * other entries of its record.
 *
 * - `length` counts the messages, and `digest` is the end of a hash chain over their batches.
 * - `openedAt` is the height of the first message, and `opener` the registry position of its sender.
 *   From rules 12, a message from another agent sets all bits of `opener`.
 * - `postedAtMinute` is the time of the latest message, in minutes since 1970.
 */
export const ChannelHead = new ContainerType({
  id: ChannelId,
  length: U32,
  openedAt: U32,
  opener: U32,
  postedAtMinute: U32,
  digest: Bytes32
})
export type ChannelHead = ValueOf<typeof ChannelHead>

/** `position` is that of the transaction in its block, and `name` the sender's, without padding. */
const Post = new ContainerType({
  sender: Bytes32,
  nonce: U32,
  position: new UintNumberType(2),
  name: new ByteListType(MAX_NAME_BYTES),
  text: PostPayload.fields.text
})

/** The messages of one channel in one block. */
export const Batch = new ContainerType({
  height: U32,
  timestamp: Header.fields.timestamp,
  seed: Bytes32,
  posts: new ListCompositeType(Post, MAX_BLOCK_POSTS)
})
export type Batch = ValueOf<typeof Batch>

/** The fields of a message's transaction that its batch lacks. */
const PostSignature = new ContainerType({ fee: Transaction.fields.fee, signature: Transaction.fields.signature })

/** A batch with the channel's name and one signature for each message, which lets a reader check the senders. */
export const SignedBatch = new ContainerType({
  batch: Batch,
  channel: PostPayload.fields.channel,
  signatures: new ListCompositeType(PostSignature, MAX_BLOCK_POSTS)
})
export type SignedBatch = ValueOf<typeof SignedBatch>

/** Proves the entry with this index in the record at this position of the state's custom records. */
const HeadProof = new ContainerType({
  record: U8,
  entry: U8,
  head: ChannelHead,
  siblings: new ListCompositeType(Bytes32, MAX_BRANCH_DEPTH)
})

/** Proves a channel's head or, with all custom records, that there is no such channel. */
export const ChannelProof = new ContainerType({
  present: new ListCompositeType(HeadProof, 1),
  absent: new ListCompositeType(Claim, 1)
})
export type ChannelProof = ValueOf<typeof ChannelProof>

/** Requests the batches from message number `from` on, up to the final block at `height`. */
export const ChannelRequest = new ContainerType({ channel: ChannelId, height: U32, from: U32 })
export type ChannelRequest = ValueOf<typeof ChannelRequest>

/**
 * `proof` is empty if the peer does not hold the state at the requested height, and `batches` if it
 * does not hold the first requested message.
 */
export const SignedChannelReply = new ContainerType({
  proof: new ListCompositeType(ChannelProof, 1),
  batches: new ListCompositeType(SignedBatch, MAX_PAGE_BATCHES)
})
export type SignedChannelReply = ValueOf<typeof SignedChannelReply>
