/** Checks scenarios that come from outside the search: from links, files and earlier versions of a protocol. */
import * as v from 'valibot'
import { Integer, parse } from '../parse.ts'
import { clientsOf, faultsAllowed, WORKBENCH_LIMITS } from './workbench.ts'
import type {
  Attack,
  CheckOptions,
  CheckResult,
  Fault,
  ProtocolError,
  ProtocolSettings,
  Scenario
} from './workbench.ts'
import { descriptorOf, FAULTS, Instances } from './workbenchFaults.ts'

const kinds = Object.entries(FAULTS).map(([kind, { fields }]) => v.object({ kind: v.literal(kind), ...fields }))
const FaultSchema = v.pipe(
  v.variant('kind', kinds) as v.GenericSchema<unknown, Fault>,
  v.check(fault => fault.until === null || fault.until >= fault.at)
)

const ScenarioSchema = v.object({
  seed: Integer,
  twins: Instances,
  faults: v.pipe(v.array(FaultSchema), v.maxLength(WORKBENCH_LIMITS.faults)),
  secret: v.exactOptional(Integer)
})

export function parseScenario(input: unknown): Scenario | null {
  const parsed = parse(ScenarioSchema, input)
  return parsed.ok ? parsed.value : null
}

/**
 * Whether a scenario is a fair attack on a protocol.
 * @param attacks the attacks that it may use, or undefined for any
 */
export function fitsProtocol(
  { twins, faults }: Scenario,
  settings: ProtocolSettings,
  attacks?: readonly Attack[]
): boolean {
  const { nodes } = settings
  const clients = clientsOf(settings)
  const allows = (attack: Attack): boolean => attacks?.includes(attack) ?? true
  const exist = (instances: number[]): boolean => instances.every(each => each < nodes + twins.length + clients)
  const areByzantine = (instances: number[]): boolean =>
    instances.every(each => (each >= nodes ? clients === 0 : twins.includes(each)))
  const fits = (fault: Fault): boolean =>
    ('node' in fault ? fault.node < nodes : exist('side' in fault ? fault.side : fault.from)) &&
    (!('to' in fault) || exist(fault.to)) &&
    descriptorOf(fault).isAllowed(fault, allows, areByzantine)
  const crashed = faults.flatMap(fault => (fault.kind === 'crash' && fault.until === null ? [fault.node] : []))
  return (
    twins.every((id, index) => id < nodes && twins.indexOf(id) === index) &&
    (twins.length === 0 || (clients === 0 && (allows('twins') || allows('alter')))) &&
    new Set([...twins, ...crashed]).size <= faultsAllowed(settings) &&
    faults.every(fits)
  )
}

/** The result of a search that could not be made or finished. */
export const failedCheck = (error: ProtocolError, options: CheckOptions): CheckResult => ({
  violation: null,
  error,
  summary: error.message,
  runs: 0,
  seed: options.seed ?? 1,
  faults: [],
  scenario: null,
  replayed: null,
  settings: null,
  attacks: [...(options.attacks ?? [])]
})
