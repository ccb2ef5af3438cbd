import { expect, it, onTestFinished } from 'vitest'
import { checkProtocol, startNode, startTestnet } from '../library.ts'

it.each(['Deno', 'Bun'])('says under %s that a call needs Node.js', async name => {
  const key = name.toLowerCase()
  process.versions[key] = '1.0.0'
  onTestFinished(() => void Reflect.deleteProperty(process.versions, key))
  const refusal = `needs Node.js, and does not work under ${name}.`
  await expect(startNode({ join: 'http://127.0.0.1:1' })).rejects.toThrow(`startNode ${refusal}`)
  await expect(checkProtocol('')).rejects.toThrow(`checkProtocol ${refusal}`)
  await expect(startTestnet()).rejects.toMatchObject({
    code: 'unsupported-runtime',
    message: expect.stringContaining(refusal)
  })
})
