/** Plays the run that a longest-chain link encodes and describes it for the terminal. */
import { chainHorizonMs, confirmations } from '#shared/lab/longestChain'
import { parseChainLink } from '#shared/lab/longestChainLink'
import { traceLongestChain } from './traceLongestChain.ts'

/** @returns the lines to print, or a single error message if the link is invalid */
export function describeChainLink(query: string): string[] | string {
  const link = parseChainLink(query)
  if (link === null) return 'This is not a valid link to a lab run.'
  const result = traceLongestChain(link.script, chainHorizonMs(link.script))
  if (!result.ok) return result.message
  const { blocks, tips, names, digest } = result.value
  const lastTips = [...new Map(tips.map(({ node, tip }) => [node, tip])).values()]
  const lines = blocks.slice(1).map(({ id, height, miner, minedAt }) => {
    const count = Math.max(...lastTips.map(tip => confirmations(blocks, tip, id)))
    const outcome = count === 0 ? 'stale' : `${count} confirmation${count === 1 ? '' : 's'}`
    return `#${height} ${(minedAt / 1000).toFixed(3)} s: ${names[miner]}, ${outcome}`
  })
  return [...lines, `four words: ${digest}`]
}
