import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { NO_PAST } from '#classHost/runtime/classRecord'
import { ClassFile } from './classFile.ts'
import { consoleReporter } from '#platform/server/output'

const savedClass = taughtAt => ({
  startedAt: 0,
  taughtAt,
  class: {
    networkId: 'ab',
    members: [['cd', { name: 'Anna', isRemoved: false, option: 1 }]],
    question: { id: 1, about: null, text: 'Which?', options: ['a', 'b'], isRevealed: false },
    hidden: [],
    order: { studioLocked: false, namesHidden: false },
    isOver: false
  }
})

describe('ClassFile', () => {
  let folder
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorumble-class-'))
  })
  afterEach(() => rm(folder, { recursive: true, force: true }))
  const path = () => join(folder, 'class.json')

  it('returns the last written state after a restart, and leaves no temporary file', async () => {
    const file = new ClassFile(folder, consoleReporter)
    expect(file.read()).toBeNull()
    for (const at of [1, 2, 3]) await file.write(savedClass(at), NO_PAST)
    expect(new ClassFile(folder, consoleReporter).read()).toEqual(savedClass(3))
    expect(await readdir(folder)).toEqual(['class.json', 'required'])
  })

  it('reports a failed write once, and saves the class as soon as it can', async () => {
    const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    const file = new ClassFile(folder, consoleReporter)
    const save = () => file.write(savedClass(1), NO_PAST)
    // Permissions would not stop a test that runs as root.
    await mkdir(`${path()}.new`)
    await save()
    await save()
    expect(file.failure).toContain('cannot be saved (E')
    expect(log.mock.calls).toEqual([[`${path()}: ${file.failure}`]])
    await rm(`${path()}.new`, { recursive: true })
    await save()
    expect([file.failure, file.read()]).toEqual([undefined, savedClass(1)])
    expect(log).toHaveBeenLastCalledWith(expect.stringContaining('saved again'))
  })

  it('replaces a class only once its results are stored', async () => {
    const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    const file = new ClassFile(folder, consoleReporter)
    const past = { classes: [{ id: 'first', startedAt: 0, students: [], questions: [] }], groups: [] }
    const obstacle = join(folder, 'results.json.new')
    await file.write(savedClass(1), NO_PAST)
    await mkdir(obstacle)
    await file.write(savedClass(2), past)
    expect([file.failure, file.read()]).toEqual([expect.stringContaining('cannot be saved'), savedClass(1)])
    await rm(obstacle, { recursive: true })
    await file.write(savedClass(3), past)
    expect([file.failure, file.read(), file.readPast()]).toEqual([undefined, savedClass(3), past])
  })

  it('refuses damaged results', async () => {
    const question = { id: 1, text: '?', options: ['a', 'b'], correct: 0, choices: [2] }
    const classes = [
      { id: 'first', startedAt: 0, students: [{ publicKey: 'cd', name: 'Anna' }], questions: [question] }
    ]
    await writeFile(join(folder, 'results.json'), JSON.stringify({ version: 1, classes }))
    expect(() => new ClassFile(folder, consoleReporter).readPast()).toThrow(
      'holds the results of past classes, but is damaged'
    )
  })

  it.each([
    ['is truncated', text => text.slice(0, -9)],
    ['has an unknown version', text => text.replace('"version":3', '"version":99')],
    ['is not a JSON object', () => 'null'],
    ...['taughtAt', 'members', 'name', 'question', 'options', 'hidden', 'order'].map(field => [
      `lacks the field "${field}"`,
      text => text.replace(`"${field}"`, '"other"')
    ])
  ])('refuses and keeps a file that %s', async (_, corrupt) => {
    const file = new ClassFile(folder, consoleReporter)
    await file.write(savedClass(1), NO_PAST)
    const damaged = corrupt(await readFile(path(), 'utf8'))
    await writeFile(path(), damaged)
    expect(() => new ClassFile(folder, consoleReporter).read()).toThrow(
      `${path()} holds the class and its questions, but is damaged`
    )
    expect(await readFile(path(), 'utf8')).toBe(damaged)
  })
})
