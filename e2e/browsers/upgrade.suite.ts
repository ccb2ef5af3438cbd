/**
 * Replaces the server of an earlier release with the current one, while that release's pages hold pending actions and
 * payments. `QUORUMBLE_RELEASE` names the built release, without which the suite is skipped.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { BURST, LIST } from '../support/apps.ts'
import { serverStatus } from '../support/node.ts'
import { allowPageError } from '../support/pageErrors.ts'
import { findRelease } from '../support/release.ts'
import { startServer, type RunningServer } from '../support/server.ts'
import { startUserSite, type UserSite } from '../support/userSite.ts'
import { waitFor } from '../support/wait.ts'
import { ENGINES } from './support/driver.ts'
import { CLASS_MS, PhoneClass } from './support/phoneClass.ts'
import { INSECURE_HOST } from './support/proxy.ts'
import { useRoom } from './support/room.ts'
import type { Tab } from './support/tab.ts'
import type { View } from './support/view.ts'

const release = findRelease()

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-upgrade-'))
  await writeFile(join(folder, 'list.html'), LIST)
})
afterAll(() => rm(folder, { recursive: true, force: true }))
// A released page may leave it uncaught that its files are gone.
beforeEach(() => allowPageError(/failed to load|dynamically imported module|Importing a module script failed/))

const releasedServer = (name: string) => () => ({
  program: release!.serverProgram,
  dataDir: join(folder, name),
  args: ['--app', join(folder, 'list.html')]
})

const get = async ({ url }: RunningServer, path: string) => (await fetch(`${url}/api/${path}`)).json()

const channelOfList = async (server: RunningServer) => `${(await get(server, 'apps')).items[0].launch}.list`

async function finalActions(server: RunningServer): Promise<{ sender: string; text: string }[]> {
  const channel = await channelOfList(server)
  const actions = []
  for (;;) {
    const { messages, length } = await get(server, `channels/${channel}?from=${actions.length}`)
    actions.push(...messages)
    if (actions.length === length) return actions
  }
}

async function finalPayers(server: RunningServer): Promise<string[]> {
  const payers = []
  for (let height = (await serverStatus(server.url)).finalHeight; height > 0; height--) {
    const { transactionList } = await get(server, `blocks/${height}`)
    payers.push(...transactionList.filter(({ kind }) => kind === 'transfer').map(({ sender }) => sender))
  }
  return payers
}

/** Runs in the page. Returns whether its outbox has stored this many open entries. */
async function hasStored(count: number): Promise<boolean> {
  const resultOf = (request: IDBRequest) => new Promise(resolve => (request.onsuccess = () => resolve(request.result)))
  const { name } = (await indexedDB.databases()).find(each => each.name!.startsWith('quorumble-outbox/'))!
  const database = (await resultOf(indexedDB.open(name!))) as IDBDatabase
  const stored = await resultOf(database.transaction('entries').objectStore('entries').index('open').count())
  database.close()
  return Number(stored) >= count
}

const waitForAccount = (phone: Tab) =>
  phone.until('its account', async () => (await window.quorumble!.status())?.registration.registeredAt != null)

interface Setting {
  phonesOf: () => Tab[]
  /** Returns the document in which the application runs. */
  listOn?: (phone: Tab) => View
}

/** Returns the steps of an upgrade. */
function upgradeOf(room: { server: RunningServer }, setting: Setting) {
  const { phonesOf, listOn = phone => phone.app } = setting
  const everyone = <T>(act: (phone: Tab) => Promise<T>) => Promise.all(phonesOf().map(act))

  async function stopServerAndSend(): Promise<void> {
    const to = (await get(room.server, 'status')).publicKey
    await room.server.stop()
    await everyone(async phone => {
      const payment = await phone.run(intent => window.quorumble!.submit(intent), { kind: 'transfer', to, amount: '1' })
      expect(payment, phone.engine).toMatchObject({ ok: true })
      await listOn(phone).click(/^Send$/)
      await listOn(phone).waitForText(new RegExp(`, ${BURST} pending`))
    })
  }

  async function startCurrentServer(): Promise<void> {
    room.server = await startServer({ port: room.server.port, dataDir: room.server.dataDir })
  }

  async function expectEverythingOnce(rounds: number): Promise<void> {
    const total = rounds * BURST * phonesOf().length
    await everyone(phone => listOn(phone).waitForText(new RegExp(`${total} final, 0 pending`), CLASS_MS))
    const messages = await finalActions(room.server)
    const allPaid = (payers: string[]) => payers.length >= rounds * phonesOf().length
    const payers = await waitFor('the payments', () => finalPayers(room.server), allPaid, CLASS_MS)
    for (const phone of phonesOf()) {
      const { publicKey } = await phone.status()
      const items = messages.filter(({ sender }) => sender === publicKey).map(({ text }) => Number(text))
      expect(items, phone.engine).toEqual(Array.from({ length: rounds * BURST }, (_, i) => i % BURST))
      expect(payers.filter(payer => payer === publicKey).length, phone.engine).toBe(rounds)
    }
  }

  return { everyone, stopServerAndSend, startCurrentServer, expectEverythingOnce }
}

