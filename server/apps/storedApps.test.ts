/** Checks that the disk has what a command about applications has acknowledged. */
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AppCommand } from '#shared/apps/appSchemas'
import { RULES_VERSION } from '#core/state/version'
import { printedErrors } from '../testing/fullDisk.ts'
import { scratchFolder } from '../testing/released.ts'
import { ClassAppCommands } from './classApps.ts'
import { HostedApps } from './hostedApps.ts'
import { consoleReporter } from '#platform/server/output'

const ROOM = { networkId: '00', room: { rules: RULES_VERSION } }
const ADA = { publicKey: 'ad'.repeat(32), name: 'Ada Lovelace' }
const ADA_ON_PHONE = { publicKey: 'da'.repeat(32), name: 'Countess' }
const BO = { publicKey: 'b0'.repeat(32), name: 'Bo' }

const fileOf = (title: string) => ({ fileName: 'index.html', html: `<title>${title}</title><script></script>` })
const stateOf = (hosted: HostedApps) => ({ apps: hosted.list(), offers: hosted.offers, shown: hosted.shownIn('00') })

function openFolder() {
  const data = scratchFolder()
  const hosted = new HostedApps(data, consoleReporter)
  const commands = new ClassAppCommands(hosted)
  const teach = (command: AppCommand, room = ROOM) => commands.fromTeacher(command, room)
  async function offer(student: typeof ADA, file: ReturnType<typeof fileOf>) {
    expect(await commands.offer(file, student, ROOM)).toMatchObject({ ok: true })
    return hosted.offers.at(-1).id
  }
  function afterRestart() {
    const restarted = new HostedApps(data, consoleReporter)
    restarted.load()
    return stateOf(restarted)
  }
  /** Puts a file in the place of `offers/`, and returns a function that undoes it. */
  function blockOffers() {
    const [offers, aside] = [join(data, 'offers'), join(data, 'aside')]
    renameSync(offers, aside)
    writeFileSync(offers, '')
    return () => {
      rmSync(offers)
      renameSync(aside, offers)
    }
  }
  const storedText = () =>
    globSync([join(data, 'apps.json*'), join(data, 'offers', '*')])
      .map(path => readFileSync(path, 'utf8'))
      .join()
  return { afterRestart, blockOffers, data, hosted, offer, storedText, teach }
}

it('has stored each command by the time that it replies', async () => {
  const { afterRestart, hosted, offer, teach } = openFolder()
  await offer(ADA, fileOf('Replaced'))
  const [id, declined] = [await offer(ADA, fileOf('Vote')), await offer(BO, fileOf('Maze'))]
  expect(afterRestart()).toEqual(stateOf(hosted))
  const commands: AppCommand[] = [
    { kind: 'stage', file: fileOf('Staged') },
    { kind: 'add', file: fileOf('Added') },
    { kind: 'show', id },
    { kind: 'reset', id },
    { kind: 'hide' },
    { kind: 'withdraw', id },
    { kind: 'withdraw', id: declined }
  ]
  for (const command of commands) {
    const before = stateOf(hosted)
    expect(await teach(command)).toMatchObject({ ok: true })
    expect(afterRestart(), command.kind).toEqual(stateOf(hosted))
    expect(stateOf(hosted), command.kind).not.toEqual(before)
  }
})

