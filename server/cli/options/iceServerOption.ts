/**
 * Parses `--ice-server` and the TURN secret. An error names an entry by its position and never
 * quotes it, because a mistyped entry can hold a password anywhere.
 */
import { isIP } from 'node:net'
import { domainToASCII } from 'node:url'
import { MAX_ICE_SERVERS } from '#shared/iceServers'
import type { IceServerSetting } from '../../serverOptions.ts'
import type { Environment } from './flags.ts'
import { StartError } from '../../startError.ts'
import { readSecretFile } from './secretFile.ts'
import { readPathVariable, warnOfQuotedSecret } from './variables.ts'

/** Maximum size of a TURN user name or password. STUN limits a user name to this many bytes. */
const MAX_CREDENTIAL_BYTES = 508
/** The highest port number. */
const MAX_PORT = 65_535

const STUN_EXAMPLE = 'stun:turn.example:3478'
const TURN_EXAMPLE = 'turn:user:password@turn.example:3478'
const DNS_NAME = /^(?![\d.]+$)[\w-]+(\.[\w-]+)*\.?$/

type Refuse = (problem: string) => never

/**
 * @param text URLs separated by commas
 * @throws StartError if a browser could not use one of them
 */
export function readIceServers(text: string | undefined, env: Environment): IceServerSetting[] {
  // Split only before a scheme, so that a password may contain a comma.
  const entries = (text ?? '')
    .split(/[\s,]+(?=(?:stun|turn)s?:|$)/i)
    .map(entry => entry.trim())
    .filter(entry => entry !== '')
  if (entries.length > MAX_ICE_SERVERS)
    throw new StartError(`--ice-server has ${entries.length} entries. Give at most ${MAX_ICE_SERVERS}.`)
  const secret = readSecret(env)
  const servers = entries.map((entry, index) =>
    readEntry(entry, secret, problem => {
      throw new StartError(`${entries.length > 1 ? `Entry ${index + 1} of ` : ''}--ice-server ${problem}`)
    })
  )
  if (secret !== null && !servers.some(server => 'secret' in server))
    throw new StartError(
      'A TURN secret is set, but no TURN server uses it. Name one without a user and password: --ice-server turn:turn.example:3478'
    )
  return servers
}

function readEntry(entry: string, secret: string | null, refuse: Refuse): IceServerSetting {
  const parts = /^((?:stun|turn)s?):(\/\/)?(?:(.*)@)?([^?]*)(?:\?(.*))?$/is.exec(entry)
  if (parts === null)
    return refuse(`must start with stun:, stuns:, turn: or turns:, as in ${STUN_EXAMPLE} or ${TURN_EXAMPLE}`)
  const [, schemeText = '', slashes, login, address = '', query] = parts
  const scheme = schemeText.toLowerCase()
  const isTurn = scheme.startsWith('turn')
  const example = isTurn ? TURN_EXAMPLE : STUN_EXAMPLE
  if (slashes) refuse(`has "//" after "${scheme}:". Leave out the slashes, as in ${example}`)
  const url = `${scheme}:${readAddress(address, example, refuse)}`
  if (!isTurn) {
    if (login !== undefined || query !== undefined)
      refuse(`is a STUN server, which takes no user, password or "?transport". Write it as in ${example}`)
    return { url }
  }
  if (query !== undefined && !/^transport=(udp|tcp)$/i.test(query))
    refuse('has an unknown parameter. After the port, only ?transport=udp or ?transport=tcp may follow.')
  const turnUrl = query === undefined ? url : `${url}?${query.toLowerCase()}`
  if (login !== undefined) return { url: turnUrl, ...readLogin(login, refuse) }
  if (secret !== null) return { url: turnUrl, secret }
  return refuse(
    `is a TURN server without credentials. Set QUORUMBLE_TURN_SECRET to its shared secret, or write it as in ${example}`
  )
}

/** Returns `host` or `host:port` in the form that browsers accept. */
function readAddress(address: string, example: string, refuse: Refuse): string {
  if (isIP(address) === 6) refuse('has an IPv6 address without brackets. Write it as in [2001:db8::1]:3478')
  const [, ipv6, name = '', port] = /^(?:\[(.+)\]|([^\s:/\\#]+))(?::(\d+))?$/.exec(address) ?? []
  const host = ipv6 === undefined ? domainToASCII(name) : `[${ipv6}]`
  const isHost = ipv6 === undefined ? isIP(name) === 4 || DNS_NAME.test(host) : isIP(ipv6) === 6 && !ipv6.includes('%')
  if (!isHost) refuse(`has no valid host and port. Write each entry as in ${example}`)
  if (port === undefined) return host
  if (Number(port) < 1 || Number(port) > MAX_PORT)
    refuse(`has a port that is out of range. Give a number from 1 to ${MAX_PORT}; the usual one is 3478.`)
  return `${host}:${Number(port)}`
}

function readLogin(login: string, refuse: Refuse): { username: string; credential: string } {
  const [, username, credential] = /^([^:]+):(.+)$/s.exec(login) ?? []
  if (username === undefined || credential === undefined)
    return refuse(`needs both a user and a password before the "@", as in ${TURN_EXAMPLE}`)
  const decode = (text: string): string => {
    let decoded: string
    try {
      decoded = decodeURIComponent(text)
    } catch {
      return refuse('has a "%" in its user or password that is not a percent-encoding. Write it as %25.')
    }
    if (Buffer.byteLength(decoded) > MAX_CREDENTIAL_BYTES)
      refuse(`has a user or password of more than ${MAX_CREDENTIAL_BYTES} bytes. Choose a shorter one.`)
    return decoded
  }
  return { username: decode(username), credential: decode(credential) }
}

/** The secret has no flag, because other users of the machine can see flags. */
function readSecret(env: Environment): string | null {
  const secret = env.QUORUMBLE_TURN_SECRET?.trim() ?? ''
  const file = readPathVariable(env, 'QUORUMBLE_TURN_SECRET_FILE')
  warnOfQuotedSecret('QUORUMBLE_TURN_SECRET', secret, "Remove them, unless the TURN server's secret has them too.")
  if (!file) return secret || null
  if (secret)
    throw new StartError('QUORUMBLE_TURN_SECRET and QUORUMBLE_TURN_SECRET_FILE are both set. Set one of them.')
  return readSecretFile(file, 'TURN secret', 'QUORUMBLE_TURN_SECRET_FILE').secret.trim()
}
