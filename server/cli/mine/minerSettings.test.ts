import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { readMinerSettings } from './minerSettings.ts'
import { retryWithBackoff } from './miner.ts'
import { StartError } from '../../startError.ts'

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

  it('accepts comments, trailing commas, and quoted numbers and booleans', () => {
    const text = `// Lab miner
      { /* "NodePort": 1, */ "PlotDirectory": "a//b,}", # on the big disk
        "PlotMetadataPath": "it's #1.json", "NodeAddress": "lab", "NodePort": "8333", // isn't 8080
        "PrivateKeyPath": "k", "NetworkId": "5c8b3115", "EnablePerformanceMonitoring": "False", // last
      }`
    expect(read(text)).toMatchObject({
      plotDirectory: 'a//b,}',
      plotMetadataPath: "it's #1.json",
      nodePort: 8333,
      enablePerformanceMonitoring: false
    })
  })

  it.each(['http://127.0.0.1:8322', 'https://class.example/q', 'lab:81, [::1]:82'])(
    'needs no NodePort with the address %s',
    NodeAddress => expect(read({ ...REQUIRED, NodeAddress, NodePort: undefined }).nodeAddress).toBe(NodeAddress)
  )

  it.each([
    [String.raw`D:\plots`, String.raw`D:\plots`],
    [String.raw`D:\temp\new`, String.raw`D:\temp\new`],
    [String.raw`D:\\temp\\new`, String.raw`D:\temp\new`],
    [String.raw`\\nas\users`, String.raw`\\nas\users`],
    ['D:\\plots\\', 'D:\\plots\\'],
    [String.raw`D:\/Zo\u00eb`, 'D:/Zoë']
  ])('reads the Windows path "%s" on Windows, and explains it elsewhere', (written, meant) => {
    const text = JSON.stringify(REQUIRED, null, 2).replace('./plots"', `${written}"`)
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32')
    onTestFinished(() => platform.mockRestore())
    expect(read(text).plotDirectory).toBe(meant)
    platform.mockReturnValue('linux')
    expect(() => read(text)).toThrow(`PlotDirectory is the Windows path ${meant}.`)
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
    [{ ...REQUIRED, NodePort: '80a' }, /NodePort is "80a"/],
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
    ['{\n// note\n"NodePort": 1\n"NetworkId": ""}', /not valid JSON: a comma is missing before "NetworkId" on line 4/],
    ['{\n"NodeAddress": localhost\n}', /not valid JSON: localhost on line 2 needs double quotes/],
    ['{“PlotDirectory”: “plots”}', /not valid JSON: line 1 contains curly quotes/],
    ['', /is empty/],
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
