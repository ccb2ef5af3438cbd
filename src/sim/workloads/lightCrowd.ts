/**
 * Runs light nodes alongside a simulation of full nodes, some of which send them forged replies.
 * The light nodes use the same class as a browser tab. They only read from the full nodes, so they
 * do not change the history of the run. Every head and value that a light node accepts is checked
 * against the final chain.
 */
import { equalBytes, cachedHex } from '#core/encoding/bytes'
import { isLastOfEpoch } from '#core/consensus/validatorSet'
import { createInsecureSigner } from '#core/crypto/insecureSigner'
import type { SignatureCheck, Signer } from '#core/crypto/ed25519'
import { makeStateHeader } from '#core/light/stateHeader'
import type { StateHeader } from '#core/light/schema'
import { makeCertificate } from '#core/consensus/certificates'
import { assert, fail, ok } from '#core/result'
import { VOTE_FINALISE } from '#core/schema'
import type { AgentRecord } from '#core/schema'
import { blockHash, signVote } from '#core/crypto/signing'
import { encodeMessage, messageBytes } from '#core/encoding/wire'
import type { MessageOf } from '#core/encoding/wire'
import { Ingress, isRejection } from '#node/network/ingress'
import { lightIngressContext } from '#node/light/ingressContext'
import { LightCore } from '#node/light/lightCore'
import type { LightEffect, LightInput } from '#node/light/messages'
import { answerProof, proofReply } from '#node/queries/proofService'
import type { RequestName } from '#node/base/messages'
import type { Random } from '../engine/random.ts'
import type { SimNode, Simulation } from '../engine/simulation.ts'

/**
 * The replies that a Byzantine server can send instead of the honest one:
 * - `damaged`: a corrupted copy
 * - `invented`: a self-consistent state that is signed by fake validators
 * - `stale`: the oldest remembered reply
 * - `other`: a random remembered reply, usually to a different request
 */
const FORGERIES = ['damaged', 'invented', 'stale', 'other'] as const
type Forgery = (typeof FORGERIES)[number]

/** Number of fake validator keys, enough to form a committee. */
const FAKE_VALIDATOR_COUNT = 4
/** The light nodes are stepped at this interval of virtual time. */
const STEP_MS = 250
/** Number of past replies that Byzantine servers retain for replay. */
const MAX_PAST_REPLIES = 64

interface SimLightNode {
  core: LightCore
  ingress: Ingress
  wakeAt: number
  /**
   * The validator set of the newest block that the light node has accepted, as one string of sorted
   * keys.
   */
  members: string
}

/**
 * A pending check of a block or state value that a light node accepted as final. The check runs
 * once an honest full node has finalised that height.
 */
interface PendingCheck {
  height: number
  /** @returns a description of the mismatch, or null */
  validate: (final: FinalSummary) => string | null
}

interface FinalSummary {
  hash: string
  stateRoot: string
  records: ReadonlyMap<string, bigint>
}

export interface CrowdReport {
  /**
   * The number of times that a light node accepted a new head block. `changes` counts how often the
   * validator set differed from that of the previous head.
   */
  heads: number
  changes: number
  /** The number of state values that light nodes accepted with a proof. */
  values: number
  /** The number of replies that Byzantine servers tried to forge. */
  forgedReplies: number
  /**
   * Descriptions of the incorrect blocks and state values that light nodes accepted. Any entry is a
   * safety violation.
   */
  wrong: string[]
}

export class LightCrowd {
  private readonly simulation: Simulation
  private readonly byzantineServers: ReadonlySet<number>
  private readonly verify: (check: SignatureCheck) => boolean
  readonly lights: SimLightNode[] = []
  readonly report: CrowdReport = { heads: 0, changes: 0, values: 0, forgedReplies: 0, wrong: [] }
  /** The blocks that honest full nodes have finalised, by height. */
  readonly #final = new Map<number, FinalSummary>()
  #pendingChecks: PendingCheck[] = []
  readonly #pastReplies: Uint8Array[] = []
  readonly #fakeValidators: Signer[]
  readonly #random: Random
  readonly #queue: (() => void)[] = []

  /**
   * @param count the number of light nodes
   * @param byzantineServers the indices of the full nodes that forge replies to light nodes,
   *   however they behave towards other full nodes
   * @param verify verifies a signature
   */
  constructor(
    simulation: Simulation,
    count: number,
    byzantineServers: ReadonlySet<number>,
    verify: (check: SignatureCheck) => boolean,
    random: Random
  ) {
    this.simulation = simulation
    this.byzantineServers = byzantineServers
    this.verify = verify
    this.#random = random
    this.#fakeValidators = Array.from({ length: FAKE_VALIDATOR_COUNT }, () => createInsecureSigner(random.bytes(32)))
    for (let i = 0; i < count; i++) this.#join()
  }

