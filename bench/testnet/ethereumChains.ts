/**
 * Runs anvil and `hardhat node` for comparison. Neither is a dependency of this project, so they
 * are loaded from a folder in which npm has installed them.
 */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { keccak_256 } from '@noble/hashes/sha3.js'
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { CLIENTS } from './contender.ts'
import type { Chain, Contender, SignedTransfer } from './contender.ts'
import { requestJson } from './httpClient.ts'

/** The package in which anvil's makers publish its executable for this platform. */
const ANVIL = `@foundry-rs/anvil-${process.platform}-${process.arch === 'x64' ? 'amd64' : process.arch}`
/** The versions that docs/reference/performance.md reports. The last package signs the transfers. */
const PACKAGES = [`${ANVIL}@1.7.1`, 'hardhat@2.29.1', 'micro-eth-signer@0.14.0']

/** The block interval of the timed runs, which is Quorumble's shortest. */
const BLOCK_INTERVAL_MS = 100
/** The chain id that both tools use by default. */
const CHAIN_ID = 31_337n
/** The fee limit per unit of gas, in wei. It stays above the base fee even after full blocks. */
const MAX_FEE_PER_GAS = 10n ** 15n
/** Each client's balance in wei, which covers all its fees. */
const BALANCE = 10n ** 27n

/** The part of micro-eth-signer that the benchmark uses. */
interface EthereumSigner {
  addr: { fromPrivateKey(key: string): string }
  Transaction: {
    prepare(fields: object, strict: boolean): { signBy(key: string): { toHex(withSignature: boolean): string } }
  }
}

export function installTools(folder: string): void {
  console.log(`Installing ${PACKAGES.join(', ')} into ${folder} …`)
  writeFileSync(join(folder, 'package.json'), '{ "private": true }')
  execFileSync('npm', ['install', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error', ...PACKAGES], {
    cwd: folder,
    stdio: 'inherit',
    shell: process.platform === 'win32'
  })
}

/**
 * Returns the tools that are installed in `folder`. Each runs without its request log, once with
 * its default of mining as soon as a transaction arrives, and once with a fixed block interval.
 * @param scratch an empty folder for their configuration and caches
 */
export function ethereumChains(folder: string, scratch: string): Contender[] {
  const inPackage = (name: string, ...path: string[]) => join(folder, 'node_modules', name, ...path)
  const versionOf = (name: string) =>
    (JSON.parse(readFileSync(inPackage(name, 'package.json'), 'utf8')) as { version: string }).version
  const isInstalled = (name: string) => existsSync(inPackage(name))
  if (!isInstalled('micro-eth-signer') || !(isInstalled(ANVIL) || isInstalled('hardhat')))
    throw new Error(`${folder} lacks the tools to compare with. Run this there: npm install ${PACKAGES.join(' ')}`)

  const signer = createRequire(join(folder, 'package.json'))('micro-eth-signer') as EthereumSigner
  const shared = {
    cwd: folder,
    // An empty home folder holds no consent to telemetry, and CI turns off the check for updates.
    env: { HOME: scratch, CI: 'true', HARDHAT_DISABLE_TELEMETRY_PROMPT: 'true' },
    isReady: async (port: number) => (await call(port, 'eth_blockNumber')) !== null,
    connect: createConnect(signer)
  }
  const anvil = (mode: string, ...args: string[]): Contender => ({
    ...shared,
    name: `anvil ${versionOf(ANVIL)}, ${mode}`,
    command: port => [inPackage(ANVIL, 'bin', 'anvil'), '--silent', '--port', String(port), ...args]
  })
  const hardhat = (mode: string, mining: { auto: boolean; interval: number }): Contender => {
    const config = join(scratch, `hardhat-${mining.interval}.config.cjs`)
    writeFileSync(config, `module.exports = ${JSON.stringify({ networks: { hardhat: { mining } } })}`)
    const args = [inPackage('hardhat', 'internal', 'cli', 'bootstrap.js'), '--config', config, 'node']
    return {
      ...shared,
      name: `hardhat node ${versionOf('hardhat')}, ${mode}`,
      command: port => [process.execPath, ...args, '--hostname', '127.0.0.1', '--port', String(port)]
    }
  }
  const [instant, timed] = ['instant mining', `${BLOCK_INTERVAL_MS} ms blocks`]
  const found: Contender[] = []
  // With concurrent clients, anvil's instant mining can stop while transactions are pending.
  if (isInstalled(ANVIL))
    found.push({ ...anvil(instant), skipsLoad: true }, anvil(timed, '--block-time', String(BLOCK_INTERVAL_MS / 1000)))
  if (isInstalled('hardhat'))
    found.push(
      hardhat(instant, { auto: true, interval: 0 }),
      hardhat(timed, { auto: false, interval: BLOCK_INTERVAL_MS })
    )
  return found
}

function createConnect({ addr, Transaction }: EthereumSigner): (port: number) => Promise<Chain> {
  const keys = Array.from({ length: CLIENTS }, (_, i) => createHash('sha256').update(`client ${i}`).digest('hex'))
  const addresses = keys.map(key => addr.fromPrivateKey(key))
  // Signing is slow, and both tools accept the same transfers.
  const signed = new Map<string, SignedTransfer>()
  const sign = (client: number, nonce: number): SignedTransfer => {
    const fields = {
      to: addresses[(client + 1) % CLIENTS],
      value: 1n,
      nonce: BigInt(nonce),
      chainId: CHAIN_ID,
      maxFeePerGas: MAX_FEE_PER_GAS
    }
    const raw = Transaction.prepare(fields, false).signBy(keys[client]!).toHex(true)
    const id = `0x${bytesToHex(keccak_256(hexToBytes(raw.slice(2))))}`
    return { id, body: bodyOf('eth_sendRawTransaction', [raw]) }
  }
  return async port => {
    await call(port, 'hardhat_setLoggingEnabled', false)
    for (const address of addresses) await call(port, 'hardhat_setBalance', address, `0x${BALANCE.toString(16)}`)
    return {
      sign: (client, nonce) => {
        const key = `${client}/${nonce}`
        if (!signed.has(key)) signed.set(key, sign(client, nonce))
        return signed.get(key)!
      },
      submit: ({ body }) => send(port, body),
      isFinal: async ({ id }) => {
        const receipt = (await call(port, 'eth_getTransactionReceipt', id)) as { status: string } | null
        if (receipt !== null && receipt.status !== '0x1') throw new Error(`Transfer ${id} failed.`)
        return receipt !== null
      }
    }
  }
}

const bodyOf = (method: string, params: unknown[]): string => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })

const call = (port: number, method: string, ...params: unknown[]): Promise<unknown> =>
  send(port, bodyOf(method, params))

async function send(port: number, body: string): Promise<unknown> {
  const { result, error } = await requestJson<{ result: unknown; error?: { message: string } }>(port, '/', body)
  if (error !== undefined) throw new Error(error.message)
  return result
}