/** Registers the tests. Each continues from the previous one, and only the last reloads the pages. */
function checkUpgrade(room: { server: RunningServer }, setting: Setting): void {
  const { phonesOf } = setting
  const { everyone, stopServerAndSend, startCurrentServer, expectEverythingOnce } = upgradeOf(room, setting)
  const versions = () => everyone(async phone => (await phone.status()).version)

  it('lets the open pages deliver their pending work to the new server', async () => {
    await stopServerAndSend()
    await startCurrentServer()
    await expectEverythingOnce(1)
    expect(new Set(await versions())).toEqual(new Set([release!.version]))
  })

  it('lets the new page deliver what the old one has stored', async () => {
    const addresses = await everyone(phone => phone.run(() => location.href))
    await stopServerAndSend()
    // A page may show an action as pending a moment before it has stored it.
    await everyone(phone => phone.until('the stored actions', hasStored, BURST))
    await everyone(phone => phone.open('about:blank'))
    await startCurrentServer()
    await everyone(phone => phone.open(addresses[phonesOf().indexOf(phone)]!))
    await expectEverythingOnce(2)
    expect(new Set(await versions())).toEqual(new Set([(await get(room.server, 'status')).version]))
  })
}

describe.runIf(release)('an upgrade during a class, whose phones vote', () => {
  const room = new PhoneClass({ Wendy: 'WebKit', Finn: 'Firefox', Chen: 'Chromium' }, releasedServer('class'))

  beforeAll(async () => {
    await room.join()
    await room.waitForAllVotes()
    await room.teacher.click(/^Show: List/)
    await room.everyone(({ phone }) => phone.app.waitForText(/0 final/))
  })

  it('has each student’s place and pending work after a reload', async () => {
    const { everyone, expectEverythingOnce, stopServerAndSend, startCurrentServer } = upgradeOf(room, {
      phonesOf: () => room.phones
    })
    const placesOf = async () =>
      (await get(room.server, 'class?since=0')).board.pupils.map(({ place, publicKey }) => [place, publicKey])
    const places = await placesOf()
    await stopServerAndSend()
    await startCurrentServer()

    await room.teacher.reload()
    await everyone(phone => phone.reload())
    await expectEverythingOnce(1)
    for (const { name } of room.students) await room.teacher.waitForText(new RegExp(name), CLASS_MS)
    expect(await placesOf()).toEqual(places)
  })
})

describe.runIf(release)('an upgrade of a room, whose phones run light nodes', () => {
  const room = useRoom(ENGINES, INSECURE_HOST, { device: 'phone', serverOptions: releasedServer('room') })

  beforeAll(async () => {
    for (const phone of room.tabs) {
      await phone.open(`${room.url}#/apps`)
      await phone.click(/^Open: List/)
      await phone.click(/^Take part$/)
      await phone.app.waitForText(/0 final/)
      await waitForAccount(phone)
    }
  })
  checkUpgrade(room, { phonesOf: () => room.tabs })
})

describe.runIf(release)('an upgrade of the server from which another site loads the library', () => {
  let site: UserSite
  beforeAll(async () => {
    site = await startUserSite()
  })
  afterAll(() => site?.stop())
  const room = useRoom(ENGINES, INSECURE_HOST, {
    device: 'phone',
    serverOptions: releasedServer('site'),
    otherPorts: () => [site.port]
  })

  beforeAll(async () => {
    // The tests reach the node under the name that the room's page gives it.
    const text = LIST.replace('/quorumble.js', `${room.url}quorumble.js`)
      .replace('await startNode()', `window.quorumble = await startNode({ join: '${room.url}' })`)
      .replace("'list'", `'${await channelOfList(room.server)}'`)
    site.files.set('/list', { text: `<!doctype html>${text}` })
    for (const phone of room.tabs) {
      await phone.open(`http://${INSECURE_HOST}:${site.port}/list`)
      await phone.waitForText(/0 final/)
      await waitForAccount(phone)
    }
  })
  checkUpgrade(room, { phonesOf: () => room.tabs, listOn: phone => phone })
})

describe.runIf(release)('an upgrade of a room with an open tab and a program’s light node', () => {
  const room = useRoom(['Chromium'], INSECURE_HOST, { serverOptions: releasedServer('program') })

  it('keeps the chain and its rules, and both nodes continue without a restart', async () => {
    const tab = room.tabs[0]!
    await tab.open(room.url)
    await tab.run(() => window.quorumble!.join())
    await waitForAccount(tab)
    const { startNode } = await import(pathToFileURL(release!.library).href)
    const light = await startNode({ join: room.server.url, name: 'Lin', role: 'light' })
    onTestFinished(() => light.stop())
    const isRegistered = ({ ok }: { ok: boolean }) => ok
    await waitFor('the light node’s account', () => light.account(), isRegistered, CLASS_MS)
    const before = await get(room.server, 'status')

    await room.server.stop()
    room.server = await startServer({ port: room.server.port, dataDir: room.server.dataDir })
    const intent = { kind: 'transfer', to: before.publicKey, amount: '1' } as const
    expect(await tab.run(payment => window.quorumble!.submit(payment), intent)).toMatchObject({ ok: true })
    const sent = await light.submit(intent)
    expect(sent).toMatchObject({ ok: true })
    expect(await light.waitForTransaction(sent.value.id, { timeoutMs: CLASS_MS })).toMatchObject({ ok: true })
    const payers = await waitFor(
      'both payments',
      () => finalPayers(room.server),
      all => all.length >= 2,
      CLASS_MS
    )
    expect(payers.sort()).toEqual([(await tab.status()).publicKey, light.status().publicKey].sort())

    const after = await get(room.server, 'status')
    expect(after).toMatchObject({ networkId: before.networkId, room: { rules: before.room.rules } })
    expect(await get(room.server, `blocks/${before.finalHeight}`)).toMatchObject({ hash: before.finalHash })
    for (const read of [() => tab.status(), () => light.status()]) {
      const status = await waitFor('a later final block', read, each => each.finalHeight > after.finalHeight, CLASS_MS)
      expect(status.version).toBe(release!.version)
    }
  })
})
