/** Runs a real server in the test's own process, without a page, until the test ends. */
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { NodeStore } from '#node/ports'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { ServerOptions } from '../serverOptions.ts'
import { openNode } from '../room/openNode.ts'
import { startServer } from '../listener/server.ts'
import type { OpenNode } from '../room/roomHost.ts'

export const POLL = { timeout: scaledTimeout(60_000), interval: 50 }

export interface InProcessServer {
  node: NodeRuntime
  url: string
  get(path: string): Promise<Response>
  /** Waits until this many more blocks are final. */
  finalises(blocks: number): Promise<void>
  stop(): Promise<void>
}

/** @param prepare sees the store before the node does */
export async function serve(options: ServerOptions, prepare?: (store: NodeStore) => void): Promise<InProcessServer> {
  let node!: NodeRuntime
  const open: OpenNode = async (store, given, host) => {
    prepare?.(store)
    const opened = await openNode(store, given, host)
    node = opened.node as NodeRuntime
    return opened
  }
  const server = await startServer({ ...options, port: 0 }, open, join(options.dataDirectory, 'no page'))
  const url = `http://127.0.0.1:${server.port}`
  let stopped: Promise<void> | undefined
  const stop = (): Promise<void> => (stopped ??= server.stop())
  onTestFinished(stop)
  const finalises = (blocks: number): Promise<void> =>
    expect.poll(() => node.status().finalHeight, POLL).toBeGreaterThanOrEqual(node.status().finalHeight + blocks)
  return { node, url, stop, finalises, get: path => fetch(url + path) }
}
