/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { AGENT_ACTIVE, AGENT_INACTIVE, AGENT_LEFT, AGENT_MAINTENANCE, AGENT_PENALISED } from '../schema.ts'
import type { AgentRecord, Header } from '../schema.ts'
import type { StateEdit, WorldState } from '../state/worldState.ts'
import { createNetwork, signerAt } from '../testing/network.ts'
import type { TestNetwork } from '../testing/network.ts'
import { SETTLING_BLOCKS } from '../limits.ts'
import type { RoundClock } from './family.ts'
import { FAMILIES, familyModule } from './registry.ts'
import { plotOf } from './spacetime/testing/spaceNetwork.ts'

const FOUNDERS = 7
const RULES = FAMILIES.flatMap(module => module.modes.map((name, mode) => [module.name, name, mode] as const))

/**
 * Creates a network in which only the genesis members listed in `plotters` have registered disk
 * space. Disk space matters only in the proof-of-space consensus family (spacetime).
 */
function createRoom(family: string, mode = 0, plotters: readonly number[] = []): TestNetwork {
  const plots = plotters.map(number => plotOf(signerAt(number).publicKey, number, 32))
  return createNetwork(FOUNDERS, { config: familyModule(family)!.defaultConfig(mode), heartbeatTtl: 16, plots })
}

/** Returns the genesis state with `change` applied, to stand in for a different history. */
function editGenesisState({ tree }: TestNetwork, change: (edit: StateEdit) => void): WorldState {
  const edit = tree.final.state!.edit()
  change(edit)
  return edit.finish()
}

/**
 * Returns the header that an agent would propose if it entered the round `lateMs` late, and how
 * long the agent would wait first. Returns null if the agent may not propose. Also asserts that
 * other nodes accept the agent's right to propose.
 */
function turnOn({ rules, tree }: TestNetwork, state: WorldState, proposer: Uint8Array, lateMs = 0) {
  const family = rules.familyOf(state)
  const dueAt = state.timestamp + state.config.blockIntervalMs
  const clock: RoundClock = { dueAt, start: dueAt + lateMs, slotMs: state.config.slotMs }
  const turn = family.turnOf(state, proposer, clock)
  if (turn === null) return null
  const header: Header = {
    ...tree.final.header,
    ...turn,
    height: state.height + 1,
    proposer,
    timestamp: family.timestamp(state, turn, clock.start)
  }
  expect(family.checkTurn(state, header), 'other nodes accept the turn').toBeNull()
  const time = family.proposalTime(state, turn, proposer, clock)
  // Only under proof of space (the spacetime family) does a node propose before the round starts.
  // It does so only if it entered the round on time.
  const early = family.name === 'spacetime' && lateMs === 0 ? clock.slotMs : 0
  expect(time).toBeGreaterThanOrEqual(clock.start - early)
  const votes = family.voteTime(state, header, clock)
  expect(votes).toBeGreaterThanOrEqual(clock.start)
  expect(votes).toBeLessThan(Infinity)
  return { header, waitSlots: (time - clock.start) / clock.slotMs }
}

const history = fc.record({
  height: fc.integer({ min: 40, max: 60 }),
  lateMs: fc.oneof(fc.constant(0), fc.nat(100_000_000)),
  agents: fc.array(
    fc.record({
      status: fc.constantFrom(
        AGENT_ACTIVE,
        AGENT_ACTIVE,
        AGENT_ACTIVE,
        AGENT_INACTIVE,
        AGENT_MAINTENANCE,
        AGENT_LEFT,
        AGENT_PENALISED
      ),
      lastHeartbeat: fc.nat(40),
      registeredAt: fc.constantFrom(0, 0, 10, 38, 39, 40),
      producer: fc.nat(1),
      missed: fc.nat(2)
    }),
    { minLength: FOUNDERS, maxLength: FOUNDERS }
  )
})

