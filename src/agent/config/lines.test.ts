import { describe, expect, it } from 'vitest'
import { lineOf, withValue } from './lines'

describe('TOML line lookup and editing', () => {
  const TEXT = 'a = 1\n[t]\n# b = 0\n  b = "x = y" # why\n[u.v]\nc = [\n 1 ]\n'
  it.each([
    ['a', 1],
    ['t', 2],
    ['t.b', 4],
    ['u.v.c', 6],
    // A missing key resolves to the line of its table.
    ['t.z', 2],
    ['b', null],
    ['z.z', null]
  ])('resolves %s to line %j', (path, line) => expect(lineOf(TEXT, path)).toBe(line))

  it('replaces a value in place and keeps its comment, or removes the line', () => {
    expect(withValue(TEXT, 't', 'b', '"#"')).toBe(TEXT.replace('"x = y"', '"#"'))
    expect(withValue('k = "#" # c', '', 'k', '1')).toBe('k = 1 # c')
    expect(withValue(TEXT, 't', 'b', null)).toBe(TEXT.replace('  b = "x = y" # why\n', ''))
  })
  it('preserves comments and CRLF line endings', () => {
    const windows = TEXT.replaceAll('\n', '\r\n')
    expect(withValue(windows, 't', 'b', '"#"')).toBe(windows.replace('"x = y"', '"#"'))
    expect(withValue(windows, 't', 'd', '1')).toBe(windows.replace('# why\r\n', '# why\r\nd = 1\r\n'))
    expect(withValue('a = 1\r\n', 'new', 'b', '2')).toBe('a = 1\r\n\r\n[new]\r\nb = 2\r\n')
    expect(lineOf(windows, 't.b')).toBe(4)
  })
  it('declines to edit a value that spans several lines', () => {
    expect(withValue(TEXT, 'u.v', 'c', '[]')).toBeNull()
    expect(withValue('k = """\nx"""', '', 'k', '1')).toBeNull()
  })
})
