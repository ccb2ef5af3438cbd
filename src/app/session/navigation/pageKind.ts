import { repairHash } from './repairHash.ts'

/** Returns which page an address belongs to. Only the app runs a node or a simulation, so a change needs a reload. */
export function pageKindOf(hash: string): 'app' | 'class' | 'rooms' {
  const { path } = repairHash(hash)
  if (path.startsWith('/class')) return 'class'
  return /^\/rooms(\/|$)/.test(path) ? 'rooms' : 'app'
}
