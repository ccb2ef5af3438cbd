/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import { plotSeedAt } from '#agent/plotting'
import { toHex } from '#core/encoding/bytes'
import { configWith } from '#core/families/registry'
import { decodeSpaceClaim } from '#core/families/spacetime/claim'
import { challengeOf } from '#core/plots/challenge'
import { plotPages } from '#core/plots/pages'
import { scanLeavesFast } from '#core/plots/fastScan'
import { spacetime } from '#core/families/spacetime/rules'
import { plotRoot } from '#core/families/spacetime/plot'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { FIXED_TREASURY } from '#core/chain/fixedTreasury'
import { createGenesis } from '#core/chain/genesis'
import { signerAt, TEST_TIME } from '#core/testing/network'
import { NodeCore } from '../../full/nodeCore.ts'
import { MemoryFolder } from './memoryFolder.ts'
import { Miner } from './miner.ts'
import { MinerLauncher } from './minerLauncher.ts'
import { PlotService } from './plotService.ts'

const founder = signerAt(0)
/** A fake helper thread that does its work on the calling thread. */
const spawnHelper = () => ({
  thread: { pages: async (...wanted) => plotPages(...wanted), scan: async (...wanted) => scanLeavesFast(...wanted) },
  end: () => undefined
})
const platformFor = (folder, card = async () => null) => ({
  folderOf: async () => folder,
  yieldToEventLoop,
  now: () => performance.now(),
  spawnHelper,
  gpuGenerator: card,
  gpuScanner: async () => null
})
const yieldToEventLoop = () => new Promise(resolve => setImmediate(resolve))
const MATURITY = 3

/**
 * Starts a single-node network whose store writes always succeed. The miner runs in real time, so
 * the test yields to it after each step.
 */
async function startMiner(folder, heights, times = {}) {
  const { value: config } = configWith(spacetime, 0, { maturity: MATURITY })
  const created = createGenesis({
    name: 'Alone',
    time: TEST_TIME,
    salt: new Uint8Array(32),
    founders: [{ publicKey: founder.publicKey, name: 'Ada' }],
    config: { ...config, ...times }
  })
  const genesis = { ...created, treasury: FIXED_TREASURY }
  const { value: core } = NodeCore.open({ genesis, signer: founder, name: 'Ada' }, null, TEST_TIME)
  let now = TEST_TIME
  let ids = 0
  const logged = []
  const handle = input => {
    let wake = now + 1000
    for (const waiting = core.handle(input, now); waiting.length > 0;) {
      const effect = waiting.shift()
      if (effect.type === 'wake') wake = effect.at
      if (effect.type === 'store')
        waiting.push(...core.handle({ type: 'stored', row: effect.row, outcome: { ok: true } }, now))
    }
    miner?.tick()
    return wake
  }
  const submit = async intent => (handle({ type: 'submit', id: ++ids, intent }), { ok: true, value: { id: '' } })
  const thread = new PlotService(platformFor(folder))
  const miner = new Miner(
    {
      core,
      now: () => now,
      submit,
      found: (challenge, answer) => handle({ type: 'proved', challenge, answer }),
      count: () => undefined,
      log: text => logged.push(text)
    },
    thread,
    2
  )
  await miner.open()
  const run = async until => {
    for (let steps = 0; core.tree.final.height < until && steps < 100 * until; steps++) {
      const wake = handle({ type: 'tick' })
      for (let i = 0; i < 20; i++) await yieldToEventLoop()
      now = Math.max(now + 1, wake)
    }
  }
  if (heights > 0) await run(heights)
  return { core, miner, thread, run, logged }
}

const waitUntilComplete = async thread => {
  while ((await thread.plots()).some(({ state }) => state !== 'whole')) await yieldToEventLoop()
}

