/** Runs a real server in the test's process, and collects what it tells its operator. */
import { join } from 'node:path'
import { expect, onTestFinished, vi } from 'vitest'
import type { NodeStore } from '#node/ports'
import { scaledTimeout } from '#scripts/test/timeouts'
import { readOptions } from '../cli/options/options.ts'
import type { RoomOptions } from '../serverOptions.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import type { OpenedNode } from '../room/roomHost.ts'

export const EVENTUALLY = { timeout: scaledTimeout(60_000), interval: 50 }

/** @param prepare may write to the store before the node opens it */
export async function startWatchedServer(
  data: string,
  args: readonly string[],
  prepare?: (store: NodeStore, options: RoomOptions) => Promise<void>
) {
  let output = ''
  for (const level of ['log', 'error'] as const) {
    const spy = vi.spyOn(console, level).mockImplementation((text: string) => (output += `${text}\n`))
    onTestFinished(() => spy.mockRestore())
  }
  let opened!: OpenedNode
  const server = await startServer(
    { ...readOptions(['--data', data, ...args], {})!, port: 0 },
    async (store, options, host) => {
      await prepare?.(store, options)
      return (opened = await openNode(store, options, host))
    },
    join(data, 'no page')
  )
  let stopped: Promise<void> | undefined
  const stop = (): Promise<void> => (stopped ??= server.stop())
  onTestFinished(stop)
  const url = `http://127.0.0.1:${server.port}`
  return {
    ...opened,
    url,
    stop,
    output: () => output,
    /** Waits for a match in the output. */
    async prints(pattern: RegExp): Promise<RegExpExecArray> {
      await vi.waitFor(() => expect(output).toMatch(pattern), EVENTUALLY)
      return pattern.exec(output)!
    },
    async metric(name: string): Promise<number> {
      const text = await (await fetch(`${url}/metrics`)).text()
      return Number(new RegExp(`^quorumble_${name} (.+)$`, 'm').exec(text)?.[1]?.replace('Inf', 'Infinity'))
    }
  }
}
