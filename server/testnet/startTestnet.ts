/** Starts the parts of a testnet in order, and stops them again if any fails. */
import { StartError } from '../startError.ts'
import { runtimeObstacle } from '../library/environment/otherRuntimes.ts'
import { domObstacle, fakeTimersObstacle } from '../library/environment/testEnvironment.ts'
import { lockChain, planChain, writeManifest } from './chainPlan.ts'
import { Cluster } from './cluster.ts'
import { openGateway } from './gateway.ts'
import { RunningTestnet } from './runningTestnet.ts'
import { readOptions } from './settings.ts'
import { failOn, TestnetError } from './testnetError.ts'
import type { Testnet, TestnetOptions } from './types.ts'

/** The shortest default timeout, in ms. A healthy testnet on a busy machine needs far less. */
const MIN_DEFAULT_TIMEOUT_MS = 30_000
/** The default timeout of a slow chain, in block intervals. */
const DEFAULT_TIMEOUT_INTERVALS = 20

export async function startTestnet(options: TestnetOptions): Promise<Testnet> {
  failOn(runtimeObstacle('startTestnet'))
  const { data, host = '127.0.0.1', port = 0, log, timeoutMs, ...given } = readOptions(options)
  failOn(fakeTimersObstacle() ?? (data === undefined ? null : domObstacle('A data folder')))
  const plan = await planChain(given, data)
  const defaultTimeoutMs = Math.max(MIN_DEFAULT_TIMEOUT_MS, DEFAULT_TIMEOUT_INTERVALS * plan.settings.blockIntervalMs)
  let cluster: Cluster | null = null
  const gateway = await openGateway(host, port, () => cluster?.validators[0]!.runtime ?? null).catch(
    (error: unknown) => {
      throw error instanceof StartError ? new TestnetError('cannot-listen', error.message) : error
    }
  )
  cluster = new Cluster(plan, { data, log }, gateway)
  const testnet = new RunningTestnet(cluster, timeoutMs ?? defaultTimeoutMs)
  try {
    if (data !== undefined) cluster.unlock = await lockChain(data)
    if (data !== undefined && !plan.resumed) await writeManifest(data, plan)
    await testnet.start(Math.max(timeoutMs ?? 0, defaultTimeoutMs))
  } catch (error) {
    await testnet.stop()
    throw error
  }
  return testnet
}
