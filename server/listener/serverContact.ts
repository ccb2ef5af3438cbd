/** Lets a command find the server that runs on its data folder. */
import { CREDENTIAL_HEADER } from '#shared/apps/apps'
import { ROOMS_PATH } from '#shared/rooms/roomsApi'
import { localHost } from '../address/hostAddresses.ts'
import { proofOfRun, readListening } from '../data/listening.ts'
import { drawSecret, isSameSecret } from '../data/secretFile.ts'
import { operatorSecretIn } from '../rooms/stored/operatorSecret.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { StartError } from '../startError.ts'

/** How long a server may take to identify itself or to report its health. A container's health check allows 30 s. */
const ANSWER_TIMEOUT_MS = 20_000

const localUrlOf = ({ host, port }: ServerOptions): string => `http://${localHost(host)}:${port}`

/**
 * Puts in the addresses that the server recorded, unless flags name others. They replace those of variables, which a
 * container's image sets whatever flags its server has.
 */
export async function withRecordedAddress(options: ServerOptions, args: readonly string[]): Promise<ServerOptions> {
  const recorded = await readListening(options.dataDirectory)
  if (recorded === null) return options
  const has = (flag: string): boolean => args.some(arg => arg === flag || arg.startsWith(`${flag}=`))
  return {
    ...options,
    host: has('--host') ? options.host : recorded.host,
    port: has('--port') ? options.port : recorded.port,
    publicUrl: has('--public-url') ? options.publicUrl : (recorded.publicUrl ?? options.publicUrl)
  }
}

/**
 * Implements `--health`.
 * @throws StartError unless the server is healthy
 */
export async function checkHealth(options: ServerOptions): Promise<string> {
  const url = `${localUrlOf(options)}/healthz`
  const response = await fetch(url, { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) }).catch(() => null)
  if (response === null) throw new StartError(`No server answers at ${url}. Start it, or name its folder with --data.`)
  const body = await response.text().catch(() => '')
  if (!response.ok) throw new StartError(`${url} answers with status ${response.status}. ${body}`)
  return body
}

export interface ServerContact {
  /** Without a closing slash. */
  url: string
  /** Sends one of the operator's calls. */
  call: (call: object) => Promise<Response>
}

/**
 * Another program may have taken the port, so it gets the operator's secret only after proving that it runs on this folder.
 * @returns null if it does not
 */
export async function contactServer(options: ServerOptions): Promise<ServerContact | null> {
  const url = localUrlOf(options)
  const post = (call: object, init: RequestInit) =>
    fetch(url + ROOMS_PATH, { method: 'POST', body: JSON.stringify(call), redirect: 'error', ...init })
  const recorded = await readListening(options.dataDirectory)
  if (recorded === null) return null
  const challenge = drawSecret()
  const proof: unknown = await post({ kind: 'identify', challenge }, { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) })
    .then(response => response.json())
    .catch(() => null)
  if (!isSameSecret(proofOfRun(recorded.runSecret, challenge), proof)) return null
  const headers = { [CREDENTIAL_HEADER]: await operatorSecretIn(options.dataDirectory).require() }
  return { url, call: call => post(call, { headers }) }
}
