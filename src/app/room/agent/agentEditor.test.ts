import { beforeEach, describe, expect, it } from 'vitest'
import { CONFIG_KEYS, configKeyPath } from '#agent/config/schema'
import { fakeStorage } from '../../testing/fakeStorage.ts'
import { AgentEditor } from './agentEditor.svelte.ts'

const keyOf = (path: string) => CONFIG_KEYS.find(key => configKeyPath(key) === path)!
const TEXT = '# mine\nmax_transactions = 9 # few\n'

let items: Map<string, string>
let now: number
const createEditor = () => new AgentEditor(fakeStorage(items), () => now)

beforeEach(() => {
  items = new Map()
  now = 0
})

describe('editing an agent draft', () => {
  it('keeps the form and the TOML text in sync in both directions', () => {
    const editor = createEditor()
    editor.change({ toml: TEXT }, 'toml')
    expect(editor.config.maxTransactions).toBe(9)
    expect(editor.set(keyOf('max_transactions'), 12)).toBeNull()
    expect(editor.draft.toml).toBe(TEXT.replace('9', '12'))
    editor.change({ toml: 'block_interval = 3' }, 'toml')
    expect(editor.config).toMatchObject({ maxTransactions: 500, blockIntervalMs: 3000 })
  })

  it('returns an error for an invalid value and leaves the draft unchanged', () => {
    const editor = createEditor()
    editor.change({ toml: TEXT }, 'toml')
    expect(editor.set(keyOf('max_transactions'), 0)).toContain('from 1 to 512')
    expect(editor.draft.toml).toBe(TEXT)
  })

  it('restores the original TOML text when a typed value starts out valid and ends up invalid', () => {
    const editor = createEditor()
    const original = 'block_interval = 4.0 # slow\nname = "Moth"'
    editor.change({ toml: original }, 'toml')
    editor.beginEdit()
    expect(editor.set(keyOf('block_interval'), 2000)).toBeNull()
    expect(editor.config.blockIntervalMs).toBe(2000)
    editor.revertEdit(keyOf('block_interval'))
    expect(editor.draft.toml).toBe(original)
    editor.beginEdit()
    for (const length of [1, 64]) expect(editor.set(keyOf('name'), 'x'.repeat(length))).toBeNull()
    expect(editor.set(keyOf('name'), 'x'.repeat(65))).not.toBeNull()
    expect(editor.draft.toml).toBe(original)
  })

  it('does not revert a form field’s edit if the TOML text has since been changed elsewhere', () => {
    const editor = createEditor()
    editor.beginEdit()
    editor.set(keyOf('block_interval'), 2000)
    editor.change({ toml: TEXT }, 'preset')
    editor.revertEdit(keyOf('block_interval'))
    expect(editor.draft.toml).toBe(TEXT)
  })

  it('keeps the last valid configuration while the TOML has errors, and reports the key and line of each error', () => {
    const editor = createEditor()
    editor.change({ toml: TEXT }, 'toml')
    expect(editor.config.maxTransactions).toBe(9)
    editor.change({ toml: 'name = "x"\nmax_transactions = -1' }, 'toml')
    expect(editor.isValid).toBe(false)
    expect(editor.config.maxTransactions).toBe(9)
    expect(editor.problems).toMatchObject([{ key: 'max_transactions', line: 2 }])
  })
})

describe('agent drafts', () => {
  it('restores an agent draft after a reload', () => {
    createEditor().change({ toml: TEXT, script: 'x', scripted: true }, 'import')
    const reloaded = createEditor()
    expect(reloaded.resumed).toBe(true)
    expect(reloaded.draft).toEqual({ toml: TEXT, script: 'x', scripted: true })
    expect(reloaded.program).toEqual({ toml: TEXT, script: 'x', peers: [] })
  })

  it('does not restore an agent draft from malformed stored data', () => {
    for (const text of ['3', '{', '{"toml":1}', '{"toml":"","script":null}']) {
      items.set('quorumble.agentDraft', text)
      expect(createEditor().resumed).toBe(false)
    }
  })

  it('restores a draft of any size that the storage took', () => {
    const script = '// a long script\n'.repeat(60_000)
    createEditor().change({ script }, 'script')
    expect(createEditor().draft.script).toHaveLength(script.length)
  })

  it('keeps the user’s text beyond a reload, however many presets and examples replace it', () => {
    createEditor().change({ toml: TEXT, script: 'mine' }, 'toml')
    for (let count = 0; count < 200; count++)
      createEditor().replace(count % 2 === 0 ? { toml: `# ${count}` } : { script: `// ${count}` }, 'preset')
    const editor = createEditor()
    expect(editor.earlier).toMatchObject([{ value: { toml: TEXT, script: 'mine' } }])
    editor.change({ script: 'newer' }, 'script')
    editor.restore(editor.earlier[0]!.value)
    expect(editor.draft.script).toBe('mine')
    expect(editor.earlier.map(({ value }) => value.script)).toEqual(['newer', 'mine'])
  })

  it('keeps the text that a series of undos takes away', () => {
    const editor = createEditor()
    editor.change({ toml: TEXT }, 'toml')
    editor.change({ script: 'mine' }, 'script')
    editor.undo()
    editor.undo()
    expect(createEditor().earlier).toMatchObject([{ value: { toml: TEXT, script: 'mine' } }])
  })

  it('undoes one change to a draft at a time, and treats continuous typing as one change', () => {
    const editor = createEditor()
    for (const toml of ['#', '# a', '# ab']) editor.change({ toml }, 'toml')
    now = 10_000
    editor.change({ toml: '# abc' }, 'toml')
    editor.change({ scripted: true }, 'scripted')
    editor.undo()
    expect(editor.draft).toMatchObject({ toml: '# abc', scripted: false })
    editor.undo()
    expect(editor.draft.toml).toBe('# ab')
    editor.undo()
    expect(editor.draft.toml).toBe('')
    editor.undo()
    expect(editor.draft.toml).toBe('')
  })
})
