/** Starts the Quorumble server, nginx and coturn on test hosts. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { programFile } from '../../../scripts/build/testPrograms.mjs'
import type { NodeStatus } from '../../support/node'
import { waitFor } from '../../support/wait'
import { PUBLIC_ADDRESS, PUBLIC_NAME } from './host'
import type { Host, Program } from './host'

const START_MS = 60_000

export interface Server extends Program {
  dataDir: string
  api<T>(path: string): Promise<T>
  status(): Promise<NodeStatus>
}

/** Starts the server with its default port and rules. A host has one data folder. */
export async function startServerOn(host: Host, ...flags: string[]): Promise<Server> {
  const dataDir = join(host.folder, 'data')
  const program = host.start(process.execPath, await programFile('server'), '--data', dataDir, ...flags)
  const hasStarted = (output: string) => output.includes('Press Ctrl-C to stop')
  await waitFor('the server to start', async () => program.output(), hasStarted, START_MS)
  const api = async <T>(path: string) => JSON.parse(await host.get(`http://127.0.0.1:8080/api/${path}`)) as T
  return { ...program, dataDir, api, status: () => api<NodeStatus>('status') }
}

/** Creates a self-signed certificate for `PUBLIC_NAME`. */
export function createCertificate(host: Host): { certificate: string; key: string } {
  const files = { certificate: join(host.folder, 'certificate.pem'), key: join(host.folder, 'key.pem') }
  const request = `req -x509 -newkey rsa:2048 -noenc -subj /CN=${PUBLIC_NAME}`.split(' ')
  execFileSync('openssl', [...request, '-keyout', files.key, '-out', files.certificate], { stdio: 'ignore' })
  return files
}

/** @param site the content of nginx's `http` block */
export async function startNginx(host: Host, site: string): Promise<void> {
  const folder = mkdtempSync(join(host.folder, 'nginx-'))
  const tempPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(use => `${use}_temp_path ${use};`)
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; user root root; pid nginx.pid; events {}
    http { include /etc/nginx/mime.types; access_log off; ${tempPaths.join(' ')}\n${site}\n}`
  )
  const nginx = host.start('nginx', '-p', folder, '-e', 'stderr', '-c', 'nginx.conf')
  const state = async () => ({ isListening: existsSync(join(folder, 'nginx.pid')), output: nginx.output() })
  await waitFor('nginx to start', state, ({ isListening }) => isListening, START_MS)
}

/** Starts coturn on the public host, as a STUN and TURN server with one account. */
export function startTurnServer(host: Host, account: string): void {
  const network = [`--listening-ip=${PUBLIC_ADDRESS}`, '--no-tls', '--no-dtls', '--no-cli']
  const files = ['-n', '--log-file=stdout', `--pidfile=${host.folder}/turn.pid`, `--db=${host.folder}/turn.db`]
  host.start('turnserver', ...files, ...network, '--lt-cred-mech', `--realm=${PUBLIC_NAME}`, `--user=${account}`)
}
