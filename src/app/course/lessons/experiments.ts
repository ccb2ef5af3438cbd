/** The building blocks of the lessons' experiments: runs, and questions about a trace. */
import type { SimApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { FATES, LAB_MESSAGE_KINDS } from '#shared/lab/lab'
import type { LabScript } from '#shared/lab/lab'
import { formatLabLink } from '#shared/lab/labLink'
import { facts } from '#app/i18n/course/results'
import { finalBlocks, type FinalBlock } from '../../lab/finalBlocks.ts'
import { FAULT_MS } from '../../lab/scriptedFaults.ts'
import { simulateUntil } from '../../lab/sideBySide.ts'
import type { Trace } from '../../lab/trace.ts'

export interface NamedRun {
  name: string
  script: LabScript
  trace: Trace
}

/** The virtual length of most runs, which is enough for seven blocks. */
const RUN_MS = 15_500

export function valueOf<T>(result: ApiResult<T>): T {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

/**
 * The stories depend on who proposes each block, which changes with the rules version. With this seed,
 * Otter and Wren rank first for block 1, and Quartz for block 3, whose single leader is Moth.
 */
const SEED = 749

/** Runs five nodes under the default family, with the given changes. */
export async function simulate(
  api: SimApi,
  name: string,
  changes: Partial<LabScript>,
  until = RUN_MS
): Promise<NamedRun> {
  const script: LabScript = { family: 'midnight', mode: 'lowestHash', seed: SEED, nodes: 5, acts: [], ...changes }
  const trace = await simulateUntil(api, script, until)
  if (typeof trace === 'string') throw new Error(trace)
  return { name, script, trace }
}

export const momentHref = ({ script }: Pick<NamedRun, 'script'>, at: number): string =>
  `#/lab?${formatLabLink({ script, at })}`

/** Returns the first key whose condition holds, or null. */
export const answerWhere = (conditions: Record<string, boolean>): string | null =>
  Object.keys(conditions).find(key => conditions[key]) ?? null

/** A measured share supports an answer that is within this distance of it. */
const SHARE_TOLERANCE = 0.1

/** Returns the key of the closest share, or null if none is close. */
export function answerNear(measured: number, shares: Record<string, number>): string | null {
  const distance = (key: string): number => Math.abs(shares[key]! - measured)
  const [closest] = Object.keys(shares).sort((a, b) => distance(a) - distance(b))
  return distance(closest!) <= SHARE_TOLERANCE ? closest! : null
}

export const finalSinceFault = (trace: Trace): FinalBlock[] => finalBlocks(trace, { since: FAULT_MS })
export const hasProgress = ({ trace }: NamedRun): boolean => finalSinceFault(trace).length > 0
export const progressFact = ({ name, trace }: NamedRun): string => facts.progress(name, finalSinceFault(trace).length)
/** When two conflicting blocks were final, or null if that never happened. */
export const forkTime = ({ trace }: NamedRun): number | null => (trace.broken?.isFork === true ? trace.broken.at : null)

/** Returns the messages of a trace as one record each. */
export function messageRecords({ messages, length }: Trace) {
  return Array.from({ length }, (_, i) => ({
    kind: LAB_MESSAGE_KINDS[messages.kind[i]!]!,
    fate: FATES[messages.fate[i]!]!,
    height: messages.height[i]!,
    from: messages.from[i]!,
    to: messages.to[i]!,
    nth: messages.nth[i]!,
    block: messages.block[i]!,
    sentAt: messages.sentAt[i]!,
    arriveAt: messages.arriveAt[i]!
  }))
}