describe('Miner', () => {
  it('registers a completed plot and produces blocks with it once the registration is old enough', async () => {
    const { core, miner, thread, run, logged } = await startMiner(new MemoryFolder(), 2)
    expect(await miner.runCommand({ kind: 'make', bytes: 1 << 20 })).toMatchObject({
      ok: true,
      value: { counts: true, plots: [{ leaves: 32_768, registeredAt: null }] }
    })
    await waitUntilComplete(thread)
    await run(10)
    const { value: view } = await miner.runCommand(null)
    const registeredAt = Number(view.plots[0].registeredAt)
    expect(logged).toEqual(['Registering a plot with 32768 leaves.'])
    const number = core.tree.final.state.plots().findIndex(({ leaves }) => leaves === 32_768)
    expect(number).toBeGreaterThan(0)
    await run(registeredAt + MATURITY + 6)
    const used = Array.from(
      { length: 6 },
      (_, i) => decodeSpaceClaim(core.tree.at(registeredAt + MATURITY + i)[0].header.claim)?.plot
    )
    // The plot is 128 times as large as the automatic plot.
    expect(used.filter(plot => plot === number).length).toBeGreaterThanOrEqual(5)
    expect((await miner.runCommand(null)).value).toMatchObject({ place: 'memory', share: 1 })
    expect(view.expectedWaitMs).not.toBeNull()
    const { best } = (await miner.runCommand(null)).value
    expect(best.length).toBeGreaterThan(3)
    // For each proof-of-space challenge, the miner scans 4,096 plot leaves.
    expect(Math.max(...best.map(({ oneIn }) => oneIn))).toBeGreaterThan(1000)
    expect((await miner.runCommand(null)).value.missing).toEqual([])
    // The plot's reads and wins are counted and summarised.
    const [{ reads, wins, rank, record }] = (await miner.runCommand(null)).value.plots
    const won = Array.from(
      { length: core.tree.final.height },
      (_, i) => decodeSpaceClaim(core.tree.at(i + 1)[0].header.claim)?.plot
    )
    expect([wins, rank]).toEqual([won.filter(plot => plot === number).length, 1])
    expect(reads).toBeGreaterThan(MATURITY)
    expect(record).toMatch(new RegExp(`^Read ${reads} times since start-up at \\d+ MB/s, produced ${wins} blocks\\.$`))
    expect((await miner.runCommand(null)).value.plots[0]).toMatchObject({
      leftMs: null,
      answerMs: expect.any(Number),
      computeMs: expect.any(Number)
    })
    // A removed plot stays registered. A new plot of the same size reuses its seed, while a plot of
    // a different size gets a new seed.
    await miner.runCommand({ kind: 'remove', plot: view.plots[0].name })
    expect((await miner.runCommand(null)).value).toMatchObject({ plots: [], missing: [32_768] })
    await miner.runCommand({ kind: 'make', bytes: 1 << 21 })
    await miner.runCommand({ kind: 'make', bytes: 1 << 20 })
    const made = (await miner.runCommand(null)).value
    expect(made.plots.map(({ seed, leaves }) => [seed === view.plots[0].seed, leaves])).toEqual([
      [false, 65_536],
      [true, 32_768]
    ])
  })

  it('finds a proof for the next challenge at the same height if no plot has a proof for the first challenge', async () => {
    // A challenge without a proof is rare. The chain of this genesis has one, as the last assertion checks.
    const { core, miner, thread, run } = await startMiner(new MemoryFolder(), 2, { blockIntervalMs: 1000 })
    await miner.runCommand({ kind: 'make', bytes: 1 << 20 })
    await waitUntilComplete(thread)
    await run(10)
    const from = Number((await miner.runCommand(null)).value.plots[0].registeredAt) + MATURITY
    await run(from + 120)
    const windows = Array.from(
      { length: 60 },
      (_, i) => decodeSpaceClaim(core.tree.at(from + 60 + i)[0].header.claim)?.window ?? 'none'
    )
    expect(windows).not.toContain('none')
    expect(Math.max(...windows)).toBeGreaterThan(0)
  })

  it('depends only on its injected host and plot thread', async () => {
    const { core, thread, miner, run } = await startMiner(new MemoryFolder(), 0)
    await thread.make(plotSeedAt(1), 64)
    await waitUntilComplete(thread)
    await miner.runCommand(null)
    await run(6)
    const [asked, found] = [[], []]
    const answer = { proof: null, shares: [] }
    const other = new Miner(
      {
        core,
        now: () => TEST_TIME,
        submit: async () => ({ ok: true, value: { id: '' } }),
        found: (...each) => found.push(each),
        count: () => undefined,
        log: () => undefined
      },
      {
        useThreads: async () => undefined,
        open: async () => 'disk',
        plots: () => thread.plots(),
        gpuSpeedup: async () => null,
        answer: async questions => (asked.push(...questions), questions.map(() => answer))
      },
      1
    )
    await other.open()
    other.tick()
    await yieldToEventLoop()
    const { chain, height } = core.head().state
    expect(asked.map(({ challenge }) => challenge)).toContainEqual(challengeOf(chain.seed, Number(height) + 2, 0))
    expect(found).toEqual(asked.map(({ challenge }) => [challenge, answer]))
  })

  it('generates plots with the configured number of threads, and rejects an invalid or excessive number', async () => {
    const { miner, thread } = await startMiner(new MemoryFolder(), 0)
    expect((await miner.runCommand({ kind: 'threads', count: 2 })).value).toMatchObject({ threads: 2, cores: 2 })
    await miner.runCommand({ kind: 'make', bytes: 1 << 20 })
    await waitUntilComplete(thread)
    const [{ root }] = await thread.plots()
    expect(root).toBe(toHex(plotRoot(founder.publicKey, plotSeedAt(1), 1 << 15, PAGE_FUNCTION)))
    for (const count of [0, 3, 1.5])
      expect(await miner.runCommand({ kind: 'threads', count })).toMatchObject({ ok: false, code: 'bad-threads' })
  })

  it('rejects a new plot and states the limit if the size is invalid, there are too many plots or disk space is short', async () => {
    const { miner } = await startMiner(new MemoryFolder(3 << 20), 0)
    for (const bytes of [0, 1000, NaN, Infinity])
      expect(await miner.runCommand({ kind: 'make', bytes })).toMatchObject({ ok: false, code: 'bad-plot' })
    expect(await miner.runCommand({ kind: 'make', bytes: 16 << 26 })).toMatchObject({
      ok: false,
      message: expect.stringContaining('you can add 15 more')
    })
    expect(await miner.runCommand({ kind: 'make', bytes: 1 << 27 })).toMatchObject({
      ok: false,
      message: 'This needs 128 MiB, but the disk has only 3 MiB free. Choose a smaller size, or free some space first.'
    })
    expect((await miner.runCommand(null)).value.plots).toEqual([])
  })

  it('creates several plots of the maximum size when the user asks for more space than one plot can hold', async () => {
    const { miner, core } = await startMiner(new MemoryFolder(), 0)
    const { value } = await miner.runCommand({ kind: 'make', bytes: 3 << 26 })
    await miner.runCommand({ kind: 'pause' })
    expect(value.plots.map(({ leaves }) => leaves)).toEqual([1 << 21, 1 << 21, 1 << 21])
    expect(new Set(value.plots.map(({ seed }) => seed)).size).toBe(3)
    expect(value.countedBytes).toBe(2 ** 29)
    expect(core.head().height).toBe(0)
  })
})

