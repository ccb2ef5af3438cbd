// Joins a room as a light node, sends a transfer and waits for its outcome.
// Usage: node light.mjs http://127.0.0.1:8080
import { startNode } from 'quorumble'

function valueOf(result) {
  if (!result.ok) throw new Error(result.message)
  return result.value
}

const node = await startNode({ join: process.argv[2], role: 'light' })
try {
  const { room, finalHeight, finalHash } = valueOf(await node.waitUntilCurrent())
  console.log(`Verified block ${finalHeight}: ${finalHash}`)
  const { id } = valueOf(await node.submit({ kind: 'transfer', to: room.authority.publicKey, amount: '1500' }))
  const { status } = valueOf(await node.waitForTransaction(id))
  const { balance } = valueOf(await node.account())
  console.log(`The transfer is ${status}. The proved balance is ${balance} thousandths.`)
} finally {
  await node.stop()
}
