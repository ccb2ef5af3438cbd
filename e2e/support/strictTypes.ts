/** Type-checks a user's program against the installed package, with no other types available. */
import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'

const TSC = join(import.meta.dirname, '../../node_modules/typescript/bin/tsc')

/** Each expected error shows that a type has not silently become `any`. */
const PROGRAM = `
import { checkProtocol, newKey, signTransaction, startNode, startTestnet } from 'quorumble'
import type { Status, TransactionIntent, TransactionStatus } from 'quorumble'
import type { RunningLightNode } from 'quorumble'
import { startNode as startInPage } from 'quorumble/browser'

const node = await startNode({ join: 'http://127.0.0.1:8080' })
const { networkId, publicKey }: Status = await node.until(status => status.validator)
const intent: TransactionIntent = { kind: 'transfer', to: publicKey, amount: '5' }
// @ts-expect-error an amount is a string
await node.submit({ ...intent, amount: 5 })
const key = await newKey({ name: 'Ada', networkId })
if (key.ok) await signTransaction({ key: key.value, networkId, nonce: 0, intent })

const found = await node.transaction('')
if (found.ok) {
  const receipt: TransactionStatus = found.value
  // @ts-expect-error only a final transaction has a height
  receipt.height
  if (receipt.status === 'final') receipt.height.toFixed()
}
for await (const { transactionList } of node.finalBlocks()) {
  for (const { kind, fields } of transactionList) {
    if (kind === 'transfer') BigInt(fields.amount)
    // @ts-expect-error a deposit has no recipient
    if (kind === 'deposit') fields.to
  }
  // @ts-expect-error there is no such kind
  transactionList.filter(({ kind }) => kind === 'refund')
}

const light = await startNode({ join: 'http://127.0.0.1:8080', role: 'light' })
for await (const { height } of light.finalHeads()) await light.prove('block/' + height.toFixed())
// @ts-expect-error a light node stores no blocks
await light.block(1)
// @ts-expect-error a light node runs no agent
await startNode({ join: '', role: 'light', agent: {} })

const inPage: RunningLightNode = await startInPage({ join: ['/room', 'https://example.org'], networkId })
// @ts-expect-error a page runs only a light node
await startInPage({ join: '', role: 'full' })

const auction = await inPage.app({
  channel: 'auction-1',
  initial: { price: 0 },
  apply: (state, bid: { price: number }, { time }) => ({ price: state.price + bid.price + time })
})
auction.subscribe(({ price }) => price.toFixed())
// @ts-expect-error the state has the type of its initial value
auction.state.winner
// @ts-expect-error an action has the type that apply() declares
await auction.send({ price: '5' })
// @ts-expect-error apply() returns a state
await node.app({ channel: 'count', initial: 0, apply: count => String(count) })

const net = await startTestnet({ nodes: 4 })
// @ts-expect-error the number of nodes is a number
await startTestnet({ nodes: 'four' })
await net.stop()

const { violation, faults } = await checkProtocol('', { runs: 10, attacks: ['delay'], onProgress: ({ runs }) => runs })
if (violation === 'agreement') faults.map(fault => fault.description.length)
// @ts-expect-error there is no such attack
await checkProtocol('', { attacks: ['flood'] })
`

const COMMONJS_PROGRAM = `
import { checkProtocol, startTestnet } from 'quorumble'
import type { CheckResult, Testnet } from 'quorumble'

export const grade = (source: string): Promise<CheckResult> => checkProtocol(source, { exercise: 'lock' })

export async function pay(to: string): Promise<string> {
  const net: Testnet = await startTestnet()
  // @ts-expect-error there is no such option
  await net.transfer({ from: to, to, amount: 1, fees: 1 })
  return (await net.transfer({ from: to, to, amount: 1 })).fields.amount
}
`

/** Returns the compiler's errors, or an empty string if there are none. */
export async function strictTypeErrors(folder: string, resolution: 'node16' | 'bundler'): Promise<string> {
  const compilerOptions = {
    strict: true,
    skipLibCheck: false,
    noEmit: true,
    target: 'es2022',
    lib: ['es2022'],
    types: [],
    module: resolution === 'bundler' ? 'esnext' : resolution,
    moduleResolution: resolution
  }
  await writeFile(join(folder, 'program.mts'), PROGRAM)
  await writeFile(join(folder, 'commonjs.cts'), COMMONJS_PROGRAM)
  const files = ['program.mts', 'commonjs.cts']
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }))
  return new Promise(resolve => {
    execFile(process.execPath, [TSC, '-p', folder], (error, output) => resolve(output || (error?.message ?? '')))
  })
}
