/** Measures the time and the messages that each reference protocol needs for its first decision. */
import { readFileSync } from 'node:fs'
import { REFERENCE_PROTOCOLS } from '#shared/workbench/referenceProtocols'
import type { Fault, RunTrace } from '#shared/workbench/workbench'
import { nativeInterpreter } from '#platform/sandbox/testing/nativeInterpreter'
import { traceRun } from '#workbench/check'

export const COSTS_FILE = new URL('../../src/app/course/learn/protocols/costs.json', import.meta.url)

/** Runs behind each figure. The number is odd, so that a median is the result of a real run. */
const SEEDS = 21
/** The smallest networks that tolerate one and two Byzantine nodes. */
const NETWORK_SIZES = [4, 7]
/** How long the partition lasts: several timeouts of every protocol. */
const PARTITION_MS = 2000

interface Cost {
  ms: number
  messages: number
}

/** The cost from the start of a run until every node that is still running has decided slot 0. */
export function firstDecisionCost({ instances, steps, messages }: RunTrace): Cost {
  const waiting = new Set(instances.keys())
  for (const [index, { at, instance, event, decisions }] of steps.entries()) {
    if (event.kind === 'crash' || decisions.some(({ slot }) => slot === 0)) waiting.delete(instance)
    if (waiting.size === 0)
      return { ms: at, messages: messages.filter(sent => sent.from !== sent.to && sent.sentInStep < index).length }
  }
  throw new Error(`Nodes ${[...waiting].join(', ')} did not decide, so the run has no cost to report.`)
}

/**
 * Stops the first leader just before it proposes. Paxos and Raft have no fixed first leader, so it
 * is taken to be the first node to send the value that a run without faults decides.
 */
export function leaderCrash({ steps, messages }: RunTrace): Fault {
  const value = JSON.stringify(steps.flatMap(step => step.decisions)[0]!.value)
  const { from, sentAt } = messages.find(({ text }) => text.includes(value))!
  return { kind: 'crash', node: from, at: Math.max(0, sentAt - 1), until: null }
}

function medianCost(costs: Cost[]): Cost {
  const median = (key: keyof Cost) => costs.map(cost => cost[key]).sort((a, b) => a - b)[costs.length >> 1]!
  return { ms: Math.round(median('ms')), messages: median('messages') }
}

function measureProtocol(id: string, nodes: number) {
  const file = readFileSync(new URL(`../../public/protocols/${id}.js`, import.meta.url), 'utf8')
  const source = file.replace(/^export const nodes = \d+/m, `export const nodes = ${nodes}`)
  const interpreter = nativeInterpreter()
  const run = (seed: number, faults: Fault[]) => {
    const { trace, error } = traceRun(interpreter, source, { seed, twins: [], faults })
    if (trace === null) throw new Error(`${id}.js does not load: ${error.message}`)
    const failure = trace.error?.message ?? trace.violation?.summary
    if (failure !== undefined) throw new Error(`${id}.js fails with ${nodes} nodes and seed ${seed}: ${failure}`)
    return trace
  }
  const side = Array.from({ length: nodes >> 1 }, (_, node) => node)
  const partition: Fault = { kind: 'partition', side, at: 0, until: PARTITION_MS, releaseAt: PARTITION_MS }
  const faultless = Array.from({ length: SEEDS }, (_, index) => run(index + 1, []))
  const costWith = (fault: (trace: RunTrace) => Fault) =>
    medianCost(faultless.map(trace => firstDecisionCost(run(trace.scenario.seed, [fault(trace)]))))
  const healed = costWith(() => partition)
  return {
    id,
    model: faultless[0]!.settings.model,
    none: medianCost(faultless.map(firstDecisionCost)),
    crash: costWith(leaderCrash),
    partition: { ...healed, ms: healed.ms - PARTITION_MS }
  }
}

/** The contents of the file that the protocol comparison displays. */
export function measureCosts() {
  const networks = NETWORK_SIZES.map(nodes => ({
    nodes,
    // The store's consensus protocol is Raft, which has a row of its own.
    protocols: REFERENCE_PROTOCOLS.filter(({ id }) => id !== 'store').map(({ id }) => measureProtocol(id, nodes))
  }))
  return { seeds: SEEDS, partitionMs: PARTITION_MS, networks }
}
