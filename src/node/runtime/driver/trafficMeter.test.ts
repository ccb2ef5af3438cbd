import { expect, it } from 'vitest'
import { TrafficMeter } from './trafficMeter.ts'

it('leaves out what a node fetched to catch up, and waits for a long enough measurement', () => {
  const meter = new TrafficMeter()
  expect(meter.read(1000, 0, false)).toBeNull()
  expect(meter.read(9000, 20_000, true)).toBeNull()
  expect(meter.read(9100, 25_000, true)).toBeNull()
  expect(meter.read(9500, 30_000, true)).toEqual({ bytes: 500, ms: 10_000 })
})
