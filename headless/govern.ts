/**
 * Submits the governance transactions that the operator requested with `--family` and `--invite`,
 * and logs the results.
 */
import type { TransactionIntent } from '../src/bridge/api'
import type { NodeRuntime } from '../src/node/runtime'
import { firstConfig } from './firstGenesis'
import type { ServerOptions } from './options'

/** How often to check whether the node is ready to submit the operator's transactions. */
const GOVERN_EVERY_MS = 2000

/** A transaction request with its log messages. The rejection message is followed by the reason. */
interface OperatorWish {
  intent: TransactionIntent
  taken: string
  refused: string
}

export function governLater(node: NodeRuntime, options: ServerOptions): void {
  const change = familyChange(node, options)
  if (change !== null) submitOnce(node, [change])
  const guests = options.invited.map(({ publicKey, name }): OperatorWish => {
    return { intent: { kind: 'invite', publicKey, name }, taken: `${name} is invited.`, refused: `${name} is not invited` }
  })
  if (guests.length > 0) submitOnce(node, guests)
}

/**
 * @returns null if no family was requested, or the room already uses it with the requested settings
 */
function familyChange(node: NodeRuntime, options: ServerOptions): OperatorWish | null {
  const { family } = options
  if (family === null) return null
  const { family: ruling, mode, room } = node.status()
  const stays = family.name === ruling
  const inForce = stays ? (room.families.find(({ name }) => name === ruling)?.parameters ?? {}) : {}
  const isPace = options.blockIntervalMs === null || options.blockIntervalMs === room.blockIntervalMs
  const asItIs =
    stays && isPace && (family.mode === null || family.mode === mode) && Object.entries(family.parameters).every(([name, value]) => inForce[name] === value)
  if (asItIs) return null
  const { slotMs } = firstConfig(options)
  // Keep the current mode unless the operator named a mode or another family.
  const wanted = family.mode ?? (stays ? mode : null)
  return {
    intent: {
      kind: 'configure',
      family: family.name,
      ...(wanted === null ? {} : { mode: wanted }),
      blockIntervalMs: options.blockIntervalMs ?? room.blockIntervalMs,
      slotMs,
      parameters: { ...inForce, ...family.parameters }
    },
    taken: `${stays ? `The rules of ${ruling} will change` : `The family will change to ${family.name}`}. The node status shows the height at which this takes effect.`,
    refused: 'The family change was rejected'
  }
}

function submitOnce(node: NodeRuntime, wishes: readonly OperatorWish[]): void {
  const timer = setInterval(() => {
    if (node.status().reasonCode !== 'eligible') return
    clearInterval(timer)
    void submitAll(node, wishes).catch((error: unknown) => console.error(error))
  }, GOVERN_EVERY_MS)
  timer.unref()
}

async function submitAll(node: NodeRuntime, wishes: readonly OperatorWish[]): Promise<void> {
  for (const { intent, taken, refused } of wishes) {
    const result = await node.submit(intent)
    console.log(result.ok ? taken : `${refused}: ${result.message}`)
  }
}
