import { describe, expect, it } from 'vitest'
import { MAX_SIMULATED_STUDENTS } from '#classHost/runtime/simulatedClass'
import { MAX_FOLLOWERS, MAX_RELAY_CONNECTIONS } from '#platform/libp2p/limits'
import { Budget, socketRefusalOf } from './budget.ts'
import type { Tenant } from './budget.ts'
import { capacityOf } from './capacity.ts'
import { MAX_AWAKE_ROOMS, MAX_AWAKE_VISITOR_ROOMS, ROOM_LIMITS } from './limits.ts'

const roomOf = (kind: 'operator' | 'visitor') => ({ record: { madeBy: { kind } }, limits: ROOM_LIMITS[kind] }) as Tenant

describe('capacityOf', () => {
  it('allows all rooms and connections if descriptors are plenty', () => {
    expect(capacityOf(Infinity, true)).toMatchObject({
      awakeRooms: MAX_AWAKE_ROOMS,
      awakeVisitorRooms: MAX_AWAKE_VISITOR_ROOMS,
      connections: 4096
    })
  })

  it('takes the descriptors of rooms from the connections only on a server that has rooms', () => {
    expect(capacityOf(768, false)).toMatchObject({ connections: 768, sockets: 576, requests: Infinity })
    expect(capacityOf(768, true)).toMatchObject({ awakeRooms: 12, awakeVisitorRooms: 4, connections: 576 })
  })
})

describe('Budget', () => {
  it.each([false, true])('lets one busy room have a whole hall (other rooms: %s)', hasOthers => {
    const { requests, sockets, students } = new Budget(() => hasOthers, Infinity).of(roomOf('operator'))
    expect(sockets.spare).toBe(MAX_RELAY_CONNECTIONS)
    expect(requests.spare).toBeGreaterThan(MAX_FOLLOWERS + 320)
    expect(students.nodes.spare).toBeGreaterThan(MAX_SIMULATED_STUDENTS)
  })

  it('keeps sockets for a class beside a hall and all visitors’ rooms, and tells those why', () => {
    const budget = new Budget(() => true, Infinity)
    const visitors = Array.from({ length: MAX_AWAKE_VISITOR_ROOMS }, () => budget.of(roomOf('visitor')))
    for (const { sockets } of [...visitors, budget.of(roomOf('operator'))]) sockets.add(sockets.spare)
    expect(socketRefusalOf(visitors[0]!)?.message).toContain('has its 60 devices')
    expect(socketRefusalOf(visitors.at(-1)!)?.message).toContain('its rooms are busy')
    expect(budget.of(roomOf('operator')).sockets.spare).toBeGreaterThan(320)
  })
})
