// Streamlet: Chan and Shi, "Streamlet: Textbook Streamlined Blockchains", AFT 2020, §3.
//
// In each epoch a leader proposes a block, and everyone votes. A quorum of votes notarises it.
// Notarised chains can still fork; three blocks from consecutive epochs settle which one is final.
// There is no view change and no lock. As in the paper, all clocks show the same epoch.
//
// Left out: hashes. A block { epoch, parent, value } names its parent by epoch, which suffices
// because an epoch has at most one notarised block. Also left out: batches of transactions, the
// clients' signatures on them, and discarding old messages.
export const model = 'byzantine'
export const nodes = 4
export const goal = 'log'

const EPOCH_MS = 200 // At least two message delays: one for the proposal and one for the votes.
const quorum = node => node.n - node.f // Any two quorums share an honest node.

// §3.6: the proof of liveness needs five honest leaders in a row, which four nodes that take turns
// may never give. So the paper draws leaders with a public hash. This arithmetic stands in for it.
const leader = (node, epoch) => (Math.imul(epoch * (epoch - 1), 0x9e3779b1) >>> 16) % node.n

export function start(node) {
  const genesis = { epoch: 0, parent: null, height: 0, isFinal: true }
  Object.assign(node.state, {
    epoch: 0,
    answered: 0, // The last epoch whose proposal this node has considered.
    tip: genesis, // The end of a longest notarised chain.
    chains: new Map([[0, genesis]]), // By epoch, the notarised blocks whose ancestors all are too.
    orphans: [], // Notarised blocks that wait for an ancestor to be notarised.
    signers: new Map() // For each proposal and vote, the nodes that have signed it.
  })
  timeout(node)
}

// An epoch ends on time whatever happened in it, so a silent leader needs no special handling.
export function timeout(node) {
  const { state } = node
  const epoch = ++state.epoch
  node.setTimer('epoch', EPOCH_MS)
  if (node.id !== leader(node, epoch)) return
  publish(node, 'propose', { epoch, parent: state.tip.epoch, value: node.nextValue() })
}

// Messages are passed on by others, so the signature tells who wrote one, and `from` does not.
export function receive(node, from, message) {
  const { type, signed } = message
  if (!node.verify(signed) || signed.data?.type !== type || !isBlock(signed.data)) return
  const { epoch, parent, value } = signed.data
  const key = `${type} ${epoch} ${parent} ${value}`
  const signers = node.state.signers.get(key) ?? new Set()
  if (signers.has(signed.signer)) return
  node.state.signers.set(key, signers.add(signed.signer))
  // Echo each new message to those who may lack it. Otherwise a faulty node could show its vote
  // to some nodes only, and the rest would never see that block notarised.
  if (signed.signer !== node.id) {
    for (let to = 0; to < node.n; to++) {
      if (to !== node.id && to !== from && to !== signed.signer) node.send(to, message)
    }
  }
  const block = { epoch, parent, value }
  if (type === 'propose' && signed.signer === leader(node, epoch)) onProposal(node, block)
  if (type === 'vote' && signers.size === quorum(node)) onNotarised(node, block)
}

function onProposal(node, block) {
  const { state } = node
  // §3.4: consider one proposal per epoch, so that no epoch has two notarised blocks. A late one
  // is ignored: the proof of consistency relies on every node voting in the order of epochs.
  if (block.epoch !== state.epoch || state.answered === block.epoch) return
  state.answered = block.epoch
  // §3.4: vote only to extend a longest notarised chain. This acts as a lock: whoever has seen
  // such a chain never again votes for a block at its height or below.
  const parent = state.chains.get(block.parent)
  if (parent && parent.height === state.tip.height) publish(node, 'vote', block)
}

// Votes arrive in any order, so a block may be notarised before its parent is.
function onNotarised(node, { epoch, parent, value }) {
  const { state } = node
  if (!state.chains.has(parent)) {
    state.orphans.push({ epoch, parent, value })
    return
  }
  const middle = state.chains.get(parent)
  const block = { epoch, parent, value, height: middle.height + 1, isFinal: false }
  state.chains.set(epoch, block)
  if (block.height >= state.tip.height) state.tip = block
  // §3.5: three adjacent blocks from consecutive epochs make the middle one final. A rival at its
  // height cannot be from those epochs. The voters for an earlier rival would have refused the
  // first block, and the voters for the third block refuse a later rival.
  if (middle.epoch === epoch - 1 && middle.parent === epoch - 2) finalise(node, middle)
  const children = state.orphans.filter(orphan => orphan.parent === epoch)
  state.orphans = state.orphans.filter(orphan => orphan.parent !== epoch)
  for (const child of children) onNotarised(node, child)
}

// A final block makes its ancestors final too.
function finalise(node, block) {
  if (block.isFinal) return
  block.isFinal = true
  finalise(node, node.state.chains.get(block.parent))
  node.decide(block.height - 1, block.value)
}

// The type is signed as well, so that nobody can pass off a proposal as a vote.
function publish(node, type, block) {
  node.broadcast({ type, signed: node.sign({ type, ...block }) })
}

// Epochs must increase along a chain.
const isBlock = ({ epoch, parent, value }) =>
  Number.isInteger(epoch) && Number.isInteger(parent) && parent < epoch && typeof value === 'string'
