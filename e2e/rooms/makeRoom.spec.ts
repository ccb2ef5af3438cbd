/** Tests how a room is made in the browser: with a maker's link, as a visitor, and where neither is allowed. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { audit } from '../support/axe.ts'
import { visitAlone } from '../support/browserContexts.ts'
import { INSECURE_HOST } from '../support/chromium.ts'
import { PHONE, press } from '../support/classroom.ts'
import { openPage } from '../support/page.ts'
import { addMakerLink, openTeachersScreen, operatorUrlOf, shownLinks, submitRoomForm } from '../support/roomScreens.ts'
import { probePort, startServer, type RunningServer } from '../support/server.ts'
import { startStaticServer } from '../support/staticServer.ts'

const NEEDS_LINK = 'ask the person who runs it for a maker’s link'
const REVOKED = 'Your maker’s link has been revoked'
const offerOn = (page: Page) => page.getByRole('link', { name: 'Make a room' })
const statusAt = async (url: string): Promise<unknown> => (await fetch(`${url}api/status`)).json()

describe('a server on which rooms need a link', () => {
  let server: RunningServer
  beforeAll(async () => (server = await startServer()))
  afterAll(() => server?.stop())
  const openOperator = async () => visitAlone(await operatorUrlOf(server))

  it('tells a visitor how to get one', async () => {
    for (const hash of ['#/learn/teach', '#/rooms', '#/rooms/new']) {
      const visitor = await visitAlone(`${server.url}/${hash}`)
      await visitor.getByText(NEEDS_LINK).waitFor()
      expect(await offerOn(visitor).or(visitor.getByLabel('Title')).count()).toBe(0)
    }
  })

  it('makes a room from a title alone, keeps its links through a reload, and remembers the maker’s link', async () => {
    const maker = await visitAlone(await addMakerLink(await openOperator(), 'Dr Okafor'))
    await maker.getByText('This browser remembers your maker’s link.').waitFor()
    expect(maker.url()).toBe(`${server.url}/#/rooms/new`)
    await press(maker, 'Make the room')
    await maker.getByRole('alert').getByText('Give the room a title').waitFor()
    await maker.getByText('More options').click()
    expect(await audit(maker, 'the form')).toEqual([])

    const links = await submitRoomForm(maker, 'Distributed Systems')
    expect(links.url).toMatch(/\/r\/distributed-systems-\w+\/$/)
    expect(await audit(maker, 'the links')).toEqual([])
    await maker.reload()
    expect(await shownLinks(maker)).toEqual(links)
    await openTeachersScreen(maker)
    await maker.getByText('Distributed Systems').waitFor()
    await maker.goBack()
    expect(await shownLinks(maker)).toEqual(links)

    const nextTerm = await openPage(maker.context(), `${links.url}#/learn/teach`)
    await offerOn(nextTerm).click()
    await press(nextTerm, 'Forget the link')
    await nextTerm.getByText(NEEDS_LINK).waitFor()
    await nextTerm.getByRole('link', { name: 'Your rooms' }).click()
    await nextTerm.getByRole('link', { name: 'Distributed Systems', exact: true }).waitFor()
  })

  it('gives the room the options that its maker chooses', async () => {
    const operator = await openOperator()
    await offerOn(operator).click()
    await operator.getByText('More options').click()
    await operator.getByLabel('Who proposes blocks').selectOption('chaos')
    await operator.getByLabel('Time between blocks').selectOption('8 s')
    await operator.getByLabel('The server anchors the room').uncheck()
    const { url } = await submitRoomForm(operator, 'Options')
    expect(await statusAt(url)).toMatchObject({ family: 'chaos', room: { blockIntervalMs: 8000, recovery: 'proven' } })
  })

  it('makes one room, although the reply is lost and the page is reloaded', async () => {
    const operator = await openOperator()
    await offerOn(operator).click()
    await operator.getByLabel('Title').fill('Only once')
    await operator.route('**/api/rooms', route => route.fetch().then(() => route.abort('connectionreset')), {
      times: 1
    })
    await press(operator, 'Make the room')
    await operator.getByRole('alert').waitFor()
    await operator.reload()
    await shownLinks(operator)

    await operator.getByRole('link', { name: 'All rooms' }).click()
    await operator.getByRole('table').waitFor()
    expect(await operator.getByRole('row', { name: /Only once/ }).count()).toBe(1)
  })

  it('shows the links of a room whose form is reloaded before the reply', async () => {
    const operator = await openOperator()
    await offerOn(operator).click()
    await operator.getByLabel('Title').fill('Impatient')
    const made = Promise.withResolvers()
    await operator.route('**/api/rooms', route => route.fetch().then(made.resolve), { times: 1 })
    await operator.keyboard.press('Enter')
    await made.promise
    await operator.reload()
    await shownLinks(operator)

    await operator.getByRole('link', { name: 'All rooms' }).click()
    await operator.getByRole('table').waitFor()
    expect(await operator.getByRole('row', { name: /Impatient/ }).count()).toBe(1)
  })

  it('says that a link has been revoked, also to a form that is open, and keeps its rooms', async () => {
    const operator = await openOperator()
    const link = await addMakerLink(operator, 'Dr Lindqvist')
    const maker = await visitAlone(link)
    const { ownerUrl } = await submitRoomForm(maker, 'Before')
    const openForm = await openPage(maker.context(), link)
    await openForm.getByLabel('Title').fill('After')

    await press(operator, 'Revoke the link for Dr Lindqvist')
    await press(operator, 'Revoke it')
    await operator.getByRole('group', { name: 'Link for Dr Lindqvist' }).waitFor({ state: 'detached' })
    await press(openForm, 'Make the room')
    await openForm
      .getByRole('alert')
      .getByText(/revoked/)
      .waitFor()

    const teach = await openPage(maker.context(), `${server.url}/#/learn/teach`)
    await teach.getByText(REVOKED).waitFor()
    expect(await offerOn(teach).count()).toBe(0)
    await press(teach, 'Forget the link')
    await teach.getByText(NEEDS_LINK).waitFor()
    await (await visitAlone(ownerUrl)).getByRole('link', { name: 'Projector view' }).waitFor()

    // With a new link, the owner can carry the questions over again.
    await teach.goto(await addMakerLink(operator, 'Dr Lindqvist, 2028'))
    await teach.getByText('This browser remembers your maker’s link.').waitFor()
    await teach.goto(ownerUrl)
    await press(teach, 'This room…')
    await teach.getByText('Start another room…').click()
    await submitRoomForm(teach, 'Next year')
  })

  it('keeps a good link when an incomplete one is opened', async () => {
    const link = await addMakerLink(await openOperator(), 'Dr Tanaka')
    const maker = await visitAlone(link)
    await maker.getByLabel('Title').waitFor()
    await maker.goto('about:blank')
    await maker.goto(link.slice(0, -3))
    await maker.getByText('This browser remembers your maker’s link.').waitFor()
  })

  it('starts no node and asks about no class, even in a browser that has joined the main room', async () => {
    const page = await visitAlone(`${server.url}/`)
    await press(page, 'Take part')
    await page.getByRole('region', { name: 'Next step' }).waitFor()
    await page.close()

    const operator = await page.context().newPage()
    const contacts: string[] = []
    operator.on('request', request => contacts.push(new URL(request.url()).pathname))
    operator.on('worker', () => contacts.push('/api/worker'))
    await operator.goto(await operatorUrlOf(server))
    // The list's refreshes outlast every timer with which a page starts.
    for (let refreshes = 0; refreshes < 3; refreshes++) await operator.waitForResponse('**/api/rooms')
    await offerOn(operator).click()
    await operator.getByLabel('Title').waitFor()
    expect(new Set(contacts.filter(path => path.includes('/api/')))).toEqual(new Set(['/api/rooms']))
  })
})