// Windows reports a path below a file as missing, which a deletion accepts.
describe.skipIf(process.platform === 'win32')('if an offer’s file cannot be deleted', () => {
  it('refuses to decline the offer, to leave it behind for the next class, or to erase its author', async () => {
    printedErrors()
    const { afterRestart, blockOffers, hosted, offer, teach } = openFolder()
    const id = await offer(ADA, fileOf('Vote'))
    const unblock = blockOffers()
    expect(await teach({ kind: 'withdraw', id })).toMatchObject({ code: 'not-saved' })
    expect(await teach({ kind: 'list' }, { ...ROOM, networkId: '01' })).toMatchObject({ code: 'not-saved' })
    expect((await hosted.eraseAuthors([ADA.publicKey])).message).toContain('cannot be saved (ENOTDIR)')
    unblock()
    expect(await teach({ kind: 'withdraw', id })).toMatchObject({ ok: true })
    expect(afterRestart().offers).toEqual([])
  })

  it('refuses to accept the offer, and hosts it once when the teacher tries again', async () => {
    printedErrors()
    const { afterRestart, blockOffers, offer, teach } = openFolder()
    const accept: AppCommand = { kind: 'accept', id: await offer(ADA, fileOf('Vote')), keepsEarlier: true }
    const unblock = blockOffers()
    expect(await teach(accept)).toMatchObject({ code: 'not-saved' })
    unblock()
    expect(await teach(accept)).toMatchObject({ ok: true })
    const { apps, offers } = afterRestart()
    expect([apps.filter(({ author }) => author === ADA.name).length, offers]).toEqual([1, []])
  })
})

describe('erasing an author', () => {
  it('leaves no key or name of theirs on the disk, and keeps the accepted applications running', async () => {
    const { afterRestart, data, hosted, offer, storedText, teach } = openFolder()
    await teach({ kind: 'accept', id: await offer(BO, fileOf('Maze')) })
    await teach({ kind: 'accept', id: await offer(ADA_ON_PHONE, { ...fileOf(''), fileName: 'Lovelace.html' }) })
    await teach({ kind: 'show', id: await offer(ADA, fileOf('Vote')) })
    await offer(ADA, fileOf('Waiting'))
    await offer(BO, fileOf('Kept'))
    writeFileSync(join(data, 'offers', 'interrupted.json.new'), ADA.publicKey)
    const { id, launch } = hosted.shownIn('00')

    await hosted.eraseAuthors([ADA.publicKey, ADA_ON_PHONE.publicKey])
    expect(storedText()).not.toMatch(/adadad|dadada|Lovelace|Countess|Waiting/)
    const state = afterRestart()
    expect(state).toEqual(stateOf(hosted))
    expect(state.shown).toEqual({ id, launch, title: 'Vote', author: null })
    expect(state.apps.slice(0, 3).map(({ author }) => author)).toEqual([null, null, 'Bo'])
    expect(state.offers).toMatchObject([{ title: 'Kept', author: 'Bo' }])
  })

  it('does not let the teacher’s file of the same name replace theirs', async () => {
    const { hosted, offer, teach } = openFolder()
    await teach({ kind: 'accept', id: await offer(ADA, fileOf('Vote')) })
    await hosted.eraseAuthors([ADA.publicKey])
    await teach({ kind: 'add', file: fileOf('Quiz') })
    expect(hosted.list().slice(0, 2)).toMatchObject([{ title: 'Quiz' }, { title: 'Vote' }])
  })

  it('is not undone by an acceptance that arrives meanwhile', async () => {
    const { hosted, offer, storedText, teach } = openFolder()
    const id = await offer(ADA, fileOf('Vote'))
    const [, reply] = await Promise.all([hosted.eraseAuthors([ADA.publicKey]), teach({ kind: 'accept', id })])
    expect([reply, storedText()]).toMatchObject([{ code: 'unknown-app' }, ''])
  })

  it('rejects if apps.json cannot be replaced, and can be repeated', async () => {
    printedErrors()
    const { data, hosted, offer, storedText, teach } = openFolder()
    await teach({ kind: 'accept', id: await offer(ADA, fileOf('Vote')) })
    const file = join(data, 'apps.json')
    rmSync(file)
    mkdirSync(file)
    expect((await hosted.eraseAuthors([ADA.publicKey])).message).toContain('The applications cannot be saved')
    rmSync(file, { recursive: true })
    await hosted.eraseAuthors([ADA.publicKey])
    expect(JSON.parse(storedText()).apps).toMatchObject([{ title: 'Vote', author: null, authorKey: null }])
  })
})
