import { describe, expect, it } from 'vitest'
import { readMinerSettings } from './minerSettings'
import { retryWithBackoff } from './miner'
import { StartError } from './startError'

const REQUIRED = {
  PlotDirectory: './plots',
  PlotMetadataPath: './plots.json',
  NodeAddress: '127.0.0.1',
  NodePort: 8333,
  PrivateKeyPath: './miner.key',
  NetworkId: '5c8b3115'
}
const read = settings =>
  readMinerSettings(typeof settings === 'string' ? settings : JSON.stringify(settings), 'miner.json')

describe('readMinerSettings', () => {
  it('applies defaults to the five optional settings, and accepts setting names in any letter case', () => {
    expect(read(REQUIRED)).toEqual({
      plotDirectory: './plots',
      plotMetadataPath: './plots.json',
      nodeAddress: '127.0.0.1',
      nodePort: 8333,
      privateKeyPath: './miner.key',
      networkId: '5c8b3115',
      maxConcurrentProofs: 1,
      proofGenerationTimeoutSeconds: 60,
      connectionRetryIntervalSeconds: 5,
      maxConnectionRetries: 10,
      enablePerformanceMonitoring: true
    })
    expect(read({ ...REQUIRED, maxConcurrentProofs: 4, ENABLEPERFORMANCEMONITORING: false })).toMatchObject({
      maxConcurrentProofs: 4,
      enablePerformanceMonitoring: false
    })
  })

  it('accepts a network id in the form in which the page displays it', () => {
    for (const NetworkId of ['5C8B3115', '5c8b3115…', ' 5c8b3115 '])
      expect(read({ ...REQUIRED, NetworkId }).networkId).toBe('5c8b3115')
  })

  it.each(['PlotDirectory', 'PlotMetadataPath', 'NodeAddress', 'NodePort', 'PrivateKeyPath', 'NetworkId'])(
    'reports an error that names the required setting %s if it is missing',
    name => {
      expect(() => read({ ...REQUIRED, [name]: undefined })).toThrow(
        new RegExp(`miner.json: ${name} is missing. Add it, for example "${name}": `)
      )
    }
  )

  it.each([
    [{ ...REQUIRED, NodePort: 0 }, /NodePort is 0. It must be an integer from 1 to 65535/],
    [{ ...REQUIRED, NodePort: '8080' }, /NodePort is "8080"/],
    [{ ...REQUIRED, MaxConcurrentProofs: 0 }, /MaxConcurrentProofs is 0/],
    [{ ...REQUIRED, MaxConcurrentProofs: 1.5 }, /an integer/],
    [{ ...REQUIRED, ProofGenerationTimeoutSeconds: -1 }, /ProofGenerationTimeoutSeconds is -1/],
    [{ ...REQUIRED, ConnectionRetryIntervalSeconds: 0 }, /ConnectionRetryIntervalSeconds is 0/],
    [{ ...REQUIRED, MaxConnectionRetries: -1 }, /MaxConnectionRetries is -1/],
    [
      { ...REQUIRED, EnablePerformanceMonitoring: 'yes' },
      /EnablePerformanceMonitoring is "yes". It must be true or false/
    ],
    [{ ...REQUIRED, PlotDirectory: '' }, /PlotDirectory is ""/],
    [{ ...REQUIRED, NetworkId: 'mainnet' }, /NetworkId is "mainnet". Give at least the first 8 hex digits/],
    [{ ...REQUIRED, PlotFolder: 'x' }, /unknown setting "PlotFolder"/],
    ['{"PlotDirectory": ', /miner.json is not valid JSON: /],
    ['{"PlotDirectory": "D:\\plots"}', /not valid JSON. In JSON, write a Windows path with \/ or with/],
    ['{"PlotDirectory": "D:\\\\plots\\new\\old"}', /write a Windows path with \/ or with/],
    ['{“PlotDirectory”: “plots”}', /not valid JSON. It contains curly quotes/],
    ['{"PlotDirectory": "D:\\\\plots",\n}\n', /a comma after the last setting/],
    [
      JSON.stringify(REQUIRED).replace('./plots"', 'D:\\temp"'),
      /PlotDirectory is "D:\\temp". In JSON, write a Windows path/
    ],
    ['[]', /one JSON object/]
  ])('rejects the invalid settings %j with a helpful message', (settings, message) => {
    expect(() => read(settings)).toThrow(message)
  })
})

describe('retryWithBackoff', () => {
  const settings = { ...read(REQUIRED), maxConnectionRetries: 3 }
  const failToConnect = () => {
    throw new StartError('No server answers.')
  }

  it('doubles the delay after each failure and gives up at the retry limit', async () => {
    const waits = []
    await expect(
      retryWithBackoff(
        async () => failToConnect(),
        settings,
        async ms => void waits.push(ms)
      )
    ).rejects.toThrow('No server answers.')
    expect(waits).toHaveLength(3)
    for (const [i, ms] of waits.entries()) {
      expect(ms).toBeLessThanOrEqual(5000 * 2 ** i)
      expect(ms).toBeGreaterThan(4000 * 2 ** i)
    }
  })

  it('returns the result of the first successful attempt', async () => {
    let attempts = 0
    expect(
      await retryWithBackoff(
        async () => (++attempts < 3 ? failToConnect() : 'there'),
        settings,
        async () => undefined
      )
    ).toBe('there')
  })
})
