import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { spacetime } from '#core/families/spacetime/rules'
import { plotRoot } from '#core/families/spacetime/plot'
import { createGenesis } from '#core/chain/genesis'
import type { ChainConfig } from '#core/schema'
import { signerAt, TEST_TIME } from '#core/testing/network'
import { NodeCore } from '../full/nodeCore.ts'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'

const founder = signerAt(0)

/** Runs a one-node network, whose store accepts every write, until `heights` blocks are final. */
function runSingleNode(config: ChainConfig | undefined, heights: number): NodeCore {
  const genesis = createGenesis({
    name: 'Alone',
    time: TEST_TIME,
    salt: new Uint8Array(32),
    founders: [{ publicKey: founder.publicKey, name: 'Ada' }],
    membership: MEMBERSHIP_OPEN,
    ...(config === undefined ? {} : { config: { ...config, blockIntervalMs: 2000 } })
  })
  const opened = NodeCore.open({ genesis, signer: founder, name: 'Ada' }, null, TEST_TIME)
  if (!opened.ok) throw new Error(opened.detail)
  const core = opened.value
  let now = TEST_TIME
  for (let steps = 0; core.tree.final.height < heights && steps < 50 * heights; steps++) {
    let wake = now + 100
    for (const effects = core.handle({ type: 'tick' }, now); effects.length > 0;) {
      const effect = effects.shift()!
      if (effect.type === 'wake') wake = effect.at
      if (effect.type === 'store')
        effects.push(...core.handle({ type: 'stored', row: effect.row, outcome: { ok: true } }, now))
    }
    now = Math.max(now + 1, wake)
  }
  return core
}

describe('automatic plot registration', () => {
  it('registers one small plot in a proof-of-space room and starts proving with it 32 blocks later', () => {
    const core = runSingleNode(spacetime.defaultConfig(0), 50)
    const { final } = core.tree
    expect(final.height).toBe(50)
    const plots = final.state!.plots()
    expect(plots).toHaveLength(1)
    expect(plots[0]).toMatchObject({ owner: core.publicKey, leaves: 256, leafFunction: PAGE_FUNCTION, registeredAt: 1 })
    expect(plots[0]!.root).toEqual(plotRoot(core.publicKey, plots[0]!.seed, 256, PAGE_FUNCTION))
    // The plot was registered at height 1 and must be 32 blocks old before it may provide a proof.
    const claims = [30, 32, 33, 34, 50].map(height => core.tree.at(height).map(({ header }) => header.claim.length > 0))
    expect(claims).toEqual([[false], [false], [true], [true], [true]])
  })

  it('registers no plot in a room that does not use proof of space', () => {
    expect(runSingleNode(undefined, 5).tree.final.state!.plots()).toHaveLength(0)
  })
})
