import { beforeAll, describe, expect, it } from 'vitest'
import { equalBytes, toHex, u32le } from '../../core/bytes'
import { sha256, taggedHash } from '../../core/crypto/hash'
import { MAX_SHARES } from '../../core/limits'
import { bestProof, bestScore, createPlot, plotRoot, sharesIn } from '../../core/families/spacetime/plot'
import { readingOf } from '../../core/families/spacetime/sampling'
import { MemoryFolder } from './memoryFolder'
import { PlotFile } from './plotFile'
import { PAGE_FUNCTION } from '../../core/space'
import { columnOf } from '../../core/pages/question'

const owner = taggedHash('test-key', u32le(1))
const seed = taggedHash('test-plot', u32le(0))
/** Four parts of 1,024 pages. */
const plan = { owner, seed, leaves: 1 << 15 }
const challenge = number => taggedHash('test-challenge', u32le(number))
const never = async () => false
const after = pieces => async () => pieces-- <= 0

const isMade = ({ bytes, length }) => equalBytes(bytes.subarray(0, length), made.files.get('p').bytes.subarray(0, made.files.get('p').length))

/** Made once; each test has a copy. */
let made
beforeAll(async () => {
  made = new MemoryFolder()
  await (await PlotFile.begin(await made.open('p'), plan)).make(never)
})
async function copied() {
  const folder = new MemoryFolder()
  const { bytes, length } = made.files.get('p')
  await (await folder.open('p')).write(0, bytes.slice(0, length))
  return { folder, file: folder.files.get('p') }
}

describe('a plot on a disk', () => {
  it('has the root and the answers of the same plot in memory', { tags: 'slow' }, async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    expect(plot.root).toEqual(tree.root)
    expect(made.files.get('p').length).toBe(plot.bytes)
    for (let i = 0; i < 12; i++)
      expect(await plot.answer(challenge(i), never, 256 * 200)).toEqual({
        root: tree.root,
        ...bestProof(tree, challenge(i), undefined, columnOf(challenge(i), tree.root)),
        pages: sharesIn(tree, challenge(i), 256 * 200),
        looked: plan.leaves / 8
      })
  })

  it('shows no more of its space than a transaction has room for, in a room that knew of little until now', async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    // Each of its 4,096 pages would do.
    const { pages } = await plot.answer(challenge(1), never, 256)
    expect(pages).toEqual(sharesIn(tree, challenge(1), 256).slice(0, MAX_SHARES))
    expect(pages).toHaveLength(MAX_SHARES)
  })

  it('is to the byte what the first release with such plots has made', async () => {
    const folder = new MemoryFolder()
    await (await PlotFile.begin(await folder.open('p'), { ...plan, leaves: 64 })).make(never)
    const { bytes, length } = folder.files.get('p')
    expect(toHex(sha256(bytes.subarray(0, length)))).toBe('f89c8c778fe125a153c06e854c6150a989acebfca2eedae4ec45a4bea967ae55')
  })

  it.each([8, 64, 1 << 13])('of %i leaves, too', async leaves => {
    const plot = await PlotFile.begin(await new MemoryFolder().open('p'), { owner, seed, leaves })
    expect(plot.root).toBeNull()
    expect(await plot.answer(challenge(0), never)).toBeNull()
    expect(await plot.make(never)).toBe(true)
    expect(plot.root).toEqual(plotRoot(owner, seed, leaves, PAGE_FUNCTION))
    expect((await plot.answer(challenge(0), never)).siblings).toHaveLength(Math.log2(leaves / 8))
  })

  it('goes on where it stopped, and makes nothing twice', async () => {
    const folder = new MemoryFolder()
    const begun = await PlotFile.begin(await folder.open('p'), plan)
    expect(await begun.make(after(2))).toBe(false)
    expect(begun.made).toBe(2)
    const again = await PlotFile.begin(await folder.open('p'), plan)
    expect([again.made, again.root]).toEqual([2, null])
    let parts = 0
    expect(await again.make(async () => (parts++, false))).toBe(true)
    expect(parts).toBe(2)
    expect(isMade(folder.files.get('p'))).toBe(true)
  })

  it('keeps what is whole when the disk is full, and goes on when there is room', { tags: 'slow' }, async () => {
    const folder = new MemoryFolder(800_000)
    const plot = await PlotFile.begin(await folder.open('p'), plan)
    await expect(plot.make(never)).rejects.toMatchObject({ code: 'storage-full' })
    folder.limit = Infinity
    const again = await PlotFile.open(await folder.open('p'))
    await again.make(never)
    expect(again.root).toEqual(plotRoot(owner, seed, plan.leaves, PAGE_FUNCTION))
  })
})

