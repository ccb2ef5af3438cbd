/**
 * Connects a tab's node to a classroom lesson. The node identifies itself and applies the teacher's
 * commands. The commands come from the node's server or, in a room without a server, from the tab
 * that founded the room. They act only at the node's network interface, so the node still decides
 * what it votes for and stores. Every command expires by itself, even if its sender disappears.
 */
import type { ClassroomResponse, ClassroomRequest, Result } from '../../bridge/api'
import type { NetworkCommand, SignedPayload } from '../../bridge/classroom'
import { fromHex, toHex } from '../../core/encoding/bytes'
import { classMessageHash } from '../../core/classroom/classSigning'
import { createSigner, KEY_BYTES, verifyZip215 } from '../../core/crypto/ed25519'
import { blockHash, proposalBytes } from '../../core/crypto/signing'
import { decodeMessage, encodeMessage } from '../../core/encoding/wire'
import { studentReportOf } from '../../node/classroom/studentReport'
import { peersCutByOwner } from '../../node/runtime/suspendNode'
import { suspendTimers } from '../../node/runtime/suspendTimers'
import { peerIdOfPublicKey, publicKeyOfPeerId } from '../../node/peerIds'
import type { PeerId } from '../../node/ports'
import { systemClock } from '../../platform/systemClock'
import { hostClass } from './tabClassHost'
import type { KeyedStore, OpenedNode } from '../openNode'

/** How often an active command is reapplied, because links open and close while it is in force. */
const REAPPLY_INTERVAL_MS = 500
/**
 * How long the teacher's command stays active without being received again. The page normally
 * receives it every second. After this much silence, the host of the lesson is presumed gone and
 * the command ends.
 */
const HOST_TIMEOUT_MS = 20_000

const OK: Result<null> = { ok: true, value: null }
const UNAUTHORISED: Result<null> = {
  ok: false,
  code: 'bad-signature',
  message: 'This command was not signed by the host of this class.'
}

/**
 * Applies the current class command to the node's network. Each command replaces the previous one.
 */
class NetworkFaultInjector {
  #command: NetworkCommand | null = null
  #expiresAt = 0
  #lastReceivedAt = 0
  #timer: ReturnType<typeof setInterval> | null = null
  #resume: (() => void) | null = null
  readonly #publish: OpenedNode['network']['publish']
  readonly #ownKey: string

  constructor(readonly node: OpenedNode) {
    this.#publish = node.network.publish
    this.#ownKey = node.runtime.status().publicKey
  }

  follow(command: NetworkCommand | null): void {
    const now = Date.now()
    this.#lastReceivedAt = now
    this.#expiresAt = command === null ? 0 : now + command.forMs
    if (command !== null && this.#command?.serial === command.serial) return
    this.#command = command
    if (this.#timer === null && command !== null) this.#timer = setInterval(() => this.#apply(), REAPPLY_INTERVAL_MS)
    this.#apply()
  }

  #apply(): void {
    const now = Date.now()
    const command = now < this.#expiresAt && now < this.#lastReceivedAt + HOST_TIMEOUT_MS ? this.#command : null
    const { network } = this.node
    if (command === null) {
      if (this.#timer !== null) clearInterval(this.#timer)
      this.#timer = this.#command = null
      network.publish = this.#publish
      network.cut(peersCutByOwner(this.node))
    } else {
      network.cut(this.#peersToCut(command))
      const [isSlow, isByzantine] = [command.slow.includes(this.#ownKey), command.liars.includes(this.#ownKey)]
      network.publish = isSlow
        ? this.#delayedPublish(command.slowMs)
        : isByzantine
          ? this.#equivocatingPublish
          : this.#publish
    }
    if ((command?.pause === true) === (this.#resume !== null)) return
    this.#resume?.()
    this.#resume = command?.pause === true ? suspendTimers(systemClock) : null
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
  #delayedPublish(ms: number): OpenedNode['network']['publish'] {
    return async (topic, bytes) => {
      await new Promise(resolve => setTimeout(resolve, ms))
      return this.#publish.call(this.node.network, topic, bytes)
    }
  }

  /**
   * A `publish` function that equivocates: for each of the node's own proposals it also publishes a
   * conflicting block at the same height.
   */
  readonly #equivocatingPublish: OpenedNode['network']['publish'] = async (topic, bytes) => {
    const { network } = this.node
    const conflicting = topic === 'announce' ? await conflictingProposal(this.node, bytes) : null
    if (conflicting !== null) void this.#publish.call(network, topic, conflicting)
    return this.#publish.call(network, topic, bytes)
  }
}

/**
 * Returns a signed copy of the announced block with a different state root, or null if this node is
 * not its proposer.
 */
async function conflictingProposal(node: OpenedNode, bytes: Uint8Array): Promise<Uint8Array | null> {
  const { publicKey } = node.runtime.status()
  const message = decodeMessage(bytes, ['announce'])
  if (!message.ok || toHex(message.value.value.header.proposer) !== publicKey) return null
  const { value } = message.value
  const header = { ...value.header, stateRoot: value.header.stateRoot.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) }
  const networkId = fromHex(node.runtime.networkId)!
  const signature = (await signerOf(node)).sign(proposalBytes(networkId, blockHash(networkId, header)))
  return encodeMessage('announce', { ...value, header, signature })
}

const signerOf = async ({ store }: Pick<KeyedStore, 'store'>) =>
  createSigner(
    (
      await store.identity(() => {
        throw new Error('The node is running but its store holds no key.')
      })
    ).secretKey
  )

/** Signs a message from this node to the host of the classroom lesson. */
export async function signForClass({ store, networkId }: KeyedStore, text: string): Promise<Result<SignedPayload>> {
  const signer = await signerOf({ store })
  return {
    ok: true,
    value: {
      text,
      publicKey: toHex(signer.publicKey),
      signature: toHex(signer.sign(classMessageHash(networkId, text)))
    }
  }
}

const injectors = new WeakMap<OpenedNode, NetworkFaultInjector>()

export async function handleClassRequest(
  node: OpenedNode,
  request: Exclude<ClassroomRequest, { say: string }>
): Promise<Result<ClassroomResponse>> {
  const { networkId } = node.runtime
  if ('host' in request) {
    await hostClass(node, await signerOf(node))
    return OK
  }
  if ('tell' in request) return { ok: true, value: studentReportOf(node.runtime.status(), node.runtime.slices().chain) }
  let injector = injectors.get(node)
  if (injector === undefined) injectors.set(node, (injector = new NetworkFaultInjector(node)))
  if (request.follow === null) {
    injector.follow(null)
    return OK
  }
  const { publicKey, signature, text } = request.follow
  const [key, signed] = [fromHex(publicKey), fromHex(signature)]
  if (key?.length !== KEY_BYTES || signed === null) return UNAUTHORISED
  const isAuthorised =
    request.servers?.includes(peerIdOfPublicKey(key)) ?? node.runtime.status().room.authority?.publicKey === publicKey
  if (!isAuthorised) return UNAUTHORISED
  if (!verifyZip215({ publicKey: key, message: classMessageHash(networkId, text), signature: signed }))
    return UNAUTHORISED
  const command = JSON.parse(text) as NetworkCommand
  if (command.networkId === networkId) injector.follow(command)
  return OK
}
