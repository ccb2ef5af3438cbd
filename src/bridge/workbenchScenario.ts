/** Checks scenarios that come from outside the search: from links, files and earlier versions of a protocol. */
import * as v from 'valibot'
import { Integer, parse } from './parse'
import { WORKBENCH_LIMITS } from './workbench'
import type { Attack, CheckOptions, CheckResult, Fault, ProtocolError, Scenario } from './workbench'

const upTo = (max: number): v.GenericSchema<number> => v.pipe(Integer, v.minValue(0), v.maxValue(max))
const Time = upTo(WORKBENCH_LIMITS.faultTimeMs)
const Instances = v.pipe(v.array(upTo(2 * WORKBENCH_LIMITS.nodes)), v.maxLength(2 * WORKBENCH_LIMITS.nodes))
const period = { at: Time, until: Time }
const filter = { ...period, type: v.nullable(v.string()), from: Instances, to: Instances }

const FaultSchema = v.pipe(
  v.variant('kind', [
    v.object({ kind: v.literal('partition'), ...period, side: Instances, releaseAt: v.nullable(Time) }),
    v.object({ kind: v.literal('hold'), ...filter, releaseAt: v.nullable(Time) }),
    v.object({ kind: v.literal('alter'), ...filter, variant: Integer }),
    v.object({ kind: v.literal('crash'), node: upTo(WORKBENCH_LIMITS.nodes), at: Time, until: v.nullable(Time) })
  ]),
  v.check(fault => fault.until === null || fault.until >= fault.at)
)

const ScenarioSchema = v.object({
  seed: Integer,
  twins: Instances,
  faults: v.pipe(v.array(FaultSchema), v.maxLength(WORKBENCH_LIMITS.faults))
})

export function parseScenario(input: unknown): Scenario | null {
  const parsed = parse(ScenarioSchema, input)
  return parsed.ok ? parsed.value : null
}

function attackOf(fault: Fault): Attack {
  if (fault.kind === 'crash') return fault.until === null ? 'crash' : 'restart'
  if (fault.kind === 'alter') return 'alter'
  return fault.releaseAt === null ? 'loss' : 'delay'
}

/**
 * Whether a scenario is a fair attack on a protocol.
 * @param f the number of nodes that may be Byzantine or crash permanently
 * @param attacks the attacks that it may use, or undefined for any
 */
export function fitsProtocol(
  { twins, faults }: Scenario,
  nodes: number,
  f: number,
  attacks?: readonly Attack[]
): boolean {
  const allows = (attack: Attack): boolean => attacks?.includes(attack) ?? true
  const exist = (instances: number[]): boolean => instances.every(each => each < nodes + twins.length)
  const isByzantine = (instance: number): boolean => instance >= nodes || twins.includes(instance)
  const fits = (fault: Fault): boolean => {
    if (fault.kind === 'crash') return fault.node < nodes
    if (fault.kind === 'partition') return exist(fault.side)
    return exist(fault.from) && exist(fault.to) && (fault.kind === 'hold' || fault.from.every(isByzantine))
  }
  const crashed = faults.flatMap(fault => (fault.kind === 'crash' && fault.until === null ? [fault.node] : []))
  return (
    twins.every((id, index) => id < nodes && twins.indexOf(id) === index) &&
    (twins.length === 0 || allows('twins') || allows('alter')) &&
    new Set([...twins, ...crashed]).size <= f &&
    faults.every(fault => fits(fault) && allows(attackOf(fault)))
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
