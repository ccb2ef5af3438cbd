/**
 * Lists the screens. The Live screen is part of the entry bundle, and every other screen is loaded
 * lazily.
 *
 * To add a screen, add a route to `parseRoute`, a loader to SCREEN_LOADERS, and its tab to `tabOf`.
 */
export const SCREEN_LOADERS = {
  check: () => import('../room/connection/CheckScreen.svelte'),
  chain: () => import('../room/chain/ChainScreen.svelte'),
  block: () => import('../room/chain/BlockScreen.svelte'),
  memes: () => import('../room/memes/MemesScreen.svelte'),
  alliances: () => import('../room/alliances/AlliancesScreen.svelte'),
  apps: () => import('../apps/AppsScreen.svelte'),
  you: () => import('../room/account/AccountScreen.svelte'),
  agent: () => import('../room/agent/AgentScreen.svelte'),
  match: () => import('../room/match/MatchScreen.svelte'),
  node: () => import('../room/node/NodeScreen.svelte'),
  proof: () => import('../room/proofs/ProofScreen.svelte'),
  learn: () => import('../course/learn/LearnScreen.svelte'),
  lab: () => import('./LabScreen.svelte'),
  testnet: () => import('../testnet/TestnetScreen.svelte'),
  room: () => import('../room/joining/RoomScreen.svelte')
}
