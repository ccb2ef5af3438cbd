import { beforeEach, describe, expect, it, vi } from 'vitest'
import { CLASS_CHANNEL } from '#shared/classroom/classroom'

const BOARD = { kind: 'projector', since: 3, key: '' }
const UPDATE = { now: 1, board: null, signedCommand: null }
const json = (body, status = 200) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': 'application/json' } })
const htmlPage = status => new Response('<p>Sorry</p>', { status, headers: { 'content-type': 'text/html' } })
let declared, requestedUrls, respond, askClass

describe('class transport', () => {
  beforeEach(async () => {
    requestedUrls = []
    declared = ''
    vi.stubGlobal('document', { baseURI: 'https://school.example/q/', querySelector: () => ({ content: declared }) })
    vi.stubGlobal('fetch', async url => {
      requestedUrls.push(String(url))
      return respond()
    })
    vi.resetModules()
    ;({ askClass } = await import('./classTransport.ts'))
    return () => vi.unstubAllGlobals()
  })

  it('sends requests to the page’s server, and treats a proxy’s error page as a failure', async () => {
    respond = () => json(UPDATE)
    expect(await askClass(BOARD, 100)).toEqual({ status: 200, body: UPDATE })
    respond = () => json([])
    await askClass({ kind: 'history', after: 7, packed: false }, 100)
    expect(requestedUrls).toEqual([
      'https://school.example/q/api/class?wall&since=3',
      'https://school.example/q/api/class/past?after=7'
    ])
    respond = () => htmlPage(502)
    await expect(askClass(BOARD, 100)).rejects.toThrow()
    respond = () => json({ code: 'no-class', message: 'No class.' }, 409)
    expect(await askClass(BOARD, 100)).toMatchObject({ status: 409 })
  })

  it('rejects a malformed reply, and passes on fields that a newer host has added', async () => {
    respond = () => json({ ...UPDATE, signedCommand: { text: 7 } })
    await expect(askClass(BOARD, 100)).rejects.toThrow('"signedCommand.text" must be string')
    respond = () => json({ code: 7 }, 409)
    await expect(askClass(BOARD, 100)).rejects.toThrow('"code" must be string')
    respond = () => json({ ...UPDATE, added: 1 })
    expect((await askClass(BOARD, 100)).body).toEqual({ ...UPDATE, added: 1 })
  })

  it('keeps asking the server that delivered the page, whatever its proxy answers', async () => {
    declared = './'
    for (const response of [htmlPage(404), htmlPage(200), json({ message: 'Bad gateway' }, 502)]) {
      respond = () => response
      await expect(askClass(BOARD, 100)).rejects.toThrow(`status ${response.status}`)
    }
    respond = () => json(UPDATE)
    expect((await askClass(BOARD, 100)).status).toBe(200)
  })

  it('switches from HTTP to sending requests to another browser tab when the page comes from a static host', async () => {
    respond = () => htmlPage(200)
    await expect(askClass(BOARD, 50), 'no tab hosts a class').rejects.toThrow('no tab replied')
    const tab = new BroadcastChannel(CLASS_CHANNEL)
    tab.onmessage = ({ data }) =>
      data.say === 'ask' &&
      tab.postMessage({ say: 'answer', id: data.id, reply: { status: 200, body: { ...UPDATE, now: data.call.since } } })
    for (const call of [BOARD, new Proxy(BOARD, {})])
      expect(await askClass(call, 2000)).toEqual({ status: 200, body: { ...UPDATE, now: BOARD.since } })
    expect(requestedUrls).toHaveLength(2)
    tab.close()
  })
})
