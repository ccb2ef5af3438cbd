import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { concat, toHex, u32le } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { taggedHash } from '../crypto/hash.ts'
import { rootFromPath } from '../encoding/merkle.ts'
import { PlotPayload } from '../schema.ts'
import { signTransaction } from '../crypto/signing.ts'
import { checkTransaction, TX_PLOT } from '../transactions/dispatcher.ts'
import { FIRST_VERSION, RULES_VERSION } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'
import { clockOn, makeBlock, signerAt } from '../testing/network.ts'
import { decodeSpaceClaim, SpaceClaim } from '../families/spacetime/claim.ts'
import { bestProof, createPlot, plotRoot } from '../families/spacetime/plot.ts'
import { createSpaceNetwork, grow, plotOf } from '../families/spacetime/testing/spaceNetwork.ts'
import { leafRange, plotLeaf } from './leaves.ts'
import { plotPage, plotPages } from './pages.ts'
import { LEAF_FUNCTION, PAGE_FUNCTION, PAGE_LEAVES } from './leafFunctions.ts'
import { challengeOf, columnOf, scoreOf } from './challenge.ts'

const owner = taggedHash('test-key', u32le(1))
const seed = taggedHash('test-plot', u32le(0))
const CURRENT_RULES = { schemaVersion: RULES_VERSION }

describe('plot pages', () => {
  it('computes a page that depends on the owner, seed and page number, but not on whether it is computed in a batch', () => {
    const pages = plotPages(owner, seed, 3, 5)
    for (const number of [0, 1, 2, 3, 4])
      expect(plotPage(owner, seed, 3 + number)).toEqual(pages.slice(256 * number, 256 * (number + 1)))
    expect(
      new Set(
        [plotPage(owner, seed, 0), plotPage(seed, owner, 0), plotPage(owner, owner, 0), plotPage(owner, seed, 1)].map(
          toHex
        )
      ).size
    ).toBe(4)
    expect(leafRange(owner, seed, 8, 2)).toEqual(concat(plotLeaf(owner, seed, 8), plotLeaf(owner, seed, 9)))
  })
})

describe('a plot made of pages', () => {
  const plot = createPlot(owner, seed, 256, PAGE_FUNCTION)

  it('returns the best-scoring leaf among those that the challenge selects, with a valid Merkle path for its page', async () => {
    expect(plotRoot(owner, seed, 256, PAGE_FUNCTION)).toEqual(plot.root)
    const columns = new Set()
    await fc.assert(
      fc.property(fc.nat(), number => {
        const challenge = challengeOf(seed, number, 0)
        const column = columnOf(challenge, plot.root)
        columns.add(column)
        const scores = Array.from({ length: 32 }, (_, page) =>
          toHex(scoreOf(challenge, plotPage(owner, seed, page).subarray(32 * column, 32 * column + 32)))
        )
        const { leaf, score, siblings } = bestProof(plot, challenge, undefined, column)
        expect(toHex(score)).toBe([...scores].sort()[0])
        expect(leaf).toBe(scores.indexOf(toHex(score)) * PAGE_LEAVES + column)
        expect(rootFromPath(plotPage(owner, seed, Math.floor(leaf / 8)), Math.floor(leaf / 8), siblings)).toEqual(
          plot.root
        )
      }),
      { numRuns: 60 }
    )
    expect(columns.size, 'every column is challenged at least once').toBe(PAGE_LEAVES)
  })
})

