import { describe, expect, it } from 'vitest'
import { fakeStorage } from '#app/testing/fakeStorage'
import { RulesDraft } from './rulesDraft.svelte.ts'

const earlierIn = (storage: Storage) => new RulesDraft(storage, '').earlier.map(({ value }) => value)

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

  it('keeps the user’s script beyond a reload when examples replace it', () => {
    const storage = fakeStorage()
    const draft = new RulesDraft(storage, '')
    expect(draft.showExample('first example')).toBe(false)
    draft.text = 'mine'
    expect([draft.showExample('first example'), draft.showExample('second example')]).toEqual([true, false])
    expect(earlierIn(storage)).toEqual(['mine'])
  })

  it('keeps a script that has run when later links push it out', () => {
    const storage = fakeStorage()
    const draft = new RulesDraft(storage, '')
    draft.text = 'mine'
    draft.setRunning('mine')
    for (let link = 0; link < 12; link++) new RulesDraft(storage, `link ${link}`).text = `link ${link}, edited`
    expect(earlierIn(storage)).toContain('mine')
  })

  it('keeps a script that has run when the user’s later scripts push it out', () => {
    const storage = fakeStorage()
    for (let number = 0; number < 12; number++) {
      const draft = new RulesDraft(storage, '')
      draft.text = `script ${number}`
      draft.setRunning(draft.text)
    }
    expect(earlierIn(storage)).toEqual(expect.arrayContaining(['script 0', 'script 1']))
  })

  it('keeps what another tab has written', () => {
    const storage = fakeStorage()
    const [one, other] = [new RulesDraft(storage, ''), new RulesDraft(storage, '')]
    for (const text of ['o', 'other']) other.text = text
    for (const text of ['on', 'one']) one.text = text
    expect(earlierIn(storage)).toEqual(['other'])
  })

  it('outlives its screen while the storage is full, and says so', () => {
    const storage = fakeStorage()
    storage.isFull = true
    new RulesDraft(storage, '').text = 'mine'
    expect(new RulesDraft(storage, '')).toMatchObject({ text: 'mine', isPersisted: false })
  })

  it('outlives its screen without storage', () => {
    new RulesDraft(null, '').text = 'mine'
    expect(new RulesDraft(null, '')).toMatchObject({ text: 'mine', isPersisted: false })
  })

  it.each(['{', '7', '[null, {"running": ""}]'])('ignores the stored value %s', stored => {
    expect(new RulesDraft(fakeStorage(new Map([['quorumble.labDrafts', stored]])), '').text).toBe('')
  })
})
