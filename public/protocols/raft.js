// Raft, from Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus
// Algorithm", USENIX ATC 2014. The names are those of the paper's Figure 2.
//
// A majority elects one leader for a term, and the leader copies its log to the others. A node
// votes only for a log as up to date as its own, so every leader has all committed entries.
//
// Left out: membership changes, snapshots and clients. The leader adds one value per heartbeat.

export const model = 'crash'
export const nodes = 3
export const goal = 'log'

const HEARTBEAT_MS = 150
const majority = node => Math.floor(node.n / 2) + 1
const lastIndex = node => node.disk.log.length - 1

export function start(node) {
  node.disk.currentTerm ??= 0
  node.disk.votedFor ??= null // on disk, or a restart would allow a second vote in one term
  node.disk.log ??= [{ term: 0 }] // a placeholder, so that entries are numbered from 1
  node.state.role = 'follower'
  node.state.commitIndex = 0
  resetElectionTimer(node)
}

// §5.2: random timeouts make it unlikely that candidates split the vote again and again.
function resetElectionTimer(node) {
  node.setTimer('election', 300 + 300 * node.random())
}

export function timeout(node, name) {
  const { disk, state } = node
  if (name === 'election') {
    resetElectionTimer(node)
    if (state.role !== 'leader') startElection(node)
  } else if (state.role === 'leader') {
    disk.log.push({ term: disk.currentTerm, value: node.nextValue() })
    heartbeat(node)
  }
}

export function receive(node, from, message) {
  const { disk, state } = node
  // §5.1: a higher term ends the current one, and a message from a lower term is out of date.
  if (message.term > disk.currentTerm) {
    disk.currentTerm = message.term
    disk.votedFor = null
    state.role = 'follower'
  }
  if (message.term < disk.currentTerm) send(node, from, { type: 'newerTerm' })
  else if (message.type === 'requestVote') onRequestVote(node, from, message)
  else if (message.type === 'vote' && state.role === 'candidate') onVote(node, from)
  else if (message.type === 'append') onAppend(node, from, message)
  else if (message.type === 'appendReply' && state.role === 'leader') onReply(node, from, message)
}

function send(node, to, message) {
  if (to !== node.id) node.send(to, { ...message, term: node.disk.currentTerm })
}

function startElection(node) {
  const { disk, state } = node
  disk.currentTerm += 1
  disk.votedFor = node.id
  state.role = 'candidate'
  state.votes = new Set()
  const last = { lastLogIndex: lastIndex(node), lastLogTerm: disk.log.at(-1).term }
  for (let to = 0; to < node.n; to++) send(node, to, { type: 'requestVote', ...last })
  onVote(node, node.id)
}

// One vote per term gives at most one leader per term (§5.2). A committed entry is on a majority,
// and at least one of those nodes refuses a candidate whose log lacks it (§5.4.1).
function onRequestVote(node, from, { lastLogIndex, lastLogTerm }) {
  const { disk } = node
  const ownTerm = disk.log.at(-1).term
  const isBehind = lastLogTerm === ownTerm ? lastLogIndex < lastIndex(node) : lastLogTerm < ownTerm
  if (isBehind) return
  if (disk.votedFor !== null && disk.votedFor !== from) return
  disk.votedFor = from
  resetElectionTimer(node)
  send(node, from, { type: 'vote' })
}

function onVote(node, from) {
  const { state } = node
  if (state.votes.add(from).size < majority(node)) return
  state.role = 'leader'
  state.nextIndex = Array(node.n).fill(lastIndex(node) + 1) // a guess at what each node needs next
  state.matchIndex = Array(node.n).fill(0) // how much of this log each node is known to have
  heartbeat(node)
}

function heartbeat(node) {
  for (let to = 0; to < node.n; to++) sendAppend(node, to)
  onReply(node, node.id, { success: true, index: lastIndex(node) }) // its own copy counts too
  node.setTimer('heartbeat', HEARTBEAT_MS)
}

function sendAppend(node, to) {
  const { log } = node.disk
  const prevLogIndex = node.state.nextIndex[to] - 1
  const previous = { prevLogIndex, prevLogTerm: log[prevLogIndex].term }
  const entries = log.slice(prevLogIndex + 1)
  send(node, to, { type: 'append', ...previous, entries, leaderCommit: node.state.commitIndex })
}

// §5.3: logs with the same term at one index are identical up to that index. The follower keeps
// this true by taking entries only if it has the one before them.
function onAppend(node, from, { prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  const { log } = node.disk
  node.state.role = 'follower'
  resetElectionTimer(node)
  if (log[prevLogIndex]?.term !== prevLogTerm) {
    const index = Math.min(prevLogIndex - 1, lastIndex(node)) // the last entry that may match
    send(node, from, { type: 'appendReply', success: false, index })
    return
  }
  let index = prevLogIndex
  for (const entry of entries) {
    index += 1
    // Only a conflict removes entries. A delayed message must not shorten the log.
    if (log[index]?.term !== entry.term) log.splice(index, log.length, entry)
  }
  commit(node, Math.min(leaderCommit, index))
  send(node, from, { type: 'appendReply', success: true, index })
}

function onReply(node, from, { success, index }) {
  const { disk, state } = node
  if (success) {
    state.matchIndex[from] = Math.max(state.matchIndex[from], index)
    state.nextIndex[from] = state.matchIndex[from] + 1
    const onMajority = [...state.matchIndex].sort((a, b) => b - a)[majority(node) - 1]
    // §5.4.2 and Figure 8: an entry of an earlier term can be overwritten even if a majority has
    // it. It is committed only together with a later entry of the leader's own term.
    if (disk.log[onMajority].term === disk.currentTerm) commit(node, onMajority)
  } else if (index + 1 < state.nextIndex[from]) {
    state.nextIndex[from] = index + 1
    sendAppend(node, from)
  }
}

function commit(node, index) {
  const { disk, state } = node
  while (state.commitIndex < index) {
    state.commitIndex += 1
    node.decide(state.commitIndex - 1, disk.log[state.commitIndex].value) // slots start at 0
  }
}