describe('a network that requires plots made of pages', () => {
  const network = createSpaceNetwork([256, 512], CURRENT_RULES)
  const parent = grow(network, 2)
  const { header } = makeBlock(network, parent)
  const claim = decodeSpaceClaim(header.claim)
  const check = change =>
    network.rules
      .familyOf(parent.state)
      .checkTurn(parent.state, { ...header, claim: encode(SpaceClaim, { ...claim, ...change }) })?.code ?? 'ok'

  it('accepts a valid proof and returns a specific code for each kind of invalid proof', () => {
    expect(parent.state.plots().map(({ leafFunction }) => leafFunction)).toEqual([PAGE_FUNCTION, PAGE_FUNCTION])
    expect(check({})).toBe('ok')
    expect(check({ leaf: claim.leaf ^ 1 }), 'a different leaf of the same page').toBe('wrong-column')
    expect(check({ leaf: claim.leaf ^ 8 }), 'a different page').toBe('wrong-root')
    expect(check({ siblings: [...claim.siblings, seed] })).toBe('wrong-path')
    expect(check({ score: seed })).toBe('wrong-score')
    expect(check({ plot: 1 - claim.plot })).toBe('foreign-plot')
    expect(check({ leaf: 1 << 20 })).toBe('wrong-leaf')
  })

  it('rejects a proof made for the challenge of another block', () => {
    const codes = new Set()
    for (let on = parent, i = 0; i < 20; i++) {
      on = grow(network, 1, on)
      const { height, timestamp, config } = on.state as WorldState
      const late = {
        ...header,
        height: height + 1,
        timestamp: timestamp + config.blockIntervalMs + header.rank * config.slotMs
      }
      codes.add(network.rules.familyOf(on.state).checkTurn(on.state, late)?.code)
    }
    // One in eight of the wrong challenges happens to select the same leaf position (column) as the
    // right one. The proof then fails with `wrong-score` instead of `wrong-column`.
    expect([...codes].sort()).toEqual(['wrong-column', 'wrong-score'])
  })

  /**
   * Counts each owner's wins over the given number of challenges. The lowest score among all plots
   * wins.
   */
  const winsOf = (owners, challenges) => {
    const trees = owners.map((sizes, i) =>
      sizes.map((leaves, number) =>
        createPlot(signerAt(i).publicKey, taggedHash('test-plot', u32le(number)), leaves, PAGE_FUNCTION)
      )
    )
    const wins = owners.map(() => 0)
    for (let i = 0; i < challenges; i++) {
      const challenge = taggedHash('test-challenge', u32le(i))
      const scores = trees.map(
        plots =>
          plots
            .map(tree => toHex(bestProof(tree, challenge, undefined, columnOf(challenge, tree.root)).score))
            .sort()[0]
      )
      wins[scores.indexOf([...scores].sort()[0])]++
    }
    return wins
  }
  const chiSquare = (wins: number[], shares: number[]) => {
    const [all = 0, sum = 1] = [wins, shares].map(each => each.reduce((a, b) => a + b))
    return wins.reduce((chi, won, i) => chi + (won - (all * shares[i]!) / sum) ** 2 / ((all * shares[i]!) / sum), 0)
  }

  it(
    'divides 2,000 blocks among four owners roughly in proportion to their disk space (1 : 2 : 4 : 8)',
    { tags: 'slow' },
    () => {
      // A fair distribution exceeds this chi-square threshold with probability 0.001 (three degrees
      // of freedom).
      expect(chiSquare(winsOf([[64], [128], [256], [512]], 2000), [1, 2, 4, 8])).toBeLessThan(16.27)
    }
  )

  it('lets ten small plots win as often as one plot of the same total size', { tags: 'slow' }, () => {
    const small = [...Array.from({ length: 6 }, () => 64), ...Array.from({ length: 4 }, () => 32)]
    expect(chiSquare(winsOf([small, [512]], 2000), [1, 1])).toBeLessThan(10.83)
  })

  it("registers a plot only if the network's rules version allows the plot's format and size", () => {
    const codeOf = (rules, leafFunction, leaves = 256) => {
      const { networkId, genesis, tree } = createSpaceNetwork([0], { schemaVersion: rules })
      const signer = signerAt(0)
      const payload = encode(PlotPayload, { seed, leaves, leafFunction, root: seed })
      const transaction = signTransaction(
        networkId,
        { kind: TX_PLOT, sender: signer.publicKey, nonce: 0, fee: 0n, payload },
        signer
      )
      return (
        checkTransaction({ state: tree.final.state.edit(), height: 1, genesis, networkId }, transaction)?.code ?? 'ok'
      )
    }
    expect(codeOf(FIRST_VERSION.pagedPlots, PAGE_FUNCTION)).toBe('ok')
    expect(codeOf(FIRST_VERSION.pagedPlots, PAGE_FUNCTION, 4), 'a plot smaller than one page').toBe('bad-plot')
    expect(codeOf(FIRST_VERSION.pagedPlots, LEAF_FUNCTION)).toBe('bad-plot')
    expect(codeOf(FIRST_VERSION.pagedPlots - 1, LEAF_FUNCTION)).toBe('ok')
    expect(codeOf(FIRST_VERSION.pagedPlots - 1, PAGE_FUNCTION)).toBe('bad-plot')
    // The maximum plot size is 64 MiB under the older rules, and 512 MiB under the rules that count
    // only proved disk space.
    const sizes = [21, 22, 24, 25].map(power =>
      [FIRST_VERSION.pagedPlots, FIRST_VERSION.shares].map(rules => codeOf(rules, PAGE_FUNCTION, 2 ** power))
    )
    expect(sizes).toEqual([
      ['ok', 'ok'],
      ['bad-plot', 'ok'],
      ['bad-plot', 'ok'],
      ['bad-plot', 'bad-plot']
    ])
  })

  it('still accepts a proof from a plot in the older format without pages, if the proof uses a leaf that the challenge selects', () => {
    const plots = [0, 1].map(i => plotOf(signerAt(i).publicKey, i, 64, 0, LEAF_FUNCTION))
    const old = createSpaceNetwork([0, 0], { ...CURRENT_RULES, plots })
    const { final } = old.tree
    const block = makeBlock(old, final)
    expect(old.rules.familyOf(final.state).checkTurn(final.state, block.header)).toBeNull()
    const { leaf, window, plot } = decodeSpaceClaim(block.header.claim)
    expect(leaf % 8).toBe(columnOf(challengeOf(final.state.chain.previousSeed, 1, window), plots[plot].root))
    expect(old.rules.familyOf(final.state).turnOf(final.state, signerAt(0).publicKey, clockOn(final))).not.toBeNull()
  })
})
