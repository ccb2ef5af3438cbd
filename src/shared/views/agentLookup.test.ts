import { describe, expect, it } from 'vitest'
import { AgentLookup, replacedRows, withRows } from './agentLookup.ts'

const row = (publicKey: string, online = false) => ({ publicKey, online })
const [ANNA, BEN, CLEO] = [row('anna'), row('ben', true), row('cleo')]

describe('replacedRows', () => {
  const first = withRows([], 2, new Map([ANNA, BEN].entries()))
  const grown = withRows(first, 3, new Map([[2, CLEO]]))
  const shrunk = withRows(grown, 1, new Map([[0, CLEO]]))

  it('finds the same changes whether or not one list was made from the other', () => {
    const lists = [first, grown, shrunk]
    expect(lists).toEqual([[ANNA, BEN], [ANNA, BEN, CLEO], [CLEO]])
    for (const before of lists)
      for (const after of lists) expect(replacedRows(before, after)).toEqual(replacedRows([...before], [...after]))
    expect(replacedRows(grown, shrunk)).toEqual([
      { position: 0, before: ANNA, after: CLEO },
      { position: 1, before: BEN, after: undefined },
      { position: 2, before: CLEO, after: undefined }
    ])
  })
})

describe('AgentLookup', () => {
  it('follows agents that move, leave the list or go offline', () => {
    const lookup = new AgentLookup<typeof ANNA>()
    lookup.update([ANNA, BEN, CLEO])
    lookup.update([BEN, CLEO])
    expect(['anna', 'ben', 'cleo'].map(key => lookup.positionOf(key))).toEqual([undefined, 0, 1])
    expect(lookup.online).toEqual([BEN])
    lookup.update([row('ben'), CLEO])
    expect(lookup.online).toEqual([])
  })
})
