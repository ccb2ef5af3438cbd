/**
 * Encodes a longest-chain run as a URL query. The format is that of labLink.ts with one more
 * parameter, `h`, for the hash power, so a link can switch between the two protocols.
 */
import type { LabScript } from './lab.ts'
import { formatLabLink, MAX_LINK_LENGTH, parseLabLink } from './labLink.ts'
import type { LabLink } from './labLink.ts'
import type { ChainScript } from './longestChain.ts'

/** A script for both protocols. Only BFT reads the family, and only longest chain the hash power. */
export type SharedScript = ChainScript & LabScript

export interface ChainLink extends LabLink {
  script: SharedScript
}

/** Adds the lab's default BFT rules to a script that names none. */
export const withBftRules = (script: ChainScript): SharedScript => ({
  family: 'midnight',
  mode: 'lowestHash',
  ...script
})

/** @returns null if the run does not fit in a link */
export function formatChainLink(link: ChainLink, maxLength = MAX_LINK_LENGTH): string | null {
  const { power } = link.script
  return formatLabLink(link, maxLength, power && [`h=${power.join('-')}`])
}

/**
 * Checks only the syntax; the simulator decides whether the run itself is valid.
 * @returns null if the query does not describe a run
 */
export function parseChainLink(query: string): ChainLink | null {
  const parts = query.split('&')
  const isPower = (part: string): boolean => part.startsWith('h=')
  const link = parseLabLink(parts.filter(part => !isPower(part)).join('&'))
  const power = parts.find(isPower)?.slice(2)
  if (link === null || power === undefined) return link
  if (!/^\d{1,3}(-\d{1,3}){0,99}$/.test(power)) return null
  return { ...link, script: { ...link.script, power: power.split('-').map(Number) } }
}