it('lets a visitor make a room on a phone over plain http, and states its expiry', async () => {
  const port = await probePort(0)
  const publicUrl = `http://${INSECURE_HOST}:${port}/`
  await using _server = await startServer({ port, args: ['--visitor-rooms', '--public-url', publicUrl] })
  const visitor = await visitAlone(`${publicUrl}#/learn/teach`, PHONE)
  await offerOn(visitor).tap()
  await visitor.getByText(/The server deletes this room \d+ days? after you make it/).waitFor()
  const { ownerUrl } = await submitRoomForm(visitor, 'Reading group')
  await visitor.getByText(/will be deleted, with everything in it, on \d+ \w+ \d{4}/).waitFor()
  await visitor.getByRole('img', { name: 'QR code of the link to share' }).waitFor()

  await press(visitor, 'Copy: Link to keep')
  await visitor.getByText('Copied.').waitFor()
  await openTeachersScreen(visitor)
  await visitor
    .getByText(/will be deleted, with everything in it/)
    .first()
    .waitFor()
  await press(visitor, 'This room…')
  await visitor.getByLabel('Passphrase (optional)').focus()
  await visitor.keyboard.press('ControlOrMeta+V')
  expect(await visitor.getByLabel('Passphrase (optional)').inputValue()).toBe(ownerUrl)
})

it('offers nothing on a static host', async () => {
  await using host = await startStaticServer()
  const visitor = await visitAlone(`${host.url}#/learn/teach`)
  await visitor.getByRole('heading', { name: 'Try it in this browser' }).waitFor()
  expect(await offerOn(visitor).or(visitor.getByText(NEEDS_LINK)).count()).toBe(0)
  await (await visitAlone(`${host.url}#/rooms/new`)).getByText('has no server of its own').waitFor()
})
