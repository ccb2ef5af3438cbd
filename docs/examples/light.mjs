// Joins a room as a light node, sends a transfer and follows the final blocks until it has an outcome.
// Usage: node light.mjs http://127.0.0.1:8080
import { startNode } from 'quorumble'

const node = await startNode({ join: process.argv[2], role: 'light' })
const { room } = await node.until(({ registration }) => registration.registeredAt !== null)
const sent = await node.submit({ kind: 'transfer', to: room.authority.publicKey, amount: '1500' })
if (!sent.ok) throw new Error(sent.message)

for await (const { height, hash } of node.finalHeads()) {
  console.log(`Verified block ${height}: ${hash}`)
  const [transfer, account] = [await node.transaction(sent.value.id), await node.account()]
  if (!transfer.ok || !account.ok || transfer.value.status === 'pending') continue
  console.log(`The transfer is ${transfer.value.status}. The proved balance is ${account.value.balance} thousandths.`)
  break
}
await node.stop()
