/**
 * Builds a node's start options from the joined room, the server's bootstrap data and the user's
 * settings.
 */
import type { StartOptions } from '#shared/api'
import type { Hex } from '#shared/hex'
import type { Bootstrap } from '../bootstrap.ts'
import type { Settings } from '../settings.svelte.ts'

type NetworkOptions = Pick<
  StartOptions,
  'networkId' | 'relays' | 'genesis' | 'checkpoint' | 'transports' | 'iceServers' | 'rules'
>

/**
 * A larger state is not downloaded unasked. It takes about 10,000 visitors to reach this size, which is
 * several times that of the page.
 */
const LARGE_STATE_BYTES = 2_000_000

/** Returns the size of the room's state if it is large, or null if it is small or its server does not say. */
export function largeStateOf({ room }: Settings, server: Bootstrap | null): number | null {
  const isServersRoom = room === null || room.networkId === server?.networkId
  const bytes = server?.stateBytes ?? 0
  return isServersRoom && bytes > LARGE_STATE_BYTES ? bytes : null
}

/** @param peers the relay addresses in the agent's own configuration */
export function networkOptions(
  { room, transports }: Settings,
  server: Bootstrap,
  peers: readonly string[]
): NetworkOptions {
  return {
    networkId: room?.networkId ?? server.networkId,
    relays: [...new Set([...(room?.relays ?? []), ...server.relays, ...peers])],
    genesis: room === null || room.networkId === server.networkId ? server.genesis : null,
    checkpoint: room?.checkpoint ?? null,
    transports: { ...transports },
    iceServers: server.iceServers,
    rules: room === null || room.networkId === server.networkId ? server.rules : null
  }
}

/**
 * Returns the options for an extra node in this tab, which joins the same network with its own
 * identity.
 */
export function extraNodeStartOptions(
  network: NetworkOptions,
  networkId: Hex,
  page: StartOptions['page']
): StartOptions {
  return {
    ...network,
    networkId,
    checkpoint: null,
    // The page's only WebRTC broker belongs to the main node. Extra nodes reach that node over the
    // tab transport, and other peers through the relay.
    transports: { ...network.transports, webrtc: false },
    name: null,
    role: 'full',
    isUnattended: true,
    passphrase: null,
    forget: null,
    afresh: false,
    page
  }
}
