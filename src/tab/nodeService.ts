/** Implements `NodeApi` for the single node in this worker. Most calls go straight to the node's runtime. */
import type { NodeApi } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Gallery } from '#node/runtime/social/gallery'
import { awaitedPlaces } from './awaitedPlaces.ts'
import { handleClassRequest, signForClass } from './classroom/classCommands.ts'
import { forceRestartOf } from './openNode.ts'
import type { OpenedNode } from './openNode.ts'
import { roomHistoryOf } from './roomHistory.ts'
import { agentCalls } from './service/agentCalls.ts'
import { fileCalls } from './service/fileCalls.ts'
import { catchAsFailure, NodeLifecycle, NOT_STARTED } from './service/nodeLifecycle.ts'
import { testnetCalls } from './service/testnetCalls.ts'

const LIGHT_NODE_NO_PLOTS: ApiFailure = {
  ok: false,
  code: 'light',
  message:
    'A light node does not propose blocks, so it cannot use plots. Switch to a full node on the Node screen first.'
}

type Runtime = OpenedNode['runtime']
type GalleryQueries = Pick<Gallery, 'inspect' | 'meme' | 'page' | 'recent'>

export function createNodeService(rtcPort: Promise<MessagePort | null>): NodeApi {
  const lifecycle = new NodeLifecycle(rtcPort)
  const withRuntime = <T>(operation: (runtime: Runtime) => Promise<ApiResult<T>>) =>
    lifecycle.withNode(({ runtime }) => operation(runtime))
  const withGallery = <T>(operation: (gallery: GalleryQueries) => ApiResult<T> | Promise<ApiResult<T>>) =>
    withRuntime(async runtime => operation((await runtime.social()).gallery))
  const startedRuntime = (): Runtime => {
    if (lifecycle.node === null) throw new Error(NOT_STARTED.message)
    return lifecycle.node.runtime
  }

  return {
    ...agentCalls(lifecycle),
    ...fileCalls(lifecycle),
    ...testnetCalls,

    start: options => lifecycle.start(options),
    stop: () => lifecycle.stop(),
    whenKeyRunsElsewhere: () => lifecycle.keyRunsElsewhere,
    leave: canWait => lifecycle.leave(canWait),
    subscribe: listener => lifecycle.subscribe(listener),
    unsubscribe: id => lifecycle.unsubscribe(id),
    watchSocial: on => lifecycle.watchSocial(on),
    setVisible: async visible => lifecycle.node?.runtime.setVisible(visible),
    cut: async peerIds => lifecycle.node?.runtime.cut(peerIds),
    stepAside: async isAside => lifecycle.fullRuntime?.stepAside(isAside),
    awaitedPlaces: async stored => (lifecycle.fullRuntime === null ? [] : awaitedPlaces(lifecycle.fullRuntime, stored)),
    space: command => withRuntime(async runtime => ('space' in runtime ? runtime.space(command) : LIGHT_NODE_NO_PLOTS)),
    prune: () => withRuntime(async runtime => ({ ok: true, value: await runtime.prune() })),
    forceRestart: () => lifecycle.withNode(forceRestartOf),

    status: async () => startedRuntime().status(),
    mining: async () => startedRuntime().mining(),
    log: async () => lifecycle.node?.runtime.log.lines() ?? [],
    funds: async () => lifecycle.node?.runtime.funds() ?? null,
    past: since => lifecycle.withNode(async node => roomHistoryOf(node, since)),
    block: heightOrHash => withRuntime(runtime => runtime.block(heightOrHash)),
    audit: heightOrHash => withRuntime(runtime => runtime.audit(heightOrHash)),
    checkBlock: heightOrHash => withRuntime(runtime => runtime.checkBlock(heightOrHash)),
    checkCertificate: heightOrHash => withRuntime(runtime => runtime.checkCertificate(heightOrHash)),
    transaction: id => withRuntime(runtime => runtime.transaction(id)),
    transactions: () => withRuntime(async runtime => ({ ok: true, value: runtime.transactions() })),
    paymentsFrom: (to, height) => withRuntime(runtime => runtime.paymentsFrom(to, height)),
    prove: subject => withRuntime(runtime => runtime.prove(subject)),
    checkpoint: () => withRuntime(runtime => runtime.checkpoint()),
    account: (...args) => withRuntime(runtime => runtime.account(...args)),
    readChannel: (...args) => withRuntime(runtime => runtime.readChannel(...args)),

    inspectMeme: draft => withGallery(gallery => gallery.inspect(draft)),
    memes: cursor => withGallery(gallery => gallery.page(cursor)),
    recentMemes: () => withGallery(gallery => gallery.recent()),
    meme: id => withGallery(gallery => gallery.meme(id)),

    submit: intent =>
      withRuntime(async runtime => {
        const sent = await runtime.submit(intent)
        if (!sent.ok) return sent
        const view = runtime.transactions().find(({ id }) => id === sent.value.id) ?? null
        return { ok: true, value: { ...sent.value, view } }
      }),
    sign: (...args) => withRuntime(runtime => lifecycle.nonce.reserveFor(() => runtime.sign(...args))),
    adopt: (...args) => withRuntime(runtime => runtime.adopt(...args)).finally(() => lifecycle.nonce.release()),
    journalled: () => withRuntime(runtime => runtime.journalled()),

    async classroom(request) {
      const { keyedStore } = lifecycle
      if (!('say' in request)) return lifecycle.withNode(async node => handleClassRequest(node, request))
      // Signing needs only the key, so the node can identify itself to a classroom lesson while it is
      // still starting.
      return keyedStore === undefined ? NOT_STARTED : catchAsFailure(async () => signForClass(keyedStore, request.say))
    }
  }
}
