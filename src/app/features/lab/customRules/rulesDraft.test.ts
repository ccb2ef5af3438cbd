import { describe, expect, it } from 'vitest'
import { fakeStorage } from '../../../testing/fakeStorage'
import { RulesDraft } from './rulesDraft.svelte'

describe('the draft of custom rules', () => {
  it('follows its script into a run, and is offered again in a fresh lab', () => {
    const storage = fakeStorage()
    const draft = new RulesDraft(storage, '')
    draft.text = 'first'
    expect(new RulesDraft(storage, '').text).toBe('first')
    draft.setRunning('first')
    draft.text = 'second'
    expect([new RulesDraft(storage, 'first').text, new RulesDraft(storage, '').text]).toEqual(['second', 'second'])
  })

  it('neither hides a shared link’s script nor is overwritten by edits to it', () => {
    const storage = fakeStorage()
    new RulesDraft(storage, '').text = 'mine'
    const shared = new RulesDraft(storage, 'theirs')
    expect(shared.text).toBe('theirs')
    shared.text = 'theirs, edited'
    expect(new RulesDraft(storage, '').text).toBe('mine')
    shared.setRunning('')
    expect([shared.text, new RulesDraft(storage, '').text]).toEqual(['mine', 'mine'])
    expect(new RulesDraft(storage, 'theirs').text).toBe('theirs, edited')
  })

  it('outlives its screen without storage', () => {
    new RulesDraft(null, '').text = 'mine'
    expect(new RulesDraft(null, '')).toMatchObject({ text: 'mine', isPersisted: false })
  })

  it.each(['{', '7', '[null, {"running": ""}]'])('ignores the stored value %s', stored => {
    expect(new RulesDraft(fakeStorage(new Map([['quorumble.labDrafts', stored]])), '').text).toBe('')
  })
})
