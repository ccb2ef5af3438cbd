/**
 * Offers, accepts and hosts applications through the HTTP API of a real server.
 * @module-tag slow
 */
import { globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { CREDENTIAL_HEADER, MAX_APP_BYTES, MAX_HOSTED_APPS } from '#shared/apps/apps'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { RELEASE_DE6050D3, scratchFolder } from '../testing/released.ts'
import { ClassAppCommands } from './classApps.ts'
import { serveClass } from '../testing/servedClass.ts'
import { HostedApps, MAX_OFFERED_BYTES, newApp } from './hostedApps.ts'
import { consoleReporter } from '#platform/server/output'

const fileOf = (title: string, fileName = 'vote.html') => ({
  fileName,
  html: `<title>${title}</title><script></script>`
})
const LARGEST = { fileName: 'large.html', html: '<script>'.padEnd(MAX_APP_BYTES, '"') }

async function serve(data?: string, ...args: string[]) {
  const { call, enter, secret, stop, teach } = await serveClass(data, ...args)
  const as =
    (credential: string) =>
    (command: object, headers = {}) =>
      call('class/apps', command, { [CREDENTIAL_HEADER]: credential, ...headers })
  const command = async (given: object) => (await teach(given)).board
  const student = async (number: number, name: string) => as((await enter(number, name)).token)
  const files = async () => (await call('apps')).items.slice(0, -3)
  const shown = async () => (await command({ kind: 'clear' })).app
  return { stop, call, as, command, student, files, shown, teacher: as(secret) }
}

it('hosts a student’s file only once the teacher shows it, and keeps it over a restart', async () => {
  const data = scratchFolder()
  const first = await serve(data)
  const ada = await first.student(5, 'Ada')
  await ada({ kind: 'offer', file: fileOf('Tried') })
  const [tried] = (await first.teacher({ kind: 'list' })).offers
  expect(await ada({ kind: 'offer', file: fileOf('Swapped') })).toMatchObject({ status: 200, offers: [] })
  expect(await first.teacher({ kind: 'show', id: tried.id })).toMatchObject({ code: 'unknown-app' })

  const { offers } = await first.teacher({ kind: 'list' })
  expect(offers).toMatchObject([{ title: 'Swapped', author: 'Ada' }])
  const [{ id }] = offers
  expect([await first.files(), (await first.call(`apps/${id}`)).status]).toEqual([[], 404])
  expect((await first.teacher({ kind: 'read', id })).file).toEqual(fileOf('Swapped'))
  await first.teacher({ kind: 'show', id })
  const shown = await first.shown()
  await first.stop()

  const second = await serve(data)
  expect(await second.shown()).toEqual({ ...offers[0], authorKey: toHex(signerAt(5).publicKey), launch: shown.launch })
  expect(await second.call(`apps/${id}`)).toEqual({
    status: 200,
    type: 'application/json',
    cookie: null,
    ...fileOf('Swapped')
  })
  await second.teacher({ kind: 'reset', id })
  expect((await second.shown()).launch).not.toBe(shown.launch)
  await second.teacher({ kind: 'withdraw', id })
  expect([await second.files(), await second.shown()]).toEqual([[], undefined])
})

it('keeps waiting offers over a restart, in order and without typed names, until they are answered', async () => {
  const data = scratchFolder()
  const storedOffers = () => globSync(join(data, 'offers', '*')).map(path => readFileSync(path, 'utf8'))
  const first = await serve(data)
  const [ada, bo] = [await first.student(5, 'Ada Typed'), await first.student(6, 'Bo Typed')]
  await ada({ kind: 'offer', file: fileOf('Replaced') })
  await bo({ kind: 'offer', file: fileOf('Declined') })
  await first.teacher({ kind: 'stage', file: fileOf('Staged') })
  await ada({ kind: 'offer', file: fileOf('Waiting') })
  const [declined] = (await first.teacher({ kind: 'list' })).offers
  await first.teacher({ kind: 'withdraw', id: declined.id })
  await bo({ kind: 'offer', file: fileOf('Accepted') })
  const { offers } = await first.teacher({ kind: 'list' })
  await first.stop()

  const second = await serve(data)
  // The first request for the class restores it, with the typed names.
  await second.call('class')
  expect((await second.teacher({ kind: 'list' })).offers).toEqual(offers)
  expect(offers.map(({ title }) => title)).toEqual(['Staged', 'Waiting', 'Accepted'])
  expect(storedOffers().join()).not.toContain('Typed')
  await second.teacher({ kind: 'accept', id: offers[2].id })
  expect([await second.files(), storedOffers().length]).toMatchObject([[{ title: 'Accepted' }], 2])
  await second.command({ kind: 'next' })
  expect([(await second.teacher({ kind: 'list' })).offers, storedOffers()]).toEqual([[], []])
})

it('refuses an offer that it cannot store, and names a damaged one', async () => {
  const errors = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => errors.mockRestore())
  const [blocked, damaged] = [scratchFolder(), scratchFolder()]
  writeFileSync(join(blocked, 'offers'), '')
  const hosted = new HostedApps(blocked, consoleReporter)
  const reply = await new ClassAppCommands(hosted).offer(
    fileOf('Vote'),
    { publicKey: '05', name: 'Ada' },
    { networkId: '00' }
  )
  expect([reply, hosted.offers]).toMatchObject([{ code: 'not-saved' }, []])

  mkdirSync(join(damaged, 'offers'))
  writeFileSync(join(damaged, 'offers', '1.json'), '{"version":1')
  expect(() => new HostedApps(damaged, consoleReporter).load()).toThrow(
    /1\.json holds an offered application, but is damaged/
  )
})

