/** The options of `quorumble page`. */
import { serverFolder } from '#shared/serverUrl'
import { expandHome } from '#platform/server/homePath'
import { parseServerAddress } from '../node/roomDiscovery.ts'
import { formatFlags, HELP_FLAG, readFlags } from './options/flags.ts'
import type { FlagTable } from './options/flags.ts'
import { StartError } from '../startError.ts'

const PAGE_FLAGS = {
  room: {
    value: '<url>',
    help: 'the address of the server whose room visitors join, such as https://class.example (default: none, so only tabs of one browser find each other)'
  },
  help: HELP_FLAG
} as const satisfies FlagTable

export const PAGE_HELP = `Copies the web page into a folder for static hosting.

  quorumble page <folder> [options]

${formatFlags(PAGE_FLAGS)}
`

export interface PageOptions {
  folder: string
  /** The folder of the default room's server, or null for none. */
  room: URL | null
}

/**
 * @returns null if the help was requested
 * @throws StartError if the arguments are invalid
 */
export function readPageOptions(args: readonly string[]): PageOptions | null {
  const syntax = { helpCommand: 'quorumble page --help', allowPositionals: true }
  const { flags, positionals } = readFlags(PAGE_FLAGS, args, process.env, syntax)
  if (flags.help) return null
  const [folder, ...more] = positionals
  if (!folder || more.length > 0) throw new StartError('Give exactly one folder: quorumble page <folder>.')
  return { folder: expandHome(folder), room: flags.room === undefined ? null : readRoom(flags.room) }
}

function readRoom(text: string): URL {
  // Guessing http would produce a page that cannot reach its room from an https host.
  if (!/^\s*https?:\/\//i.test(text))
    throw new StartError(`--room is "${text}". Give the server's address with https:// or http:// in front.`)
  return serverFolder(parseServerAddress(text))
}
