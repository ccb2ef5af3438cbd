/** Parses the command line of `quorumble mine`. */
import { parseArgs } from 'node:util'
import type { ScanName } from '../../src/bridge/space'
import { SCAN_MODES } from '../../src/node/plots/sampling'
import { readPlot, StartError } from './options'

export const MINE_HELP = `Runs a miner without a browser. It stores plots on disk and uses them to propose blocks in proof-of-space rooms.

  quorumble mine <settings.json> [options]

  --plot <MiB>                  total plot size, from 1 to 7680 MiB; missing plots are created at start-up
  --scan <mode>                 how much of a plot to read per block: whole (default), sample, filter or adaptive
  --help                        show this help

Required settings: PlotDirectory, PlotMetadataPath, NodeAddress, NodePort, PrivateKeyPath and NetworkId.
Optional settings, with their defaults: MaxConcurrentProofs (1), ProofGenerationTimeoutSeconds (60),
ConnectionRetryIntervalSeconds (5), MaxConnectionRetries (10) and EnablePerformanceMonitoring (true).
MaxConcurrentProofs, ProofGenerationTimeoutSeconds and EnablePerformanceMonitoring can be changed while the miner runs.`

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
    throw new StartError(
      'Give exactly one settings file: quorumble mine <settings.json>. Run "quorumble mine --help" for its format.'
    )
  return { file, plotBytes: readPlot(values.plot), scan: readScan(values.scan) }
}

function readScan(text: string): ScanName {
  const scan = SCAN_MODES.find(name => name === text)
  if (scan === undefined)
    throw new StartError(`Unknown --scan mode "${text}". Choose one of: ${SCAN_MODES.join(', ')}.`)
  return scan
}

function readArgs(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        plot: { type: 'string' },
        scan: { type: 'string', default: 'whole' },
        help: { type: 'boolean', short: 'h' }
      }
    })
  } catch (error) {
    throw new StartError(`${(error as Error).message.split('. ')[0]}. Run "quorumble mine --help" for the options.`)
  }
}