describe('proposer turns of unpenalised agents (R1)', () => {
  it.each(RULES)(
    'gives every unpenalised agent its own valid turn to propose, whatever the chain’s history (consensus family %s, mode %s)',
    async (name, _, mode) => {
      const networks = [createRoom(name, mode), createRoom(name, mode, [0, 1, 2])]
      await fc.assert(
        fc.property(history, fc.constantFrom(...networks), ({ height, lateMs, agents }, network) => {
          const state = editGenesisState(network, edit => {
            edit.chain.height = height
            for (const [i, change] of agents.entries()) edit.update(signerAt(i).publicKey, change)
          })
          const family = network.rules.familyOf(state)
          const headers: Header[] = []
          for (const { publicKey, status } of state.agents()) {
            const turn = turnOn(network, state, publicKey, lateMs)
            expect(turn === null).toBe(status === AGENT_PENALISED)
            if (turn !== null) headers.push(turn.header)
          }
          headers.sort((a, b) => family.compare(a, b))
          for (const [i, header] of headers.entries())
            if (i > 0) expect(family.compare(headers[i - 1]!, header), 'no two turns compare as equal').toBeLessThan(0)
          // Agents outside the normal proposer ranking come after all ranked agents. They are never
          // penalised for missing a turn to propose.
          const ranked = family.ranking(state).map(({ publicKey }) => toHex(publicKey))
          const accountable = family.pool?.(state).map(toHex) ?? ranked
          for (const header of headers)
            expect(accountable).toEqual(expect.arrayContaining(family.missed(state, header).map(toHex)))
          if (lateMs === 0)
            expect(headers.slice(0, ranked.length).map(({ proposer }) => toHex(proposer))).toEqual(
              headers.length === 0 ? [] : ranked
            )
        }),
        { numRuns: 60 }
      )
    }
  )
})

describe('situations that could halt a room permanently', () => {
  const waitsIn = (network: TestNetwork, changes: Partial<AgentRecord>[], height = 1) => {
    const state = editGenesisState(network, edit => {
      edit.chain.height = height
      for (let i = 0; i < FOUNDERS; i++) edit.update(signerAt(i).publicKey, changes[i] ?? { status: AGENT_PENALISED })
    })
    return changes.map((_, i) => turnOn(network, state, signerAt(i).publicKey)?.waitSlots ?? Infinity)
  }

  it('under round-robin proposing (the chaos family), lets other agents propose when the only registered producer is offline', () => {
    const [first, ...others] = waitsIn(createRoom('chaos'), [
      { producer: 1 },
      { producer: 0 },
      { producer: 0 },
      { producer: 0 }
    ])
    expect(first).toBe(0)
    // The other agents wait eight slots. One is the producer's own slot, and seven more are the
    // longest delay that validators may add to their votes.
    expect(Math.min(...others)).toBe(1 + 7)
    expect(Math.max(...others)).toBeLessThan(16)
  })

  it.each([
    ['has left', AGENT_LEFT],
    ['is inactive', AGENT_INACTIVE]
  ])(
    'under the proposer lottery (the vision family), lets a room’s only member propose even if that member %s',
    (_, status) => {
      expect(waitsIn(createRoom('vision'), [{ status }])[0]).toBeLessThan(1)
    }
  )

  it('under the proposer lottery (the vision family), lets newly registered agents propose when all established agents are offline', () => {
    const newcomer = { registeredAt: 30, lastHeartbeat: 40 }
    // The registry is in the order of registration, so no established agent follows a newcomer.
    const gone = { status: AGENT_PENALISED }
    const waits = waitsIn(
      createRoom('vision'),
      [{ lastHeartbeat: 40 }, gone, gone, gone, newcomer, newcomer, newcomer],
      40
    )
    expect(waits[0]).toBeLessThan(1)
    expect(Math.max(...waits.slice(4))).toBeLessThan(16)
  })

  it.each<[string, number[]]>([
    ['with plots', [0, 1, 2, 3]],
    ['without plots', []]
  ])(
    'in a proof-of-space room %s of disk space, lets agents with expired heartbeats propose when the only agent with a recent heartbeat is offline',
    (_, plotters) => {
      const network = createRoom('spacetime', 0, plotters)
      const waits = waitsIn(
        network,
        [{ lastHeartbeat: 17 }, { lastHeartbeat: 0 }, { lastHeartbeat: 0 }, { lastHeartbeat: 0 }],
        17
      )
      expect(Math.max(...waits)).toBeLessThan(16 * 9 + 8)
    }
  )

  it('in a proof-of-space room with no registered disk space, ranks an agent last if it registered after the random beacon was known', () => {
    const network = createRoom('spacetime')
    for (let registeredAt = 11; registeredAt + SETTLING_BLOCKS > 11 + 1; registeredAt--) {
      const ranks = Array.from({ length: FOUNDERS }, (_, chosen) => {
        const state = editGenesisState(network, edit => {
          edit.chain.height = 11
          edit.update(signerAt(chosen).publicKey, { registeredAt, lastHeartbeat: 11 })
        })
        return turnOn(network, state, signerAt(chosen).publicKey)!.header.rank
      })
      expect(new Set(ranks)).toEqual(new Set([FOUNDERS - 1]))
    }
  })
})
