/**
 * Lists the screens. The Live screen is part of the entry bundle, and every other screen is loaded
 * lazily.
 *
 * To add a screen, add a route to `parseRoute`, a loader to SCREEN_LOADERS, and its tab to `tabOf`.
 */
export const SCREEN_LOADERS = {
  check: () => import('../features/connection/CheckScreen.svelte'),
  chain: () => import('../features/chain/ChainScreen.svelte'),
  block: () => import('../features/chain/BlockScreen.svelte'),
  memes: () => import('../features/memes/MemesScreen.svelte'),
  alliances: () => import('../features/alliances/AlliancesScreen.svelte'),
  apps: () => import('../features/apps/AppsScreen.svelte'),
  you: () => import('../features/account/AccountScreen.svelte'),
  agent: () => import('../features/agent/AgentScreen.svelte'),
  node: () => import('../features/node/NodeScreen.svelte'),
  proof: () => import('../features/proofs/ProofScreen.svelte'),
  learn: () => import('../features/learn/LearnScreen.svelte'),
  lab: () => import('../features/lab/LabScreen.svelte'),
  testnet: () => import('../features/testnet/TestnetScreen.svelte'),
  room: () => import('../features/room/RoomScreen.svelte')
}
