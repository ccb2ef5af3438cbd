/**
 * `npm run test:networks` runs the suites in e2e/networks, which give the server and each student
 * a host of their own. It installs anything that is missing, and ends with `N passed, N failed`.
 * Where they cannot run, it skips them, unless they are required (see requirements.ts).
 *
 * `--all` includes the long suites, which otherwise run only by name. All other arguments go to
 * Vitest, for example `twoNats`.
 */
import { delimiter } from 'node:path'
import { ensureChromium } from './chromium.ts'
import { isRequired, namespaceProblem } from './requirements.ts'
import { runVitest } from './runVitest.ts'
import { printTotal } from './summary.ts'
import { failureOf, installOnDebian, which } from './systemPackages.ts'
import { ensureInstalled } from '../build/setup.ts'

const LONG_SUITES = '**/outages.suite.ts'
/** The programs that the suites run, and the Debian package of each. */
const PACKAGES = {
  ip: 'iproute2',
  nft: 'nftables',
  curl: 'curl',
  openssl: 'openssl',
  socat: 'socat',
  nginx: 'nginx-light',
  turnserver: 'coturn'
}
/**
 * Runs a command in new user, network, mount and process namespaces. The command can then build
 * hosts without being root and has no route to the real network. When it ends, the kernel removes
 * every host and process. `ip netns` keeps its names in /run, so that gets a private mount.
 */
const SANDBOX = [
  ...['unshare', '--user', '--map-root-user', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'],
  ...['sh', '-c', 'mount -t tmpfs none /run && ip link set lo up && "$@"; exit $?', 'sandbox']
]

const missingPackages = () =>
  Object.entries(PACKAGES).flatMap(([program, name]) => (which([program]) === undefined ? [name] : []))

/** @returns why this machine cannot build hosts, and what to do about it */
function prepareNamespaces(): string | null {
  const problem = namespaceProblem()
  if (problem !== null) return problem
  // Debian keeps nft and nginx in folders that only root has on its PATH.
  process.env.PATH = [process.env.PATH, '/usr/sbin', '/sbin'].join(delimiter)
  if (missingPackages().length > 0) installOnDebian(missingPackages())
  if (missingPackages().length > 0) return `Some programs are missing. Install ${missingPackages().join(', ')}.`
  const failure = failureOf([
    ...SANDBOX,
    'sh',
    '-c',
    'ip netns add probe && ip link add type veth && nft add table bridge probe'
  ])
  return failure === null ? null : `This system cannot build test hosts (${failure}). In a container, use --privileged.`
}

async function run() {
  const obstacle = prepareNamespaces()
  if (obstacle !== null) {
    if (isRequired('namespaces')) throw new Error(`QUORUMBLE_REQUIRE demands the network tests. ${obstacle}`)
    console.log(`Skipped all network tests. ${obstacle}`)
    return []
  }
  ensureInstalled()
  await ensureChromium()
  const args = process.argv.slice(2)
  const selection = args.length === 0 ? ['--exclude', LONG_SUITES] : args.filter(arg => arg !== '--all')
  const options = { replay: 'npm run test:networks', prefix: SANDBOX }
  return [await runVitest(['--config=e2e/networks/vitest.config.ts', ...selection], options)]
}

await printTotal(run())
