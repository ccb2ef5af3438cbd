import { describe, expect, it } from 'vitest'
import { taggedHash } from '../crypto/hash.ts'
import { u32le } from '../encoding/bytes.ts'
import { nameToBytes } from '../names.ts'
import type { AgentRecord } from '../schema.ts'
import { createNetwork } from '../testing/network.ts'
import { AgentOrdering } from './agentOrdering.ts'
import { newAgent } from './agentRecord.ts'
import { RegistryWatch } from './registryWatch.ts'
import type { WorldState } from './worldState.ts'

const keyOf = (number: number): Uint8Array => taggedHash('ordering', u32le(number))
const founded = createNetwork(1).tree.final.state!

/** The new agents have few different nonces, so that many scores are equal. */
function withAgents(state: WorldState, from: number, count: number): WorldState {
  const edit = state.edit()
  for (let number = from; number < from + count; number++)
    edit.append({ ...newAgent(keyOf(number), nameToBytes('Agent'), 0n, 1), nonce: keyOf(number)[0]! % 16 })
  return edit.finish()
}

function withNonce(state: WorldState, number: number, nonce: number): WorldState {
  const edit = state.edit()
  edit.update(keyOf(number), { nonce })
  return edit.finish()
}

const scoreOf = ({ nonce }: AgentRecord): number | null => (nonce === 3 ? null : nonce)

describe('AgentOrdering', () => {
  it('finds what a scan finds, for any length of the registry and on any branch', () => {
    const ordering = new AgentOrdering(scoreOf)
    const base = withAgents(founded, 0, 150)
    const lengths = [0, 1, 31, 32, 63, 64].map(count => withAgents(founded, 0, count))
    const branches = [withNonce(base, 70, 99), withNonce(base, 70, 3), withAgents(base, 200, 9), base]
    for (const state of [...lengths, base, ...branches]) {
      const scored = state
        .agents()
        .map((record, position) => ({ record, position }))
        .filter(({ record }) => scoreOf(record) !== null)
      expect(ordering.atLeast(state)).toEqual(scored)
      expect(ordering.atLeast(state, 14)).toEqual(scored.filter(({ record }) => record.nonce >= 14))
      for (const limit of [0, 1, 25, 1000])
        expect(ordering.top(state, limit)).toEqual(
          scored.toSorted((a, b) => b.record.nonce - a.record.nonce).slice(0, limit)
        )
    }
  })

  it('reads only the neighbours of a record that has changed', () => {
    let reads = 0
    const ordering = new AgentOrdering(agent => (reads++, scoreOf(agent)))
    const state = withAgents(founded, 0, 1000)
    ordering.top(state, 1)
    reads = 0
    expect(ordering.top(withNonce(state, 500, 99), 1)).toMatchObject([{ position: 501 }])
    expect(reads).toBeLessThan(100)
  })
})

describe('RegistryWatch', () => {
  it('reports every record first, and then the differences, also towards a shorter branch', () => {
    const watch = new RegistryWatch()
    const base = withAgents(founded, 0, 5)
    expect(watch.changesIn(base).map(({ after }) => after)).toEqual(base.agents())
    expect(watch.changesIn(base)).toEqual([])
    expect(watch.changesIn(withNonce(base, 2, 99))).toMatchObject([{ position: 3, after: { nonce: 99 } }])
    watch.changesIn(withAgents(base, 5, 1))
    expect(watch.changesIn(base).at(-1)).toMatchObject({ position: 6, before: { publicKey: keyOf(5) }, after: null })
  })
})
