// Tendermint, from Ethan Buchman, Jae Kwon and Zarko Milosevic, "The latest gossip on BFT
// consensus", arXiv:1807.04938, 2018. Line numbers refer to the paper's Algorithm 1.
//
// Each round has a proposal, prevotes and precommits. A node that precommits a value locks on it.
// A decision needs a quorum of precommits, so too many nodes are locked for another value to win.
//
// Left out: later heights, voting power and blocks. A vote carries the value itself, or null for
// the paper's nil. The paper assumes that gossip spreads every message. Here a node passes on
// only the signed votes that made it propose a value again, leave a round or decide.

export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

// This is 2f + 1 if n = 3f + 1. Any two quorums share an honest node.
const quorum = node => node.n - node.f
const proposer = (node, round) => round % node.n
const countSigners = messages => new Set(messages.map(({ signer }) => signer)).size
const FIELDS = ['type', 'value', 'validRound'] // what tells apart one node's messages of a round
const isSame = (a, b) => a.signer === b.signer && FIELDS.every(key => a.data[key] === b.data[key])

export function start(node) {
  const { state } = node
  state.received = new Map() // round → its signed messages
  state.lockedValue = state.validValue = null
  state.lockedRound = state.validRound = -1
  startRound(node, 0)
}

// Lines 11 to 21. A proposer repeats the latest value that it knows a quorum to have prevoted,
// because others may be locked on it.
function startRound(node, round) {
  const { state } = node
  state.round = round
  state.step = 'propose'
  state.timers = new Set()
  if (proposer(node, round) !== node.id) return startTimer(node, 'propose')
  const { validRound } = state
  const value = state.validValue ?? node.nextValue()
  const proposal = node.sign({ type: 'proposal', round, value, validRound })
  const proof = quorumFor(node, 'prevote', validRound, value) ?? []
  node.broadcast({ type: 'proposal', signed: [proposal, ...proof] })
}

// A timer starts once per round. It grows with the round until it exceeds the network's delay.
function startTimer(node, name) {
  if (node.state.timers.has(name)) return
  node.state.timers.add(name)
  node.setTimer(name, 200 + 20 * node.state.round)
}

// Lines 57 to 67. A node that waited in vain votes for nothing, so that the round can end.
export function timeout(node, name) {
  const { round, step, timers } = node.state
  if (step === 'decided' || !timers.has(name)) return
  if (name === 'propose' && step === 'propose') vote(node, 'prevote', null)
  if (name === 'prevote' && step === 'prevote') vote(node, 'precommit', null)
  if (name === 'precommit') {
    node.broadcast({ type: 'roundOver', signed: received(node, 'precommit', round) })
    startRound(node, round + 1)
  }
  applyRules(node)
}

function vote(node, type, value) {
  node.state.step = type
  node.broadcast({ type, signed: [node.sign({ type, round: node.state.round, value })] })
}

// The sender does not matter. Each signed message counts for the node that signed it.
export function receive(node, _from, message) {
  if (!Array.isArray(message.signed)) return
  for (const signed of message.signed) {
    if (node.state.step !== 'decided' && node.verify(signed)) record(node, signed)
  }
}

function record(node, signed) {
  const { state } = node
  const { round, value } = signed.data
  const messages = state.received.get(round) ?? []
  // Skip only exact copies. A faulty node may sign two votes, and a quorum may need either one.
  if (messages.some(other => isSame(other, signed))) return
  state.received.set(round, [...messages, signed])

  // Line 49. A quorum of precommits decides, whichever round this node has reached.
  const commit = value !== null && quorumFor(node, 'precommit', round, value)
  if (commit) {
    state.step = 'decided'
    node.decide(0, value)
    node.broadcast({ type: 'commit', signed: commit })
    return
  }
  // Line 55. Of f + 1 nodes in a later round at least one is honest, so this node is behind.
  if (round > state.round && countSigners([...messages, signed]) > node.f) startRound(node, round)
  applyRules(node)
}

function applyRules(node) {
  const { state } = node
  const { round } = state
  if (state.step === 'propose') {
    const proposal = received(node, 'proposal', round).find(signed => isJustified(node, signed))
    if (proposal) prevote(node, proposal.data)
  }
  const prevotes = received(node, 'prevote', round)
  if (state.step !== 'propose' && countSigners(prevotes) >= quorum(node)) {
    const winner = prevotes.find(({ data }) => quorumFor(node, 'prevote', round, data.value))
    if (winner) onPrevoteQuorum(node, winner.data.value)
    else if (state.step === 'prevote') startTimer(node, 'prevote') // line 34
  }
  // Line 47. The precommits that are still missing get some time to arrive.
  const precommits = received(node, 'precommit', round)
  if (countSigners(precommits) >= quorum(node)) startTimer(node, 'precommit')
}

// Lines 22 and 28. A proposal is new, or repeats a value that a quorum prevoted in `validRound`.
function isJustified(node, { signer, data: { round, value, validRound } }) {
  if (signer !== proposer(node, round) || typeof value !== 'string') return false
  if (validRound === -1) return true
  return validRound < round && quorumFor(node, 'prevote', validRound, value) !== null
}

// Lines 23 and 29. A locked node prevotes another value only if that value's quorum is no older
// than the lock. Such a quorum could not have formed if the locked value had been decided.
function prevote(node, { value, validRound }) {
  const { lockedValue, lockedRound } = node.state
  const isFree = lockedRound <= validRound
  vote(node, 'prevote', isFree || value === lockedValue ? value : null)
}

// Lines 36 to 46. At most one value has a quorum of prevotes in a round.
function onPrevoteQuorum(node, value) {
  const { state } = node
  if (value !== null) Object.assign(state, { validValue: value, validRound: state.round })
  if (state.step !== 'prevote') return
  if (value !== null) Object.assign(state, { lockedValue: value, lockedRound: state.round })
  vote(node, 'precommit', value)
}

function received(node, type, round) {
  return (node.state.received.get(round) ?? []).filter(({ data }) => data.type === type)
}

// The votes for a value, or null if they come from less than a quorum.
function quorumFor(node, type, round, value) {
  const votes = received(node, type, round).filter(({ data }) => data.value === value)
  return countSigners(votes) >= quorum(node) ? votes : null
}
