import { expect, it } from 'vitest'
import { handOver } from './handover'

async function printedFor(handover, status) {
  const lines = []
  const room = { terms: { minCommittee: 4 }, blockIntervalMs: 2000 }
  const node = { handover, stepAside() {}, status: () => ({ room, paused: null, peers: [], ...status }) }
  await handOver(node, line => lines.push(line))
  return lines.join('\n')
}

it('says nothing if the server is alone', async () => {
  expect(await printedFor('too-few', { anchor: 'seated', quorum: { validators: 1 } })).toBe('')
})

it('says that finality waits if members are connected but do not vote', async () => {
  const printed = await printedFor('too-few', { anchor: 'seated', quorum: { validators: 1 }, peers: [{}] })
  expect(printed).toContain('Nothing becomes final until this server is back')
})

it('does not claim that a paused room finalises blocks', async () => {
  const printed = await printedFor('done', { anchor: 'handed-over', quorum: { validators: 4 }, paused: {} })
  expect(printed).toContain('stays paused')
})
