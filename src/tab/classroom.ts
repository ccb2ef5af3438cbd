/**
 * Connects a tab's node to a class. The node identifies itself and applies commands from its server
 * or, if there is none, from the tab that founded the room. Commands act only at the node's network
 * interface, so the node still decides what it votes for and stores. Every command expires by
 * itself, even if its sender disappears.
 */
import type { ClassAnswer, ClassAsk, Result } from '../bridge/api'
import type { PortWish, SignedWords } from '../bridge/classroom'
import { fromHex, toHex } from '../core/bytes'
import { classBytes } from '../core/classWords'
import { createSigner, KEY_BYTES, verifyZip215 } from '../core/crypto/ed25519'
import { blockHash, proposalBytes } from '../core/signing'
import { decodeMessage, encodeMessage } from '../core/wire'
import { reportOf } from '../node/classroom/report'
import { ownerCuts } from '../node/live/resting'
import { standStill } from '../node/live/standStill'
import { peerIdOfPublicKey, publicKeyOfPeerId } from '../node/peerIds'
import type { PeerId } from '../node/ports'
import { systemClock } from '../platform/systemClock'
import { hostClass } from './classOfTabs'
import type { Keyed, OpenedNode } from './openNode'

/** How often an active command is reapplied, because links open and close while it is in force. */
const LOOK_MS = 500
/**
 * The page polls every second and receives the active command each time. If nothing arrives for
 * this long, the class host is presumed gone and the command ends.
 */
const GONE_MS = 20_000

const OK: Result<null> = { ok: true, value: null }
const REFUSED: Result<null> = { ok: false, code: 'bad-signature', message: 'This command was not signed by the host of this class.' }

/**
 * Applies the current class command to the node's network. Each command replaces the previous one.
 */
class Port {
  #wish: PortWish | null = null
  #until = 0
  #heardAt = 0
  #timer: ReturnType<typeof setInterval> | null = null
  #goOn: (() => void) | null = null
  readonly #publish: OpenedNode['network']['publish']
  readonly #ownKey: string

  constructor(readonly node: OpenedNode) {
    this.#publish = node.network.publish
    this.#ownKey = node.runtime.status().publicKey
  }

  follow(wish: PortWish | null): void {
    const now = Date.now()
    this.#heardAt = now
    this.#until = wish === null ? 0 : now + wish.forMs
    if (wish !== null && this.#wish?.serial === wish.serial) return
    this.#wish = wish
    if (this.#timer === null && wish !== null) this.#timer = setInterval(() => this.#look(), LOOK_MS)
    this.#look()
  }

  #look(): void {
    const now = Date.now()
    const wish = now < this.#until && now < this.#heardAt + GONE_MS ? this.#wish : null
    const { network } = this.node
    if (wish === null) {
      if (this.#timer !== null) clearInterval(this.#timer)
      this.#timer = this.#wish = null
      network.publish = this.#publish
      network.cut(ownerCuts(this.node))
    } else {
      network.cut(this.#unheard(wish))
      const [isSlow, isLiar] = [wish.slow.includes(this.#ownKey), wish.liars.includes(this.#ownKey)]
      network.publish = isSlow ? this.#late(wish.slowMs) : isLiar ? this.#twice : this.#publish
    }
    if ((wish?.pause === true) === (this.#goOn !== null)) return
    this.#goOn?.()
    this.#goOn = wish?.pause === true ? standStill(systemClock) : null
  }

  #unheard({ groups, out, pause }: PortWish): PeerId[] {
    const linked = [...new Set(this.node.network.links().map(({ peerId }) => peerId))]
    if (pause || out.includes(this.#ownKey)) return linked
    const own = groups.find(group => group.includes(this.#ownKey))
    const keyOf = (peer: PeerId): string => toHex(publicKeyOfPeerId(peer) ?? new Uint8Array(0))
    return linked.filter(peer => out.includes(keyOf(peer)) || (own !== undefined && !own.includes(keyOf(peer))))
  }

  /** Returns a `publish` function that delays every message by `ms`. */
  #late(ms: number): OpenedNode['network']['publish'] {
    return async (topic, bytes) => {
      await new Promise(resolve => setTimeout(resolve, ms))
      return this.#publish.call(this.node.network, topic, bytes)
    }
  }

  /**
   * A `publish` function that equivocates: for each of the node's own proposals it also publishes a
   * conflicting block at the same height.
   */
  readonly #twice: OpenedNode['network']['publish'] = async (topic, bytes) => {
    const { network } = this.node
    const twin = topic === 'announce' ? await twinOf(this.node, bytes) : null
    if (twin !== null) void this.#publish.call(network, topic, twin)
    return this.#publish.call(network, topic, bytes)
  }
}

/**
 * Returns a signed copy of the announced block with a different state root, or null if this node is
 * not its proposer.
 */
async function twinOf(node: OpenedNode, bytes: Uint8Array): Promise<Uint8Array | null> {
  const { publicKey } = node.runtime.status()
  const message = decodeMessage(bytes, ['announce'])
  if (!message.ok || toHex(message.value.value.header.proposer) !== publicKey) return null
  const { value } = message.value
  const header = { ...value.header, stateRoot: value.header.stateRoot.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) }
  const networkId = fromHex(node.runtime.networkId)!
  const signature = (await signerOf(node)).sign(proposalBytes(networkId, blockHash(networkId, header)))
  return encodeMessage('announce', { ...value, header, signature })
}

const signerOf = async ({ store }: Pick<Keyed, 'store'>) =>
  createSigner(
    (
      await store.identity(() => {
        throw new Error('The node is running but its store holds no key.')
      })
    ).secretKey
  )

/** Signs a message from this node to the class. */
export async function inWords({ store, networkId }: Keyed, text: string): Promise<Result<SignedWords>> {
  const signer = await signerOf({ store })
  return { ok: true, value: { text, publicKey: toHex(signer.publicKey), signature: toHex(signer.sign(classBytes(networkId, text))) } }
}

const ports = new WeakMap<OpenedNode, Port>()

export async function inClass(node: OpenedNode, ask: Exclude<ClassAsk, { say: string }>): Promise<Result<ClassAnswer>> {
  const { networkId } = node.runtime
  if ('host' in ask) {
    await hostClass(node, await signerOf(node))
    return OK
  }
  if ('tell' in ask) return { ok: true, value: reportOf(node.runtime.status(), node.runtime.slices().chain) }
  let port = ports.get(node)
  if (port === undefined) ports.set(node, (port = new Port(node)))
  if (ask.follow === null) {
    port.follow(null)
    return OK
  }
  const { publicKey, signature, text } = ask.follow
  const [key, signed] = [fromHex(publicKey), fromHex(signature)]
  if (key?.length !== KEY_BYTES || signed === null) return REFUSED
  const mayDirect = ask.servers?.includes(peerIdOfPublicKey(key)) ?? node.runtime.status().room.authority?.publicKey === publicKey
  if (!mayDirect) return REFUSED
  if (!verifyZip215({ publicKey: key, message: classBytes(networkId, text), signature: signed })) return REFUSED
  const wish = JSON.parse(text) as PortWish
  if (wish.networkId === networkId) port.follow(wish)
  return OK
}
