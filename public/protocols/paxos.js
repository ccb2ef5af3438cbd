// Single-decree Paxos, from Leslie Lamport, "Paxos Made Simple", ACM SIGACT News 32(4), 2001.
//
// The nodes agree on one value although messages are lost and nodes restart. Every node is a
// proposer, an acceptor and a learner. A value is chosen once a majority has accepted it in one
// ballot. Any two majorities share a node, so the proposer of a later ballot always hears of it.
//
// Left out: the election of a single proposer (§2.4), which random timeouts replace here, and the
// sequence of instances that makes a log (§3). A "ballot" is the paper's "proposal number".

export const model = 'crash'
export const nodes = 3
export const goal = 'value'

const majority = node => Math.floor(node.n / 2) + 1

export function start(node) {
  // §2.5: an acceptor's answers bind it even after a restart, and no ballot may be used twice.
  node.disk.acceptor ??= { promised: 0, accepted: null }
  node.disk.ballot ??= 0
  node.state.highestSeen = node.disk.acceptor.promised
  node.state.promises = null // by acceptor, while this node waits for a majority of them
  node.state.acceptances = new Map() // ballot → the acceptors that accepted it
  node.state.hasDecided = false
  backOff(node)
}

// §2.4: two proposers can interrupt each other for ever. Random waits let one of them finish.
function backOff(node) {
  if (!node.state.hasDecided) node.setTimer('propose', 200 + 300 * node.random())
}

// Phase 1a (§2.2). Each node owns the ballots that equal its id modulo n.
export function timeout(node) {
  const { disk, state } = node
  const highest = Math.max(disk.ballot, state.highestSeen)
  disk.ballot = (Math.floor(highest / node.n) + 1) * node.n + node.id
  state.promises = new Map()
  node.broadcast({ type: 'prepare', ballot: disk.ballot })
  backOff(node)
}

export function receive(node, from, message) {
  node.state.highestSeen = Math.max(node.state.highestSeen, message.ballot)
  if (message.type === 'prepare') onPrepare(node, from, message)
  if (message.type === 'promise') onPromise(node, from, message)
  if (message.type === 'accept') onAccept(node, message)
  if (message.type === 'accepted') onAccepted(node, from, message)
  // A 'reject' only tells the proposer which ballot its next one must exceed.
}

// Phase 1b. The acceptor reports what it last accepted, and promises to accept no lower ballot.
function onPrepare(node, from, { ballot }) {
  const { acceptor } = node.disk
  if (ballot <= acceptor.promised) {
    node.send(from, { type: 'reject', ballot: acceptor.promised })
    return
  }
  acceptor.promised = ballot
  node.send(from, { type: 'promise', ballot, accepted: acceptor.accepted })
  backOff(node)
}

// Phase 2a. If a lower ballot chose a value, or still can, it is the value of the highest ballot
// that this majority reports (P2c). The proposer is free to choose only if there is no report.
function onPromise(node, from, { ballot, accepted }) {
  const { disk, state } = node
  if (state.promises === null || ballot !== disk.ballot) return
  state.promises.set(from, accepted)
  if (state.promises.size < majority(node)) return

  const reports = [...state.promises.values()].filter(report => report !== null)
  const [latest] = reports.sort((a, b) => b.ballot - a.ballot)
  const value = latest?.value ?? node.nextValue()
  state.promises = null // a ballot carries only one value
  node.broadcast({ type: 'accept', ballot, value })
}

// Phase 2b. The promise keeps true what the acceptor reported to a higher ballot (P1a).
function onAccept(node, { ballot, value }) {
  const { acceptor } = node.disk
  if (ballot < acceptor.promised) return
  acceptor.promised = ballot // or a lower ballot could later overwrite this one
  acceptor.accepted = { ballot, value }
  node.broadcast({ type: 'accepted', ballot, value })
}

// §2.3: a learner counts acceptances for each ballot. One that misses them keeps proposing, and
// learns the chosen value from its own ballot.
function onAccepted(node, from, { ballot, value }) {
  const { state } = node
  const acceptors = state.acceptances.get(ballot) ?? new Set()
  state.acceptances.set(ballot, acceptors.add(from))
  if (acceptors.size !== majority(node)) return
  state.hasDecided = true
  node.clearTimer('propose')
  node.decide(0, value)
}
