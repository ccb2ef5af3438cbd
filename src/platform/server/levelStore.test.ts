/** @module-tag slow */
import { spawn } from 'node:child_process'
import { cp, mkdtemp, readdir, rename, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { ClassicLevel } from 'classic-level'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { EMPTY_BATCH } from '#node/ports'
import { storeContract } from '../contract/storeContract.ts'
import { openLevelStore } from './levelStore.ts'

let root = ''
beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-level-'))
})
afterAll(() => rm(root, { recursive: true, force: true }))

storeContract('LevelDB', {
  open: (name, openWatermark) => openLevelStore(join(root, name), openWatermark),
  backup: async name => {
    await cp(join(root, name), join(root, `${name}.copy`), { recursive: true })
    return async () => {
      await rm(join(root, name), { recursive: true })
      await rename(join(root, `${name}.copy`), join(root, name))
    }
  },
  handles: 'exclusive',
  kind: 'disk'
})

/** Commits one height after another and prints each height once its commit has resolved. */
const WRITER_SCRIPT = `
  import { openLevelStore } from '${new URL('levelStore.ts', import.meta.url).href}'
  const store = await openLevelStore(process.argv[1], null)
  await store.init(Uint8Array.of(1))
  for (let height = 1; ; height++) {
    const hash = height.toString(16).padStart(4, '0')
    const vote = { kind: 'finalise', height, hash, parent: '00' }
    if (!(await store.castVote(vote, [{ hash, height, bytes: new Uint8Array(2000).fill(height), subjects: ['aa'] }])).ok) throw new Error('vote refused')
    await store.commit({ blocks: [], certificates: [{ kind: 'finalise', height, hash, bytes: Uint8Array.of(1) }], final: { height, hash }, snapshot: null, stateHeaders: [], pruneBelow: 0, removeBlocks: [] })
    console.log(height)
  }
`

describe('LevelStore', () => {
  it('keeps every acknowledged write and no partial write after kill -9', async () => {
    const directory = join(root, 'killed')
    const writer = spawn(process.execPath, ['--input-type=module', '-e', WRITER_SCRIPT, directory], {
      stdio: ['ignore', 'pipe', 'inherit']
    })
    let committedHeight = 0
    for await (const line of createInterface({ input: writer.stdout })) {
      committedHeight = Number(line)
      if (committedHeight === 50) writer.kill('SIGKILL')
    }
    expect(committedHeight).toBeGreaterThanOrEqual(50)
    const store = await openLevelStore(directory, null)
    const stored = await store.load()
    const final = stored?.final.height ?? 0
    expect(final).toBeGreaterThanOrEqual(committedHeight)
    expect(stored?.certificates.map(certificate => certificate.height)).toEqual(
      Array.from({ length: final }, (_, i) => i + 1)
    )
    // Beyond the final chain, the store may hold only a vote for the next height and the block of
    // that vote.
    const votes = stored?.votes ?? []
    expect(votes.every(vote => vote.height === final + 1)).toBe(true)
    expect(stored?.blocks).toHaveLength(final + votes.length)
    expect((await store.usage()).blocks, 'the stored block count').toBe(final + votes.length)
    await store.close()
  })

  it('counts blocks with a stored counter, and scans an older database without that counter only once', async () => {
    const directory = join(root, 'counted')
    const block = (height: number, name = 'aa') => ({
      hash: `${name}0${height}`,
      height,
      bytes: Uint8Array.of(height),
      subjects: []
    })
    const first = await openLevelStore(directory, null)
    await first.commit({ ...EMPTY_BATCH, blocks: [block(1), block(2), block(2, 'bb'), block(3)] })
    await first.commit({ ...EMPTY_BATCH, blocks: [block(3), block(4)], removeBlocks: [block(2, 'bb').hash, 'ff'] })
    const keys = vi.spyOn(ClassicLevel.prototype, 'keys')
    expect(await first.usage()).toMatchObject({ blocks: 4, lowestBlock: 1 })
    expect(keys.mock.calls).toEqual([[expect.objectContaining({ limit: 1 })]])
    keys.mockRestore()
    await first.close()

    const level = new ClassicLevel(directory)
    await level.del('m/blocks')
    await level.close()
    const second = await openLevelStore(directory, null)
    expect((await second.usage()).blocks).toBe(4)
    await second.commit({ ...EMPTY_BATCH, blocks: [block(5)] })
    expect((await second.usage()).blocks).toBe(5)
    await second.close()
  })

  // Windows has no such permission bits. There the directory inherits the access of the user's profile.
  it.skipIf(process.platform === 'win32')(
    'denies other users of the machine access to the directory that holds the secret key',
    async () => {
      const directory = join(root, 'private')
      const store = await openLevelStore(directory, null)
      await store.close()
      expect((await stat(directory)).mode & 0o077).toBe(0)
    }
  )

  it('suggests the --data flag in its error when the directory cannot be used', async () => {
    const file = join(root, 'a-file')
    await writeFile(file, '')
    await expect(openLevelStore(file, null)).rejects.toMatchObject({
      code: 'denied',
      message: expect.stringContaining('--data')
    })
  })

  it('keeps the old database under another name when the chain is discarded', async () => {
    const directory = join(root, 'archive')
    const store = await openLevelStore(directory, null)
    await store.init(Uint8Array.of(7))
    const block = { hash: 'aa', height: 1, bytes: Uint8Array.of(1), subjects: [] }
    await store.commit({ ...EMPTY_BATCH, blocks: [block], final: { height: 1, hash: 'aa' } })
    await store.forgetChain()
    expect((await store.load())?.final.height).toBe(0)
    await store.close()
    const [aside] = (await readdir(root)).filter(name => name.startsWith('archive-damaged-'))
    const old = await openLevelStore(join(root, aside!, 'archive'), null)
    expect((await old.load())?.blocks).toEqual([block])
    await old.close()
    // Simulate a crash between the two renames, when the replacement is already complete.
    await rename(directory, `${directory}-new`)
    const again = await openLevelStore(directory, null)
    expect(await again.load(), 'the genesis is preserved').toMatchObject({ genesis: Uint8Array.of(7) })
    await again.close()
  })

  it("fails with 'damaged' when the LevelDB files are corrupt", async () => {
    const directory = join(root, 'damaged')
    const store = await openLevelStore(directory, null)
    await store.close()
    await writeFile(join(directory, 'CURRENT'), 'rubbish')
    await expect(openLevelStore(directory, null)).rejects.toMatchObject({ code: 'damaged' })
  })
})
