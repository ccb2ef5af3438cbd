/**
 * Some tests skip themselves on a machine that lacks a program or a privilege. QUORUMBLE_REQUIRE
 * lists those that a machine is meant to have, such as `coturn,promtool` or `all`, and a run then
 * fails without them. A missing browser or Spin always fails a run that needs it.
 */
import { spawnSync } from 'node:child_process'
import { findPromtool } from './promtool.ts'
import { failureOf, which } from './systemPackages.ts'

/** @returns why this machine cannot create namespaces, and what to do about it */
export function namespaceProblem(): string | null {
  if (process.platform !== 'linux') return 'Network namespaces exist only on Linux. Use a Linux machine or WSL 2.'
  const refusal = failureOf(['unshare', '--user', '--map-root-user', '--net', 'true'])
  if (refusal === null) return null
  return `This system does not allow network namespaces (${refusal}). Allow unprivileged user namespaces, or in a container use --privileged.`
}

/** @returns why the tests cannot run the server as another user, and what to do about it */
export function rootProblem(): string | null {
  if (process.getuid?.() !== 0) return 'Only root can start a server as another user. Run the tests as root.'
  const nobody = 65534
  const { status } = spawnSync(process.execPath, ['--check', import.meta.filename], { uid: nobody, gid: nobody })
  return status === 0 ? null : 'Other users cannot read Node or this checkout. Move them out of root’s home.'
}

const PROBES: Record<string, () => string | null> = {
  namespaces: namespaceProblem,
  root: rootProblem,
  coturn: () => (which(['turnserver']) ? null : 'turnserver is not on the PATH. Install coturn.'),
  promtool: () => (findPromtool() ? null : 'promtool is not on the PATH. Install Prometheus.')
}

/** @throws Error for an unknown name, because a misspelt one would let the tests skip unnoticed */
function requiredNames() {
  const known = Object.keys(PROBES)
  const names = (process.env.QUORUMBLE_REQUIRE ?? '').split(/[\s,]+/).filter(Boolean)
  const unknown = names.find(name => name !== 'all' && !known.includes(name))
  if (unknown !== undefined)
    throw new Error(`QUORUMBLE_REQUIRE contains "${unknown}". Use all, or any of ${known.join(', ')}.`)
  return names.includes('all') ? known : names
}

export const isRequired = (name: 'namespaces' | 'root' | 'coturn' | 'promtool') => requiredNames().includes(name)

export const missingRequirements = (): { name: string; problem: string }[] =>
  requiredNames().flatMap(name => {
    const problem = PROBES[name]?.()
    return problem ? [{ name, problem: `QUORUMBLE_REQUIRE demands ${name}. ${problem}` }] : []
  })
