export const model = 'crash'
export const nodes = 3
export const goal = 'value'

// All clocks agree, so node.now tells every node which round it is.
const ROUND_MS = 300
const leader = node => node.state.round % node.n
const quorum = node => Math.floor(node.n / 2) + 1
const roundOf = vote => vote?.round ?? -1

export function start(node) {
  node.state.lastVote = null
  enterRound(node)
}

// A node keeps taking part after it has decided, because the others may need its votes.
function enterRound(node) {
  const round = Math.floor(node.now / ROUND_MS)
  node.state.round = round
  node.state.inbox = {}
  node.setTimer('round', (round + 1) * ROUND_MS - node.now)
  node.send(leader(node), { type: 'report', round, lastVote: node.state.lastVote })
}

// Keeps one item per sender under a key. Returns the items once, when a quorum is reached.
function collect(node, key, from, item) {
  const items = (node.state.inbox[key] ??= new Map())
  if (items.has(from)) return null
  items.set(from, item)
  return items.size === quorum(node) ? [...items.values()] : null
}

export function receive(node, from, message) {
  const { type, round, value } = message
  // A late vote would make this node's report untrue.
  if (round !== node.state.round) return

  if (type === 'report') {
    const reports = collect(node, 'report', from, message.lastVote)
    if (!reports) return
    // If a value has been decided, the latest vote in any majority is for that value.
    const [latest] = reports.sort((a, b) => roundOf(b) - roundOf(a))
    node.broadcast({ type: 'propose', round, value: latest?.value ?? node.nextValue() })
  }
  if (type === 'propose') {
    node.state.lastVote = { round, value }
    node.broadcast({ type: 'vote', round, value })
  }
  if (type === 'vote' && collect(node, 'vote', from, value)) node.decide(0, value)
}

export function timeout(node, name) {
  enterRound(node)
}
