/**
 * A server in a `Hall`, and light nodes that follow it. Messages are encoded and decoded, but the
 * signatures in certificates are blank and never verified, so that thousands of blocks are cheap.
 */
import { fromHex } from '#core/encoding/bytes'
import { decodeMessage, messageBytes, PROTOCOL_MAJOR } from '#core/encoding/wire'
import type { Message, MessageOf } from '#core/encoding/wire'
import { assert, fail, ok } from '#core/result'
import { ROLE_FULL, VOTE_FINALISE } from '#core/schema'
import type { Certificate, Transaction } from '#core/schema'
import { quorumWeight } from '#core/state/worldState'
import type { BlockEntry } from '#core/chain/blockTree'
import type { Hall } from '#core/testing/hall'
import { signerAt } from '#core/testing/network'
import type { Effect, RequestName } from '../base/messages.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { LightCore } from '../light/lightCore.ts'
import type { LightOptions } from '../light/lightCore.ts'
import type { LightEffect, LightInput } from '../light/messages.ts'
import { LightService } from '../lightServer/lightService.ts'
import type { StoredStateHeader } from '../ports.ts'
import { proofReply } from '../queries/proofService.ts'
import type { Prover } from '../queries/proofService.ts'

const SERVER = 'server'
/** Light nodes are stepped at this interval of virtual time. */
const STEP_MS = 250

function throughWire(message: Message): { message: never; size: number } {
  const bytes = messageBytes(message)
  const decoded = decodeMessage(bytes, [message.kind])
  assert(decoded.ok, 'a message must be within its limits')
  return { message: decoded.value as never, size: bytes.length }
}

export class HallServer {
  readonly hall: Hall
  readonly light: LightService
  readonly followers: HallFollower[] = []
  /** Every write of state headers, in order. */
  readonly writes: StoredStateHeader[][] = []
  /** Transactions for the next block. */
  readonly pending: Transaction[] = []
  now: number
  /** Whether the founder is among the signers of a height. If so, the header links to the genesis. */
  founderSigns: (height: number) => boolean = () => true
  #unfinalised: BlockEntry[] = []

  constructor(hall: Hall) {
    this.hall = hall
    this.now = hall.network.genesis.time
    this.light = this.reopen([])
  }

  /** Returns the service of a node that starts with these stored headers. */
  reopen(stored: readonly Uint8Array[]): LightService {
    const { genesis, tree } = this.hall.network
    const effect = (made: Effect): void => {
      if (made.type === 'broadcast') for (const follower of this.followers) follower.feed(made.message)
    }
    const { features } = tree.final.state!
    const context = { genesis, features, tree, isRelay: true, rounds: { peek: () => null }, effect }
    return new LightService(context as unknown as NodeContext, stored)
  }

  /** @param together how many blocks each certificate finalises */
  mine(blocks: number, together = 1): void {
    for (let i = 1; i <= blocks; i++) {
      const set = [...this.hall.state.currentSet.weights.keys()]
      const { tip } = this.hall.mine(1, this.pending.splice(0))
      this.#unfinalised.push(tip)
      if (i % together === 0) this.writes.push(this.light.note(this.#unfinalised.splice(0), this.#certify(tip, set)))
      this.wait(this.hall.network.genesis.config.blockIntervalMs)
    }
  }

  wait(ms: number): void {
    for (const until = this.now + ms; this.now < until; this.now += STEP_MS)
      for (const follower of this.followers) follower.step()
  }

  /** A bare quorum signs, and a different one at each height. */
  #certify({ height, hashBytes: hash }: BlockEntry, set: string[]): Certificate {
    const order = (key: string): number => {
      if (this.hall.numberOf(key) === 0) return this.founderSigns(height) ? -1 : Infinity
      return fromHex(key)![height % 32]! ^ hash[0]!
    }
    const signers = set.toSorted((a, b) => order(a) - order(b)).slice(0, quorumWeight(set.length))
    const signatures = signers.sort().map(key => ({ voter: fromHex(key)!, signature: new Uint8Array(64) }))
    return { kind: VOTE_FINALISE, height, hash, signatures }
  }

  answer({ kind, value }: MessageOf<RequestName>): Message | null {
    const { light } = this
    const { networkId, tree } = this.hall.network
    if (kind === 'helloRequest') {
      const hello = { ...value, protocolMajor: PROTOCOL_MAJOR, role: ROLE_FULL, publicKey: signerAt(0).publicKey }
      return { kind: 'helloReply', value: hello }
    }
    if (kind === 'stateHeaderRequest') return { kind: 'stateHeaderReply', value: { headers: light.stateHeader(value) } }
    if (kind === 'agentsRequest') return { kind: 'agentsReply', value: light.agents(value.keys) }
    const prover: Prover = { networkId, tree, light }
    return kind === 'proofRequest' ? { kind: 'proofReply', value: proofReply(prover, value.subject) } : null
  }
}

export class HallFollower {
  readonly server: HallServer
  readonly core: LightCore
  /** The requests so far, each with the size of its reply. */
  readonly requests: { kind: RequestName; at: number; size: number }[] = []
  readonly updateSizes: number[] = []
  readonly published: Transaction[] = []
  readonly penalised: string[] = []
  onKeep: (effect: Extract<LightEffect, { type: 'keep' }>) => void = () => undefined
  /** Changes each message of the feed, or loses it by returning null. */
  tamper: (update: MessageOf<'headerUpdate'>) => MessageOf<'headerUpdate'> | null = update => update
  /** How long a reply takes after the server has made it. */
  latencyMs = 0
  #replies: { at: number; input: LightInput }[] = []
  #wakeAt = 0

  /** @param number the index of the node's key, which must be above those of the hall's members */
  constructor(server: HallServer, number: number, options: Partial<LightOptions> = {}) {
    this.server = server
    const { genesis } = server.hall.network
    this.core = new LightCore({ genesis, signer: signerAt(number), name: null, ...options })
    server.followers.push(this)
    this.give({ type: 'links', peers: [SERVER], feeding: [SERVER] })
  }

  feed(message: Message): void {
    const update = message.kind === 'headerUpdate' ? this.tamper(message) : null
    if (update === null) return
    const { message: received, size } = throughWire(update)
    this.updateSizes.push(size)
    this.give({ type: 'feed', from: SERVER, message: received })
  }

  step(): void {
    const { now } = this.server
    while (this.#replies[0] !== undefined && this.#replies[0].at <= now) this.give(this.#replies.shift()!.input)
    if (this.#wakeAt <= now) this.give({ type: 'tick' })
  }

  give(input: LightInput): void {
    for (const effect of this.core.handle(input, this.server.now)) {
      if (effect.type === 'wake') this.#wakeAt = effect.at
      else if (effect.type === 'keep') this.onKeep(effect)
      else if (effect.type === 'penalise') this.penalised.push(effect.reason)
      else if (effect.type === 'request') this.#request(effect)
      else if (effect.type === 'publish' && effect.message.kind === 'transaction') {
        this.published.push(effect.message.value)
        this.server.pending.push(effect.message.value)
      }
    }
  }

  #request({ id, message }: Extract<LightEffect, { type: 'request' }>): void {
    const { now } = this.server
    const answer = this.server.answer(message)
    const reply = answer && throughWire(answer)
    this.requests.push({ kind: message.kind, at: now, size: reply?.size ?? 0 })
    const result = reply === null ? fail('refused') : ok(reply.message)
    this.#replies.push({ at: now + this.latencyMs, input: { type: 'reply', id, from: SERVER, result } })
  }
}
