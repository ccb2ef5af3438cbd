// Joins a room as a light node, sends a transfer and waits for its outcome.
// Usage: node light.mjs http://127.0.0.1:8080
import { startNode } from 'quorumble'

const node = await startNode({ join: process.argv[2], role: 'light' })
const current = await node.waitUntilCurrent()
if (!current.ok) throw new Error(current.message)
const { room, finalHeight, finalHash } = current.value
console.log(`Verified block ${finalHeight}: ${finalHash}`)

const sent = await node.submit({ kind: 'transfer', to: room.authority.publicKey, amount: '1500' })
if (!sent.ok) throw new Error(sent.message)
const outcome = await node.waitForTransaction(sent.value.id)
if (!outcome.ok) throw new Error(outcome.message)

const account = await node.account()
if (!account.ok) throw new Error(account.message)
console.log(`The transfer is final. The proved balance is ${account.value.balance} thousandths.`)
await node.stop()
