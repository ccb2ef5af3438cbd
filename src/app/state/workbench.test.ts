import { beforeEach, describe, expect, it } from 'vitest'
import { CONFIG_KEYS, pathOf } from '../../agent/config/schema'
import { fakeStorage } from '../testing/fakeStorage'
import { Workbench } from './workbench.svelte'

const keyOf = (path: string) => CONFIG_KEYS.find(key => pathOf(key) === path)!
const TEXT = '# mine\nmax_transactions = 9 # few\n'

let items: Map<string, string>
let now: number
const bench = () => new Workbench(fakeStorage(items), () => now)

beforeEach(() => {
  items = new Map()
  now = 0
})

describe('editing an agent draft', () => {
  it('keeps the form and the TOML text in sync in both directions', () => {
    const work = bench()
    work.change({ toml: TEXT }, 'toml')
    expect(work.config.maxTransactions).toBe(9)
    expect(work.set(keyOf('max_transactions'), 12)).toBeNull()
    expect(work.draft.toml).toBe(TEXT.replace('9', '12'))
    work.change({ toml: 'block_interval = 3' }, 'toml')
    expect(work.config).toMatchObject({ maxTransactions: 500, blockIntervalMs: 3000 })
  })

  it('returns an error for an invalid value and leaves the draft unchanged', () => {
    const work = bench()
    work.change({ toml: TEXT }, 'toml')
    expect(work.set(keyOf('max_transactions'), 0)).toContain('from 1 to 512')
    expect(work.draft.toml).toBe(TEXT)
  })

  it('restores the exact original text when an edit with a valid prefix ends up invalid', () => {
    const work = bench()
    const spelt = 'block_interval = 4.0 # slow\nname = "Moth"'
    work.change({ toml: spelt }, 'toml')
    work.begin()
    expect(work.set(keyOf('block_interval'), 2000)).toBeNull()
    expect(work.config.blockIntervalMs).toBe(2000)
    work.takeBack(keyOf('block_interval'))
    expect(work.draft.toml).toBe(spelt)
    work.begin()
    for (const length of [1, 32]) expect(work.set(keyOf('name'), 'x'.repeat(length))).toBeNull()
    expect(work.set(keyOf('name'), 'x'.repeat(33))).not.toBeNull()
    expect(work.draft.toml).toBe(spelt)
  })

  it('does not revert a field edit if the text has since been changed in another way', () => {
    const work = bench()
    work.begin()
    work.set(keyOf('block_interval'), 2000)
    work.change({ toml: TEXT }, 'preset')
    work.takeBack(keyOf('block_interval'))
    expect(work.draft.toml).toBe(TEXT)
  })

  it('keeps the last valid configuration while the TOML has errors, and reports their key and line', () => {
    const work = bench()
    work.change({ toml: TEXT }, 'toml')
    expect(work.config.maxTransactions).toBe(9)
    work.change({ toml: 'name = "x"\nmax_transactions = -1' }, 'toml')
    expect(work.sound).toBe(false)
    expect(work.config.maxTransactions).toBe(9)
    expect(work.problems).toMatchObject([{ key: 'max_transactions', line: 2 }])
  })
})

describe('agent drafts', () => {
  it('survive a reload', () => {
    bench().change({ toml: TEXT, script: 'x', scripted: true }, 'import')
    const again = bench()
    expect(again.resumed).toBe(true)
    expect(again.draft).toEqual({ toml: TEXT, script: 'x', scripted: true })
    expect(again.program).toEqual({ toml: TEXT, script: 'x', peers: [] })
  })

  it('are not restored from malformed or oversized stored data', () => {
    for (const text of ['3', '{', '{"toml":1}', '{"toml":"","script":null}', JSON.stringify({ toml: '#'.repeat(200_000), script: '' })]) {
      items.set('quorumble.agentDraft', text)
      expect(bench().resumed).toBe(false)
    }
  })

  it('undo one change at a time, treating continuous typing as one change', () => {
    const work = bench()
    for (const toml of ['#', '# a', '# ab']) work.change({ toml }, 'toml')
    now = 10_000
    work.change({ toml: '# abc' }, 'toml')
    work.change({ scripted: true }, 'scripted')
    work.undo()
    expect(work.draft).toMatchObject({ toml: '# abc', scripted: false })
    work.undo()
    expect(work.draft.toml).toBe('# ab')
    work.undo()
    expect(work.draft.toml).toBe('')
    work.undo()
    expect(work.draft.toml).toBe('')
  })

  it('match a preset only if they are identical to it', () => {
    const files = new Map([['basic', TEXT]] as const)
    const work = bench()
    work.change({ toml: TEXT }, 'preset')
    expect(work.presetAmong(files)).toBe('basic')
    work.change({ scripted: true }, 'scripted')
    expect(work.presetAmong(files)).toBeNull()
  })
})
