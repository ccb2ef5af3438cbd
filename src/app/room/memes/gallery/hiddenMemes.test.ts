import { describe, expect, it } from 'vitest'
import { HiddenMemes } from './hiddenMemes.svelte.ts'

const key = (digit: string): string => digit.repeat(64)

describe('sharing a list of hidden memes', () => {
  it('merges an imported list of hidden memes into the user’s own list', () => {
    const [teacher, student] = [new HiddenMemes(null), new HiddenMemes(null)]
    teacher.hide(key('a'))
    teacher.mute(key('b'))
    student.hide(key('c'))
    expect(student.importList(teacher.list)).toEqual({ ok: true, value: 2 })
    expect(student.importList(`> ${teacher.list}.`)).toEqual({ ok: true, value: 0 })
    expect(student.has({ id: key('a'), creator: key('0') })).toBe(true)
    expect(student.has({ id: key('1'), creator: key('b') })).toBe(true)
    expect(student.has({ id: key('c'), creator: key('0') })).toBe(true)
    expect(student.has({ id: key('1'), creator: key('0') })).toBe(false)
  })

  it.each([
    ['nothing', ''],
    ['text that is not JSON', '<script>'],
    ['JSON in another format', '{"quorumble":"key"}'],
    ['null', 'null'],
    [
      'a list with entries that are not hex keys',
      JSON.stringify({ format: 'quorumble-hide-list-1', memes: ['<img src=x>'], creators: [] })
    ],
    [
      'an oversized list',
      JSON.stringify({ format: 'quorumble-hide-list-1', memes: [key('a').repeat(2000)], creators: [] })
    ]
  ])('refuses to import %s and leaves the list of hidden memes unchanged', (_, text) => {
    const hidden = new HiddenMemes(null)
    hidden.hide(key('a'))
    expect(hidden.importList(text)).toMatchObject({ ok: false, code: 'bad-list' })
    expect(hidden.memes).toEqual([key('a')])
  })
})
