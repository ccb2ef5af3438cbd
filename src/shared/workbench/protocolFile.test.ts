import { describe, expect, it } from 'vitest'
import { formatProtocolFile, parseProtocolFile } from './protocolFile.ts'
import type { Scenario } from './workbench.ts'

const SOURCE = "export const model = 'crash'\nexport const nodes = 3\n"
const scenario: Scenario = {
  seed: 7,
  twins: [],
  faults: [{ kind: 'hold', type: 'a\n\u2028b', from: [0], to: [1], at: 0, until: 50, releaseAt: null }]
}
const saved = formatProtocolFile(SOURCE, scenario)

describe('a protocol file', () => {
  it.each([SOURCE, SOURCE.trim(), ''])('gives back the source %j and its scenario', source => {
    for (const each of [scenario, null])
      expect(parseProtocolFile(formatProtocolFile(source, each))).toEqual({
        source,
        scenario: each,
        isScenarioUnreadable: false
      })
  })

  it('keeps the scenario within its comment, whatever a message type contains', () => {
    expect(saved.slice(SOURCE.length)).toMatch(/^\n\/\/ quorumble-scenario: \{"version":2,.*\}\n$/)
  })

  it('survives an editor that adds a byte order mark, CRLF and empty lines', () => {
    expect(parseProtocolFile(`\ufeff${saved.replaceAll('\n', '\r\n')}\r\n \r\n`)).toEqual(parseProtocolFile(saved))
  })

  it('opens a file of version 1', () => {
    expect(parseProtocolFile(saved.replace('"version":2', '"version":1')).scenario).toEqual(scenario)
  })

  it('keeps code below the scenario on its line', () => {
    expect(parseProtocolFile(`${saved}helper()`)).toMatchObject({ source: `${SOURCE}\n\nhelper()`, scenario })
  })

  it.each([
    ['cut off', saved.slice(0, -10)],
    ['from a newer release', saved.replace('"version":2', '"version":3')],
    ['invalid', saved.replace('"hold"', '"steal"')]
  ])('keeps the source if the scenario is %s', (_, text) => {
    expect(parseProtocolFile(text)).toEqual({ source: SOURCE, scenario: null, isScenarioUnreadable: true })
  })
})
