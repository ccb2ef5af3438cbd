/** The sections of the navigation, their tabs, and which tab each route belongs to. */
import type { Route } from './routes.ts'

/** The address of each tab. Its name is also the key of its label in `t.nav.tabs`. */
export const TAB_HREFS = {
  live: '#/',
  blocks: '#/chain',
  memes: '#/memes',
  allies: '#/alliances',
  agent: '#/agent',
  apps: '#/apps',
  course: '#/learn',
  reference: '#/learn/concepts',
  teach: '#/learn/teach',
  simulator: '#/lab',
  workbench: '#/lab/workbench',
  testnet: '#/testnet',
  account: '#/you',
  node: '#/node'
}
export type Tab = keyof typeof TAB_HREFS

export interface Section {
  /** Also the key of the section's label in `t.nav.sections`. */
  readonly name: 'room' | 'learn' | 'lab' | 'testnet' | 'you'
  /** An SVG path on a 24 × 24 grid. */
  readonly icon: string
  /** The navigation opens the first tab. */
  readonly tabs: readonly [Tab, ...Tab[]]
}

/** The entries of the main navigation. */
export const SECTIONS: readonly Section[] = [
  {
    name: 'room',
    icon: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18Zm0 4v5l3.2 2',
    tabs: ['live', 'blocks', 'memes', 'allies', 'agent', 'apps']
  },
  {
    name: 'learn',
    icon: 'M12 7C9.5 5.2 7 4.8 4 5v13.5c3-.2 5.5.2 8 2 2.5-1.8 5-2.2 8-2V5c-3-.2-5.5.2-8 2Zm0 0v13.5',
    tabs: ['course', 'reference', 'teach']
  },
  {
    name: 'lab',
    icon: 'M9 3h6M10.4 3v6.4L5 18.4A1.7 1.7 0 0 0 6.5 21h11a1.7 1.7 0 0 0 1.5-2.6L13.6 9.4V3M7.6 15h8.8',
    tabs: ['simulator', 'workbench']
  },
  {
    name: 'testnet',
    icon: 'M12 3a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM5 15.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM19 15.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5ZM10.8 7.7l-4.6 8.1M13.2 7.7l4.6 8.1M7.5 18h9',
    tabs: ['testnet']
  },
  {
    name: 'you',
    icon: 'M12 3.5a4 4 0 1 0 0 8 4 4 0 0 0 0-8ZM4.5 20.5c.6-4 3.6-6 7.5-6s6.9 2 7.5 6',
    tabs: ['account', 'node']
  }
]

export const ROOMS_ICON = 'M4 4h6v6H4ZM14 4h6v6h-6ZM4 14h6v6H4ZM14 14h6v6h-6Z'
export const HELP_ICON = 'M9 9.2a3 3 0 1 1 4.3 2.7c-.9.5-1.3 1-1.3 2.1M12 17.4v.1M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18Z'

/** Returns the tab that a route belongs to, or null for a room link and an unknown address. */
export function tabOf(route: Route): Tab | null {
  switch (route.screen) {
    case 'now':
      return 'live'
    case 'chain':
    case 'block':
    case 'proof':
      return 'blocks'
    case 'alliances':
      return 'allies'
    case 'learn':
      return route.page === 'course' || route.page === 'teach' ? route.page : 'reference'
    case 'lab':
      if (/^(lesson|level|exercise)s?(\/|$)/.test(route.path)) return 'course'
      return /^(workbench|assignment)(\/|$)/.test(route.path) ? 'workbench' : 'simulator'
    case 'match':
      return 'agent'
    case 'you':
      return 'account'
    case 'check':
      return 'node'
    case 'apps':
    case 'memes':
    case 'testnet':
    case 'agent':
    case 'node':
      return route.screen
    case 'room':
    case 'unknown':
      return null
  }
}

export function sectionOf(route: Route): Section | null {
  const tab = tabOf(route)
  return SECTIONS.find(({ tabs }) => tab !== null && tabs.includes(tab)) ?? null
}

/** Whether a screen shows a simulation, to which the user would attribute the room's events. */
export const showsSimulation = (route: Route): boolean => route.screen === 'lab' && route.path !== 'room'
