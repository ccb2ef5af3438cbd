/** @module-tag slow */
import { beforeAll, describe, expect, it } from 'vitest'
import { equalBytes, toHex, u32le } from '#core/encoding/bytes'
import { sha256, taggedHash } from '#core/crypto/hash'
import { MAX_SHARES } from '#core/limits'
import { bestProof, bestScore, createPlot, plotRoot, findShares } from '#core/families/spacetime/plot'
import { selectLeafRange } from '#core/families/spacetime/sampling'
import { MemoryFolder } from './memoryFolder.ts'
import { PlotFile } from './plotFile.ts'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { columnOf } from '#core/plots/challenge'

const owner = taggedHash('test-key', u32le(1))
const seed = taggedHash('test-plot', u32le(0))
/** The parameters of the test plot. It has four parts, each with 1,024 pages of eight leaves. */
const plan = { owner, seed, leaves: 1 << 15 }
const challenge = number => taggedHash('test-challenge', u32le(number))
const never = async () => false
const stopAfter = pieces => async () => pieces-- <= 0

const matchesReference = ({ bytes, length }) =>
  equalBytes(bytes.subarray(0, length), made.files.get('p').bytes.subarray(0, made.files.get('p').length))

/** The reference plot, which is generated once. Tests that modify it work on a copy. */
let made
beforeAll(async () => {
  made = new MemoryFolder()
  await (await PlotFile.begin(await made.open('p'), plan)).make(never)
})
async function copyReference() {
  const folder = new MemoryFolder()
  const { bytes, length } = made.files.get('p')
  await (await folder.open('p')).write(0, bytes.slice(0, length))
  return { folder, file: folder.files.get('p') }
}

describe('PlotFile', () => {
  it('has the same root and yields the same proofs as an in-memory plot with the same seed', async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    expect(plot.root).toEqual(tree.root)
    expect(made.files.get('p').length).toBe(plot.bytes)
    for (let i = 0; i < 12; i++)
      expect(await plot.answer(challenge(i), never, 256 * 200)).toEqual({
        root: tree.root,
        ...bestProof(tree, challenge(i), undefined, columnOf(challenge(i), tree.root)),
        pages: findShares(tree, challenge(i), 256 * 200),
        scanned: plan.leaves / 8
      })
  })

  it('returns no more proofs of disk space than fit into a transaction when the difficulty is low', async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    // At this difficulty, all 4,096 pages of the plot qualify as proofs of disk space (shares).
    const { pages } = await plot.answer(challenge(1), never, 256)
    expect(pages).toEqual(findShares(tree, challenge(1), 256).slice(0, MAX_SHARES))
    expect(pages).toHaveLength(MAX_SHARES)
  })

  it('writes exactly the same bytes as the first release of this format', async () => {
    const folder = new MemoryFolder()
    await (await PlotFile.begin(await folder.open('p'), { ...plan, leaves: 64 })).make(never)
    const { bytes, length } = folder.files.get('p')
    expect(toHex(sha256(bytes.subarray(0, length)))).toBe(
      'f89c8c778fe125a153c06e854c6150a989acebfca2eedae4ec45a4bea967ae55'
    )
  })

  it.each([8, 64, 1 << 13])('generates a plot of %i leaves with the correct root and proof depth', async leaves => {
    const plot = await PlotFile.begin(await new MemoryFolder().open('p'), { owner, seed, leaves })
    expect(plot.root).toBeNull()
    expect(await plot.answer(challenge(0), never)).toBeNull()
    expect(await plot.make(never)).toBe(true)
    expect(plot.root).toEqual(plotRoot(owner, seed, leaves, PAGE_FUNCTION))
    expect((await plot.answer(challenge(0), never)).siblings).toHaveLength(Math.log2(leaves / 8))
  })

  it('resumes an interrupted plot without regenerating its completed parts', async () => {
    const folder = new MemoryFolder()
    const begun = await PlotFile.begin(await folder.open('p'), plan)
    expect(await begun.make(stopAfter(2))).toBe(false)
    expect(begun.made).toBe(2)
    const reopened = await PlotFile.begin(await folder.open('p'), plan)
    expect([reopened.made, reopened.root]).toEqual([2, null])
    let parts = 0
    expect(await reopened.make(async () => (parts++, false))).toBe(true)
    expect(parts).toBe(2)
    expect(matchesReference(folder.files.get('p'))).toBe(true)
  })

  it('keeps completed parts when the disk is full, and resumes once space is available', async () => {
    const folder = new MemoryFolder(800_000)
    const plot = await PlotFile.begin(await folder.open('p'), plan)
    await expect(plot.make(never)).rejects.toMatchObject({ code: 'storage-full' })
    folder.limit = Infinity
    const reopened = await PlotFile.open(await folder.open('p'))
    await reopened.make(never)
    expect(reopened.root).toEqual(plotRoot(owner, seed, plan.leaves, PAGE_FUNCTION))
  })
})