  #join(): void {
    const { genesis } = this.simulation
    const core = new LightCore({ genesis, signer: createInsecureSigner(this.#random.bytes(32)), name: null })
    core.agents.isShown = true
    const light = { core, ingress: new Ingress(lightIngressContext(core)), wakeAt: this.simulation.now, members: '' }
    this.lights.push(light)
    this.#handleInput(light, { type: 'links', peers: this.simulation.nodes.map(({ index }) => String(index)) })
  }

  /** Advances the simulation and the light nodes together until `time`. */
  runUntil(time: number): CrowdReport {
    while (this.simulation.now < time) {
      this.simulation.runUntil(Math.min(time, this.simulation.now + STEP_MS))
      this.#recordFinalBlocks()
      for (const run of this.#queue.splice(0)) run()
      for (const light of this.lights)
        if (light.wakeAt <= this.simulation.now) this.#handleInput(light, { type: 'tick' })
    }
    return this.report
  }

  // --------------------------------------------------------------------------------------- checker

  #recordFinalBlocks(): void {
    for (const node of this.simulation.nodes) {
      if (!this.simulation.isHonest(node)) continue
      let entry = node.core.tree.get(node.core.tree.final.hash)
      while (entry !== undefined && entry.height > 0 && !this.#final.has(entry.height)) {
        const { state } = entry
        if (state !== null) {
          const records = new Map(
            state.agents().map(({ publicKey, balance }) => [cachedHex(publicKey), balance] as const)
          )
          this.#final.set(entry.height, { hash: entry.hash, stateRoot: cachedHex(state.root), records })
        }
        entry = node.core.tree.get(entry.parent)
      }
    }
    const newest = Math.max(0, ...this.#final.keys())
    const due = this.#pendingChecks.filter(({ height }) => height <= newest)
    this.#pendingChecks = this.#pendingChecks.filter(({ height }) => height > newest)
    for (const { height, validate } of due) {
      const final = this.#final.get(height)
      const wrong = final === undefined ? `no honest node has finalised height ${height}` : validate(final)
      if (wrong !== null) this.report.wrong.push(wrong)
    }
  }

  #checkHead(light: SimLightNode): void {
    const { head } = light.core
    const hash = cachedHex(head.hash)
    const stateRoot = cachedHex(head.stateRoot)
    this.report.heads++
    const members = [...head.sets[0]!.weights.keys()].sort().join()
    if (light.members !== '' && light.members !== members) this.report.changes++
    light.members = members
    const validate = (final: FinalSummary) =>
      final.hash === hash && final.stateRoot === stateRoot
        ? null
        : `accepted a head at height ${head.height} that is not the final block`
    this.#pendingChecks.push({ height: head.height, validate })
  }

  #checkRecords(height: number, records: readonly AgentRecord[]): void {
    this.report.values += records.length
    const validate = (final: FinalSummary) =>
      records.every(({ publicKey, balance }) => final.records.get(cachedHex(publicKey)) === balance)
        ? null
        : `accepted a balance at height ${height} that differs from the final state`
    this.#pendingChecks.push({ height, validate })
  }

  // ----------------------------------------------------------------------------------- light nodes

  #handleInput(light: SimLightNode, input: LightInput): void {
    const before = light.core.agents.registry
    for (const effect of light.core.handle(input, this.simulation.now)) this.#perform(light, effect)
    const { registry } = light.core.agents
    if (registry !== null && registry !== before) this.#checkRecords(registry.height, registry.records)
  }

