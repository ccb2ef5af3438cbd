/**
 * Encodes and decodes peer messages. A message is one kind byte followed by the canonical encoding
 * of that kind's schema. Gossip kinds start at 1, requests at 32, replies at 64 and a feed's own at 96, so a message on
 * the wrong channel is rejected by its first byte.
 */
import { decode, encodeWithPrefix } from './codec.ts'
import type { Schema } from './codec.ts'
import { ChannelRequest, PAGE_BYTES, SignedChannelReply } from '../channels/schema.ts'
import { HeaderUpdate } from '../light/headerUpdate.ts'
import { StateHeaderReply, StateHeaderRequest } from '../light/schema.ts'
import { MAX_BLOCK_BYTES, MAX_WITNESS_REPLY } from '../limits.ts'
import {
  AgentsReply,
  AgentsRequest,
  ProofReply,
  ProofRequest,
  ValuesReply,
  ValuesRequest
} from '../proofs/proofSchema.ts'
import { PackedWitnessReply, WitnessRequest } from '../proofs/blockWitnessSchema.ts'
import { fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import {
  Announce,
  BodiesReply,
  BodiesRequest,
  Certificate,
  FallbackStatus,
  GenesisReply,
  GenesisRequest,
  Hello,
  LightListReply,
  LightListRequest,
  Opinion,
  Presence,
  RangeReply,
  RangeRequest,
  AbstentionMessage,
  RoundDigest,
  RoundsReply,
  RoundsRequest,
  SubmitReply,
  SubmitRequest,
  Transaction,
  Vote
} from '../schema.ts'
import { ChunksReply, ChunksRequest, ManifestReply, ManifestRequest, MAX_MANIFEST_REPLY } from '../sync/messages.ts'
import { RehearsalReply } from '../transactions/rehearsalSchema.ts'

/**
 * The major version of the wire protocol. A node ignores any peer whose handshake (hello) message
 * names a different version, because that peer's messages have a different meaning.
 */
export const PROTOCOL_MAJOR = 3

/**
 * The kind byte, schema and size limit of every message. The catalogue page and the fuzzers are
 * generated from this table. Never reuse a number: 44, 48, 76 and 80 are retired.
 */
export const MESSAGES = {
  announce: { id: 1, schema: Announce, maxBytes: 48 * 1024 },
  vote: { id: 2, schema: Vote, maxBytes: 160 },
  transaction: { id: 3, schema: Transaction, maxBytes: 17 * 1024 },
  presence: { id: 4, schema: Presence, maxBytes: 192 },
  certificate: { id: 5, schema: Certificate, maxBytes: 16 * 1024 },
  opinion: { id: 6, schema: Opinion, maxBytes: 192 },
  rest: { id: 7, schema: AbstentionMessage, maxBytes: 160 },
  fallback: { id: 8, schema: FallbackStatus, maxBytes: 16 * 1024 },
  helloRequest: { id: 32, schema: Hello, maxBytes: 192 },
  bodiesRequest: { id: 33, schema: BodiesRequest, maxBytes: 1024 },
  rangeRequest: { id: 34, schema: RangeRequest, maxBytes: 16 },
  roundsRequest: { id: 35, schema: RoundsRequest, maxBytes: 16 },
  genesisRequest: { id: 36, schema: GenesisRequest, maxBytes: 64 },
  submitRequest: { id: 37, schema: SubmitRequest, maxBytes: 272 * 1024 },
  stateHeaderRequest: { id: 40, schema: StateHeaderRequest, maxBytes: 16 },
  proofRequest: { id: 41, schema: ProofRequest, maxBytes: 256 },
  manifestRequest: { id: 42, schema: ManifestRequest, maxBytes: 16 },
  chunksRequest: { id: 43, schema: ChunksRequest, maxBytes: 1088 },
  packedWitnessRequest: { id: 45, schema: WitnessRequest, maxBytes: 64 },
  roundGapsRequest: { id: 46, schema: RoundDigest, maxBytes: 8 * 1024 },
  agentsRequest: { id: 47, schema: AgentsRequest, maxBytes: 2048 },
  signedChannelRequest: { id: 49, schema: ChannelRequest, maxBytes: 32 },
  rehearsalRequest: { id: 50, schema: SubmitRequest, maxBytes: 272 * 1024 },
  valuesRequest: { id: 51, schema: ValuesRequest, maxBytes: 10 * 1024 },
  lightListRequest: { id: 52, schema: LightListRequest, maxBytes: 16 },
  helloReply: { id: 64, schema: Hello, maxBytes: 192 },
  bodiesReply: { id: 65, schema: BodiesReply, maxBytes: 4 * MAX_BLOCK_BYTES },
  rangeReply: { id: 66, schema: RangeReply, maxBytes: 8 * MAX_BLOCK_BYTES },
  roundsReply: { id: 67, schema: RoundsReply, maxBytes: 8 * MAX_BLOCK_BYTES },
  genesisReply: { id: 68, schema: GenesisReply, maxBytes: 32 * 1024 },
  submitReply: { id: 69, schema: SubmitReply, maxBytes: 8 },
  stateHeaderReply: { id: 72, schema: StateHeaderReply, maxBytes: 1024 * 1024 },
  proofReply: { id: 73, schema: ProofReply, maxBytes: 256 * 1024 },
  manifestReply: { id: 74, schema: ManifestReply, maxBytes: MAX_MANIFEST_REPLY },
  chunksReply: { id: 75, schema: ChunksReply, maxBytes: 8 * MAX_BLOCK_BYTES },
  packedWitnessReply: { id: 77, schema: PackedWitnessReply, maxBytes: MAX_WITNESS_REPLY },
  agentsReply: { id: 79, schema: AgentsReply, maxBytes: 256 * 1024 },
  signedChannelReply: { id: 81, schema: SignedChannelReply, maxBytes: 2 * PAGE_BYTES + MAX_BLOCK_BYTES },
  rehearsalReply: { id: 82, schema: RehearsalReply, maxBytes: 1024 },
  valuesReply: { id: 83, schema: ValuesReply, maxBytes: 256 * 1024 },
  lightListReply: { id: 84, schema: LightListReply, maxBytes: 2048 },
  headerUpdate: { id: 96, schema: HeaderUpdate, maxBytes: 256 * 1024 }
} as const

export type MessageName = keyof typeof MESSAGES
/** The part of an SSZ type that computes a value's encoded size. */
interface Sized {
  value_serializedSize(value: unknown): number
}

type ValueOfSchema<S> = S extends { deserialize(bytes: Uint8Array): infer T } ? T : never
/** A decoded message. `kind` determines the type of `value`. */
export type Message = {
  [N in MessageName]: { kind: N; value: ValueOfSchema<(typeof MESSAGES)[N]['schema']> }
}[MessageName]
export type MessageOf<N extends MessageName> = Extract<Message, { kind: N }>

const namesById = new Map<number, MessageName>(
  Object.entries(MESSAGES).map(([name, { id }]) => [id, name as MessageName])
)

export function encodeMessage<N extends MessageName>(kind: N, value: MessageOf<N>['value']): Uint8Array {
  const { id, schema } = MESSAGES[kind]
  return encodeWithPrefix(id, schema as unknown as Schema<typeof value>, value)
}

/** Like `encodeMessage`, but takes a `Message` object. */
export function messageBytes(message: Message): Uint8Array {
  return encodeMessage(message.kind, message.value as never)
}

/** Returns the length of `messageBytes(message)` without encoding the message. */
export function messageSize({ kind, value }: Message): number {
  return 1 + (MESSAGES[kind].schema as unknown as Sized).value_serializedSize(value)
}

/**
 * Decodes an untrusted message whose kind must be one of `allowed`.
 * @returns the message, or the failure `empty`, `unknown-kind`, `unexpected-kind` or any failure of
 *   `decode`
 */
export function decodeMessage<N extends MessageName>(bytes: Uint8Array, allowed: readonly N[]): Result<MessageOf<N>> {
  const first = bytes[0]
  if (first === undefined) return fail('empty')
  const kind = namesById.get(first)
  if (kind === undefined) return fail('unknown-kind', `message kind ${first} is unknown`)
  if (!(allowed as readonly string[]).includes(kind)) return fail('unexpected-kind', kind)
  const { schema, maxBytes } = MESSAGES[kind]
  const result = decode(schema as unknown as Schema<unknown>, bytes.slice(1), maxBytes)
  return result.ok ? ok({ kind, value: result.value } as MessageOf<N>) : result
}
