/** @module-tag slow */
import { describe, expect, it, onTestFinished } from 'vitest'
import type { ChannelPage } from '#shared/apps/channels'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { checkProof } from '#core/proofs/checkProofFile'
import { parseProofFile } from '#core/proofs/proofFile'
import { signTransaction, startNode } from '../library/library.ts'
import { advance, testnet, TESTNET_TEST, testnetWithoutChannels } from '../testing/testnet.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: null })

function reportOf(text: string) {
  const file = parseProofFile(text)
  if (!file.ok) throw new Error(text)
  return checkProof(file.value, verifier)
}

describe('channels in the HTTP API', TESTNET_TEST, () => {
  it('can be posted to, read from any index, and proved by full and light nodes', async () => {
    const net = await testnet({ nodes: 1 })
    const [{ key, publicKey: sender }] = net.accounts
    const read = async (path: string) => (await (await fetch(`${net.url}/api/channels/${path}`)).json()) as ChannelPage
    expect(await read('wall')).toMatchObject({ channel: 'wall', length: 0, messages: [], next: 0 })

    const texts = ['{"price":5}', '', '\ufeff<b>\u001b[2J\u202e\0\n', '😀'.repeat(128)]
    for (const text of texts) {
      const nonce = (await net.nodes[0]!.account(sender)).value.nextNonce
      const intent = { kind: 'post', channel: 'wall', text } as const
      const { value: body } = await signTransaction({ key, networkId: net.networkId, nonce, intent })
      const response = await fetch(`${net.url}/api/transactions`, { method: 'POST', body })
      expect([response.status, await response.json()]).toEqual([202, { id: expect.any(String) }])
    }
    await expect.poll(() => read('wall'), TESTNET_TEST).toMatchObject({ length: 4, next: 4 })
    const { messages } = await read('wall')
    expect(messages).toMatchObject(texts.map((text, index) => ({ index, sender, text })))
    expect((await read('wall?from=3')).messages).toEqual(messages.slice(3))
    expect(await read('wall?from=9')).toMatchObject({ messages: [], next: 4 })

    await advance(net, 2)
    const light = await startNode({ join: net.url, role: 'light' })
    onTestFinished(() => light.stop())
    for (const { height, position, text } of messages) {
      const subject = `transaction/${height}/${position}`
      const expected = { ok: true, proved: { message: { sender, channel: 'wall', text, height } } }
      expect(reportOf(await (await fetch(`${net.url}/api/proof/${subject}`)).text())).toMatchObject(expected)
      expect(reportOf((await light.prove(subject)).value)).toMatchObject(expected)
    }
  })

  it('need rules 9', async () => {
    const net = await testnetWithoutChannels()
    const response = await fetch(`${net.url}/api/channels/wall`)
    expect([response.status, await response.json()]).toEqual([
      409,
      { code: 'no-channels', message: expect.stringContaining('need rules version 9') }
    ])
  })
})
