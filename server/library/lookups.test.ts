/** @module-tag slow */
/** Follows a transfer through a real server and a node of the library. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { readOptions } from '../cli/options/options.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import { startNode } from './library.ts'

it('sees the same final blocks, transaction and account as the server', async () => {
  const root = await mkdtemp(join(tmpdir(), 'quorumble-lookups-'))
  const options = { ...readOptions(['--data', root, '--block-interval', '500'], {})!, port: 0 }
  const server = await startServer(options, openNode, join(root, 'no page'))
  const url = `http://127.0.0.1:${server.port}`
  const node = await startNode({ join: url })
  onTestFinished(async () => {
    await node.stop()
    await server.stop()
    await rm(root, { recursive: true, force: true })
  })
  const stream = await fetch(`${url}/room/api/blocks/stream?from=1`)
  const { room, agentId } = await node.until(({ registration }) => registration.registeredAt !== null)
  const sent = await node.submit({ kind: 'transfer', to: room.authority!.publicKey, amount: '5' })
  if (!sent.ok) throw new Error(sent.message)
  const { id } = sent.value

  const hashes: string[] = []
  for await (const block of node.finalBlocks(1)) {
    expect(block).toMatchObject({ height: hashes.push(block.hash), status: 'final' })
    if (block.transactionList.some(transaction => transaction.id === id)) break
  }
  const receipt = { id, status: 'final', height: hashes.length, blockHash: hashes.at(-1) }
  expect(await node.transaction(id)).toMatchObject({ value: receipt })
  expect(await node.account(agentId)).toMatchObject({ value: { agentId, status: 'active' } })
  await expect
    .poll(async () => (await fetch(`${url}/room/api/transactions/${id}`)).json(), { timeout: 30_000 })
    .toMatchObject(receipt)
  expect(() => node.finalBlocks(1.5)).toThrow('must be a block height')

  const waiting = node.finalBlocks(1_000_000)[Symbol.asyncIterator]().next()
  const reader = stream.body!.pipeThrough(new TextDecoderStream()).getReader()
  let text = ''
  while (!text.includes(`id: ${hashes.length}-`)) text += (await reader.read()).value!
  await node.stop()
  await server.stop()
  expect(await waiting).toMatchObject({ done: true })
  for (let part = await reader.read(); !part.done; part = await reader.read()) text += part.value
  const events = [...text.matchAll(/^data: (.*)$/gm)].map(([, data]) => JSON.parse(data!) as Record<string, string>)
  expect(events.slice(0, hashes.length).map(({ hash }) => hash)).toEqual(hashes)
  expect(events.at(-1)).toMatchObject({ code: 'stopped' })
})
