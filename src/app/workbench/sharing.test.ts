import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { WORKBENCH_LIMITS, type Scenario } from '#shared/workbench/workbench'
import { assignmentAddress, formatQuery, openFile, openQuery } from './sharing.ts'

const SOURCE = '// Zoë’s protocol\nexport const nodes = 3\n'
const SCENARIO: Scenario = { seed: 3, twins: [], faults: [{ kind: 'crash', node: 0, at: 5, until: null }] }

describe('a link to a protocol', () => {
  it('carries the code and the counterexample', async () => {
    const query = await formatQuery(SOURCE, SCENARIO)
    expect(await openQuery(`${query}&utm_source=chat`)).toMatchObject({ source: SOURCE, scenario: SCENARIO })
  })

  it('is refused if it is cut short or comes from a newer version', async () => {
    const query = (await formatQuery(SOURCE, SCENARIO))!
    expect(await openQuery(query.slice(0, -20))).toBe('damagedLink')
    expect(await openQuery(query.replace('v=1', 'v=2'))).toBe('newerLink')
    expect(await openQuery('open=reference')).toBeNull()
  })

  it('is not offered for code that does not fit', async () => {
    expect(await formatQuery(randomBytes(40_000).toString('hex'), null)).toBeNull()
  })
})

describe('opening a file', () => {
  const fromWindows = `\uFEFF${SOURCE.replaceAll('\n', '\r\n')}`

  it.each([
    ['UTF-8', Buffer.from(fromWindows)],
    ['UTF-16LE', Buffer.from(fromWindows, 'utf16le')],
    ['UTF-16BE', Buffer.from(fromWindows, 'utf16le').swap16()]
  ])('reads plain JavaScript in %s with a byte order mark and CRLF', async (_, bytes) => {
    expect(await openFile(new Blob([bytes]))).toMatchObject({ source: SOURCE, scenario: null })
  })

  it.each([
    ['task.TOML.txt', 'titel = 1\n'],
    ['download', "starter = '''\n"]
  ])('recognises %s as an assignment, even with mistakes', async (name, text) => {
    const file = new File([Buffer.from(`\uFEFF${text.replace('\n', '\r\n')}`, 'utf16le')], name)
    expect(await openFile(file)).toEqual({ address: await assignmentAddress(text) })
  })

  it.each([
    ['notText', ''],
    ['notText', new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0, 0xff])],
    ['tooLarge', 'x'.repeat(WORKBENCH_LIMITS.sourceLength + 1)]
  ])('refuses a file as %s', async (problem, content) => {
    expect(await openFile(new Blob([content]))).toBe(problem)
  })
})