it('lets students only offer, and strangers, removed students and other sites do nothing', async () => {
  const { as, command, student, teacher } = await serve()
  const ada = await student(5, 'Ada')
  const offer = { kind: 'offer', file: fileOf('Vote') }
  for (const kind of ['list', 'read', 'add', 'show', 'hide', 'reset', 'withdraw'])
    expect(await ada({ ...offer, kind, id: 'pixels' })).toMatchObject({ status: 403, code: 'not-teacher' })
  expect(await as('')(offer)).toMatchObject({ status: 403, code: 'not-in-class' })
  expect(await teacher(offer, { origin: 'http://other.example' })).toMatchObject({ code: 'cross-origin' })
  expect(await ada({ ...offer, file: LARGEST })).toMatchObject({ status: 200 })
  expect((await ada({ ...offer, file: { ...LARGEST, html: `${LARGEST.html} ` } })).message).toContain(
    'at most 1024 KiB'
  )
  await command({ kind: 'remove', who: toHex(signerAt(5).publicKey) })
  expect(await ada(offer)).toMatchObject({ code: 'not-in-class' })
})

it('shows nothing after the end of a class, and starts the next without its offers', async () => {
  const { command, shown, student, teacher } = await serve()
  await (
    await student(5, 'Ada')
  )({ kind: 'offer', file: fileOf('Vote') })
  await teacher({ kind: 'show', id: 'pixels' })
  expect(await shown()).toMatchObject({ title: 'Pixel wall' })
  expect((await command({ kind: 'end' })).app).toBeUndefined()
  await command({ kind: 'next' })
  expect([await shown(), (await teacher({ kind: 'list' })).offers]).toEqual([undefined, []])
})

it('adds the file of --app once, and gives it fresh channels only when it has been edited', async () => {
  const data = scratchFolder()
  const path = join(data, 'my vote.html')
  await expect(serve(data, '--app', path)).rejects.toThrow(/--app: .*my vote.html cannot be read \(ENOENT\)/)
  const lists = []
  for (const title of ['Café', 'Café', 'Edited']) {
    writeFileSync(path, `\ufeff${fileOf(title).html}`, 'utf16le')
    const { files, stop } = await serve(data, '--app', path)
    lists.push(await files())
    await stop()
  }
  expect(lists).toMatchObject([[{ title: 'Café' }], lists[0], [{ title: 'Edited' }]])
  expect(lists[2][0].launch).not.toBe(lists[0][0].launch)
})

it('refuses to show anything in a stored room without channels', async () => {
  const { teacher } = await serve(join(RELEASE_DE6050D3.unpack('server/vision.tar.gz'), 'data'))
  expect(await teacher({ kind: 'show', id: 'pixels' })).toMatchObject({ status: 409, code: 'no-channels' })
})

it('gives two students’ equal files different channels, and limits the files and the offers', async () => {
  const hosted = new HostedApps(scratchFolder(), consoleReporter)
  const studentAt = (number: number) => ({ publicKey: String(number), name: 'Ada' })
  const add = (number: number) => hosted.add(newApp(fileOf('Vote'), studentAt(number)))
  await Promise.all(Array.from({ length: MAX_HOSTED_APPS }, (_, number) => add(number)))
  expect(new Set(hosted.list().map(({ launch }) => launch)).size).toBe(MAX_HOSTED_APPS + 3)
  expect([await add(0), await add(-1)]).toMatchObject([null, { code: 'too-many-apps' }])

  const commands = new ClassAppCommands(hosted)
  const offer = (number: number) => commands.offer(LARGEST, studentAt(number), { networkId: '00' })
  for (let number = 0; number < MAX_OFFERED_BYTES / MAX_APP_BYTES; number++) expect((await offer(number)).ok).toBe(true)
  expect(await offer(-1)).toMatchObject({ code: 'too-many-offers' })
})