describe('damage', () => {
  const right = async number => (await PlotFile.open(await made.open('p'))).answer(challenge(number), never)

  it('is found and mended when all is read', async () => {
    const { folder, file } = await copied()
    for (const at of [40_000, 300_000, 300_001, 900_000]) file.bytes[at] ^= 1
    const plot = await PlotFile.open(await folder.open('p'))
    const damaged = await plot.check(never)
    expect(damaged).toBeGreaterThan(0)
    expect(await plot.check(never)).toBe(0)
    expect(isMade(file)).toBe(true)
  })

  it('never gets into an answer', { tags: 'slow' }, async () => {
    const { folder, file } = await copied()
    const plot = await PlotFile.open(await folder.open('p'))
    file.bytes.fill(0, 400)
    for (let i = 0; i < 4; i++) expect(await plot.answer(challenge(i), never)).toEqual(await right(i))
    expect(plot.mended).toBeGreaterThan(0)
  })

  it('of a file that was cut short costs what was cut off, not the plot', { tags: 'slow' }, async () => {
    const { folder, file } = await copied()
    file.length = 700_000
    const plot = await PlotFile.open(await folder.open('p'))
    for (let i = 0; i < 12; i++) expect(await plot.answer(challenge(i), never)).toEqual(await right(i))
    expect(file.length).toBe(plot.bytes)
  })

  it('of the beginning, another plot and a newer one are told apart', async () => {
    const opened = async (at, value) => {
      const { folder, file } = await copied()
      file.bytes[at] = value
      return PlotFile.open(await folder.open('p'))
    }
    await expect(opened(0, 0)).rejects.toMatchObject({ code: 'no-plot' })
    await expect(opened(20, 0)).rejects.toMatchObject({ code: 'no-plot' })
    await expect(opened(5, 2)).rejects.toMatchObject({ code: 'newer-plot' })
    await expect(PlotFile.begin(await made.open('p'), { ...plan, seed: owner })).rejects.toMatchObject({ code: 'no-plot' })
    await expect(PlotFile.open(await new MemoryFolder().open('p'))).rejects.toMatchObject({ code: 'no-plot' })
  })
})

describe('what is read of it (S042, S090)', () => {
  it('a sample finds what the same leaves in memory hold, also round the end', { tags: 'slow' }, async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    const asked = plan.leaves / 8
    let isRound = false
    for (let i = 0; i < 12; i++) {
      const sampling = { kind: 'sample', leaves: 1000 } as const
      const reading = readingOf(sampling, tree.root, asked, challenge(i))
      isRound ||= reading.start + reading.count > asked
      const { leaf, score } = await plot.answer(challenge(i), never, 0, sampling)
      expect({ leaf, score }).toMatchObject(bestScore(tree, challenge(i), reading, columnOf(challenge(i), tree.root)))
    }
    expect(isRound).toBe(true)
  })

  it('a filter passes over whole plots, and an easy target takes fewer leaves', async () => {
    const plot = await PlotFile.open(await made.open('p'))
    let pieces = 0
    const counted = async () => (pieces++, false)
    const said = []
    for (let i = 0; i < 40; i++) said.push(await plot.answer(challenge(i), counted, 0, { kind: 'filter', zeroBits: 2 }))
    expect(said.filter(answer => answer !== null)).toHaveLength(pieces)
    expect(pieces).toBeGreaterThan(2)
    expect(pieces).toBeLessThan(25)
    const easy = readingOf({ kind: 'adaptive', difficulty: 100n, proofs: 3 }, plot.root, plan.leaves / 8, challenge(0))
    expect(easy.count).toBe(300)
  })
})
