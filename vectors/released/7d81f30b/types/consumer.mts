/** A program that compiles against release 0.7.0. It is never run. */
import { sha256, startNode, startTestnet } from 'quorumble'
import type { App, AppSnapshot, FailureCode, FinalAction, NodeOptions, PaymentOptions, Result } from 'quorumble'
import { describeRoom, joinWithForm } from 'quorumble/browser'

// Every form of `agent`
declare const isWanted: boolean
export const agents: NodeOptions['agent'][] = [false, null, undefined, { onMessage: null }, isWanted && { toml: '' }]
export const options: NodeOptions = { join: '', agent: false }
await startNode({ join: '', agent: null })
await startNode({ join: '', agent: isWanted && { script: '' } })
const node = await startNode({ join: '', agent: false })
export function agentOf({ agent }: NodeOptions): object {
  if (agent === false || agent === null || agent === undefined) return {}
  agent.toml = ''
  return agent
}
export const scriptOf = ({ agent }: NodeOptions): string | undefined => (agent ? agent.script : undefined)
export type Agent = Exclude<NodeOptions['agent'], false | null | undefined>
export const agent: Agent = { toml: '' }
export const agentAsObject = (value: Agent): object => value

// An application, as it is returned and as it is annotated
type Add = { add: number }
const app = await node.app({
  channel: 'sum',
  initial: 0,
  apply: (sum: number, { add }: Add) => sum + add,
  requireSignatures: true,
  onAction: (final: FinalAction<Add>) => void final.action.add
})
export const isChecked: boolean = app.signaturesChecked
app.store.subscribe(({ pendingState }) => pendingState.toFixed())
export function draw(annotated: App<number, Add>): boolean {
  annotated.store.subscribe(({ pending }) => pending.map(({ add }) => add))
  return annotated.signaturesChecked
}
export const snapshotOf = ({ store }: App<number, Add>): AppSnapshot<number, Add> => store.getSnapshot()
export const storeHolder = (annotated: App): { store: object } => annotated
export interface NamedApp extends App<number, Add> {
  name: string
}

// Other additions
export const codeOf = (result: Result<number>): FailureCode | null => (result.ok ? null : result.code)
export const timeAfter = ({ after }: PaymentOptions): number | undefined => after?.timestamp
export const hash: string = sha256('')
const pageNode = await joinWithForm({ join: '', within: '#join' })
export const obstacle: string | null = describeRoom(pageNode.status()).obstacle

const net = await startTestnet()
export const sum: number = await net.checkApp<number>('sum')
