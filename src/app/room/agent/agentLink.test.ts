import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseRoute } from '../../session/navigation/routes.ts'
import { packAgent, unpackAgent, MAX_UNPACKED_CHARS } from './agentLink.ts'

const deflate = async (text: string): Promise<string> => {
  const packed = await new Response(
    new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  ).arrayBuffer()
  return Buffer.from(packed).toString('base64url')
}

describe('agent links', () => {
  it('round-trips any configuration and script through a URL', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.option(fc.string({ unit: 'grapheme' })), async (toml, script) => {
        const route = parseRoute(`#/agent/shared/${await packAgent({ toml, script })}`)
        expect(route).toMatchObject({ screen: 'agent' })
        expect(await unpackAgent((route as { shared: string }).shared)).toEqual({ toml, script })
      }),
      { numRuns: 50 }
    )
  })

  it('returns null for link text that does not encode an agent', async () => {
    for (const text of [
      '',
      'x',
      '!!!',
      await deflate('null'),
      await deflate('[]'),
      await deflate('{"toml":1}'),
      await deflate('{"toml":"","script":{}}')
    ])
      expect(await unpackAgent(text)).toBeNull()
    await fc.assert(
      fc.property(fc.base64String(), async text => {
        const found = await unpackAgent(text)
        if (found !== null) expect(typeof found.toml).toBe('string')
      })
    )
  })

  it('rejects a decompression bomb', async () => {
    const bomb = await deflate(JSON.stringify({ toml: '#'.repeat(50 * MAX_UNPACKED_CHARS) }))
    expect(bomb.length).toBeLessThan(MAX_UNPACKED_CHARS / 4)
    expect(await unpackAgent(bomb)).toBeNull()
  })
})
