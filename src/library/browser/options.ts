/** The options of the browser's `startNode`, and the checks that need no worker. */
import type { ApiResult } from '#shared/apiResult'
import { badOption } from '../failures.ts'
import type { JoinOptions } from '../joinOptions.ts'
import { checkNodeOptions } from '../nodeOptions.ts'
import type { WorkerOptions } from './messages.ts'

export interface LightNodeOptions extends JoinOptions {
  /** A page always runs a light node. */
  role?: 'light'
  /** The name of a new agent. If omitted, a name is generated. */
  name?: string
  /** A label for the stored key, so that one site can have several agents. Defaults to `default`. */
  data?: string
  /** The text of a key file. The node uses it in place of the stored key, and does not store it. */
  key?: string
}

const OPTIONS = ['join', 'role', 'name', 'data', 'key', 'networkId', 'checkpoint']

/** Resolves a path, as of a server behind the site's own proxy. The worker checks all other values. */
const absolute = (address: string, page: string): string =>
  /^\.{0,2}\//.test(address) ? new URL(address, page).href : address

/** @param page the address of the page that runs the node */
export function readOptions(
  options: LightNodeOptions,
  page: string,
  warn: (text: string) => void
): ApiResult<Omit<WorkerOptions, 'slotName' | 'roomWithKey'>> {
  const mistake = checkNodeOptions(options)
  if (mistake !== null) return mistake
  const given: Record<string, unknown> = { ...options }
  if ((given.role ?? 'light') !== 'light') return badOption('role', "'light' in a page", given.role)
  if (typeof (given.key ?? '') !== 'string')
    return { ok: false, code: 'bad-option', message: "'key' must be the text of a key file, as a string." }
  const unknown = Object.keys(given).filter(name => given[name] !== undefined && !OPTIONS.includes(name))
  if (unknown.length > 0) warn(`startNode() ignores '${unknown.join("', '")}'. It takes ${OPTIONS.join(', ')}.`)
  const { join, name, data, key, networkId, checkpoint } = options
  return {
    ok: true,
    value: {
      join: [join].flat().map(address => absolute(address, page)),
      name: name ?? null,
      data: data ?? 'default',
      key: key ?? null,
      networkId,
      checkpoint
    }
  }
}
