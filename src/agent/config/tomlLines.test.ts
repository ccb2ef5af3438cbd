import { describe, expect, it } from 'vitest'
import { findKeyLine, setTomlValue } from './tomlLines.ts'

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
  ])('finds the key path %s at line %j', (path, line) => expect(findKeyLine(TEXT, path)).toBe(line))

  it('replaces a TOML value in place and keeps its comment, or removes the line when given null', () => {
    expect(setTomlValue(TEXT, 't', 'b', '"#"')).toBe(TEXT.replace('"x = y"', '"#"'))
    expect(setTomlValue('k = "#" # c', '', 'k', '1')).toBe('k = 1 # c')
    expect(setTomlValue(TEXT, 't', 'b', null)).toBe(TEXT.replace('  b = "x = y" # why\n', ''))
  })
  it('preserves comments and CRLF line endings', () => {
    const windows = TEXT.replaceAll('\n', '\r\n')
    expect(setTomlValue(windows, 't', 'b', '"#"')).toBe(windows.replace('"x = y"', '"#"'))
    expect(setTomlValue(windows, 't', 'd', '1')).toBe(windows.replace('# why\r\n', '# why\r\nd = 1\r\n'))
    expect(setTomlValue('a = 1\r\n', 'new', 'b', '2')).toBe('a = 1\r\n\r\n[new]\r\nb = 2\r\n')
    expect(findKeyLine(windows, 't.b')).toBe(4)
  })
  it('declines to edit a value that spans several lines', () => {
    expect(setTomlValue(TEXT, 'u.v', 'c', '[]')).toBeNull()
    expect(setTomlValue('k = """\nx"""', '', 'k', '1')).toBeNull()
  })
})
