/** Runs the light node of `quorumble agent --role light`, and prints what it verifies. */
import type { FinalHead } from '#shared/views/light'
import { finalHeads } from '#library/lightNodeHandle'
import type { LightRuntime } from '#node/runtime/light/lightRuntime'
import { consoleReporter, printError, printLine } from '#platform/server/output'
import { openLightPeer } from '../../peer/lightPeer.ts'
import type { LightPeerOptions } from '../../peer/lightPeer.ts'
import { printLog } from '../../node/nodeLog.ts'
import { printEvents } from '../terminal/nodeEvents.ts'
import type { LogLevel } from '../../serverOptions.ts'

export async function runLightAgent(options: LightPeerOptions, log?: LogLevel): Promise<{ stop(): Promise<void> }> {
  const { node, stop } = await openLightPeer(options)
  const { name, networkId, publicKey } = node.status()
  printLine(
    `${name} follows room ${networkId.slice(0, 16)} as a light node, data in ${options.dataDirectory}. Press Ctrl-C to stop.`
  )
  printLine(`Its public key is ${publicKey}.`)
  printLog(node.log, consoleReporter, log)
  printChanges(node, log)
  void printFinalHeads(node)
  return { stop }
}

async function printFinalHeads(node: LightRuntime): Promise<void> {
  for await (const head of finalHeads(node)) printLine(describeHead(head))
}

const describeHead = ({ height, hash, signedWeight, totalWeight }: FinalHead): string =>
  `Block #${height} (${hash.slice(0, 8)}) is final: verified signatures hold ${signedWeight} of ${totalWeight} of the voting weight.`

/** Prints the node's events, and each change of its balance or of what keeps it from following. */
function printChanges(node: LightRuntime, log: LogLevel | undefined): void {
  const printed = new Map<string, string | null>()
  const report = (topic: string, text: string | null, print = printLine): void => {
    if (text !== null && printed.get(topic) !== text) print(text)
    printed.set(topic, text)
  }
  node.subscribe(({ events, slices: { agents, info, status } }) => {
    printEvents(events, node.log, log)
    const own = agents?.find(({ mine }) => mine)
    if (own !== undefined) report('balance', `Its proved balance is ${units(own.balance)}.`)
    if (info !== undefined) report('checkpoint', info.light?.checkpoint?.problem?.message ?? null, printError)
    if (status === undefined || status.finalHeight === 0) return
    // The node's events say why it has no connection.
    const isPaused = status.isCurrent && status.stalledSince !== null
    report('stall', isPaused ? `The room has paused. Waiting for block #${status.finalHeight + 1}.` : null)
  })
}

function units(thousandths: string): string {
  const digits = thousandths.padStart(4, '0')
  return `${digits.slice(0, -3)}.${digits.slice(-3)}`.replace(/\.?0+$/, '')
}