it('refuses a damaged file, and changes nothing that it cannot store', async () => {
  const errors = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => errors.mockRestore())
  const data = scratchFolder()
  writeFileSync(join(data, 'apps.json'), '{"version":1')
  const hosted = new HostedApps(data, consoleReporter)
  expect(() => hosted.load()).toThrow(/apps\.json holds the hosted applications, but is damaged.*move the file away/)
  expect(readdirSync(data)).toEqual(['apps.json'])
  mkdirSync(join(data, 'apps.json.new'))
  expect(await hosted.add(newApp(fileOf('Vote'), null))).toMatchObject({ code: 'not-saved' })
  expect(hosted.list()).toHaveLength(3)
})

it('keeps the teacher’s staged file private, and replaces a file of the same name only if asked to', async () => {
  const { teacher, files, shown } = await serve()
  const titles = async () => (await files()).map(({ title }) => title)
  const stage = async (title: string) =>
    (await teacher({ kind: 'stage', file: { ...fileOf(title), fileName: 'index.html' } })).offers.at(-1)
  await teacher({ kind: 'show', id: (await stage('First')).id })
  const second = await stage('Second')
  expect([second.replaces, await titles()]).toEqual(['First', ['First']])
  await teacher({ kind: 'accept', id: second.id, keepsEarlier: true })
  expect([await titles(), (await shown()).title]).toEqual([['Second', 'First'], 'First'])
  await teacher({ kind: 'accept', id: (await stage('Third')).id })
  expect([await titles(), (await shown()).title]).toEqual([['Third', 'Second'], 'Third'])
  const edited = { fileName: 'index.html', html: `${fileOf('Second').html}<p>Edited` }
  const [update] = (await teacher({ kind: 'stage', file: edited })).offers
  await teacher({ kind: 'accept', id: update.id })
  expect([update.replaces, await titles()]).toEqual(['Second', ['Second', 'Third']])
  await teacher({ kind: 'hide' })
  await teacher({ kind: 'show', id: (await stage('Third')).id })
  expect([await titles(), (await shown()).title]).toEqual([['Second', 'Third'], 'Third'])
})

it('keeps only the newest version of a staged file, and tells others apart by title or file name', async () => {
  const { teacher } = await serve()
  const stage = async (title: string, fileName: string, body = '') =>
    (await teacher({ kind: 'stage', file: { fileName, html: fileOf(title).html + body } })).offers
  await stage('Quiz', 'index.html')
  const offers = await stage('Quiz', 'index.html', '<p>Edited')
  expect(offers).toHaveLength(1)
  expect((await teacher({ kind: 'read', id: offers[0].id })).file.html).toContain('Edited')
  await stage('Maze', 'index.html')
  const titles = (await stage('Quiz', 'monday.html')).map(({ title }) => title)
  expect(titles).toEqual(['Quiz (index.html)', 'Maze', 'Quiz (monday.html)'])
})

it('numbers an author’s files that share a title, and keeps a number through a new version', async () => {
  const { teacher, files, shown } = await serve()
  const titles = async () => (await files()).map(({ title }) => title)
  const stage = async (fileName: string, version: number) =>
    (await teacher({ kind: 'stage', file: { fileName, html: `${fileOf('Quiz').html}<p>${version}` } })).offers.at(-1)
  await teacher({ kind: 'accept', id: (await stage('quiz.html', 1)).id })
  await teacher({ kind: 'show', id: (await stage('quiz.html', 2)).id, keepsEarlier: true })
  expect([await titles(), (await shown()).title]).toEqual([['Quiz (2)', 'Quiz'], 'Quiz (2)'])
  await teacher({ kind: 'accept', id: (await stage('quiz-for-monday.html', 3)).id })
  const update = await stage('quiz.html', 4)
  await teacher({ kind: 'accept', id: update.id })
  expect([update.replaces, await titles()]).toEqual(['Quiz (2)', ['Quiz (2)', 'Quiz (3)', 'Quiz']])
})

it('takes a path with a comma as one file if it exists, and as a list otherwise', async () => {
  const folder = scratchFolder()
  const paths = ['Smith, Ada.html', 'b.html', 'c.html'].map(name => join(folder, name))
  for (const [index, path] of paths.entries()) writeFileSync(path, fileOf(`File ${index}`).html)
  const { files } = await serve(scratchFolder(), '--app', paths[0], '--app', `${paths[1]}, ${paths[2]}`)
  expect((await files()).map(({ title }) => title)).toEqual(['File 2', 'File 1', 'File 0'])
})
