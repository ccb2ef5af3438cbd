import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'

const RELEASED = new URL('../../../vectors/released/9675733/class/quorumble-class.json', import.meta.url)
const board = { ...JSON.parse(readFileSync(RELEASED, 'utf8')).frames[0].board, rewoundTo: null }
const update = (more = {}) => Response.json({ now: 1, board, signedCommand: null, ...more })
const invitation = code => ({ code, secret: code.repeat(2) })

/** The requests that the client has sent, each with the function that answers it. */
let requests
let ClassClient

beforeEach(async () => {
  // The transport remembers whether the page has a server.
  vi.resetModules()
  ;({ ClassClient } = await import('./classClient.svelte.ts'))
  requests = []
  vi.stubGlobal('document', { baseURI: 'http://class.test/', querySelector: () => null })
  vi.stubGlobal('fetch', (url, { body = '{}', headers }) => {
    return new Promise(reply => requests.push({ url: String(url), headers, body: JSON.parse(body), reply }))
  })
})
afterEach(() => vi.unstubAllGlobals())

function connect(...credentials) {
  const client = new ClassClient(...credentials)
  onTestFinished(() => client.stop())
  return client
}
const request = i => vi.waitUntil(() => requests[i], { timeout: 10_000 })

it('keeps the group’s lists, which the host sends only when they change', async () => {
  const client = connect('secret')
  const group = { serial: 'one', students: [], asked: [{ id: 1, text: 'Tea?', isWithdrawn: false }] }
  requests[0].reply(update({ group }))
  const poll = await request(1)
  expect(poll.body).toMatchObject({ teacher: 'secret', groupSince: 'one' })
  poll.reply(update())
  await request(2)
  expect(client.group).toEqual(group)
})

it('ignores a poll that a command has overtaken', async () => {
  const client = connect('secret')
  const sent = client.send({ kind: 'replace-code' })
  requests[1].reply(update({ invitation: invitation('BBBBBBBB') }))
  expect(await sent).toBeNull()
  requests[0].reply(update({ invitation: invitation('CCCCCCCC') }))
  await request(2)
  expect(client.invitation.code).toBe('BBBBBBBB')
})

it('reports a command that the host could not store, and does not repeat it', async () => {
  const client = connect('secret')
  const sent = client.send({ kind: 'lesson' })
  requests[1].reply(Response.json({ code: 'not-stored', message: 'The disk is full.' }, { status: 507 }))
  expect(await sent).toBe('The disk is full.')
  expect([requests.length, client.error]).toEqual([2, null])
})

it('sends a projector’s key outside the address, and drops the code once the host withholds it', async () => {
  const client = connect(null, 'projector-key')
  expect(requests[0].url).not.toContain('projector-key')
  expect(Object.values(requests[0].headers)).toContain('projector-key')
  requests[0].reply(update({ invitation: invitation('BBBBBBBB') }))
  const poll = await request(1)
  expect(client.invitation.code).toBe('BBBBBBBB')
  poll.reply(update())
  await request(2)
  expect(client.invitation).toBeNull()
})
