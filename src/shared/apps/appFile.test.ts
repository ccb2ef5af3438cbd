import { expect, it } from 'vitest'
import { checkSelfContained, decodeAppFile } from './appFile.ts'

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
  [
    '<script type="module" crossorigin src="/assets/index-1a2b.js"></script>',
    'loads its code from /assets/index-1a2b.js'
  ],
  ['<SCRIPT src=game.js></SCRIPT>', 'loads its code from game.js'],
  ['<script src="chart.js"></script><script>draw()</script>', null],
  ['<script type="module">document.write(\'<script src="a.js">\')</script>', null],
  ['<script src="data:text/javascript,draw()"></script>', null]
])('finds out whether %j has its code inside', (html, cause) => {
  expect(checkSelfContained({ fileName: 'index.html', html })?.message ?? null).toEqual(
    cause && expect.stringContaining(cause)
  )
})
