import { expect, it } from 'vitest'
import { addressProblem, embedSnippet, embedUrl } from './snippet.ts'

it.each(['', 'index.html', '?role=light#/lab'])('puts the embedded view beside a page at "%s" below a path', rest => {
  const page = `https://school.example/~class/${rest}`
  expect(embedUrl(page, '#/lab/lesson/5', 'auto')).toBe('https://school.example/~class/embed.html#/lab/lesson/5')
  expect(embedUrl(page, '#/lab?n=5', 'dark')).toBe('https://school.example/~class/embed.html?theme=dark#/lab?n=5')
})

it('gives the frame a title and a size, and escapes its attributes', () => {
  expect(embedSnippet('https://a.example/embed.html#/lab?n=5&copy=1', 'A "<b>" run', 'slide')).toContain(
    'src="https://a.example/embed.html#/lab?n=5&amp;copy=1" title="A &quot;&lt;b>&quot; run" width="960" height="540"'
  )
})

it.each([
  ['http://localhost:8080/', 'local'],
  ['https://lab.localhost/', 'local'],
  ['http://127.0.0.2/', 'local'],
  ['http://[::1]:8080/', 'local'],
  ['http://192.168.1.20:8080/', 'insecure'],
  ['http://localhost.example/', 'insecure'],
  ['https://school.example/', null]
])('reports the problem of %s as %s', (url, problem) => expect(addressProblem(url)).toBe(problem))
