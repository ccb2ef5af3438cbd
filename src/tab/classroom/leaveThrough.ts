/**
 * Lets a node leave in good order after its server has moved to another address. Its key cannot
 * follow, because a browser stores it for the old address only. With the node's goodbye, the room
 * can replace it by a recovery checkpoint (R14) and needs no forced restart.
 */
import type { ApiResult } from '#shared/apiResult'
import { AwakeClock } from '#node/awakeClock'
import { goodbyeHelps } from '#node/recovery/goodbye'
import type { OpenedNode } from '../openNode.ts'

/** Covers two dials of the new address. A dial of the old one that is still under way is cancelled. */
const CONNECT_TIMEOUT_MS = 20_000
/** The longest wait for the server to fetch the blocks that were finalised without it. */
const CATCH_UP_TIMEOUT_MS = 15_000
/** The time for a goodbye to be stored and sent, after which the node tries again. */
const GOODBYE_MS = 1000
/**
 * A node abstains only if it has heard from the authority lately (R13), and a new link takes a few
 * seconds to carry gossip. The node stops trying after this many attempts.
 */
const MAX_GOODBYE_ATTEMPTS = 15
/** How often the node's state is checked while it waits for the server. */
const POLL_INTERVAL_MS = 100
/** A longer time between two checks is sleep or a step of the clock. */
const MAX_POLL_GAP_MS = 2000

const NOT_FOUND: ApiResult<null> = {
  ok: false,
  code: 'no-server',
  message: 'The server does not answer at this address.'
}

const sleep = (ms: number) => new Promise(resolve => setTimeout(resolve, ms))

async function becomesTrue(condition: () => boolean, timeoutMs: number): Promise<boolean> {
  const awake = new AwakeClock(MAX_POLL_GAP_MS)
  while (!condition() && awake.read(Date.now()) < timeoutMs) await sleep(POLL_INTERVAL_MS)
  return condition()
}

/** @param address the server's new multiaddr, which ends in its peer id */
export async function leaveThrough({ network, runtime }: OpenedNode, address: string): Promise<ApiResult<null>> {
  const server = address.split('/p2p/')[1]
  const relay = () => network.info().relays.find(each => each.address.endsWith(`/p2p/${server}`))
  const previous = relay()?.address
  if (previous === undefined) return NOT_FOUND
  network.moveRelay(address)
  if (!(await becomesTrue(() => relay()?.state === 'connected', CONNECT_TIMEOUT_MS))) {
    network.moveRelay(previous)
    return NOT_FOUND
  }
  const { finalHeight } = runtime.status()
  await becomesTrue(
    () => runtime.slices().peers.some(peer => peer.peerId === server && (peer.finalHeight ?? -1) >= finalHeight),
    CATCH_UP_TIMEOUT_MS
  )
  if (goodbyeHelps(runtime.status())) await sayGoodbye(runtime)
  return { ok: true, value: null }
}

/**
 * Repeats the goodbye until it has gone out to every connected peer, because the page is about to
 * close. Links from the old network can still accept it while the new link to the server cannot.
 */
async function sayGoodbye(runtime: OpenedNode['runtime']): Promise<void> {
  const { room, validator } = runtime.status()
  const deliveries = () => runtime.slices().info.deliveries['rest']!
  for (let attempt = 0; attempt < MAX_GOODBYE_ATTEMPTS; attempt++) {
    const before = deliveries()
    await runtime.submit({ kind: 'leave' }, 'agent')
    await sleep(GOODBYE_MS)
    const { sent, failed } = deliveries()
    if ((sent > before.sent && failed === before.failed) || !validator || !room.carriesOn) return
  }
}
