/** The metrics of the process itself, such as its memory and the delay of its event loop. */
import { collectDefaultMetrics, Registry } from '@prometheus-io/client'

let registry: Registry | undefined

/** The monitors cannot be stopped, so they are started once, and in a registry that refers to no node. */
export const processMetrics = (): Registry => (registry ??= createProcessMetrics())

/** Creates the client's default metrics, without those whose names break Prometheus's conventions. */
function createProcessMetrics(): Registry {
  const registry = new Registry()
  collectDefaultMetrics({ register: registry })
  for (const { name } of registry.getMetricsAsArray())
    if (/^nodejs_(active_\w+_total|eventloop_utilization_\w+)$/.test(name)) registry.removeSingleMetric(name)
  return registry
}
