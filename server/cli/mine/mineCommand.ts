/** Parses the command line of `quorumble mine`. */
import type { ScanName } from '#shared/space'
import { SCAN_MODES } from '#node/plots/sampling'
import { expandHome } from '#platform/server/homePath'
import { formatFlags, HELP_FLAG, readFlags } from '../options/flags.ts'
import type { FlagTable } from '../options/flags.ts'
import { warnOfIgnoredVariables } from '../options/ignoredVariables.ts'
import { LOG_FLAG, readLogLevel } from '../options/logOption.ts'
import type { LogLevel } from '../../serverOptions.ts'
import { readChoice, readPlot } from '../options/optionValues.ts'
import { StartError } from '../../startError.ts'

const MINE_FLAGS = {
  plot: {
    value: '<MiB>',
    help: 'total plot size, from 1 to 7680 MiB; what is missing is created, and no plot is deleted'
  },
  scan: { value: '<mode>', help: 'how much of a plot to read per block: whole (default), sample, filter or adaptive' },
  log: LOG_FLAG,
  help: HELP_FLAG
} as const satisfies FlagTable

export const MINE_HELP = `Runs a miner without a browser. It stores plots on disk and uses them to propose blocks in proof-of-space rooms.

  quorumble mine <settings.json> [options]

${formatFlags(MINE_FLAGS)}

Required settings: PlotDirectory, PlotMetadataPath, NodeAddress, PrivateKeyPath and NetworkId, and NodePort unless
NodeAddress is a URL or includes the port. NodeAddress can be a room's address, such as https://class.example/r/<name>/.
Optional settings, with their defaults: MaxConcurrentProofs (1), ProofGenerationTimeoutSeconds (60),
ConnectionRetryIntervalSeconds (5), MaxConnectionRetries (10) and EnablePerformanceMonitoring (true).
MaxConcurrentProofs, ProofGenerationTimeoutSeconds and EnablePerformanceMonitoring can be changed while the miner runs.`

export interface MineOptions {
  file: string
  plotBytes: number | null
  scan: ScanName
  log?: LogLevel | undefined
}

/** @returns null if --help was given */
export function readMineOptions(args: readonly string[]): MineOptions | null {
  const { flags, positionals } = readFlags(MINE_FLAGS, args, process.env, {
    helpCommand: 'quorumble mine --help',
    allowPositionals: true
  })
  if (flags.help) return null
  warnOfIgnoredVariables({ name: 'mine', flags: MINE_FLAGS, args }, process.env)
  const [file, ...more] = positionals
  if (file === undefined || more.length > 0)
    throw new StartError(
      'Give exactly one settings file: quorumble mine <settings.json>. Run "quorumble mine --help" for its format.'
    )
  return {
    file: expandHome(file),
    plotBytes: readPlot(flags.plot),
    scan: readChoice(flags.scan ?? 'whole', SCAN_MODES, '--scan mode'),
    log: readLogLevel(flags.log)
  }
}
