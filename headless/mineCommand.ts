/** Parses the command line of `quorumble mine`. */
import { parseArgs } from 'node:util'
import type { ScanName } from '../src/bridge/space'
import { SCANS } from '../src/node/plots/samplingOf'
import { readPlot, StartError } from './options'

export const MINE_HELP = `A miner without a browser: it keeps plots on a disk and makes blocks with them, where space decides.

  quorumble mine <settings.json> [options]

  --plot <MiB>                  keep plots of 1 to 7680 MiB: what is missing is made first
  --scan <how>                  whole, sample, filter or adaptive: how much of a plot is read for a block; default whole
  --help                        this text

The file has PlotDirectory, PlotMetadataPath, NodeAddress, NodePort, PrivateKeyPath and NetworkId, and as you like MaxConcurrentProofs (1),
ProofGenerationTimeoutSeconds (60), ConnectionRetryIntervalSeconds (5), MaxConnectionRetries (10) and EnablePerformanceMonitoring (true).
MaxConcurrentProofs, ProofGenerationTimeoutSeconds and EnablePerformanceMonitoring may be changed while it runs.`

export interface MineOptions {
  file: string
  plotBytes: number | null
  scan: ScanName
}

/** @returns null if --help was given */
export function readMineOptions(args: readonly string[]): MineOptions | null {
  const { values, positionals } = readArgs(args)
  if (values.help) return null
  const [file, ...more] = positionals
  if (file === undefined || more.length > 0)
    throw new StartError('Name one file with settings: quorumble mine <settings.json>. "quorumble mine --help" tells what it holds.')
  return { file, plotBytes: readPlot(values.plot), scan: readScan(values.scan) }
}

function readScan(text: string): ScanName {
  const how = SCANS.find(name => name === text)
  if (how === undefined) throw new StartError(`A plot cannot be read "${text}". Known are ${SCANS.join(', ')}.`)
  return how
}

function readArgs(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { plot: { type: 'string' }, scan: { type: 'string', default: 'whole' }, help: { type: 'boolean', short: 'h' } }
    })
  } catch (error) {
    throw new StartError(`${(error as Error).message.split('. ')[0]}. Run "quorumble mine --help" for the options.`)
  }
}
