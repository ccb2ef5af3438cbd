import { describe, expect, it } from 'vitest'
import type { Scenario } from '#shared/workbench/workbench'
import { fakeStorage } from '#app/testing/fakeStorage'
import { ProtocolDraft } from './protocolDraft.svelte.ts'

const SCENARIO: Scenario = { seed: 3, twins: [], faults: [{ kind: 'crash', node: 0, at: 5, until: null }] }
const earlierOf = ({ earlier }: ProtocolDraft) => earlier.map(({ source }) => source)

describe('a protocol draft', () => {
  it('survives a reload with its counterexample, apart from other drafts', () => {
    const storage = fakeStorage()
    const draft = new ProtocolDraft(storage, 'raft', 'original')
    draft.edit('mine')
    draft.remember(SCENARIO)
    expect(new ProtocolDraft(storage, 'raft', 'original')).toMatchObject({ source: 'mine', scenario: SCENARIO })
    expect(new ProtocolDraft(storage, 'paxos', 'original')).toMatchObject({ source: 'original', scenario: null })
  })

  it('follows a new original while it is unchanged', () => {
    const storage = fakeStorage()
    new ProtocolDraft(storage, 'raft', 'old').remember(SCENARIO)
    expect(new ProtocolDraft(storage, 'raft', 'new').source).toBe('new')
  })

  it('keeps the code that a file or a reset replaces', () => {
    const storage = fakeStorage()
    const draft = new ProtocolDraft(storage, 'raft', 'original')
    expect(draft.replace('first file', null)).toBe(false)
    expect(draft.replace('second file', null)).toBe(true)
    draft.replace('original', null)
    expect(earlierOf(new ProtocolDraft(storage, 'raft', 'original'))).toEqual(['second file', 'first file'])
  })

  it('keeps the user’s own code however many files are opened after it', () => {
    const storage = fakeStorage()
    new ProtocolDraft(storage, 'raft', 'original').edit('mine')
    for (let file = 0; file < 200; file++) {
      const draft = new ProtocolDraft(storage, 'raft', 'original')
      draft.replace(`file ${file}`, null)
      draft.remember(SCENARIO)
    }
    const earlier = earlierOf(new ProtocolDraft(storage, 'raft', 'original'))
    expect([earlier.length, earlier[0], earlier.at(-1)]).toEqual([20, 'file 198', 'mine'])
  })

  it('stores a link’s code only once it is edited, and keeps the draft that it replaces', () => {
    const storage = fakeStorage()
    const draft = new ProtocolDraft(storage, 'raft', 'original')
    draft.edit('mine')
    draft.preview('theirs', null)
    draft.remember(SCENARIO)
    expect(new ProtocolDraft(storage, 'raft', 'original')).toMatchObject({ source: 'mine', scenario: null })
    draft.edit('theirs, edited')
    draft.edit('theirs, edited again')
    expect(earlierOf(draft)).toEqual(['mine'])
  })

  it('keeps a change of another tab that it has missed', () => {
    const storage = fakeStorage()
    const frozen = new ProtocolDraft(storage, 'raft', 'original')
    new ProtocolDraft(storage, 'raft', 'original').edit('from the other tab')
    frozen.edit('from this tab')
    expect(earlierOf(frozen)).toEqual(['from the other tab'])
  })

  it('outlives the screen while the storage is full, says so, and saves once there is room', () => {
    const storage = fakeStorage()
    new ProtocolDraft(storage, 'full', 'original').edit('saved')
    storage.isFull = true
    new ProtocolDraft(storage, 'full', 'original').edit('unsaved')
    storage.isFull = false
    const reopened = new ProtocolDraft(storage, 'full', 'original')
    expect(reopened).toMatchObject({ source: 'unsaved', isSaved: false })
    reopened.edit('saved again')
    expect(new ProtocolDraft(storage, 'full', 'original')).toMatchObject({ source: 'saved again', isSaved: true })
  })

  it('outlives the screen where the storage is blocked', () => {
    new ProtocolDraft(null, 'blocked', 'original').edit('mine')
    expect(new ProtocolDraft(null, 'blocked', 'original')).toMatchObject({ source: 'mine', isSaved: false })
  })

  it.each(['{', '7', '{"source":1,"scenario":{},"earlier":[null,{"source":2}]}'])(
    'ignores the stored value %s',
    value => {
      const storage = fakeStorage(new Map([['quorumble.protocolDraft.raft', value]]))
      expect(new ProtocolDraft(storage, 'raft', 'original')).toMatchObject({
        source: 'original',
        scenario: null,
        earlier: []
      })
    }
  )
})
