import { expect, it } from 'vitest'
import { pickedFiles } from './pickedFiles.ts'

/**
 * Fakes a file input. As in a browser, its file list is live and empties when the value is cleared.
 */
function field(...names: string[]) {
  const files = names.map(name => new File([], name))
  return {
    files: files as unknown as FileList,
    get value() {
      return files[0]?.name ?? ''
    },
    set value(_: string) {
      files.length = 0
    }
  }
}

it('returns all selected files and clears the input so that they can be selected again', () => {
  const picker = field('agent.toml', 'agent.js')
  expect(pickedFiles(picker).map(({ name }) => name)).toEqual(['agent.toml', 'agent.js'])
  expect(picker.value).toBe('')
})
it('returns an empty list when no file is selected', () => expect(pickedFiles({ files: null, value: '' })).toEqual([]))