describe('PlotService', () => {
  const owner = founder.publicKey
  const openService = async folder => {
    const thread = new PlotService(platformFor(folder))
    await thread.open(owner)
    return thread
  }

  it('on opening a folder, loads its complete plots, resumes an interrupted plot and ignores unrelated files', async () => {
    const folder = new MemoryFolder()
    const first = await openService(folder)
    await first.make(plotSeedAt(1), 1 << 14)
    while ((await first.plots())[0].made === 0) await yieldToEventLoop()
    await first.pause()
    while ((await first.plots())[0].state === 'making') await yieldToEventLoop()
    await (await folder.open('letter.txt')).write(0, new Uint8Array(10))
    await (await folder.open('broken.plot')).write(0, new Uint8Array(300))
    const again = await openService(folder)
    expect(
      (await again.plots()).map(({ name, state, problem }) => [name.split('-')[1] ?? name, state, problem])
    ).toEqual([
      ['16384.plot', 'making', null],
      ['broken.plot', 'unreadable', 'This file is not a plot.']
    ])
    while ((await again.plots())[0].state !== 'whole') await yieldToEventLoop()
    await again.remove('broken.plot')
    expect([...folder.files.keys()]).toEqual([(await again.plots())[0].name, 'letter.txt'])
  })

  it('generates plots on the GPU if there is one, and falls back to the CPU if the GPU fails', async () => {
    for (const card of [
      async (...wanted) => plotPages(...wanted),
      async () => Promise.reject(new Error('The device is lost.'))
    ]) {
      const thread = new PlotService(platformFor(new MemoryFolder(), async () => card))
      await thread.open(owner)
      await thread.make(plotSeedAt(1), 1 << 14)
      await waitUntilComplete(thread)
      expect((await thread.plots())[0].root).toBe(toHex(plotRoot(owner, plotSeedAt(1), 1 << 14, PAGE_FUNCTION)))
    }
  })

  it('reports a full disk and resumes plotting on retry', async () => {
    const folder = new MemoryFolder(200_000)
    const thread = await openService(folder)
    await thread.make(plotSeedAt(1), 1 << 13)
    while ((await thread.plots())[0].problem === null) await yieldToEventLoop()
    expect((await thread.plots())[0]).toMatchObject({
      state: 'waiting',
      problem: 'There is not enough storage space for this plot.'
    })
    folder.limit = Infinity
    await thread.make(plotSeedAt(1), 1 << 13)
    await waitUntilComplete(thread)
  })

  it('leaves no plot file behind when the disk is too full even for its header', async () => {
    const folder = new MemoryFolder(100)
    const thread = await openService(folder)
    await expect(thread.make(plotSeedAt(1), 1 << 13)).rejects.toThrow('not enough storage space')
    expect([await thread.plots(), folder.files.size]).toEqual([[], 0])
  })

  it('finds the same proof in large plots with several threads as with one', async () => {
    const answers = []
    const [busy, peak] = [[0], [0]]
    for (const manyBytes of [Infinity, 0]) {
      const folder = new MemoryFolder()
      const scan = async (...wanted) => {
        peak[0] = Math.max(peak[0], ++busy[0])
        await yieldToEventLoop()
        busy[0]--
        return scanLeavesFast(...wanted)
      }
      const thread = new PlotService(
        {
          ...platformFor(folder),
          spawnHelper: () => ({ ...spawnHelper(), thread: { ...spawnHelper().thread, scan } })
        },
        manyBytes
      )
      await thread.open(owner)
      await thread.useThreads(3)
      for (const [number, leaves] of [
        [1, 1 << 14],
        [2, 1 << 13]
      ])
        await thread.make(plotSeedAt(number), leaves)
      await waitUntilComplete(thread)
      const roots = (await thread.plots()).map(({ root }) => root)
      answers.push(
        await thread.answer([{ challenge: owner, difficulty: 256 * 9999, sampling: { kind: 'full' } }], roots)
      )
    }
    expect(answers[1]).toEqual(answers[0])
    expect(peak[0]).toBe(3)
  })

  it.each([
    // Each row holds a description, a GPU scanner, its scan time in ms, the expected speed-up, and
    // whether the GPU is then used to find proofs.
    ['is correct and faster', (scan, wanted) => scan(...wanted), 1, 5, true],
    ['is slower', (scan, wanted) => scan(...wanted), 10, 0.5, false],
    ['misses the best leaf', (scan, wanted) => ({ ...scan(...wanted), best: null }), 1, 0, false],
    ['fails', () => Promise.reject(new Error('The device is lost.')), 1, 0, false]
  ])(
    'scans plots on the GPU only if it is faster and correct (case: the GPU %s)',
    async (_, scan, ms, times, isAsked) => {
      let now = 0
      let asked = 0
      const card = async (...wanted) => ((now += ms), asked++, scan(scanLeavesFast, wanted))
      const thread = new PlotService({ ...platformFor(new MemoryFolder()), gpuScanner: async () => card }, 0)
      await thread.open(owner)
      await thread.make(plotSeedAt(1), 1 << 13)
      await waitUntilComplete(thread)
      // The CPU is benchmarked first and takes 5 ms.
      thread.platform.now = () => (now += asked === 0 ? 5 : 0)
      const [{ root }] = await thread.plots()
      const ask = () => thread.answer([{ challenge: owner, difficulty: 256 * 99, sampling: { kind: 'full' } }], [root])
      const [answer] = await ask()
      const before = asked
      expect(await thread.gpuSpeedup()).toBeCloseTo(times)
      const alone = new PlotService(platformFor(new MemoryFolder()))
      await alone.open(owner)
      await alone.make(plotSeedAt(1), 1 << 13)
      await waitUntilComplete(alone)
      expect(
        await alone.answer([{ challenge: owner, difficulty: 256 * 99, sampling: { kind: 'full' } }], [root])
      ).toEqual([answer])
      expect(before > 2).toBe(isAsked)
    }
  )

  it('searches the remaining plots for a proof when one plot cannot be read', async () => {
    const folder = new MemoryFolder()
    const thread = await openService(folder)
    for (const number of [1, 2]) await thread.make(plotSeedAt(number), 1 << 13)
    await waitUntilComplete(thread)
    const plots = await thread.plots()
    await thread.remove(plots[0].name)
    const { open } = folder
    folder.open = async name => ({
      ...(await open.call(folder, name)),
      read: async (at, length) =>
        at < 1000 ? (await open.call(folder, name)).read(at, length) : Promise.reject(new Error('Bad sector.'))
    })
    await thread.make(plotSeedAt(1), 1 << 13)
    await waitUntilComplete(thread)
    const ask = () =>
      thread.answer(
        [{ challenge: owner, difficulty: 0, sampling: { kind: 'full' } }],
        plots.map(({ root }) => root)
      )
    expect(toHex((await ask())[0].proof.root)).toBe(plots[1].root)
    expect((await thread.plots()).map(({ problem }) => problem)).toEqual([
      null,
      'Disk access failed: Error: Bad sector.'
    ])
  })

  it('leaves a stopped plot stopped when another is created, until it is resumed', async () => {
    const thread = await openService(new MemoryFolder())
    const states = async () => (await thread.plots()).map(({ state }) => state)
    await thread.make(plotSeedAt(1), 1 << 14)
    await thread.pause()
    await thread.make(plotSeedAt(2), 64)
    while ((await states())[1] !== 'whole') await yieldToEventLoop()
    expect(await states()).toEqual(['waiting', 'whole'])
    await thread.make(plotSeedAt(1), 1 << 14)
    while ((await states())[0] !== 'whole') await yieldToEventLoop()
  })

  it('estimates the remaining plotting time', async () => {
    const thread = await openService(new MemoryFolder())
    await thread.make(plotSeedAt(1), 1 << 15)
    while ((await thread.plots())[0].leftMs === null) await yieldToEventLoop()
    const [{ leftMs, made, parts, state }] = await thread.plots()
    expect([leftMs > 0, made > 0 && made < parts, state]).toEqual([true, true, 'making'])
    await thread.pause()
  })

  it('abandons a search for a proof that exceeds its timeout', async () => {
    const thread = await openService(new MemoryFolder())
    await thread.make(plotSeedAt(1), 1 << 13)
    await waitUntilComplete(thread)
    const [{ root }] = await thread.plots()
    expect(await thread.answer([{ challenge: owner, difficulty: 0, sampling: { kind: 'full' } }], [root], -1)).toEqual([
      null
    ])
  })

  it('stops searching for a proof when a newer proof-of-space challenge arrives', async () => {
    const thread = await openService(new MemoryFolder())
    await thread.make(plotSeedAt(1), 1 << 13)
    await waitUntilComplete(thread)
    const roots = (await thread.plots()).map(({ root }) => root)
    const challenges = [1, 2, 3].map(number => new Uint8Array(32).fill(number))
    const [old, fresh] = await Promise.all([
      thread.answer([{ challenge: challenges[0], difficulty: 0, sampling: { kind: 'full' } }], roots),
      thread.answer([{ challenge: challenges[1], difficulty: 0, sampling: { kind: 'full' } }], roots)
    ])
    expect(old).toEqual([null])
    expect(toHex(fresh[0].proof.root)).toBe(roots[0])
    expect(
      await thread.answer([{ challenge: challenges[0], difficulty: 0, sampling: { kind: 'full' } }], roots),
      'the abandoned challenge can be retried'
    ).not.toEqual([null])
  })
})

