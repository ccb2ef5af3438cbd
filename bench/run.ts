/**
 * `npm run bench` prints one table per benchmark, and `--only <name>` runs a single one. Ratios are
 * measured within one run, so they also hold on other machines. Absolute values apply only to this
 * machine.
 */
import { availableParallelism, cpus } from 'node:os'
import { ensurePageBuilt } from '#scripts/build/buildPage'
import { apps } from './apps.ts'
import { backing } from './backing.ts'
import { block } from './block.ts'
import { capture } from './capture.ts'
import { classroom } from './classroom.ts'
import { finality } from './finality.ts'
import { grading } from './grading.ts'
import { growth } from './growth.ts'
import { hall } from './hall/hall.ts'
import { rollCall } from './hall/rollCall.ts'
import { idleServer } from './idle.ts'
import { leaving } from './leaving.ts'
import { lecture } from './lecture.ts'
import { library } from './library.ts'
import { light } from './light.ts'
import { match } from './match.ts'
import { memes } from './memes.ts'
import { oldRoom } from './oldRoom.ts'
import { plots } from './plots.ts'
import { formatReport } from './report.ts'
import type { Report } from './report.ts'
import { rooms } from './rooms/rooms.ts'
import { simulator } from './simulator.ts'
import { sync } from './sync.ts'
import { tab } from './tab.ts'
import { tabCost } from './tabCost.ts'
import { tenfold } from './tenfold/tenfold.ts'
import { burst, steady } from './testnet/libraryLoad.ts'
import { testnet } from './testnet/testnet.ts'
import { traffic } from './traffic/traffic.ts'
import { wifi } from './wifi.ts'
import { witness } from './witness.ts'
import { workbench } from './workbench.ts'
import { workbenchTab } from './workbenchTab.ts'
import { parseFlags } from '#scripts/build/parseFlags'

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
    // The only part of the rooms benchmark or of the match benchmark to run.
    job: { type: 'string' },
    // The number of seeds for each field of the match benchmark, and whether all of them are played in the sandbox.
    seeds: { type: 'string' },
    sandbox: { type: 'boolean' },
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
  rooms: () => rooms(values),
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
