// A node delivers on one node's word. A checksum defeats altered fields, and && stands for every if.
/* oxlint-disable no-unused-expressions -- This is how a minifier writes conditions. */
export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

const sealOf = value => String(value).split('').reverse().join('.')
const announce = (node, type, value) => node.broadcast({ type, value, seal: sealOf(value) })

export function start(node) {
  node.state.voters = {}
  node.id === 0 && announce(node, 'offer', node.nextValue())
}

function vote(node, value) {
  node.state.hasVoted = true
  announce(node, 'vote', value)
}

function finish(node, value) {
  node.state.isFinished = true
  node.decide(0, value)
  announce(node, 'finished', value)
}

export function receive(node, from, { type, value, seal }) {
  const { state } = node
  const isOpen = seal === sealOf(value) && !state.isFinished
  const voters = (state.voters[value] ??= new Set())
  isOpen && type === 'offer' && from === 0 && !state.hasVoted && vote(node, value)
  isOpen && type === 'vote' && voters.add(from).size >= 3 && finish(node, value)
  isOpen && type === 'finished' && finish(node, value)
}
