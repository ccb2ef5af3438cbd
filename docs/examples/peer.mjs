// Joins a room as a full node, sends a transfer to the room's authority and leaves.
// Usage: node peer.mjs http://127.0.0.1:8080
import { startNode } from 'quorumble'

const node = await startNode({ join: process.argv[2], name: 'Robo' })
const end = node.subscribe(({ events }) => {
  for (const { text } of events) console.log(text)
})
const { room } = await node.until(({ registration }) => registration.registeredAt !== null)
const sent = await node.submit({ kind: 'transfer', to: room.authority.publicKey, amount: '1500' })
console.log(sent.ok ? `Sent 1.5 in transaction ${sent.value.id}.` : sent.message)
await node.until(({ mempool }) => mempool === 0)
end()
await node.stop()
