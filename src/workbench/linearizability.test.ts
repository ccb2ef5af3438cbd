import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Operation, Violation } from '#shared/workbench/workbench'
import { Random } from '#sim/engine/random'
import { History } from './linearizability.ts'

/** Plays events such as "3 put x a1" and "4 get x" (requests), or "3 ok" and "4 ok a1" (replies), up to a violation. */
function play(events: string[]): { violation: Violation | null; operations: Operation[] } {
  const history = new History()
  const { operations } = history
  for (const [step, event] of events.entries()) {
    const [client, op, key = '', value = null] = event.split(' ')
    if (op !== 'ok') {
      history.begin({ client: Number(client), op: op as 'get', key, value, startStep: step, endStep: null })
      continue
    }
    const operation = operations.findLast(each => each.client === Number(client))!
    const violation = history.end(Object.assign(operation, { endStep: step, value: operation.value ?? key }))
    if (violation !== null) return { violation, operations }
  }
  return { violation: null, operations }
}

/** Tries every order, straight from the definition. */
function isLinearizable(rest: Operation[], data: Record<string, string> = {}): boolean {
  if (rest.every(({ endStep }) => endStep === null)) return true
  return rest.some(next => {
    const [{ op, key, value }, old] = [next, data[next.key] ?? '']
    if (rest.some(({ endStep }) => endStep !== null && endStep < next.startStep)) return false
    if (op === 'get' && value !== old) return false
    const others = rest.filter(each => each !== next)
    return isLinearizable(others, { ...data, [key]: op === 'append' ? old + value! : value! })
  })
}

/** The events of a store that sometimes applies a write late, twice or never, or reads an earlier value. */
function randomEvents(seed: number): string[] {
  const random = new Random(seed)
  const versions = { x: [''], y: [''] }
  const open = new Map<number, { op: string; key: 'x' | 'y'; value: string; result?: string }>()
  const events: string[] = []
  const slip = random.pick([0, 100, 300])
  while (events.length < 22) {
    const client = random.between(3, 5)
    const request = open.get(client)
    if (request === undefined) {
      const [op, key] = [random.pick(['get', 'get', 'put', 'append']), random.pick(['x', 'x', 'x', 'y'] as const)]
      const value = op === 'get' ? '' : `a${events.length}`
      open.set(client, { op, key, value })
      events.push(`${client} ${op} ${key} ${value}`.trim())
    } else if ((request.result === undefined) !== random.chance(slip)) {
      const { op, key, value } = request
      const old = random.chance(slip) ? random.pick(versions[key]) : versions[key].at(-1)!
      if (op !== 'get') versions[key].push(op === 'put' ? value : old + value)
      request.result = old
    } else {
      open.delete(client)
      events.push(`${client} ok ${request.result ?? ''}`)
    }
  }
  return events
}

describe('the linearizability checker', () => {
  it('stops at the first reply that no order explains, and lists the reads that prove it', async () => {
    const verdicts = new Set<boolean>()
    const property = fc.property(fc.nat(), seed => {
      const events = randomEvents(seed)
      const { violation, operations } = play(events)
      verdicts.add(violation === null)
      expect(isLinearizable(operations), events.join()).toBe(violation === null)
      if (violation === null) return
      expect(isLinearizable(play(events.slice(0, violation.steps[0])).operations)).toBe(true)
      const listed = operations.filter(({ op }, index) => op !== 'get' || violation.operations!.includes(index))
      expect(isLinearizable(listed), `${events.join()}: ${violation.summary}`).toBe(false)
    })
    await fc.assert(property, { numRuns: 1000 })
    expect(verdicts.size).toBe(2)
  })

  it('checks two reads that stay open during 5,000 operations', () => {
    const busy = Array.from({ length: 2500 }, (_, i) => [`5 put x a${i}`, '5 ok', '5 get x', `5 ok a${i}`]).flat()
    expect(play(['3 get x', '4 get x', ...busy, '3 ok a2000', '4 ok a7']).violation).toBeNull()
  })

  it.each([
    ['3 append x a1,3 ok,4 get x,4 ok undefineda1', 'which clients did not write', [1]],
    [`4 get x,4 ok ${'a1'.repeat(40_000)}`, '…” from x, which clients did not write', [0]],
    ['3 put y a1,3 ok,4 get x,4 ok a1', 'client 3’s put of “a1” was to y.', [0, 1]],
    ['3 append x a1,4 get x,4 ok a1a1', 'the store applied client 3’s append of “a1” twice.', [0, 1]],
    ['3 put x a1,5 put x b1,4 get x,4 ok a1b1', 'client 5’s put of “b1” must replace the whole value.', [1, 2]],
    ['3 append x a1,3 ok,5 put x b1,4 get x,4 ok b1a1', 'applied the earlier write late, or twice.', [0, 1, 2]],
    ['3 put x a1,3 ok,4 get x,4 ok', '“a1” had finished before the read began. The read is stale, or', [0, 1]],
    ['3 put x a1,5 get x,5 ok a1,4 get x,4 ok', 'had been read by client 5 before the read began', [0, 1, 2]],
    ['3 put x a1,3 ok,3 put x a2,3 ok,4 get x,4 ok a1', 'or client 3’s put of “a1” was applied again.', [0, 1, 2]],
    ['3 append x a1,4 append x b1,5 get x,5 ok a1b1,5 get x,5 ok b1a1', 'client 5 read “a1b1”, and no', [2, 3]],
    [
      '3 put x a1,4 put x b1,5 get x,5 ok a1,5 get x,5 ok b1,5 get x,5 ok a1',
      'no order of the operations on x',
      [0, 1, 2, 3, 4]
    ]
  ])('names the cause and its operations (%#)', (events, cause, operations) => {
    expect(play(events.split(',')).violation).toMatchObject({ summary: expect.stringContaining(cause), operations })
  })
})
