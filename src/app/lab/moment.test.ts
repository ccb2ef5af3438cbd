/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { parseLabLink } from '#shared/lab/labLink'
import { VerificationCache } from '#core/crypto/verificationCache'
import { toHex } from '#core/encoding/bytes'
import { VOTE_FINALISE, VOTE_NOTARISE } from '#core/schema'
import { MODEL_VRF } from '#sim/engine/modelVrf'
import { LabRun, scenarioOfScript } from '#sim/lab/labRun'
import { momentAt } from './moment.ts'
import { Trace } from './trace.ts'

describe('the votes that the lab shows', () => {
  it.each([
    ['a partition heals without a quorum', 'n=7&a=off.0.3000_off.1.3000_off.2.3000_split.3-4.3900.8000'],
    ['a node restarts during a halt', 'n=5&a=off.0.3000_off.1.3000_off.2.5000.8000'],
    ['a node misses the whole round', 'n=5&a=off.0.3000_off.1.3000_off.2.3900.8000'],
    ['a partition heals', 'n=5&a=split.0-1.3900.8000']
  ])('are those that each node has counted when %s', (_, query) => {
    const { script } = parseLabLink(`r=midnight&s=7&${query}`)!
    const scenario = scenarioOfScript(script)
    if (!scenario.ok) throw new Error(scenario.message)
    const platform = { fastVerify: null, trustOwn: true, vrf: MODEL_VRF, cache: new VerificationCache() }
    const run = new LabRun(scenario.value, script, platform)
    const trace = new Trace(run.about, 0)
    const { nodes } = run.simulation
    for (let time = 3900; time <= 16_000; time += 20) {
      trace.add(run.play(time))
      const { leadingBlock, nodeStates } = momentAt(trace, script, time)
      if (leadingBlock === null) continue
      const { hash, height } = trace.blocks[leadingBlock]!
      for (const [node, { isDown, isFinal, isNotarised, votes, finalVotes }] of nodeStates.entries()) {
        if (isDown || isFinal) continue
        const ballot = nodes[node]!.core.rounds.peek(height)?.ballot(isNotarised ? VOTE_FINALISE : VOTE_NOTARISE, hash)
        const counted = nodes.flatMap(({ signer }, voter) => (ballot?.has(toHex(signer.publicKey)) ? [voter] : []))
        expect(isNotarised ? finalVotes : votes, `node ${node} at ${time} ms`).toEqual(counted)
      }
    }
    expect(trace.fetches.some(({ kind }) => kind === 'vote')).toBe(true)
  })
})
