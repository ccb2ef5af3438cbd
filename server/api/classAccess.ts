/**
 * Keeps the pages of other web sites away from `/api/class`. These checks only restrain browsers: a
 * program can send any header. See docs/reference/security.md.
 */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import type { ApiError } from '../http/apiTypes.ts'
import type { Reporter } from '../reporter.ts'

/** Also accepts underscores, which Windows allows in the name of a computer. */
const HOST_HEADER = /^(?:\[([\da-f:.]{2,45})\]|([\w.-]{1,254}))(?::\d+)?$/i
/** Matches a name with one label, or with a suffix that nobody can register in the public DNS. */
const LOCAL_NAME = /^[^.]+$|\.(local|localhost|localdomain|internal|intranet|lan|home|home\.arpa|corp|test)$/
/** The maximum number of host names remembered from the teacher's requests. One is usual. */
const MAX_TEACHER_HOSTS = 16
/** The maximum number of refused host names that are logged, since clients choose them freely. */
const MAX_LOGGED_HOSTS = 8

const CROSS_ORIGIN: ApiError = {
  code: 'cross-origin',
  message:
    'A page of another site cannot use this class. Open the page that this server provides. If you did, reload it.'
}

const BAD_HOST: ApiError = { code: 'bad-host', message: 'The Host header is not a valid host and port.' }

export interface ClassAccessInit {
  /** The host names that the operator has declared as this server's. */
  hosts: readonly string[]
  /** The names that the teacher has used so far. */
  teacherHosts?: Set<string>
  isFromTeacher: (request: IncomingMessage) => Promise<boolean>
  report: Reporter
}

export class ClassAccess {
  private readonly init: ClassAccessInit
  readonly #hosts: ReadonlySet<string>
  readonly #teacherHosts: Set<string>
  readonly #loggedHosts = new Set<string>()

  constructor(init: ClassAccessInit) {
    this.init = init
    this.#teacherHosts = init.teacherHosts ?? new Set()
    this.#hosts = new Set(init.hosts.map(canonicalName))
  }

  /** Returns why the request must be refused, or null if the class may answer it. */
  async refusalOf(request: IncomingMessage): Promise<ApiError | null> {
    if (isCrossOrigin(request.headers)) return CROSS_ORIGIN
    if (cannotBeRebinding(request.headers)) return null
    const [, ipv6, name = ipv6] = HOST_HEADER.exec(request.headers.host ?? 'localhost') ?? []
    if (name === undefined) return BAD_HOST
    const host = canonicalName(name)
    if (isIP(host) !== 0 || LOCAL_NAME.test(host) || this.#hosts.has(host) || this.#teacherHosts.has(host)) return null
    if (!(await this.init.isFromTeacher(request))) return this.#refuseHost(host)
    // Another site does not know the secret, so the name that the teacher uses is this server's.
    if (this.#teacherHosts.size < MAX_TEACHER_HOSTS) this.#teacherHosts.add(host)
    return null
  }

  #refuseHost(host: string): ApiError {
    const message =
      `The class is not served at ${host}, because that name could belong to another site. If the name is yours, ` +
      `open the teacher’s address under it, or start the server with --allow-host ${host}.`
    if (!this.#loggedHosts.has(host) && this.#loggedHosts.size < MAX_LOGGED_HOSTS) {
      this.#loggedHosts.add(host)
      this.init.report.warn(message)
    }
    return { code: 'unknown-host', message }
  }
}

const canonicalName = (name: string): string => name.toLowerCase().replace(/\.$/, '')

/** Whether a browser reports that a page of another origin made the request. */
function isCrossOrigin(headers: IncomingHttpHeaders): boolean {
  const site = headers['sec-fetch-site']
  if (site !== undefined) return site !== 'same-origin' && site !== 'none'
  if (headers.origin === undefined) return false
  // Another origin cannot add either of these headers without a preflight request, which is
  // refused. The page sends X-Requested-With, because a proxy may have rewritten Host.
  if (headers['x-requested-with'] === 'quorumble') return false
  const forwardedHost = String(headers['x-forwarded-host'] ?? '').split(',')[0]!
  const originHost = /^https?:\/\/(.+)$/.exec(headers.origin)?.[1]
  return originHost === undefined || ![headers.host ?? '', forwardedHost].some(host => isSameHost(host, originHost))
}

function isSameHost(a: string, b: string): boolean {
  const withoutDefaultPort = (host: string): string =>
    host
      .trim()
      .toLowerCase()
      .replace(/:(80|443)$/, '')
  return withoutDefaultPort(a) === withoutDefaultPort(b)
}

/**
 * Whether the headers rule out DNS rebinding, in which a site points its own name at this server.
 * Such a page uses plain http, because the server has no certificate for that name. It can forge
 * X-Forwarded-* headers, but it can neither add Sec-Fetch-Mode, which browsers send only over https
 * and to localhost, nor remove Accept-Language.
 */
function cannotBeRebinding(headers: IncomingHttpHeaders): boolean {
  const isProxied = ['forwarded', 'x-forwarded-for', 'x-forwarded-proto'].some(name => name in headers)
  return 'sec-fetch-mode' in headers || (isProxied && !('accept-language' in headers))
}
