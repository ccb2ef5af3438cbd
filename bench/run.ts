/**
 * `npm run bench` prints one table per benchmark, and `--only <name>` runs a single one. Ratios are
 * measured within one run, so they also hold on other machines. Absolute values apply only to this
 * machine.
 */
import { availableParallelism, cpus } from 'node:os'
import { ensurePageBuilt } from '#scripts/build/buildPage.mjs'
import { apps } from './apps'
import { backing } from './backing'
import { block } from './block'
import { capture } from './capture'
import { classroom } from './classroom'
import { finality } from './finality'
import { grading } from './grading'
import { growth } from './growth'
import { hall } from './hall/hall'
import { rollCall } from './hall/rollCall'
import { idleServer } from './idle'
import { leaving } from './leaving'
import { lecture } from './lecture'
import { library } from './library'
import { light } from './light'
import { match } from './match'
import { memes } from './memes'
import { oldRoom } from './oldRoom'
import { plots } from './plots'
import { formatReport } from './report'
import type { Report } from './report'
import { simulator } from './simulator'
import { sync } from './sync'
import { tab } from './tab'
import { tabCost } from './tabCost'
import { tenfold } from './tenfold/tenfold'
import { burst, steady } from './testnet/libraryLoad'
import { testnet } from './testnet/testnet'
import { traffic } from './traffic/traffic'
import { wifi } from './wifi'
import { witness } from './witness'
import { workbench } from './workbench'
import { workbenchTab } from './workbenchTab'
import { parseFlags } from '#scripts/build/parseFlags.mjs'

const { values } = parseFlags({
  options: {
    only: { type: 'string' },
    // The duration of the steady benchmark.
    minutes: { type: 'string' },
    // The only reference protocol that the workbench benchmark measures, and the seed of its search or of the match benchmark.
    protocol: { type: 'string' },
    seed: { type: 'string' },
    // The size of the class in the grading benchmark.
    submissions: { type: 'string' },
    // The number of tabs in the memes benchmark.
    tabs: { type: 'string' },
    // The departed visitors in the old-room benchmark, and the blocks in each of its measurements.
    visitors: { type: 'string' },
    blocks: { type: 'string' },
    // The remaining options are those of the testnet benchmark.
    tools: { type: 'string' },
    'install-tools': { type: 'boolean' },
    profile: { type: 'string' }
  }
})

const BENCHMARKS: Record<string, () => Report | Promise<Report>> = {
  block,
  sync,
  growth,
  idle: idleServer,
  'old-room': () => oldRoom(values),
  plots,
  simulator,
  light,
  library,
  apps,
  witness,
  backing,
  tab,
  'tab-cost': tabCost,
  match: () => match(values),
  memes: () => memes(values),
  class: classroom,
  traffic,
  hall,
  'roll-call': rollCall,
  finality,
  leaving,
  lecture,
  wifi,
  capture,
  workbench: () => workbench(values),
  'workbench-tab': workbenchTab,
  grading: () => grading(values),
  testnet: () => testnet(values),
  burst,
  steady: () => steady(values),
  tenfold
}

/** Benchmarks for which the page is built first. */
const NEEDS_BUILT_PAGE = [
  'light',
  'library',
  'apps',
  'tab',
  'tab-cost',
  'memes',
  'class',
  'finality',
  'workbench-tab',
  'old-room'
]

const names = values.only === undefined ? Object.keys(BENCHMARKS) : [values.only]
const unknown = names.find(name => !(name in BENCHMARKS))
if (unknown !== undefined) {
  console.error(`Unknown benchmark "${unknown}". Choose one of: ${Object.keys(BENCHMARKS).join(', ')}.`)
  process.exit(2)
}

if (names.some(name => NEEDS_BUILT_PAGE.includes(name))) ensurePageBuilt('npm run bench')
console.log(`Node ${process.version}, ${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown processor'}\n`)
for (const name of names) {
  const report = await BENCHMARKS[name]?.()
  if (report !== undefined) console.log(`${formatReport(report)}\n`)
}
