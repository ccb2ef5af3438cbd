/** @module-tag slow */
import { EventEmitter } from 'node:events'
import { expect, it, vi } from 'vitest'
import { houseEntrant, runMatch } from '#shared/match/runMatch'
import { openMatchThreads } from './matchThreads.ts'

const lostSeeds = vi.hoisted((): number[] => [])

vi.mock('node:os', async original => ({ ...(await original()), availableParallelism: () => 3 }))
vi.mock('node:worker_threads', () => ({
  Worker: class extends EventEmitter {
    postMessage({ seed }) {
      lostSeeds.push(seed)
      setImmediate(() => {
        this.emit('error', new Error('Out of memory'))
        this.emit('exit', 1)
      })
    }
    terminate = () => Promise.resolve()
  }
}))

it('plays a seed again if its thread crashes, with the same result', async () => {
  const script = 'const decide = () => ({ social: { meme: { square: [32 * Math.random(), 9] } } })'
  const entrants = ['a', 'b'].map(name => houseEntrant(name, script))
  const settings = { firstSeed: 1, seeds: 6, blocks: 24 }
  await using threads = openMatchThreads(settings.seeds, () => undefined)
  const alone = await runMatch(entrants, settings, threads.lanes.slice(0, 1))
  // A second match starts the other threads.
  expect(await runMatch(entrants, settings, threads.lanes)).toEqual(alone)
  expect(lostSeeds).toHaveLength(2)
})
