import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { Room } from '#core/testing/room'
import { StateAuditor } from './stateAuditor.ts'

describe('StateAuditor', () => {
  /**
   * Creates an auditor whose clock advances by 2 ms on every read, so that each time slice of the
   * audit has only a few steps.
   */
  function auditor() {
    let now = 0
    const alarms: string[] = []
    const slices = {
      auditor: new StateAuditor(
        () => (now += 2),
        text => alarms.push(text)
      ),
      alarms
    }
    return slices
  }

  it('recomputes the state root in small steps at regular heights, and raises no alarm for a correct state', () => {
    const room = new Room(60)
    const { auditor: own, alarms } = auditor()
    let slices = 0
    while (own.view().checkedHeight === null) {
      own.step(room.tip)
      slices++
    }
    expect(slices, 'the audit takes several slices').toBeGreaterThan(1)
    expect(own.view()).toEqual({ checkedHeight: 0, checks: 1, mismatch: null })
    room.mine()
    own.step(room.tip)
    expect(own.view().checks, 'the next block does not start another audit').toBe(1)
    expect(alarms).toEqual([])
  })

  it('reports the computed and the signed state root in an alarm when the two differ', () => {
    const room = new Room(4)
    const { auditor: own, alarms } = auditor()
    const header = { ...room.tip.header, stateRoot: new Uint8Array(32) }
    while (own.view().checkedHeight === null) own.step({ ...room.tip, header })
    expect(alarms).toHaveLength(1)
    expect(alarms[0]).toContain(toHex(room.state.root).slice(0, 8))
    expect(own.view().mismatch).toEqual({ height: 0, expected: '0'.repeat(64), computed: toHex(room.state.root) })
  })
})
