/**
 * Measures `quorumble testnet`, and optionally anvil and `hardhat node`, one after the other and
 * with the same clients.
 */
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { ensurePackageBuilt } from '#scripts/build/buildPackage'
import { formatDuration, formatNumber, formatRatio } from '../report.ts'
import type { Report, Row } from '../report.ts'
import { CLIENTS } from './contender.ts'
import { ethereumChains, installTools } from './ethereumChains.ts'
import { measureChain } from './measureChain.ts'
import type { Measurement } from './measureChain.ts'
import { quorumbleChain } from './quorumbleChain.ts'

export interface TestnetBenchOptions {
  /** A folder in which npm has installed anvil or hardhat. */
  tools?: string | undefined
  /** Installs both into a temporary folder instead. */
  'install-tools'?: boolean | undefined
  /** A folder for CPU profiles of the Quorumble processes. */
  profile?: string | undefined
}

/** The default testnet comes first, because the ratios refer to it. */
const TESTNETS = [
  '--nodes 4',
  '--nodes 4 --block-interval 100 --family midnight:leader',
  '--nodes 1 --block-interval 100'
]

const formatBytes = (bytes: number): string => `${formatNumber(bytes / 1e6)} MB`

const METRICS: [key: keyof Measurement, label: string, format: (value: number) => string][] = [
  ['startMs', 'start-up', formatDuration],
  ['idleBytes', 'memory after start-up', formatBytes],
  ['peakBytes', 'peak memory', formatBytes],
  ['receiptMs', 'time to a final receipt', formatDuration],
  ['transfers', 'transfers sent under load', String],
  ['transfersPerSecond', 'final transfers per second', formatNumber],
  ['cpuMsPerTransfer', 'CPU time per transfer', formatDuration]
]

export async function testnet(options: TestnetBenchOptions): Promise<Report> {
  await ensurePackageBuilt()
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'quorumble-testnet-'))
  if (options['install-tools']) installTools(scratch.path)
  const tools = options['install-tools'] ? scratch.path : options.tools
  if (tools === undefined) console.log('To compare with anvil and hardhat, add --install-tools or --tools <folder>.')
  const contenders = [
    ...TESTNETS.map(flags => quorumbleChain(flags, options.profile)),
    ...(tools === undefined ? [] : ethereumChains(resolve(tools), scratch.path))
  ]
  const rows: Row[] = []
  let baseline: Measurement | undefined
  for (const contender of contenders) {
    console.log(`Measuring ${contender.name} …`)
    const measured = await measureChain(contender)
    baseline ??= measured
    rows.push({ what: contender.name, absolute: '', ratio: '' })
    for (const [key, label, format] of METRICS) {
      const value = measured[key]
      if (value !== undefined)
        rows.push({ what: `  ${label}`, absolute: format(value), ratio: formatRatio(value / baseline[key]!) })
    }
  }
  return { title: `Local testnets, ${CLIENTS} HTTP clients`, ratioOf: 'relative to the first', rows }
}
