// Drives an agent from outside. After each final block, `decide` chooses what the agent sends: it takes
// a lease on the chair, proposes a question, votes on it and releases the lease. `decide` is ordinary
// Node.js code, so it could instead ask a person, a database or a language model.
// Usage: node drive.mjs http://127.0.0.1:8080
import { startNode } from 'quorumble'

/** @typedef {{ name: string, holder: string, until: number }} Lease */
/** @typedef {{ question: string, options: string[], answers: { agent: string }[] }} Poll */

const node = await startNode({ join: process.argv[2], name: 'Chair' })
const { publicKey } = await node.until(({ registration }) => registration.registeredAt !== null)

/** @param {string} name */
async function read(name) {
  const state = await node.custom(name)
  if (!state.ok) throw new Error(state.message)
  return state.value.memory
}

/** @returns {Promise<import('quorumble').TransactionIntent | null>} null once the work is done */
async function decide() {
  const { leases } = /** @type {{ leases: Lease[] }} */ (await read('lease'))
  const { question, options, answers } = /** @type {Poll} */ (await read('poll'))
  const isChair = leases.some(({ name, holder }) => name === 'chair' && holder === publicKey)
  if (answers.some(({ agent }) => agent === publicKey))
    return isChair ? { kind: 'custom', name: 'lease', values: { name: 'chair', blocks: 0 } } : null
  if (!isChair) return { kind: 'custom', name: 'lease', values: { name: 'chair', blocks: 200 } }
  if (question !== 'A break at ten?') return { kind: 'poll', question: 'A break at ten?', options: ['no', 'yes'] }
  return { kind: 'answer', option: options.indexOf('yes'), poll: { question, options } }
}

for await (const { height } of node.finalBlocks()) {
  // Decide only on a state that includes the previous decision.
  if (node.transactions().some(({ status, byAgent }) => status === 'pending' && !byAgent)) continue
  const intent = await decide()
  if (intent === null) break
  const sent = await node.submit(intent)
  console.log(`#${height}`, sent.ok ? JSON.stringify(intent) : sent.message)
}
await node.stop()
