export const model = 'byzantine'
export const nodes = 4
export const goal = 'log'

// All clocks agree, so node.now tells every node which round it is.
const ROUND_MS = 300
// On a stable network, every honest report reaches the leader within this time.
const REPORT_MS = 100
const leader = node => node.state.round % node.n
const quorum = node => node.n - node.f
const roundOf = lock => lock?.round ?? -1
const json = JSON.stringify
const voteText = (round, value) => json(['vote', round, value])

export function start(node) {
  node.state.lock = null
  enterRound(node)
}

// A node keeps taking part after it has decided, because the others may need its votes.
function enterRound(node) {
  const round = Math.floor(node.now / ROUND_MS)
  node.state.round = round
  node.state.inbox = {}
  node.setTimer('round', (round + 1) * ROUND_MS - node.now)
  if (node.id === leader(node)) node.setTimer('propose', REPORT_MS)
  node.state.latest = null
  node.send(leader(node), { type: 'report', round, lock: node.state.lock })
}

// Keeps one item per sender under a key. Returns the items once, when a quorum is reached.
function collect(node, key, from, item) {
  const items = (node.state.inbox[key] ??= new Map())
  if (items.has(from)) return null
  items.set(from, item)
  return items.size === quorum(node) ? [...items.values()] : null
}

const isVote = (node, signed, round, value) =>
  node.verify(signed) && signed.data === voteText(round, value)

// A lock is proved by the signed votes of a quorum. Having no lock needs no proof.
function isProved(node, lock) {
  if (lock === null) return true
  const votes = lock.votes.filter(signed => isVote(node, signed, lock.round, lock.value))
  return new Set(votes.map(signed => signed.signer)).size >= quorum(node)
}

export function receive(node, from, message) {
  const { type, round, value, lock, signed } = message
  // A late commit would make this node's report untrue.
  if (round !== node.state.round) return

  if (type === 'report' && roundOf(lock) > roundOf(node.state.latest) && isProved(node, lock)) {
    node.state.latest = lock
  }
  if (type === 'propose' && from === leader(node) && node.state.votedIn !== round) {
    // The proposal must follow from a proved lock that is no older than this node's own.
    if (roundOf(lock) < roundOf(node.state.lock) || !isProved(node, lock)) return
    // A value is now a whole log, and must be the locked log with one more entry.
    if (json(value) !== json([...(lock?.value ?? []), String(value.at(-1))])) return
    node.state.votedIn = round
    node.broadcast({ type: 'vote', round, value, signed: node.sign(voteText(round, value)) })
  }
  if (type === 'vote' && isVote(node, signed, round, value) && signed.signer === from) {
    const votes = collect(node, `vote ${json(value)}`, from, signed)
    if (!votes) return
    node.state.lock = { round, value, votes }
    node.broadcast({ type: 'commit', round, value })
  }
  if (type === 'commit' && collect(node, `commit ${json(value)}`, from, value)) {
    // This includes earlier entries, so a node that missed a round catches up.
    value.forEach((entry, slot) => node.decide(slot, entry))
  }
}

export function timeout(node, name) {
  if (name === 'round') return enterRound(node)
  const { round, latest } = node.state
  const value = [...(latest?.value ?? []), node.nextValue()]
  node.broadcast({ type: 'propose', round, value, lock: latest })
}
