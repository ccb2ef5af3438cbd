/** What `quorumble testnet` prints once the validators are running. */
import { hostAddresses, isLoopbackHost, urlHost } from '../../address/hostAddresses.ts'
import { listAdapters, readRouting } from '../../address/systemNetwork.ts'
import type { Testnet, TestnetAccount } from '../../testnet/types.ts'

/** The output of `--json`. */
export interface TestnetSummary extends Pick<Testnet, 'url' | 'port' | 'networkId' | 'pageIsBuilt' | 'resumed'> {
  /** The process to which a script sends SIGTERM, which differs from that of `npx`. */
  pid: number
  /** The address that other machines most likely reach, or null if the testnet is on loopback. */
  networkUrl: string | null
  family: string
  blockIntervalMs: number
  validators: { name: string; publicKey: string }[]
  /** `nonce` is that of the account's next transaction. Funding an account uses its first ones. */
  accounts: (TestnetAccount & { balance: string; nonce: number })[]
}

export async function summarise(net: Testnet, host: string): Promise<TestnetSummary> {
  const { url, port, networkId, pageIsBuilt, resumed } = net
  const { family, room } = net.nodes[0]!.status()
  const accounts = net.accounts.map(async account => {
    const found = await net.nodes[0]!.account(account.publicKey)
    if (!found.ok) throw new Error(found.message)
    // On one line, a key file is easy to copy from a terminal.
    const key = JSON.stringify(JSON.parse(account.key))
    return { ...account, key, balance: found.value.balance, nonce: found.value.nextNonce }
  })
  return {
    url,
    networkUrl: await networkUrlOf(host, port),
    port,
    pid: process.pid,
    networkId,
    family,
    blockIntervalMs: room.blockIntervalMs,
    pageIsBuilt,
    resumed,
    validators: net.nodes.map(({ name, publicKey }) => ({ name, publicKey })),
    accounts: await Promise.all(accounts)
  }
}

async function networkUrlOf(host: string, port: number): Promise<string | null> {
  if (isLoopbackHost(urlHost(host))) return null
  const [likeliest] = hostAddresses(host, listAdapters(), await readRouting())
  return likeliest!.kind === 'loopback' ? null : `http://${likeliest!.host}:${port}`
}

/** The address comes last, so that the keys do not scroll it out of view. */
export function formatSummary(summary: TestnetSummary, dataFolder: string | undefined): string {
  const { accounts, validators } = summary
  const nameWidth = Math.max(...[...accounts, ...validators].map(({ name }) => name.length))
  const row = (name: string, ...cells: string[]) => `  ${[name.padEnd(nameWidth), ...cells].join('  ')}`
  const section = (title: string, rows: string[]) => (rows.length === 0 ? [] : [title, ...rows, ''])
  return [
    '',
    ...section(
      'Account keys, for signTransaction or for "Use another key" on the Node screen',
      accounts.map(({ name, key }) => row(name, key))
    ),
    ...section(
      'Accounts, with their balances in thousandths and their next nonces',
      accounts.map(({ name, publicKey, balance, nonce }) => row(name, publicKey, balance, `nonce ${nonce}`))
    ),
    ...section(
      'Validators',
      validators.map(({ name, publicKey }) => row(name, publicKey))
    ),
    `The testnet is running at ${summary.url}`,
    ...(summary.networkUrl === null ? [] : [`Other machines reach it at ${summary.networkUrl}`]),
    `Network ${summary.networkId}`,
    `The family is ${summary.family}, with a block every ${summary.blockIntervalMs} ms.`,
    dataFolder === undefined
      ? 'The chain is in memory, and is lost when the testnet stops. Add --data <folder> to keep it.'
      : `The chain ${summary.resumed ? 'has resumed from' : 'is stored in'} ${dataFolder}.`,
    summary.pageIsBuilt
      ? 'Open the address in a browser to join, or use the HTTP API (api/status).'
      : 'The page is not built, so only the HTTP API (api/status) works. Run "npm run build".',
    'Press Ctrl-C to stop.'
  ].join('\n')
}

/** @returns null if only this machine can connect */
export function exposureWarning(host: string): string | null {
  if (isLoopbackHost(urlHost(host))) return null
  return (
    `Warning: other machines can connect to ${host}, and every key follows from the seed. Treat the keys as ` +
    'public: anyone who guesses the seed can spend from the accounts and sign as the validators.'
  )
}
