/**
 * The file in which the page and `quorumble check` save a protocol with its counterexample. The
 * scenario is a comment on the last line, so the file is still a protocol that any editor opens.
 */
import { printableJson } from '../text/printableJson'
import type { Fault, Scenario } from './workbench'
import { parseScenario } from './workbenchScenario'

const MARKER = '// quorumble-scenario:'
/** Version 2 has further faults and a secret. Raise this when an earlier release would misread a scenario. */
const VERSION = 2
/** The latest time of a fault in version 1. */
const VERSION_1_TIME_MS = 60_000

export interface ProtocolFile {
  source: string
  scenario: Scenario | null
  /** True if the file has a scenario that is damaged, or that a newer release wrote. */
  isScenarioUnreadable: boolean
}

/** A scenario gets the earliest version that can hold it, so that a class with an earlier release can open it. */
function versionFor({ faults, secret }: Scenario): number {
  const isOld = (fault: Fault): boolean =>
    (fault.kind === 'crash' || (['partition', 'hold', 'alter'].includes(fault.kind) && fault.until !== null)) &&
    Math.max(fault.at, fault.until ?? 0, ('releaseAt' in fault && fault.releaseAt) || 0) <= VERSION_1_TIME_MS
  return secret === undefined && faults.every(isOld) ? 1 : VERSION
}

export function formatProtocolFile(source: string, scenario: Scenario | null): string {
  return scenario === null
    ? source
    : `${source}\n${MARKER} ${printableJson({ version: versionFor(scenario), ...scenario })}\n`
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
