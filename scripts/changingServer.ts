/**
 * Runs the production server for end-to-end tests that change a room's rules. It takes the same
 * options as `npm start`. When the parent process sends a value in the format of `--family`, the
 * running room switches to those rules.
 */
import '../src/platform/headless/polyfills'
import { openNode } from '../headless/openNode'
import { readOptions } from '../headless/options'
import { run } from '../headless/run'
import type { NodeRuntime } from '../src/node/runtime'

async function changeRules(node: NodeRuntime, rules: string): Promise<void> {
  const { name, mode, parameters } = readOptions(['--family', rules], {})!.family!
  const { blockIntervalMs } = node.status().room
  const changed = await node.submit({ kind: 'configure', family: name, ...(mode === null ? {} : { mode }), blockIntervalMs, parameters })
  console.log(changed.ok ? `Changing the rules to ${rules}.` : `The rule change was rejected: ${changed.message}`)
}

await run(async (store, options) => {
  const opened = await openNode(store, options)
  process.on('message', rules => void changeRules(opened.node as NodeRuntime, String(rules)))
  // The IPC listener must not keep the process alive.
  process.channel?.unref()
  return opened
})
