/**
 * `npm run bench` prints one table per benchmark, and `--only <name>` runs a single one. Ratios are
 * measured within one run, so they also hold on other machines. Absolute values apply only to this
 * machine.
 */
import { availableParallelism, cpus } from 'node:os'
import { parseArgs } from 'node:util'
import { ensurePage } from '../scripts/lib/page.mjs'
import { block } from './block'
import { card } from './card'
import { classroom } from './classroom'
import { codec } from './codec'
import { finality } from './finality'
import { growth } from './growth'
import { idleServer } from './idle'
import { lab } from './lab'
import { leaving } from './leaving'
import { light } from './light'
import { memes } from './memes'
import { plots } from './plots'
import { format } from './report'
import type { Report } from './report'
import { seats } from './seats'
import { signatures } from './signatures'
import { simulator } from './simulator'
import { state } from './state'
import { sync } from './sync'
import { tab } from './tab'
import { tabCost } from './tabCost'
import { tabLab } from './tabLab'
import { tabSimulator } from './tabSimulator'
import { tabTasks } from './tabTasks'
import { witness } from './witness'

const SUBJECTS: Record<string, () => Report | Promise<Report>> = {
  signatures,
  block,
  state,
  sync,
  growth,
  idle: idleServer,
  codec,
  memes,
  plots,
  card,
  seats,
  simulator,
  lab,
  'tab-lab': tabLab,
  'tab-simulator': tabSimulator,
  light,
  witness,
  tab,
  'tab-cost': tabCost,
  'tab-tasks': tabTasks,
  class: classroom,
  finality,
  leaving
}

/** Benchmarks for which the page is built first. */
const IN_TABS = ['tab-lab', 'tab-simulator', 'light', 'tab', 'tab-cost', 'tab-tasks', 'class', 'finality']

const { values } = parseArgs({ options: { only: { type: 'string' } } })
const names = values.only === undefined ? Object.keys(SUBJECTS) : [values.only]
const unknown = names.find(name => !(name in SUBJECTS))
if (unknown !== undefined) {
  console.error(`Unknown benchmark "${unknown}". Choose one of: ${Object.keys(SUBJECTS).join(', ')}.`)
  process.exit(2)
}

if (names.some(name => IN_TABS.includes(name))) ensurePage('npm run bench')
console.log(`Node ${process.version}, ${availableParallelism()} × ${cpus()[0]?.model.trim() ?? 'unknown processor'}\n`)
for (const name of names) {
  const report = await SUBJECTS[name]?.()
  if (report !== undefined) console.log(`${format(report)}\n`)
}
