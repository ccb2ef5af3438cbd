import { expect, it, onTestFinished, vi } from 'vitest'
import { ServerSource } from './serverSource.ts'

const EARLY = { index: 0, height: 3, sender: 'aa', name: 'Ada' }
const LATE = { index: 1, height: 5, sender: 'bb', name: 'Ben' }
const REPLIES = {
  status: { finalHash: 'ab', finalHeight: 5, registration: { members: 2 } },
  'agents?after=': { items: [{ publicKey: 'aa', name: 'Ada', balance: '5' }], next: 'aa' },
  'agents?after=aa': { items: [{ publicKey: 'bb', name: 'Ben' }], next: null },
  'channels/wall?from=0': { length: 1, next: 1, height: 5, messages: [{ sender: 'cc', name: 'Cleo' }] },
  'channels/split?from=0': { height: 5, length: 2, next: 2, messages: [EARLY, LATE] },
  'channels/split?from=1': { height: 5, length: 2, next: 2, messages: [LATE] }
}

/** Answers the source's requests until the test ends. */
function serve(): AbortController {
  const watching = new AbortController()
  const requests = vi.spyOn(globalThis, 'fetch').mockImplementation(async url => {
    const reply = REPLIES[(url as URL).href.split('/api/')[1]]
    return Response.json(reply ?? {}, { status: reply === undefined ? 404 : 200 })
  })
  onTestFinished(() => {
    watching.abort()
    requests.mockRestore()
  })
  return watching
}

it('holds back the messages above the last height, until that rises', async () => {
  const { signal } = serve()
  let lastHeight = 4
  const source = await ServerSource.open(new URL('http://127.0.0.1/'), signal, () => lastHeight)
  const steps = source.follow('split', signal)
  expect((await steps.next()).value.value).toMatchObject({ messages: [EARLY], cursor: { height: 4, length: 1 } })
  lastHeight = 5
  expect((await steps.next()).value.value).toMatchObject({ messages: [LATE], cursor: { height: 5, length: 2 } })
})

it('knows the chain’s members from every page, and a new sender before it passes on their action', async () => {
  const watching = serve()
  const source = await ServerSource.open(new URL('http://127.0.0.1/'), watching.signal)
  expect(source.facts.members).toEqual([
    { publicKey: 'aa', name: 'Ada' },
    { publicKey: 'bb', name: 'Ben' }
  ])
  await source.follow('wall', watching.signal).next()
  expect(source.facts.members.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cleo'])
})
