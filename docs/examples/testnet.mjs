// Starts four validators, sends a transfer, partitions the validators and heals the partition.
// Usage: node testnet.mjs
import { startTestnet } from 'quorumble'

const net = await startTestnet({ nodes: 4, seed: 1, blockIntervalMs: 200 })
const [alice, bob] = net.accounts
const receipt = await net.transfer({ from: alice, to: bob, amount: '5000' }) // resolves when final
console.log(receipt.height, await net.balance(bob))
await net.partition([0, 1], [2, 3]) // finality stops
await net.heal() // and resumes
console.log(net.url, net.nodes[0].status().finalHeight)
await net.stop()
