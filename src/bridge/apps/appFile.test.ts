import { expect, it } from 'vitest'
import { decodeAppFile, titleOf } from './appFile'

const HTML = '<title>Café</title>\n<SCRIPT type="module"></SCRIPT>'

it.each([
  ['with a byte order mark and CRLF', Buffer.from(`\ufeff${HTML.replace('\n', '\r\n')}`)],
  ['as UTF-16', Buffer.from(`\ufeff${HTML}`, 'utf16le')]
])('reads a file that was saved %s', (_, bytes) => {
  expect(decodeAppFile('a.html', bytes)).toEqual({ ok: true, value: { fileName: 'a.html', html: HTML } })
})

it.each([
  [/save it as UTF-8/, Buffer.from(HTML, 'latin1')],
  [/formatted text/, Buffer.from(`{\\rtf1 ${HTML}}`)],
  [/formatted text/, Buffer.from('<p>&lt;script&gt;</p>')],
  [/a Word or other office document/, Buffer.from([0x50, 0x4b, 3, 4, 0, 0xff])],
  [/no <script>/, Buffer.alloc(0)]
])('refuses a file with the cause %s', (cause, bytes) => {
  expect(decodeAppFile('a.html', bytes)).toMatchObject({ ok: false, message: expect.stringMatching(cause) })
})

it.each([
  ['<title>\n Q &amp; A\u202e </title>', 'Q & A'],
  ['<title> </title>', 'a.html'],
  [`<title>${'🎲'.repeat(60)}`, `${'🎲'.repeat(48)}…`]
])('takes the title of %j', (html, title) => {
  expect(titleOf({ fileName: 'a.html', html })).toBe(title)
})
