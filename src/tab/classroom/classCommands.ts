/**
 * Connects a tab's node to a classroom lesson. The node identifies itself and applies the teacher's
 * commands. The commands come from the node's server or, in a room without a server, from the tab
 * that founded the room.
 */
import type { ClassroomResponse, ClassroomRequest } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import type { SignedPayload } from '#shared/classroom/classroom'
import { toHex } from '#core/encoding/bytes'
import { classMessageHash } from '#classHost/classSigning'
import { createSigner } from '#core/crypto/ed25519'
import { studentReportOf } from '#classHost/studentReport'
import { NetworkFaultInjector } from '#classHost/runtime/networkFaultInjector'
import { peerIdOfPublicKey } from '#node/peerIds'
import { systemClock } from '#platform/systemClock'
import { leaveThrough } from './leaveThrough.ts'
import { hostClass } from './tabClassHost.ts'
import type { KeyedStore, OpenedNode } from '../openNode.ts'

const OK: ApiResult<null> = { ok: true, value: null }
const UNAUTHORISED: ApiResult<null> = {
  ok: false,
  code: 'bad-signature',
  message: 'This command was not signed by the host of this class.'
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
export async function signForClass({ store, networkId }: KeyedStore, text: string): Promise<ApiResult<SignedPayload>> {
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
): Promise<ApiResult<ClassroomResponse>> {
  if ('host' in request) {
    await hostClass(node, await signerOf(node))
    return OK
  }
  if ('leaveThrough' in request) return leaveThrough(node, request.leaveThrough)
  if ('tell' in request)
    return { ok: true, value: studentReportOf(node.runtime, injectors.get(node)?.isPartitioned === true) }
  const { network, runtime } = node
  const injector =
    injectors.get(node) ??
    new NetworkFaultInjector({ network, runtime, clock: systemClock, signer: () => signerOf(node) })
  injectors.set(node, injector)
  const isHost = (key: Uint8Array): boolean =>
    request.servers?.includes(peerIdOfPublicKey(key)) ?? runtime.status().room.authority?.publicKey === toHex(key)
  return injector.follow(request.follow, isHost) ? OK : UNAUTHORISED
}
