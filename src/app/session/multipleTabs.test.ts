/**
 * Tests several tabs that share one browser's storage. Each tab writes only its own changes,
 * receives those of the others and keeps its own identity.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { HiddenMemes } from '../room/memes/gallery/hiddenMemes.svelte.ts'
import { StudioState } from '../room/memes/studio/studioState.svelte.ts'
import { fakeStorage } from '../testing/fakeStorage.ts'
import { AgentPrograms } from './node/agentPrograms.ts'
import { Settings } from './settings.svelte.ts'
import { AgentEditor } from '../room/agent/agentEditor.svelte.ts'

/**
 * Stubs the `storage` event listeners of `window`.
 * @returns a function that notifies them of a write by another tab
 */
function stubStorageEvents(): (key: string) => void {
  const listeners = new Set<(event: { key: string }) => void>()
  vi.stubGlobal(
    'addEventListener',
    (type: string, listener: (event: { key: string }) => void) => type === 'storage' && listeners.add(listener)
  )
  vi.stubGlobal('removeEventListener', (_: string, listener: (event: { key: string }) => void) =>
    listeners.delete(listener)
  )
  return key => {
    for (const listener of listeners) listener({ key })
  }
}

let browser: ReturnType<typeof fakeStorage>
let fireStorageEvent: (key: string) => void
beforeEach(() => {
  browser = fakeStorage()
  fireStorageEvent = stubStorageEvents()
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('settings', () => {
  it('shares a theme change between tabs without overwriting another tab’s node settings', () => {
    const tabs = [fakeStorage(), fakeStorage()]
    const open = (tab: number) => new Settings(browser, '', tabs[tab])
    const [node, watcher] = [open(0), open(1)]
    node.change({ wasNode: true, name: 'Moth' })
    watcher.change({ theme: 'dark' })
    expect(open(0)).toMatchObject({ wasNode: true, name: 'Moth', theme: 'dark' })
    fireStorageEvent('quorumble.settings')
    expect(node.theme).toBe('dark')
    expect(watcher.wasNode).toBe(false)
  })

  it('stops offering the last agent’s name once another tab has joined as that agent', () => {
    const open = () => new Settings(browser, '', fakeStorage())
    open().change({ name: 'Moth' })
    const [first, second] = [open(), open()]
    first.change({ theme: 'dark' })
    fireStorageEvent('quorumble.settings')
    expect(second.name).toBe('Moth')
    first.change({ wasNode: true, name: 'Moth', place: 'quorumble/ab/0' })
    fireStorageEvent('quorumble.settings')
    expect([first.name, second.name, open().name]).toEqual(['Moth', null, 'Moth'])
  })

  it('keeps each tab’s room and identity across a reload, and starts a new tab with the latest values', () => {
    const tabs = [fakeStorage(), fakeStorage()]
    const open = (tab: number) => new Settings(browser, '', tabs[tab])
    const room = { networkId: 'ab'.repeat(32), relays: [] }
    open(0).change({ wasNode: true, room, place: 'quorumble/ab/1' })
    open(1).change({ wasNode: false, room: null, place: 'quorumble/cd/0' })
    expect(open(0)).toMatchObject({ wasNode: true, room, place: 'quorumble/ab/1' })
    expect(new Settings(browser, '', fakeStorage())).toMatchObject({ wasNode: false, room: null, place: null })
  })
})

it('storing one tab’s agent program does not overwrite another tab’s', () => {
  const [one, other] = [new AgentPrograms(browser), new AgentPrograms(browser)]
  const program = (toml: string) => ({ toml, script: null, peers: [] })
  one.save('a', program('# a'))
  other.save('b', program('# b'))
  one.save('a', program('# a2'))
  expect(['a', 'b'].map(id => new AgentPrograms(browser).get(id)?.toml)).toEqual(['# a2', '# b'])
})

it('a meme hidden in one tab stays hidden in all tabs', () => {
  const [one, other] = [new HiddenMemes(browser), new HiddenMemes(browser)]
  one.follow()
  other.hide('a')
  fireStorageEvent('quorumble.hidden-memes')
  one.hide('b')
  expect(new HiddenMemes(browser).memes).toEqual(['a', 'b'])
})

describe('drafts', () => {
  it('a meme editor that has no unsaved edits loads another tab’s newer draft, and the user can undo that', () => {
    const [idle, busy] = [new StudioState(browser), new StudioState(browser)]
    const before = idle.draft
    busy.change({ caption: 'newer' })
    vi.runAllTimers()
    idle.flush()
    expect(new StudioState(browser).draft.caption).toBe('newer')
    idle.follow()
    fireStorageEvent('quorumble.meme-draft')
    expect(idle.draft.caption).toBe('newer')
    idle.undo()
    expect(idle.draft).toBe(before)
  })

  it('a meme editor keeps its unsaved edits when another tab saves a draft', () => {
    const [one, other] = [new StudioState(browser), new StudioState(browser)]
    one.follow()
    one.change({ caption: 'mine' })
    other.change({ caption: 'theirs' })
    other.flush()
    fireStorageEvent('quorumble.meme-draft')
    expect(one.draft.caption).toBe('mine')
  })

  it('a single undo restores this tab’s agent draft after another tab has made several edits', () => {
    const [idle, busy] = [new AgentEditor(browser), new AgentEditor(browser)]
    idle.change({ toml: '# mine' }, 'toml')
    idle.follow()
    for (const toml of ['# n', '# newer']) {
      busy.change({ toml }, 'toml')
      fireStorageEvent('quorumble.agentDraft')
    }
    expect(idle.draft.toml).toBe('# newer')
    idle.undo()
    expect(idle.draft.toml).toBe('# mine')
  })
})