describe('a plot thread that fails', () => {
  const failure = new Error('The thread has failed.')

  it.each(['answer', 'plots'])('in %s is logged once, and the node continues', async method => {
    const { core, miner, thread, run, logged } = await startMiner(new MemoryFolder(), 2)
    await miner.runCommand({ kind: 'make', bytes: 1 << 20 })
    await waitUntilComplete(thread)
    if (method === 'answer') await run(5)
    thread[method] = () => Promise.reject(failure)
    await run(9)
    expect(core.tree.final.height).toBe(9)
    expect(logged.filter(line => line.includes(failure.message))).toHaveLength(1)
  })

  it('makes commands fail with its message', async () => {
    const { miner, thread } = await startMiner(new MemoryFolder(), 0)
    thread.plots = () => Promise.reject(failure)
    expect(await miner.runCommand(null)).toEqual({ ok: false, code: 'plot-refused', message: failure.message })
  })

  it('while it opens is ended, and the command fails with its message', async () => {
    const end = vi.fn()
    const thread = { useThreads: () => Promise.reject(failure) }
    const launcher = new MinerLauncher({}, async () => ({ cores: 2, thread, end }))
    expect(await launcher.runCommand({ kind: 'pause' })).toMatchObject({ ok: false, message: failure.message })
    expect(end).toHaveBeenCalledOnce()
  })
})
