/**
 * Lists the screens and their navigation entries. The Live screen is part of the entry bundle, and
 * every other screen is loaded lazily.
 *
 * To add a screen, add a loader to SCREEN_LOADERS, a link to NAV_ENTRIES, a label to `t.nav` and a
 * route to `parseRoute`.
 */
import type { Route } from './routes'

export const SCREEN_LOADERS = {
  check: () => import('../features/connection/CheckScreen.svelte'),
  chain: () => import('../features/chain/ChainScreen.svelte'),
  block: () => import('../features/chain/BlockScreen.svelte'),
  memes: () => import('../features/memes/MemesScreen.svelte'),
  alliances: () => import('../features/alliances/AlliancesScreen.svelte'),
  agent: () => import('../features/agent/AgentScreen.svelte'),
  miner: () => import('../features/mining/TurnsScreen.svelte'),
  node: () => import('../features/node/NodeScreen.svelte'),
  proof: () => import('../features/proofs/ProofScreen.svelte'),
  learn: () => import('../features/learn/LearnScreen.svelte'),
  lab: () => import('../features/lab/LabScreen.svelte'),
  experiment: () => import('../features/practice/PracticeScreen.svelte'),
  testnet: () => import('../features/testnet/TestnetScreen.svelte'),
  room: () => import('../features/room/RoomScreen.svelte')
}

interface NavLink {
  /** The screen that the link opens. The same name is the key of the link's label in `t.nav`. */
  readonly screen: Exclude<Route['screen'], 'block' | 'check' | 'room' | 'unknown'>
  readonly href: string
  /** Single-key shortcut. */
  readonly key: string
}

interface NavEntry {
  /** The name of the navigation entry, which is also the key of its label in `t.nav`. */
  readonly name: 'live' | 'back' | 'make' | 'try' | 'testnet' | 'learn' | 'you'
  /** An SVG path on a 24 × 24 grid. */
  readonly icon: string
  /**
   * The entry opens the first link. If there are several links, they appear as tabs above the
   * screen.
   */
  readonly links: readonly [NavLink, ...NavLink[]]
}

/** The entries of the main navigation bar. */
export const NAV_ENTRIES: readonly NavEntry[] = [
  {
    name: 'live',
    icon: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18Zm0 4v5l3.2 2',
    links: [{ screen: 'now', href: '#/', key: '1' }]
  },
  {
    name: 'back',
    icon: 'M3.5 12a8.5 8.5 0 1 0 2.8-6.3L3.5 8.2M3.5 4v4.2h4.2M12 7.5V12l3 2',
    links: [
      { screen: 'chain', href: '#/chain', key: '2' },
      { screen: 'proof', href: '#/proof', key: '6' }
    ]
  },
  {
    name: 'make',
    icon: 'M4 20l1-4.4L16.4 4.2a2.1 2.1 0 0 1 3.2 3.2L8.2 18.8ZM14 6.6l3.4 3.4',
    links: [{ screen: 'memes', href: '#/memes', key: '4' }]
  },
  {
    name: 'try',
    icon: 'M9 3h6M10.4 3v6.4L5 18.4A1.7 1.7 0 0 0 6.5 21h11a1.7 1.7 0 0 0 1.5-2.6L13.6 9.4V3M7.6 15h8.8',
    links: [
      { screen: 'lab', href: '#/lab', key: 'e' },
      { screen: 'experiment', href: '#/experiment', key: '0' }
    ]
  },
  {
    name: 'testnet',
    icon: 'M12 3a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM5 15.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM19 15.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM10.8 7.7l-4.6 8.1M13.2 7.7l4.6 8.1M7.5 18h9',
    links: [{ screen: 'testnet', href: '#/testnet', key: 't' }]
  },
  {
    name: 'learn',
    icon: 'M12 7C9.5 5.2 7 4.8 4 5v13.5c3-.2 5.5.2 8 2 2.5-1.8 5-2.2 8-2V5c-3-.2-5.5.2-8 2Zm0 0v13.5',
    links: [{ screen: 'learn', href: '#/learn', key: '9' }]
  },
  {
    name: 'you',
    icon: 'M12 3.5a4 4 0 1 0 0 8 4 4 0 0 0 0-8ZM4.5 20.5c.6-4 3.6-6 7.5-6s6.9 2 7.5 6',
    links: [
      { screen: 'agent', href: '#/agent', key: '8' },
      { screen: 'alliances', href: '#/alliances', key: '5' },
      { screen: 'miner', href: '#/miner', key: '7' },
      { screen: 'node', href: '#/node', key: '3' }
    ]
  }
]

export const HELP_ICON = 'M9 9.2a3 3 0 1 1 4.3 2.7c-.9.5-1.3 1-1.3 2.1M12 17.4v.1M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18Z'

/**
 * Returns the navigation entry that contains a screen, or null for the Room screen and unknown
 * routes.
 */
export const navEntryOf = (shown: Route['screen']): NavEntry | null =>
  NAV_ENTRIES.find(({ links }) => links.some(({ screen }) => screen === (shown === 'block' ? 'chain' : shown))) ?? null
