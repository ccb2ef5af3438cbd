/** Runs real nginx with a configuration from `deploy/`. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { browserProgram } from '#scripts/test/browserPrograms'
import { waitFor } from './wait.ts'

/** The timeout for nginx to listen. */
const START_MS = 60_000
/** The ports of the servers in the shipped files, in order. */
const SHIPPED_PORTS = [8080, 8081]

export interface Nginx {
  /** The path of its self-signed certificate. */
  certificate: string
  stop(): Promise<void>
}

/** Returns a shipped file with the paths of a self-signed certificate, which it writes into the folder. */
export function shippedSite(file: string, folder: string): string {
  const base = join(folder, 'class.example')
  const names = 'subjectAltName=DNS:class.example,IP:127.0.0.1'
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=class.example -addext ${names}`.split(' ')
  execFileSync('openssl', [...request, '-keyout', `${base}.key`, '-out', `${base}.pem`], { stdio: 'ignore' })
  return readFileSync(join('deploy', file), 'utf8').replaceAll('/etc/ssl/', `${folder}/`)
}

/**
 * Starts nginx as a single process that writes only into `folder`, and waits until it listens.
 * @param site the content of its `http` block
 * @param start runs nginx with these arguments
 */
export async function runNginx<Program extends { output(): string }>(
  folder: string,
  site: string,
  start: (args: string[]) => Program
): Promise<Program> {
  const tempPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(use => `${use}_temp_path ${use};`)
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; user root root; pid nginx.pid; events {}
    http { include /etc/nginx/mime.types; access_log off; ${tempPaths.join(' ')}\n${site}\n}`
  )
  const nginx = start(['-p', folder, '-e', 'stderr', '-c', 'nginx.conf'])
  const state = async () => ({ isListening: existsSync(join(folder, 'nginx.pid')), output: nginx.output() })
  await waitFor('nginx to start', state, ({ isListening }) => isListening, START_MS)
  return nginx
}

/** Serves `https://127.0.0.1:<port>/` by a shipped file, of which only the ports and the certificate change. */
export async function startLocalNginx(file: string, port: number, servers: { port: number }[]): Promise<Nginx> {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-nginx-'))
  const site = shippedSite(file, folder)
    .replaceAll(/(?<=127\.0\.0\.1:)\d+/g, shipped => String(servers[SHIPPED_PORTS.indexOf(Number(shipped))]!.port))
    .replace('listen 443', `listen 127.0.0.1:${port}`)
  const { child, exit } = await runNginx(folder, site, args => {
    const started = spawn(browserProgram('nginx'), args, { stdio: ['ignore', 'ignore', 'pipe'] })
    let output = ''
    started.stderr.on('data', (text: Buffer) => (output += String(text)))
    return { child: started, exit: once(started, 'exit'), output: () => output }
  })
  return {
    certificate: join(folder, 'class.example.pem'),
    async stop() {
      child.kill()
      await exit
      rmSync(folder, { recursive: true, force: true })
    }
  }
}
