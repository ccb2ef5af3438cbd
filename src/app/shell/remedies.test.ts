import { describe, expect, it } from 'vitest'
import { FakeNetwork } from '../testing/fakeBackend.ts'
import { losslessAdvice, remediesFor } from './remedies.ts'

const { agents, status } = new FakeNetwork(5).slices()
const away = agents.map((agent, i) => ({ ...agent, online: i !== 4 }))
const founder = i => ({ publicKey: agents[i].publicKey, name: agents[i].name, mine: agents[i].mine })
const ownIndex = agents.findIndex(({ mine }) => mine)
const missing = { reasonCode: 'no-quorum', quorum: { validators: 5, weight: 5, present: 1, needed: 4 } }

/** Returns the remedies in a room whose authority is agent `i`. */
const offered = (kind, i, change = {}, ownNetwork = false) =>
  remediesFor(
    { kind },
    {
      status: { ...status, room: { ...status.room, authority: i === null ? null : founder(i) }, ...change },
      agents: away,
      ownNetwork
    }
  )

describe('remediesFor', () => {
  it('offers the user no remedy when the room can recover only if other nodes come back online', () => {
    for (const i of [0, 4, null]) expect(offered('no-quorum', i, missing)).toEqual([])
    for (const kind of ['called', 'standstill']) expect(offered(kind, 4)).toEqual([])
  })
  it('offers a forced restart only to the room’s authority, and only when the room is paused', () => {
    expect(offered('paused', ownIndex, missing)).toEqual(['force-restart'])
    expect(offered('paused', 4, missing)).toEqual([])
    expect(offered('no-quorum', ownIndex, missing)).toEqual([])
  })
  it('offers no forced restart while the anchor has its seat, unless the node runs from a backup', () => {
    const pausedBy = (cause, anchor) => offered('paused', ownIndex, { ...missing, anchor, paused: { cause } })
    expect(pausedBy('quorum', 'seated')).toEqual([])
    expect(pausedBy('anchor', 'awaited')).toEqual([])
    expect(pausedBy('quorum', 'handed-over')).toEqual(['force-restart'])
    expect(pausedBy('restored', 'seated')).toEqual(['force-restart'])
  })
  it('offers to open another tab as the remedy when the room has no server', () => {
    expect(offered('paused', ownIndex, missing, true)).toEqual(['open-tab', 'force-restart', 'new-room'])
    expect(offered('paused', 4, missing, true)).toEqual(['open-tab', 'new-room'])
    expect(offered('no-quorum', 4, missing, true)).toEqual(['open-tab'])
    expect(offered('called', 4, {}, true)).toEqual(['open-tab'])
    expect(offered('standstill', 0, {}, true)).toEqual([])
  })
  it('offers the connection check to a node that cannot reach its server', () => {
    for (const kind of ['connecting', 'no-server-link', 'clock']) expect(offered(kind, 4)).toEqual(['check'])
  })
  it('suggests inviting others to a full node without peers, but not to a light node without peers', () => {
    expect(offered('alone', ownIndex)).toEqual(['invite'])
    expect(offered('alone', ownIndex, {}, true)).toEqual(['open-tab'])
    expect(offered('alone', 4, { role: 'light' })).toEqual([])
  })
})

describe('losslessAdvice', () => {
  const advice = (change, cause = 'quorum', ownNetwork = false) =>
    losslessAdvice({ kind: 'paused', cause }, { ...status, ...missing, ...change }, ownNetwork)
  const quorate = { quorum: { ...missing.quorum, present: 5 } }

  it('asks for the missing validators’ tabs if no anchor can replace them', () => {
    for (const change of [{}, { anchor: 'handed-over' }, { ...quorate, isFollowing: true }])
      expect(advice(change)).toMatch(/nothing lost.*same browser/)
    expect(advice({}, 'quorum', true)).toMatch(/^To lose nothing.*Each new tab/)
  })
  it('asks for no tabs if the room waits for something else', () => {
    expect(advice({ anchor: 'seated' })).toBeNull()
    expect(advice({ anchor: 'awaited' }, 'anchor')).toBeNull()
    expect(advice({}, 'restored')).toBeNull()
    expect(advice(quorate)).toBeNull()
  })
})
