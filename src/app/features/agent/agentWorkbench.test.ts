import { beforeEach, describe, expect, it } from 'vitest'
import { CONFIG_KEYS, configKeyPath } from '../../../agent/config/schema'
import { fakeStorage } from '../../testing/fakeStorage'
import { Workbench } from './agentWorkbench.svelte'

const keyOf = (path: string) => CONFIG_KEYS.find(key => configKeyPath(key) === path)!
const TEXT = '# mine\nmax_transactions = 9 # few\n'

let items: Map<string, string>
let now: number
const createWorkbench = () => new Workbench(fakeStorage(items), () => now)

beforeEach(() => {
  items = new Map()
  now = 0
})

describe('editing an agent draft', () => {
  it('keeps the form and the TOML text in sync in both directions', () => {
    const workbench = createWorkbench()
    workbench.change({ toml: TEXT }, 'toml')
    expect(workbench.config.maxTransactions).toBe(9)
    expect(workbench.set(keyOf('max_transactions'), 12)).toBeNull()
    expect(workbench.draft.toml).toBe(TEXT.replace('9', '12'))
    workbench.change({ toml: 'block_interval = 3' }, 'toml')
    expect(workbench.config).toMatchObject({ maxTransactions: 500, blockIntervalMs: 3000 })
  })

  it('returns an error for an invalid value and leaves the draft unchanged', () => {
    const workbench = createWorkbench()
    workbench.change({ toml: TEXT }, 'toml')
    expect(workbench.set(keyOf('max_transactions'), 0)).toContain('from 1 to 512')
    expect(workbench.draft.toml).toBe(TEXT)
  })

  it('restores the original TOML text when a typed value starts out valid and ends up invalid', () => {
    const workbench = createWorkbench()
    const original = 'block_interval = 4.0 # slow\nname = "Moth"'
    workbench.change({ toml: original }, 'toml')
    workbench.beginEdit()
    expect(workbench.set(keyOf('block_interval'), 2000)).toBeNull()
    expect(workbench.config.blockIntervalMs).toBe(2000)
    workbench.revertEdit(keyOf('block_interval'))
    expect(workbench.draft.toml).toBe(original)
    workbench.beginEdit()
    for (const length of [1, 64]) expect(workbench.set(keyOf('name'), 'x'.repeat(length))).toBeNull()
    expect(workbench.set(keyOf('name'), 'x'.repeat(65))).not.toBeNull()
    expect(workbench.draft.toml).toBe(original)
  })

  it('does not revert a form field’s edit if the TOML text has since been changed elsewhere', () => {
    const workbench = createWorkbench()
    workbench.beginEdit()
    workbench.set(keyOf('block_interval'), 2000)
    workbench.change({ toml: TEXT }, 'preset')
    workbench.revertEdit(keyOf('block_interval'))
    expect(workbench.draft.toml).toBe(TEXT)
  })

  it('keeps the last valid configuration while the TOML has errors, and reports the key and line of each error', () => {
    const workbench = createWorkbench()
    workbench.change({ toml: TEXT }, 'toml')
    expect(workbench.config.maxTransactions).toBe(9)
    workbench.change({ toml: 'name = "x"\nmax_transactions = -1' }, 'toml')
    expect(workbench.isValid).toBe(false)
    expect(workbench.config.maxTransactions).toBe(9)
    expect(workbench.problems).toMatchObject([{ key: 'max_transactions', line: 2 }])
  })
})

describe('agent drafts', () => {
  it('restores an agent draft after a reload', () => {
    createWorkbench().change({ toml: TEXT, script: 'x', scripted: true }, 'import')
    const reloaded = createWorkbench()
    expect(reloaded.resumed).toBe(true)
    expect(reloaded.draft).toEqual({ toml: TEXT, script: 'x', scripted: true })
    expect(reloaded.program).toEqual({ toml: TEXT, script: 'x', peers: [] })
  })

  it('does not restore an agent draft from malformed stored data', () => {
    for (const text of ['3', '{', '{"toml":1}', '{"toml":"","script":null}']) {
      items.set('quorumble.agentDraft', text)
      expect(createWorkbench().resumed).toBe(false)
    }
  })

  it('restores a draft of any size that the storage took', () => {
    const script = '// a long script\n'.repeat(60_000)
    createWorkbench().change({ script }, 'script')
    expect(createWorkbench().draft.script).toHaveLength(script.length)
  })

  it('keeps the user’s text beyond a reload, however many presets and examples replace it', () => {
    createWorkbench().change({ toml: TEXT, script: 'mine' }, 'toml')
    for (let count = 0; count < 200; count++)
      createWorkbench().replace(count % 2 === 0 ? { toml: `# ${count}` } : { script: `// ${count}` }, 'preset')
    const workbench = createWorkbench()
    expect(workbench.earlier).toMatchObject([{ value: { toml: TEXT, script: 'mine' } }])
    workbench.change({ script: 'newer' }, 'script')
    workbench.restore(workbench.earlier[0]!.value)
    expect(workbench.draft.script).toBe('mine')
    expect(workbench.earlier.map(({ value }) => value.script)).toEqual(['newer', 'mine'])
  })

  it('keeps the text that a series of undos takes away', () => {
    const workbench = createWorkbench()
    workbench.change({ toml: TEXT }, 'toml')
    workbench.change({ script: 'mine' }, 'script')
    workbench.undo()
    workbench.undo()
    expect(createWorkbench().earlier).toMatchObject([{ value: { toml: TEXT, script: 'mine' } }])
  })

  it('undoes one change to a draft at a time, and treats continuous typing as one change', () => {
    const workbench = createWorkbench()
    for (const toml of ['#', '# a', '# ab']) workbench.change({ toml }, 'toml')
    now = 10_000
    workbench.change({ toml: '# abc' }, 'toml')
    workbench.change({ scripted: true }, 'scripted')
    workbench.undo()
    expect(workbench.draft).toMatchObject({ toml: '# abc', scripted: false })
    workbench.undo()
    expect(workbench.draft.toml).toBe('# ab')
    workbench.undo()
    expect(workbench.draft.toml).toBe('')
    workbench.undo()
    expect(workbench.draft.toml).toBe('')
  })

  it('matches a draft to a preset only if the two are identical', () => {
    const files = new Map([['basic', TEXT]] as const)
    const workbench = createWorkbench()
    workbench.change({ toml: TEXT }, 'preset')
    expect(workbench.matchingPreset(files)).toBe('basic')
    workbench.change({ scripted: true }, 'scripted')
    expect(workbench.matchingPreset(files)).toBeNull()
  })
})
