/** Runs a measurement in a network namespace of its own, in which it can count every byte. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'

/** WebRTC ignores loopback, so the namespace also gets an ordinary interface. */
const NETWORK_SETUP = [
  'ip link set lo up',
  'ip link add room0 type veth peer name room1',
  'ip address add 10.99.0.1/24 dev room0',
  'ip link set room0 up',
  'ip link set room1 up'
].join(' && ')

const unshareArguments = (...command: string[]): string[] => [
  '-rn',
  'sh',
  '-c',
  `${NETWORK_SETUP} && exec "$@"`,
  'sh',
  ...command
]

export const hasNamespaces = (): boolean => spawnSync('unshare', unshareArguments('true')).status === 0

/**
 * Runs a TypeScript program with `plan` as its argument in JSON.
 * @returns the messages that it sent before it ended
 */
export async function runInNamespace<Result>(program: string, plan: unknown): Promise<Result[]> {
  const command = unshareArguments(process.execPath, program, JSON.stringify(plan))
  const child = spawn('unshare', command, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] })
  const results: Result[] = []
  child.on('message', result => results.push(result as Result))
  await once(child, 'close')
  return results
}
