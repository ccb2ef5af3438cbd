/** Starts the Quorumble server, nginx and coturn on test hosts. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { programFile } from '#scripts/build/testPrograms'
import type { NodeStatus } from '../../support/node.ts'
import { waitFor } from '../../support/wait.ts'
import { PUBLIC_NAME } from './host.ts'
import type { Host, Program } from './host.ts'

const START_MS = 60_000

/** The parts of a reply to the teacher that let others into the class. */
interface ClassKeys {
  invitation: { code: string; secret: string }
  projectorKey: string
}

export interface Server extends Program {
  /** Returns the teacher's address, as an operator gets it when the output is redirected. */
  teacherUrl(): Promise<string>
  /** Does what opening the teacher's screen does: from now on the page asks visitors for their name. */
  openClass(): Promise<ClassKeys>
  api<T>(path: string): Promise<T>
  status(): Promise<NodeStatus>
}

/**
 * Starts the server with its default port and rules. A host has one data folder.
 * @param variables environment variables, each as NAME=value
 */
export async function startServerOn(host: Host, flags: string[] = [], variables: string[] = []): Promise<Server> {
  const command = [process.execPath, await programFile('server'), '--data', join(host.folder, 'data'), ...flags]
  const program = host.start('env', ...variables, ...command)
  const hasStarted = (output: string) => output.includes('Press Ctrl-C to stop')
  await waitFor('the server to start', async () => program.output(), hasStarted, START_MS)
  const api = async <T>(path: string, ...curlFlags: string[]) =>
    JSON.parse(await host.get(`http://127.0.0.1:8080/api/${path}`, ...curlFlags)) as T
  const openClass = () => {
    const teacher = readFileSync(join(host.folder, 'data', 'teacher'), 'utf8').trim()
    return api<ClassKeys>('class', '--json', JSON.stringify({ teacher }))
  }
  const teacherUrl = async () => (await host.run(...command, '--teacher-url')).trim().split('\n')[0]!
  return { ...program, teacherUrl, openClass, api, status: () => api<NodeStatus>('status') }
}

/**
 * Returns deploy/nginx.conf with the edits that its comments ask for, and a self-signed
 * certificate.
 */
export function documentedSite(host: Host, path = '/'): string {
  const base = join(host.folder, PUBLIC_NAME)
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${PUBLIC_NAME}`.split(' ')
  execFileSync('openssl', [...request, '-keyout', `${base}.key`, '-out', `${base}.pem`], { stdio: 'ignore' })
  return readFileSync('deploy/nginx.conf', 'utf8')
    .replaceAll('/etc/ssl/', `${host.folder}/`)
    .replace('location / {', `location ${path} {`)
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

/**
 * Starts coturn on the public host, with the configuration from the server's manual.
 * @returns the shared secret
 */
export function startTurnServer(host: Host): string {
  const [settings = ''] = /^realm=[^`]+/m.exec(readFileSync('docs/guides/hosting.md', 'utf8')) ?? []
  const file = join(host.folder, 'turnserver.conf')
  writeFileSync(file, settings)
  host.start('turnserver', '-c', file, '--log-file=stdout', `--pidfile=${file}.pid`, `--db=${file}.db`)
  return /^static-auth-secret=(.+)/m.exec(settings)![1]!
}
