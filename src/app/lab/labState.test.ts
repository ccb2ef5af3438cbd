/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { LabRunManager } from '#sim/lab/labRunManager'
import { faultsForNodeCount } from './faults.ts'
import { Lab } from './labState.svelte.ts'
import { recoveryHorizonMs } from './recovery.ts'
import { simulateUntil } from './sideBySide.ts'
import { effectOf } from './whatIf/effect.ts'

const manager = new LabRunManager(async () => ({
  fastVerify: null,
  trustOwn: true,
  vrf: MODEL_VRF,
  cache: new VerificationCache()
}))
const api = {
  openLab: script => manager.open(script),
  playLab: (id, until) => manager.play(id, until),
  closeLab: id => manager.close(id)
}
const SCRIPT = { family: 'midnight', mode: 'lowestHash', seed: 7, nodes: 5, acts: [] }
const CRASH = { do: 'off', node: 4, at: 4500, until: null }

async function open(acts) {
  const lab = new Lab({ api, onFailure() {}, close() {} })
  await lab.open({ ...SCRIPT, acts }, 0)
  return lab
}
const resize = (lab, nodes) => lab.change({ ...lab.script, nodes, acts: faultsForNodeCount(lab.script.acts, nodes) })

describe('Lab', () => {
  it('undoes and redoes settings and faults in one history', async () => {
    const lab = await open([])
    await lab.setFaults([CRASH])
    await resize(lab, 3)
    await lab.undo()
    expect([lab.script, lab.trace.nodes, lab.previous]).toEqual([{ ...SCRIPT, acts: [CRASH] }, 5, null])
    await lab.undo()
    expect([lab.script, lab.canUndo]).toEqual([SCRIPT, false])
    await Promise.all([lab.redo(), lab.redo()])
    expect([lab.script, lab.isSimulating]).toEqual([{ ...SCRIPT, nodes: 3 }, false])
  })

  it('brings a fault back with its node', async () => {
    const lab = await open([CRASH])
    for (const nodes of [4, 3, 4, 5]) await resize(lab, nodes)
    expect(lab.script.acts).toEqual([CRASH])
  })

  it('simulates until finality continues after a long split', async () => {
    const split = { do: 'split', left: [0, 1], at: 6120, until: null }
    const lab = await open([split])
    const changed = lab.setFaults([{ ...split, until: 600_000 }])
    expect(lab.isSimulating).toBe(true)
    await changed
    const { script, trace, previous } = lab
    expect(trace.until).toBeLessThan(recoveryHorizonMs(script))
    const before = { script: previous.script, trace: await simulateUntil(api, previous.script, trace.until) }
    expect(effectOf({ before, now: { script, trace } }, 0).headline).toBe('Ending the split lets finality continue.')
  })
})
