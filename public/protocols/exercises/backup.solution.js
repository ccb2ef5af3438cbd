export const model = 'crash'
export const nodes = 3
export const goal = 'value'

// All clocks agree, so node.now tells every node which round it is.
const ROUND_MS = 300
const leader = node => node.state.round % node.n

export function start(node) {
  enterRound(node)
}

function enterRound(node) {
  const round = Math.floor(node.now / ROUND_MS)
  node.state.round = round
  node.setTimer('round', (round + 1) * ROUND_MS - node.now)
  if (node.id === leader(node)) node.broadcast({ type: 'propose', round, value: node.nextValue() })
}

export function receive(node, from, message) {
  node.decide(0, message.value)
  node.clearTimer('round')
}

export function timeout(node, name) {
  enterRound(node)
}
