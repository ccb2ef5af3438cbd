import { expect, it, onTestFinished, vi } from 'vitest'
import { ServerSource } from './serverSource'

const REPLIES = {
  status: { finalHash: 'ab', registration: { members: 2 } },
  'agents?after=': { items: [{ publicKey: 'aa', name: 'Ada', balance: '5' }], next: 'aa' },
  'agents?after=aa': { items: [{ publicKey: 'bb', name: 'Ben' }], next: null },
  'channels/wall?from=0': { length: 1, next: 1, messages: [{ sender: 'cc', name: 'Cleo' }] }
}

it('knows the chain’s members from every page, and a new sender before it passes on their action', async () => {
  const watching = new AbortController()
  const requests = vi.spyOn(globalThis, 'fetch').mockImplementation(async url => {
    const reply = REPLIES[(url as URL).href.split('/api/')[1]]
    return Response.json(reply ?? {}, { status: reply === undefined ? 404 : 200 })
  })
  onTestFinished(() => {
    watching.abort()
    requests.mockRestore()
  })
  const source = await ServerSource.open(new URL('http://127.0.0.1/'), watching.signal)
  expect(source.facts.members).toEqual([
    { publicKey: 'aa', name: 'Ada' },
    { publicKey: 'bb', name: 'Ben' }
  ])
  await source.follow('wall', watching.signal).next()
  expect(source.facts.members.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cleo'])
})
