/** Starts the Quorumble server, nginx and coturn on test hosts. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { programFile } from '#scripts/build/testPrograms'
import { runNginx, shippedSite } from '../../support/nginx.ts'
import type { NodeStatus } from '../../support/node.ts'
import { waitFor } from '../../support/wait.ts'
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
  return shippedSite('nginx.conf', host.folder).replace('location / {', `location ${path} {`)
}

/** @param site the content of nginx's `http` block */
export async function startNginx(host: Host, site: string): Promise<void> {
  await runNginx(mkdtempSync(join(host.folder, 'nginx-')), site, args => host.start('nginx', ...args))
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
