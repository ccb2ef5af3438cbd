import { expect, it } from 'vitest'
import { titleOf } from './appTitle.ts'

it.each([
  ['<title>\n Q &amp; A\u202e </title>', 'Q & A'],
  ['<title> </title>', 'a.html'],
  [`<title>${'🎲'.repeat(60)}`, `${'🎲'.repeat(48)}…`],
  ['<title>I <3 polls</title>', 'I <3 polls'],
  ['<title>Anna&rsquo;s caf&eacute; &#8211; poll</title>', 'Anna’s café – poll'],
  ['<TITLE id="name">Quiz</TITLE><svg><title>close icon</title></svg>', 'Quiz'],
  ['<svg><title>close icon</title></svg>', 'a.html'],
  ['<!-- <title>Old</title> --><script>x = "<title>Code"</script><title>New</title>', 'New']
])('takes the title of %j', (html, title) => {
  expect(titleOf({ fileName: 'a.html', html })).toBe(title)
})
