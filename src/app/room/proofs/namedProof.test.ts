import { expect, it } from 'vitest'
import { namedProof } from './namedProof.ts'

/** Answers each request with a proof against the next of these blocks. */
const proverAt = (hashes: string[]) => async (subject: string) => ({
  ok: true as const,
  value: JSON.stringify({ chain: [{ hash: hashes.shift() }], claim: subject })
})

it('asks again if a block becomes final between the answers', async () => {
  const file = await namedProof(proverAt(['a', 'b', 'b', 'b']), 'transaction/1/0', ['01'])
  expect(JSON.parse(file!)).toEqual({ chain: [{ hash: 'b' }], claim: 'transaction/1/0', agents: ['agent/01'] })
})

it('gives up rather than mix the states of two blocks', async () => {
  expect(await namedProof(proverAt(['a', 'b', 'c', 'd', 'e', 'f']), 'transaction/1/0', ['01'])).toBeNull()
})
