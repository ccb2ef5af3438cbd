/**
 * Submits the governance transactions that the operator requested with `--family` and `--invite`,
 * and logs the results.
 */
import type { TransactionIntent } from '#shared/api'
import type { Status } from '#shared/views/status'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { firstConfig } from './firstGenesis.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { onChainName } from '#core/text/displayName'
import type { Reporter } from '../reporter.ts'

/** How often to check whether the node is ready to submit the operator's transactions. */
const ELIGIBILITY_POLL_MS = 2000

/** A transaction request with its log messages. The rejection message is followed by the reason. */
interface OperatorRequest {
  intent: TransactionIntent
  acceptedMessage: string
  rejectedMessage: string
}

/** Submits the requests once the node can propose, unless the result has been disposed of by then. */
export function scheduleGovernance(node: NodeRuntime, options: RoomOptions, report: Reporter): Disposable | null {
  const change = familyChange(node.status(), options)
  const guests = options.invited.map(({ publicKey, name: typed }): OperatorRequest => {
    const name = onChainName(typed) ?? typed
    return {
      intent: { kind: 'invite', publicKey, name },
      acceptedMessage: `${name} is invited.`,
      rejectedMessage: `${name} is not invited`
    }
  })
  const requests = change === null ? guests : [change, ...guests]
  if (requests.length === 0) return null
  const timer = setInterval(() => {
    if (node.status().reasonCode !== 'eligible') return
    clearInterval(timer)
    submitAll(node, requests, report).catch(report.fault)
  }, ELIGIBILITY_POLL_MS)
  return timer.unref()
}

/** Returns whether `--family` asks for rules that this server may set, and that are not yet in force. */
export const awaitsFamilyChange = (status: Status, options: RoomOptions): boolean =>
  status.room.authority?.mine === true && familyChange(status, options) !== null

/**
 * @returns null if no family was requested, or the room already uses it with the requested settings
 */
function familyChange(status: Status, options: RoomOptions): OperatorRequest | null {
  const { family } = options
  if (family === null) return null
  const { family: currentFamily, mode, room } = status
  const isSameFamily = family.name === currentFamily
  const currentParameters = isSameFamily
    ? (room.families.find(({ name }) => name === currentFamily)?.parameters ?? {})
    : {}
  const isSameInterval = options.blockIntervalMs === null || options.blockIntervalMs === room.blockIntervalMs
  const isUnchanged =
    isSameFamily &&
    isSameInterval &&
    (family.mode === null || family.mode === mode) &&
    Object.entries(family.parameters).every(([name, value]) => currentParameters[name] === value)
  if (isUnchanged) return null
  const { slotMs } = firstConfig(options)
  // Keep the current variant (mode) of the consensus family, unless the operator named a variant or
  // another family.
  const targetMode = family.mode ?? (isSameFamily ? mode : null)
  return {
    intent: {
      kind: 'configure',
      family: family.name,
      ...(targetMode === null ? {} : { mode: targetMode }),
      blockIntervalMs: options.blockIntervalMs ?? room.blockIntervalMs,
      slotMs,
      parameters: { ...currentParameters, ...family.parameters }
    },
    acceptedMessage: `${isSameFamily ? `The rules of ${currentFamily} will change` : `The family will change to ${family.name}`}. The node status shows the height at which this takes effect.`,
    rejectedMessage: 'The family change was rejected'
  }
}

async function submitAll(node: NodeRuntime, requests: readonly OperatorRequest[], report: Reporter): Promise<void> {
  for (const { intent, acceptedMessage, rejectedMessage } of requests) {
    const result = await node.submit(intent)
    report.info(
      result.ok ? acceptedMessage : `${rejectedMessage}: ${result.message.replace(/^The request was rejected: /, '')}`
    )
  }
}