describe('a damaged plot file', () => {
  const expectedAnswer = async number => (await PlotFile.open(await made.open('p'))).answer(challenge(number), never)

  it('is detected and repaired by a full check', async () => {
    const { folder, file } = await copyReference()
    for (const at of [40_000, 300_000, 300_001, 900_000]) file.bytes[at] ^= 1
    const plot = await PlotFile.open(await folder.open('p'))
    const damaged = await plot.check(never)
    expect(damaged).toBeGreaterThan(0)
    expect(await plot.check(never)).toBe(0)
    expect(matchesReference(file)).toBe(true)
  })

  it('still yields correct proofs', async () => {
    const { folder, file } = await copyReference()
    const plot = await PlotFile.open(await folder.open('p'))
    file.bytes.fill(0, 400)
    for (let i = 0; i < 4; i++) expect(await plot.answer(challenge(i), never)).toEqual(await expectedAnswer(i))
    expect(plot.repairedParts).toBeGreaterThan(0)
  })

  it('regenerates the missing data after truncation', async () => {
    const { folder, file } = await copyReference()
    file.length = 700_000
    const plot = await PlotFile.open(await folder.open('p'))
    for (let i = 0; i < 12; i++) expect(await plot.answer(challenge(i), never)).toEqual(await expectedAnswer(i))
    expect(file.length).toBe(plot.bytes)
  })

  it('fails to open with the code no-plot for a corrupt or mismatched header, and with newer-plot for a newer format version', async () => {
    const openWithByte = async (at, value) => {
      const { folder, file } = await copyReference()
      file.bytes[at] = value
      return PlotFile.open(await folder.open('p'))
    }
    await expect(openWithByte(0, 0)).rejects.toMatchObject({ code: 'no-plot' })
    await expect(openWithByte(20, 0)).rejects.toMatchObject({ code: 'no-plot' })
    await expect(openWithByte(5, 2)).rejects.toMatchObject({ code: 'newer-plot' })
    await expect(PlotFile.begin(await made.open('p'), { ...plan, seed: owner })).rejects.toMatchObject({
      code: 'no-plot'
    })
    await expect(PlotFile.open(await new MemoryFolder().open('p'))).rejects.toMatchObject({ code: 'no-plot' })
  })
})

describe('partial reads of a plot file', () => {
  it('find the same best leaf in a sampled range as an in-memory plot, even if the range wraps around', async () => {
    const plot = await PlotFile.open(await made.open('p'))
    const tree = createPlot(owner, seed, plan.leaves, PAGE_FUNCTION)
    const asked = plan.leaves / 8
    let hasWrapped = false
    for (let i = 0; i < 12; i++) {
      const sampling = { kind: 'sample', leaves: 1000 } as const
      const reading = selectLeafRange(sampling, tree.root, asked, challenge(i))
      hasWrapped ||= reading.start + reading.count > asked
      const { leaf, score } = await plot.answer(challenge(i), never, 0, sampling)
      expect({ leaf, score }).toMatchObject(bestScore(tree, challenge(i), reading, columnOf(challenge(i), tree.root)))
    }
    expect(hasWrapped).toBe(true)
  })

  it("read nothing if the plot's filter excludes the challenge", async () => {
    const plot = await PlotFile.open(await made.open('p'))
    let pieces = 0
    const counted = async () => (pieces++, false)
    const answers = []
    for (let i = 0; i < 40; i++)
      answers.push(await plot.answer(challenge(i), counted, 0, { kind: 'filter', zeroBits: 2 }))
    expect(answers.filter(answer => answer !== null)).toHaveLength(pieces)
    expect(pieces).toBeGreaterThan(2)
    expect(pieces).toBeLessThan(25)
  })
})
