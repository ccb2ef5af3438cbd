/**
 * The file in which the page and `quorumble check` save a protocol with its counterexample. The
 * scenario is a comment on the last line, so the file is still a protocol that any editor opens.
 */
import { printableJson } from '../text/printableJson.ts'
import type { Scenario } from './workbench.ts'
import { parseScenario } from './workbenchScenario.ts'

const MARKER = '// quorumble-scenario:'
/** Saved files of version 1 use a subset of its faults, and have no secret. */
const VERSION = 2

export interface ProtocolFile {
  source: string
  scenario: Scenario | null
  /** True if the file has a scenario that is damaged, or that a newer release wrote. */
  isScenarioUnreadable: boolean
}

export function formatProtocolFile(source: string, scenario: Scenario | null): string {
  return scenario === null ? source : `${source}\n${MARKER} ${printableJson({ version: VERSION, ...scenario })}\n`
}

/** Code that was added below the scenario's line stays part of the source. */
export function parseProtocolFile(text: string): ProtocolFile {
  const lines = text.replace(/^\ufeff/, '').split(/\r\n?|\n/)
  const index = lines.findLastIndex(line => line.startsWith(MARKER))
  if (index < 0) return { source: lines.join('\n'), scenario: null, isScenarioUnreadable: false }
  const scenario = readScenario(lines[index]!.slice(MARKER.length))
  const isLast = lines.slice(index + 1).every(line => line.trim() === '')
  // An empty line takes its place, so that the line numbers in errors match the file.
  const source = (isLast ? lines.slice(0, index) : lines.with(index, '')).join('\n')
  return { source, scenario, isScenarioUnreadable: scenario === null }
}

function readScenario(json: string): Scenario | null {
  try {
    const { version, ...scenario } = JSON.parse(json) as Record<string, unknown>
    return version === 1 || version === VERSION ? parseScenario(scenario) : null
  } catch {
    return null
  }
}
