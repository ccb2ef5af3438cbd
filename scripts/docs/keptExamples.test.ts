import { expect, it } from 'vitest'
import { keepExamples } from './keptExamples.ts'

const section = (body, intro = 'Old words.') =>
  `## GET /api/x\n\n${intro}\n\n\`\`\`json\n${JSON.stringify(body)}\n\`\`\`\n`
const OLD = { version: '1', hash: 'aa', items: [{ height: 1 }], peer: null }
const PAGE = `# API\n\n${section(OLD)}\n## GET /api/y\n`

it.each([
  ['other values', { ...OLD, hash: 'bb', items: [{ height: 2 }] }],
  ['a list that is empty this time', { ...OLD, items: [], peer: { id: 'c' } }]
])('keeps an example that has %s, and takes the new description', (_, body) => {
  expect(keepExamples(section(body, 'New words.'), PAGE)).toBe(section(OLD, 'New words.'))
})

it.each([
  ['a new field', { ...OLD, items: [{ height: 1, fee: '0' }] }],
  ['lost a field', { ...OLD, hash: undefined }],
  ['another type', { ...OLD, hash: 7 }],
  ['another version', { ...OLD, version: '2' }]
])('replaces an example that has %s', (_, body) => {
  expect(keepExamples(section(body), PAGE)).toBe(section(body))
})
