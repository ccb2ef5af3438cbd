/**
 * Applies the teacher's signed commands to a student's node, in a tab or on a server. They affect
 * only what the node sends and receives, so it still decides what it votes for and stores. Every
 * command expires by itself, even if its sender disappears.
 */
import { NetworkCommand } from '#shared/classroom/classRequests'
import type { SignedPayload } from '#shared/classroom/classroom'
import { parseJson } from '#shared/parse'
import type { PeerView } from '#shared/views/network'
import type { Status } from '#shared/views/status'
import { classMessageHash } from '../classSigning.ts'
import { KEY_BYTES, verifyZip215 } from '#core/crypto/ed25519'
import type { SignatureCheck, Signer } from '#core/crypto/ed25519'
import { blockHash, proposalBytes } from '#core/crypto/signing'
import { fromHex, toHex } from '#core/encoding/bytes'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import type { Clock } from '#node/clock'
import { publicKeyOfPeerId } from '#node/peerIds'
import type { Network, PeerId } from '#node/ports'
import { peersCutByOwner } from '#node/runtime/driver/suspendNode'
import { suspendTimers } from '#node/runtime/driver/suspendTimers'

/** How often an active command is reapplied, because links open and close while it is in force. */
const REAPPLY_INTERVAL_MS = 500
/**
 * How long the teacher's command stays active without being received again. The page normally
 * receives it every second. After this much silence, the host of the lesson is presumed gone and
 * the command ends.
 */
const HOST_TIMEOUT_MS = 20_000

/** The parts of a student's node that a teacher's command acts on. */
export interface StudentNode {
  network: Network
  runtime: {
    readonly networkId: string
    status(): Pick<Status, 'publicKey'>
    slices(): { peers: readonly Pick<PeerView, 'cut' | 'peerId'>[] }
    /** A light node has no agent, and proposes no blocks. */
    readonly agent?: { announceAll(isOn: boolean): void }
  }
  /** The clock that drives the node. A pause holds back its timers. */
  clock: Clock
  signer(): Promise<Signer>
}

/** Applies the current command to the node's network. Each command replaces the previous one. */
export class NetworkFaultInjector {
  readonly node: StudentNode
  readonly verify: (check: SignatureCheck) => boolean
  #command: NetworkCommand | null = null
  #expiresAt = 0
  #isByzantine = false
  #lastReceivedAt = 0
  #cancelTimer: (() => void) | null = null
  #resume: (() => void) | null = null
  readonly #publish: Network['publish']
  readonly #ownKey: string
  /** A copy of the node's clock, so that the injector's own timers run during a pause. */
  readonly #clock: Clock

  constructor(node: StudentNode, verify: (check: SignatureCheck) => boolean = verifyZip215) {
    this.node = node
    this.verify = verify
    this.#clock = { ...node.clock }
    this.#publish = node.network.publish.bind(node.network)
    this.#ownKey = node.runtime.status().publicKey
  }

  /** Whether the current command puts this node in one half of a split room. */
  get isPartitioned(): boolean {
    return this.#command?.groups.some(group => group.includes(this.#ownKey)) === true
  }

  /**
   * Verifies and applies a command, or ends the current one if `signed` is null.
   * @param isHost returns whether a public key belongs to the host of the class
   * @returns false if the host did not sign the command, or it is malformed
   */
  follow(signed: SignedPayload | null, isHost: (publicKey: Uint8Array) => boolean): boolean {
    if (signed === null) {
      this.#replace(null)
      return true
    }
    const { networkId } = this.node.runtime
    const publicKey = fromHex(signed.publicKey)
    const signature = fromHex(signed.signature)
    if (publicKey?.length !== KEY_BYTES || signature === null || !isHost(publicKey)) return false
    if (!this.verify({ publicKey, message: classMessageHash(networkId, signed.text), signature })) return false
    const command = parseJson(NetworkCommand, signed.text)
    if (!command.ok) return false
    if (command.value.networkId === networkId) this.#replace(command.value)
    return true
  }

  #replace(command: NetworkCommand | null): void {
    const now = this.#clock.now()
    this.#lastReceivedAt = now
    this.#expiresAt = command === null ? 0 : now + command.forMs
    if (this.#command?.serial === command?.serial) return
    this.#command = command
    this.#apply()
  }

  #apply(): void {
    const now = this.#clock.now()
    const command =
      now < this.#expiresAt && Math.abs(now - this.#lastReceivedAt) < HOST_TIMEOUT_MS ? this.#command : null
    const { network, runtime } = this.node
    const isByzantine = command?.liars.includes(this.#ownKey) === true
    this.#cancelTimer?.()
    this.#cancelTimer = command === null ? null : this.#clock.after(REAPPLY_INTERVAL_MS, () => this.#apply())
    if (command === null) {
      this.#command = null
      network.publish = this.#publish
      network.cut(peersCutByOwner(this.node))
    } else {
      network.cut(this.#peersToCut(command))
      network.publish = command.slow.includes(this.#ownKey)
        ? this.#delayedPublish(command.slowMs)
        : isByzantine
          ? this.#equivocatingPublish
          : this.#publish
    }
    // In a large room, a student would otherwise have no proposal to duplicate for many rounds.
    if (isByzantine !== this.#isByzantine) runtime.agent?.announceAll(isByzantine)
    this.#isByzantine = isByzantine
    if ((command?.pause === true) === (this.#resume !== null)) return
    this.#resume?.()
    this.#resume = command?.pause === true ? suspendTimers(this.node.clock) : null
  }

  #peersToCut({ groups, out, pause }: NetworkCommand): PeerId[] {
    const linked = [...new Set(this.node.network.links().map(({ peerId }) => peerId))]
    if (pause || out.includes(this.#ownKey)) return linked
    const ownGroup = groups.find(group => group.includes(this.#ownKey))
    const keyOf = (peer: PeerId): string => toHex(publicKeyOfPeerId(peer) ?? new Uint8Array(0))
    return linked.filter(
      peer => out.includes(keyOf(peer)) || (ownGroup !== undefined && !ownGroup.includes(keyOf(peer)))
    )
  }

  /** Returns a `publish` function that delays every message by `ms`. */
  #delayedPublish(ms: number): Network['publish'] {
    return async (topic, bytes) => {
      await new Promise<void>(resolve => this.#clock.after(ms, resolve))
      return this.#publish(topic, bytes)
    }
  }

  /**
   * A `publish` function that equivocates: for each of the node's own proposals it also publishes a
   * conflicting block at the same height.
   */
  readonly #equivocatingPublish: Network['publish'] = async (topic, bytes) => {
    const conflicting = topic === 'announce' ? await conflictingProposal(this.node, bytes) : null
    if (conflicting !== null) void this.#publish(topic, conflicting)
    return this.#publish(topic, bytes)
  }
}

/**
 * Returns a signed copy of the announced block with a different state root, or null if this node is
 * not its proposer.
 */
export async function conflictingProposal(
  node: Pick<StudentNode, 'runtime' | 'signer'>,
  bytes: Uint8Array
): Promise<Uint8Array | null> {
  const { publicKey } = node.runtime.status()
  const message = decodeMessage(bytes, ['announce'])
  if (!message.ok || toHex(message.value.value.header.proposer) !== publicKey) return null
  const { value } = message.value
  const header = { ...value.header, stateRoot: value.header.stateRoot.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) }
  const networkId = fromHex(node.runtime.networkId)!
  const signature = (await node.signer()).sign(proposalBytes(networkId, blockHash(networkId, header)))
  return encodeMessage('announce', { ...value, header, signature })
}
