import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { fakeStatus } from '../../testing/fakeNode.ts'
import { RETAINED_BLOCKS } from './departedStudents.ts'
import { ServerSimulatedNodes } from './simulatedNodes.ts'
import { deleteStoredBots } from './storedBots.ts'
import { consoleReporter } from '#platform/server/output'

const STORED = ['1', '2'].map(digit => digit.repeat(64))
const ROOM = { ...fakeStatus.room, authority: { mine: true }, carriesOn: true, recovery: 'anchored' }

describe('ServerSimulatedNodes', () => {
  let folder, status, validators, threads, isSuspended
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorumble-pool-'))
    status = { ...fakeStatus, room: ROOM, height: 10, finalHeight: 10, quorum: { validators: 4, needed: 3 } }
    validators = []
    threads = []
    isSuspended = false
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] })
    return async () => {
      vi.useRealTimers()
      vi.restoreAllMocks()
      await rm(folder, { recursive: true })
    }
  })

  const open = (keepsBots = true, allowance?) =>
    new ServerSimulatedNodes({
      node: {
        status: () => status,
        slices: () => ({ agents: validators.map(publicKey => ({ publicKey, validator: true })) })
      },
      folder,
      keepsBots,
      allowance,
      isSuspended: () => isSuspended,
      startThread: (_room, events) => {
        const thread = { ...events, posted: [], post: message => thread.posted.push(message), end: vi.fn() }
        threads.push(thread)
        return thread
      },
      report: consoleReporter
    })
  const store = () => Promise.all(STORED.map(key => mkdir(join(folder, key))))
  const recallsOf = keys => keys.map(publicKey => ({ kind: 'recall', publicKey }))

  it.each([
    [{}, null],
    [{ membership: 'invited' }, 'invited'],
    [{ membership: 'stake' }, 'stake'],
    [{ membership: 'space' }, 'space'],
    [{ recovery: 'none' }, 'no-recovery'],
    [{ authority: { mine: false } }, 'no-recovery'],
    [{ authority: null }, 'no-recovery']
  ])('finds that a room with %o has the obstacle %s', (rules, obstacle) => {
    status.room = { ...ROOM, ...rules }
    expect(open().obstacle).toBe(obstacle)
  })

  it('notices when new rules give a room its recovery', () => {
    status.room = { ...ROOM, recovery: 'none' }
    const pool = open()
    expect(pool.obstacle).toBe('no-recovery')
    status.room = ROOM
    expect(pool.obstacle).toBeNull()
  })

  it('starts no student or bot beyond its allowance, and gives back what has stopped', () => {
    const shareOf = spare => ({
      spare,
      add(count) {
        this.spare -= count
      }
    })
    const allowance = { max: 32, nodes: shareOf(20), threads: shareOf(1) }
    const pool = open(true, allowance)
    expect(pool.capacity).toEqual({ max: 15, isServerBusy: true })
    while (pool.add()) continue
    pool.addBot('Bot 1')
    expect([pool.keys.length, pool.bots.length, threads.length]).toEqual([15, 0, 1])
    expect(allowance).toMatchObject({ nodes: { spare: 5 }, threads: { spare: 0 } })
    vi.spyOn(console, 'error').mockImplementation(() => undefined)
    threads[0].onCrash('out of memory')
    expect(allowance).toMatchObject({ nodes: { spare: 20 }, threads: { spare: 1 } })
  })

  it('runs a thread only while it has students', () => {
    const pool = open()
    expect(threads).toEqual([])
    pool.add()
    const [publicKey] = pool.keys
    pool.dismiss(publicKey)
    vi.advanceTimersByTime(1000)
    expect(threads[0].end, 'the student is still saying goodbye').not.toHaveBeenCalled()
    threads[0].onMessage({ kind: 'stopped', publicKey, failure: null })
    vi.advanceTimersByTime(1000)
    expect(threads[0].end).toHaveBeenCalledOnce()
  })

  it('spreads a large class over threads, so that a crash stops only some students', () => {
    vi.spyOn(console, 'error').mockImplementation(() => undefined)
    const pool = open()
    for (let i = 0; i < 29; i++) pool.add()
    expect(threads.map(({ posted }) => posted.length)).toEqual([15, 14])
    threads[0].onCrash('out of memory')
    expect(pool.keys).toEqual(threads[1].posted.map(({ publicKey }) => publicKey))
  })

  it('recalls stored students at the start if the room has no quorum without them', async () => {
    await store()
    validators = STORED
    expect(open().keys, 'they do not rejoin the class').toEqual([])
    expect(threads[0].posted).toEqual(recallsOf(STORED))
  })

  it('deletes stored students once the room has continued without them', async () => {
    await store()
    validators = [STORED[0]]
    open()
    status.finalHeight = 10 + RETAINED_BLOCKS
    vi.advanceTimersByTime(1000)
    await vi.waitFor(() => expect(STORED.filter(key => existsSync(join(folder, key)))).toEqual([]), scaledTimeout(5000))
    expect(threads).toEqual([])
  })

  describe('a bot', () => {
    const stopped = (publicKey, rest = {}) => ({ kind: 'stopped', publicKey, failure: null, isKeyLost: false, ...rest })
    const resumed = publicKey => ({ kind: 'practise', publicKey, identity: null })
    /** Leaves what a server that ran one bot leaves on disk. */
    async function storeBot() {
      const pool = open()
      pool.addBot('GiggleBot')
      const [publicKey] = pool.bots
      await mkdir(join(folder, publicKey))
      threads[0].onMessage(stopped(publicKey, { failure: 'stopped by the test' }))
      await pool.close()
      threads = []
      return publicKey
    }
    beforeEach(() => void vi.spyOn(console, 'error').mockImplementation(() => undefined))

    it('starts from its own database after a restart and a long absence', async () => {
      const publicKey = await storeBot()
      await store()
      const pool = open()
      status.finalHeight = 10 + RETAINED_BLOCKS
      vi.advanceTimersByTime(1000)
      await vi.waitFor(() => expect(STORED.some(key => existsSync(join(folder, key)))).toBe(false), scaledTimeout(5000))
      expect(existsSync(join(folder, publicKey))).toBe(true)
      pool.addBot('GiggleBot')
      pool.addBot('GiggleBot')
      expect(threads[0].posted).toEqual([resumed(publicKey)])
    })

    it('has no secret outside its database', async () => {
      const publicKey = await storeBot()
      expect(JSON.parse(await readFile(join(folder, 'bots.json'), 'utf8'))).toEqual({ GiggleBot: publicKey })
    })

    it.each([true, false])('is recalled after a kill, and stays only if the server runs bots: %s', async keepsBots => {
      validators = [await storeBot()]
      status.quorum = { validators: 3, needed: 3 }
      expect(open(keepsBots).bots).toEqual(keepsBots ? validators : [])
      expect(threads[0].posted).toEqual(keepsBots ? validators.map(resumed) : recallsOf(validators))
    })

    it('never runs twice, even if it is wanted again while it leaves', async () => {
      const publicKey = await storeBot()
      const pool = open()
      pool.addBot('GiggleBot')
      pool.removeBot(publicKey)
      pool.addBot('GiggleBot')
      expect(threads[0].posted.map(({ kind }) => kind)).toEqual(['practise', 'leave'])
      threads[0].onMessage(stopped(publicKey))
      expect(threads[0].posted.slice(2)).toEqual([resumed(publicKey)])
    })

    it.each([true, false])('gets a new key after a failure only if its database is lost: %s', async isKeyLost => {
      const publicKey = await storeBot()
      const pool = open()
      pool.addBot('GiggleBot')
      threads[0].onMessage(stopped(publicKey, { failure: 'failed', isKeyLost }))
      pool.addBot('GiggleBot')
      expect(pool.bots[0] !== publicKey).toBe(isKeyLost)
      threads[0].onCrash('stopped by the test')
      await pool.close()
    })

    it('cannot sign after a forced restart', async () => {
      const publicKey = await storeBot()
      await deleteStoredBots(folder)
      expect([publicKey, 'bots.json'].filter(name => existsSync(join(folder, name)))).toEqual([])
    })
  })

  it('reports a crash of the thread, and recalls its students if the room then pauses', () => {
    const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    const pool = open()
    pool.add()
    pool.add()
    validators = pool.keys
    threads[0].onCrash('out of memory')
    expect(pool).toMatchObject({ keys: [], failure: 'out of memory' })
    expect(logged).toHaveBeenCalledOnce()
    status.paused = { missing: [] }
    isSuspended = true
    vi.advanceTimersByTime(1000)
    expect(threads, 'an experiment caused this pause').toHaveLength(1)
    isSuspended = false
    vi.advanceTimersByTime(1000)
    expect(threads[1].posted).toEqual(recallsOf(validators))
  })
})
