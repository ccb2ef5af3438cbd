import { describe, expect, it } from 'vitest'
import { CurrentWork, MAX_EARLIER_RUNS } from './currentWork.svelte.ts'

const run = (seed, at = 0) => `#/lab?r=chaos&s=${seed}&t=${at}`

describe('CurrentWork', () => {
  it.each([
    ['#/lab', run(1)],
    ['#/lab', '#/lab/longest-chain/both?s=1'],
    ['#/lab/longest-chain', '#/lab/longest-chain?s=1'],
    ['#/lab/level/one-move', '#/lab/level/one-move?s=1'],
    ['#/lab/double-spend', '#/lab/double-spend?q=30'],
    ['#/testnet', '#/testnet?path=hour']
  ])('lets %s continue %s, also after a reload', (plain, address) => {
    let stored
    const work = new CurrentWork({}, fields => (stored = JSON.stringify(fields)))
    work.open(address)
    work.open('#/learn')
    expect([work.isShown(plain, address), work.isShown(plain, '#/learn')]).toEqual([true, false])
    expect(new CurrentWork(JSON.parse(stored)).resolve(plain)).toBe(address)
  })

  it('leaves other addresses alone', () => {
    const work = new CurrentWork()
    work.open(run(1))
    work.open('#/lab/level/one-move?s=1')
    for (const hash of [run(2), '#/lab/longest-chain', '#/lab/level/liar', '#/lab/workbench', '#/chain'])
      expect([work.resolve(hash), work.isShown(hash, run(1))]).toEqual([hash, false])
  })

  it('keeps the user’s run when examples replace it, but not the examples', () => {
    const work = new CurrentWork()
    work.change(run(1))
    work.open(run(2))
    work.open(run(3))
    expect([work.takeEarlierRun(), work.takeEarlierRun()]).toEqual([run(1), null])
  })

  it('takes another moment or protocol for the same run', () => {
    const work = new CurrentWork()
    work.change(run(1))
    work.open(run(1, 500).replace('?', '/longest-chain?'))
    expect(work.hasEarlierRun).toBe(false)
  })

  it('returns to the moment at which a run was left, unless another run has replaced it', () => {
    const work = new CurrentWork()
    work.open(run(1))
    work.leave(run(1, 500))
    expect([work.latestMomentOf(run(1)), work.latestMomentOf(run(2))]).toEqual([run(1, 500), run(2)])
    work.open(run(2))
    work.leave(run(1, 900))
    expect(work.resolve('#/lab')).toBe(run(2))
  })

  it('still knows the user’s run after Back', () => {
    const work = new CurrentWork()
    work.change(run(1))
    work.open(run(2))
    work.open(run(1))
    expect(work.hasEarlierRun).toBe(false)
    work.open(run(3))
    expect(work.takeEarlierRun()).toBe(run(1))
  })

  it('reaches each of the user’s latest runs in turn', () => {
    const work = new CurrentWork()
    const runs = Array.from({ length: MAX_EARLIER_RUNS + 5 }, (_, seed) => run(seed))
    for (const hash of runs) {
      work.open(`${hash}&example`)
      work.change(hash)
    }
    const reached = new Set(runs.map(() => work.takeEarlierRun()))
    expect(reached).toEqual(new Set(runs.slice(-MAX_EARLIER_RUNS - 1)))
  })

  it('ignores malformed storage', () => {
    const work = new CurrentWork({ addresses: [7, null, '/lab?s=1'], earlierRuns: 'x' })
    expect([work.resolve('#/lab'), work.hasEarlierRun]).toEqual(['#/lab', false])
  })
})
