export const model = 'byzantine'
export const nodes = 6
export const goal = 'value'

// All clocks agree, so node.now tells every node which round it is.
const ROUND_MS = 300
const leader = node => node.state.round % node.n
const quorum = node => node.n - node.f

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
    // With six nodes, a decided value is the last vote in at least three of any five reports.
    const values = reports.map(vote => vote?.value)
    const common = values.find(a => values.filter(b => a === b).length > values.length / 2)
    node.broadcast({ type: 'propose', round, value: common ?? node.nextValue() })
  }
  if (type === 'propose' && from === leader(node) && node.state.lastVote?.round !== round) {
    node.state.lastVote = { round, value }
    node.broadcast({ type: 'vote', round, value })
  }
  if (type === 'vote' && collect(node, `vote ${value}`, from, value)) node.decide(0, value)
}

export function timeout(node, name) {
  enterRound(node)
}
