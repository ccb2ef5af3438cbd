/** A program that compiles against release 0.8.0. It is never run. */
import { startNode, startTestnet } from 'quorumble'
import type { FailureCode, NodeOptions } from 'quorumble'

export const code: FailureCode = 'password-needed'
export const tomlOf = (options: NodeOptions): string | undefined => options.agent?.toml

// Why a light node has dropped a transaction
const light = await startNode({ join: '', role: 'light' })
export const refused = light
  .transactions()
  .filter(each => each.status === 'dropped' && (each.reason === 'invalid' || each.reason === 'insufficient-balance'))

// `checkApp` takes an application with typed actions, or anything else with a channel and a state.
const net = await startTestnet()
const app = await light.app({ channel: 'sum', initial: 0, apply: (sum: number, { add }: { add: number }) => sum + add })
export const sum: number = await net.checkApp(app)
export const text: string = await net.checkApp({ channel: 'text', state: '' })
