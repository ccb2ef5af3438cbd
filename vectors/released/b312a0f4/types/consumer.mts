/** A program that compiles against release 0.6.0. It is never run. */
import { startNode, startTestnet } from 'quorumble'
import type { App, AppOptions, NodeOptions, PaymentOptions, Result, ScriptMessage, TestnetFailure } from 'quorumble'
import { startNode as startInPage } from 'quorumble/browser'
import type { App as PageApp, Result as PageResult } from 'quorumble/browser'

// Reading options
export function readAgent(options: NodeOptions, message: ScriptMessage): string {
  options.agent?.onMessage?.(message)
  const { script } = options.agent ?? {}
  return options.agent?.toml ?? script ?? ''
}
export const toml: NonNullable<NodeOptions['agent']>['toml'] = ''
export const withScript = (options: NodeOptions): NodeOptions => ({ ...options, agent: { ...options.agent, script: '' } })
export const heightAfter = ({ after }: PaymentOptions): number => after?.height ?? 0

// Making and reading failures
export const fail = (code: string): Result<number> & PageResult<number> => ({ ok: false, code, message: '' })
export const codeOf = (error: TestnetFailure): string => error.code
export function reword(result: Result<number>): void {
  if (!result.ok) result.message = result.code === 'a code of my own' ? '' : result.code
}

// Nodes and applications
const rules: AppOptions<number, { add: number }> = { channel: 'sum', initial: 0, apply: (sum, { add }) => sum + add }
const node = await startNode({ join: '', agent: { toml: '', onMessage: message => void message } })
node.payments({ after: { height: 1, index: 0 } })
export const app: App<number, { add: number }> = await node.app(rules)
export const pageApp: PageApp<number, { add: number }> = await (await startInPage({ join: '' })).app(rules)
export const wrapped: App<number, { add: number }> = { ...app, send: async () => ({ ok: false, code: '', message: '' }) }

// A testnet
const net = await startTestnet()
const untyped = await net.nodes[0]!.app({ channel: 'count', initial: 0, apply: count => count + 1 })
export const count: number = await net.checkApp(untyped.channel)
export const check = (copy: App<number, never>): Promise<number> => net.checkApp(copy)