  #perform(light: SimLightNode, effect: LightEffect): void {
    if (effect.type === 'wake') light.wakeAt = effect.at
    else if (effect.type === 'event' && effect.event.kind === 'head') this.#checkHead(light)
    else if (effect.type === 'event' && effect.event.kind === 'fork')
      this.report.wrong.push(`a fork at height ${effect.event.height}`)
    else if (effect.type === 'request') this.#queue.push(() => this.#sendRequest(light, effect))
  }

  #sendRequest(light: SimLightNode, { id, to, message: asked }: Extract<LightEffect, { type: 'request' }>): void {
    const node = this.simulation.nodes[Number(to)]
    assert(node !== undefined, 'light nodes must only send requests to existing nodes')
    const isUnreachable = !node.online || node.frozenUntil > this.simulation.now
    const answer = isUnreachable ? null : this.#answer(node, asked.kind, messageBytes(asked))
    if (answer === null) return this.#handleInput(light, { type: 'reply', id, from: to, result: fail('timeout') })
    const message = light.ingress.admitSync(light.ingress.openReply(asked.kind, answer), this.verify)
    const result = isRejection(message) ? fail('bad-reply', message.code) : ok(message)
    this.#handleInput(light, { type: 'reply', id, from: to, result })
  }

  #answer(node: SimNode, name: RequestName, bytes: Uint8Array): Uint8Array | null {
    const opened = node.ingress.openRequest('light', bytes, this.simulation.now)
    if (isRejection(opened)) return null
    const honest = honestAnswer(node, opened.message)
    if (honest === null) return null
    if (!this.byzantineServers.has(node.index) || name === 'helloRequest') return honest
    this.report.forgedReplies++
    return this.#forgeReply(node, opened.message, honest, this.#random.pick(FORGERIES))
  }

  // -------------------------------------------------------------------------------- forged replies

  #forgeReply(node: SimNode, message: MessageOf<RequestName>, honest: Uint8Array, forgery: Forgery): Uint8Array {
    this.#pastReplies.push(honest)
    if (this.#pastReplies.length > MAX_PAST_REPLIES) this.#pastReplies.shift()
    if (forgery === 'damaged') return honest.with(1 + this.#random.below(honest.length - 1), this.#random.below(256))
    if (forgery === 'invented') return this.#inventedAnswer(node, message) ?? honest
    return forgery === 'stale' ? this.#pastReplies[0]! : this.#random.pick(this.#pastReplies)
  }

  /**
   * Forges a reply with a state that has fake validators and an inflated balance. Those fake
   * validators certify the state. The reply is self-consistent, but does not link to the light
   * node's trusted header chain.
   */
  #inventedAnswer(node: SimNode, message: MessageOf<RequestName>): Uint8Array | null {
    const { final } = node.core.tree
    const { epochLength, lookahead } = this.simulation.genesis
    if (final.state === null || final.height === 0 || isLastOfEpoch(final.height, epochLength)) return null
    const edit = final.state.edit()
    const validators = this.#fakeValidators.map(({ publicKey }) => ({ publicKey, weight: 1 }))
    edit.decideSets(
      Math.floor((final.height - 1) / epochLength),
      Array.from({ length: lookahead + 1 }, () => validators)
    )
    edit.update(node.signer.publicKey, { balance: 10n ** 15n })
    const state = edit.finish()
    const header = { ...final.header, stateRoot: state.root }
    const hash = blockHash(node.core.networkId, header)
    const votes = new Map(
      this.#fakeValidators.map(
        signer =>
          [
            cachedHex(signer.publicKey),
            signVote(node.core.networkId, { kind: VOTE_FINALISE, height: header.height, hash }, signer)
          ] as const
      )
    )
    const shown = makeStateHeader(header, state, makeCertificate(VOTE_FINALISE, header.height, hash, votes))
    return message.kind === 'stateHeaderRequest'
      ? encodeMessage('stateHeaderReply', { headers: [shown] })
      : this.#inventedProof(node, message, shown)
  }

  /** Attaches the forged header to an honest proof. */
  #inventedProof(node: SimNode, message: MessageOf<RequestName>, header: StateHeader): Uint8Array | null {
    if (message.kind !== 'proofRequest') return null
    const { proof } = proofReply(node.core, message.value.subject)
    return proof[0] === undefined
      ? null
      : encodeMessage('proofReply', { proof: [{ ...proof[0], header }], code: new Uint8Array(0) })
  }
}

/** Answers a light node's request without changing the full node. */
export function honestAnswer(node: SimNode, message: MessageOf<RequestName>): Uint8Array | null {
  const { core } = node
  switch (message.kind) {
    case 'helloRequest': {
      const { final } = core.tree
      const heights = { height: core.head().height, finalHeight: final.height, finalHash: final.hashBytes }
      return equalBytes(message.value.networkId, core.networkId)
        ? encodeMessage('helloReply', { ...message.value, role: 1, publicKey: core.publicKey, ...heights })
        : null
    }
    case 'stateHeaderRequest':
      return encodeMessage('stateHeaderReply', { headers: core.light.stateHeader(message.value) })
    case 'agentsRequest':
      return encodeMessage('agentsReply', core.light.agents(message.value.keys))
    case 'proofRequest':
      return answerProof(core, message.value.subject)
    case 'submitRequest':
      return encodeMessage('submitReply', { accepted: 0 })
    default:
      return null
  }
}
