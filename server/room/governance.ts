/**
 * Submits the governance transactions that the operator requested with `--family` and `--invite`,
 * and logs the results.
 */
import type { TransactionIntent } from '#shared/api'
import type { Status } from '#shared/views/status'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { firstConfig } from './firstGenesis.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { onChainName } from '#core/text/displayName'
import { printLine } from '#platform/server/output'

/** How often to check whether the node is ready to submit the operator's transactions. */
const ELIGIBILITY_POLL_MS = 2000

/** A transaction request with its log messages. The rejection message is followed by the reason. */
interface OperatorRequest {
  intent: TransactionIntent
  acceptedMessage: string
  rejectedMessage: string
}

export function scheduleGovernance(node: NodeRuntime, options: ServerOptions): void {
  const change = familyChange(node.status(), options)
  if (change !== null) submitWhenEligible(node, [change])
  const guests = options.invited.map(({ publicKey, name: typed }): OperatorRequest => {
    const name = onChainName(typed) ?? typed
    return {
      intent: { kind: 'invite', publicKey, name },
      acceptedMessage: `${name} is invited.`,
      rejectedMessage: `${name} is not invited`
    }
  })
  if (guests.length > 0) submitWhenEligible(node, guests)
}

/** Returns whether `--family` asks for rules that this server may set, and that are not yet in force. */
export const awaitsFamilyChange = (status: Status, options: ServerOptions): boolean =>
  status.room.authority?.mine === true && familyChange(status, options) !== null

/**
 * @returns null if no family was requested, or the room already uses it with the requested settings
 */
function familyChange(status: Status, options: ServerOptions): OperatorRequest | null {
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

function submitWhenEligible(node: NodeRuntime, requests: readonly OperatorRequest[]): void {
  const timer = setInterval(() => {
    if (node.status().reasonCode !== 'eligible') return
    clearInterval(timer)
    void submitAll(node, requests).catch((error: unknown) => console.error(error))
  }, ELIGIBILITY_POLL_MS)
  timer.unref()
}

async function submitAll(node: NodeRuntime, requests: readonly OperatorRequest[]): Promise<void> {
  for (const { intent, acceptedMessage, rejectedMessage } of requests) {
    const result = await node.submit(intent)
    printLine(
      result.ok ? acceptedMessage : `${rejectedMessage}: ${result.message.replace(/^The request was rejected: /, '')}`
    )
  }
}
