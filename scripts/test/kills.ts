/**
 * Tests crash recovery. It kills running tabs, browsers and servers, erases databases, fills the
 * browser's quota and the server's disk, and makes two tabs sign with one key, then prints what survived.
 *
 * Usage: `npm run kills [-- --renderers N --browsers N --servers N --wiped N --full N
 * --server-full N --twin-heights N --minutes M --seed S]`
 *
 * The exit code is 1 after a torn write, a lost final block or a double vote, or if the time limit
 * ends the run early.
 */
import { KillHarness, type KillStats } from '#e2e/support/killHarness'
import { createSmallDisk, hasSmallDisks } from '#scripts/test/fixtures/smallDisk'
import { openLevelStore } from '#platform/server/levelStore'
import { storeDirectory } from '#server/data/dataDirectory'
import { parseFlags } from '../build/parseFlags.ts'

/** The size of the server's disk, which holds the chain of the longest run. */
const DISK_MEGABYTES = 256

const { values } = parseFlags({
  options: {
    renderers: { type: 'string', default: '200' },
    browsers: { type: 'string', default: '100' },
    servers: { type: 'string', default: '100' },
    wiped: { type: 'string', default: '10' },
    full: { type: 'string', default: '5' },
    'server-full': { type: 'string', default: '20' },
    'twin-heights': { type: 'string', default: '1000' },
    minutes: { type: 'string', default: '120' },
    seed: { type: 'string', default: '1' }
  }
})

for (const [name, text] of Object.entries(values)) {
  if (/^\d+(\.\d+)?$/.test(text)) continue
  console.error(`--${name} must be a number of at least 0 (got "${text}").`)
  process.exit(2)
}

const fillsDisk = Number(values['server-full']) > 0
if (fillsDisk && !hasSmallDisks()) {
  console.error(
    'Filling the server’s disk needs Linux with user namespaces. To run the other faults, add --server-full 0.'
  )
  process.exit(2)
}

async function storedHeight(dataDir: string): Promise<number> {
  const store = await openLevelStore(storeDirectory(dataDir), null)
  const stored = await store.load().finally(() => store.close())
  return stored?.final.height ?? 0
}

const disk = fillsDisk ? await createSmallDisk(DISK_MEGABYTES) : null
const deadline = Date.now() + Number(values.minutes) * 60_000
const harness = await KillHarness.open(Number(values.seed), disk?.path)
let failures = 0
try {
  const rows: [string, number, (kills: number) => Promise<KillStats>][] = [
    ['renderer crashed', Number(values.renderers), kills => harness.crashRenderers(kills)],
    ['browser killed', Number(values.browsers), kills => harness.killBrowsers(kills)],
    ['server killed', Number(values.servers), kills => harness.killServers(kills)],
    ['database erased', Number(values.wiped), kills => harness.wipeDatabases(kills)],
    ['quota used up', Number(values.full), times => harness.exhaustQuota(times)],
    ['server disk full', Number(values['server-full']), times => harness.fillServerDisk(disk!, times, storedHeight)]
  ]
  console.log(
    'fault             kills  torn  lost finals  double votes    databases discarded  back at the tip slowest (s)'
  )
  for (const [fault, kills, run] of rows) {
    const total: KillStats = { kills: 0, torn: 0, lost: 0, doubleVotes: 0, thrownAway: 0, back: 0, slowestReturnMs: 0 }
    if (kills === 0) continue
    while (total.kills < kills && Date.now() < deadline) {
      const stats = await run(1)
      for (const key of ['kills', 'torn', 'lost', 'thrownAway', 'back'] as const) total[key] += stats[key]
      for (const key of ['doubleVotes', 'slowestReturnMs'] as const) total[key] = Math.max(total[key], stats[key])
    }
    failures += total.torn + total.lost + total.doubleVotes + (kills - total.back)
    const cells = [total.kills, total.torn, total.lost, total.doubleVotes, total.thrownAway, total.back].map(
      (cell, i) => String(cell).padStart([5, 6, 13, 14, 23, 17][i]!)
    )
    console.log(`${fault.padEnd(18)}${cells.join('')}${(total.slowestReturnMs / 1000).toFixed(1).padStart(12)}`)
  }
  const heights = Number(values['twin-heights'])
  if (heights > 0) {
    const sharedKey = await harness.runWithSharedKey(heights)
    // The run also fails if neither tab ever withheld a vote. In that case the tabs never competed
    // for their shared key, and nothing was tested.
    failures += sharedKey.doubleVotes + sharedKey.forks + (sharedKey.heldBack.every(count => count === 0) ? 1 : 0)
    console.log(
      `two tabs with one key and no lock: ${sharedKey.heights} heights, ${sharedKey.doubleVotes} double votes, ${sharedKey.forks} conflicting final blocks; the tabs abstained at ${sharedKey.heldBack.join(' and ')} heights`
    )
  }
} finally {
  await harness.close()
  await disk?.remove()
}
process.exitCode = failures === 0 ? 0 : 1
