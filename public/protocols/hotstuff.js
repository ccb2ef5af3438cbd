// Basic HotStuff: Yin, Malkhi, Reiter, Golan Gueta and Abraham, "HotStuff: BFT Consensus in the
// Lens of Blockchain", arXiv:1803.05069 (PODC 2019), Algorithms 1 and 2.
//
// Replicas talk only to the leader, which turns a quorum of votes into a quorum certificate (QC)
// three times: prepare, pre-commit, commit. A new leader needs to show just one QC, where PBFT's
// shows a quorum of them. The price is the third phase.
//
// Left out: every slot but the first, so a branch is known by its first value; chaining (§5);
// threshold signatures, so a QC lists its votes; clients, whose signatures stop a leader from
// inventing a value. The pacemaker is only a timer, which grows linearly instead of doubling.
export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

const TIMEOUT_MS = 400 // A view takes eight message delays.
const BACKOFF_MS = 50 // Each view is this much longer, so replicas come to overlap in one (§4.4).
const NEXT_PHASE = new Map([
  ['prepare', 'pre-commit'],
  ['pre-commit', 'commit'],
  ['commit', 'decide']
])
const leader = (node, view) => view % node.n
const quorum = node => node.n - node.f // Any two quorums share an honest replica.
const viewOf = qc => qc?.view ?? -1 // Null stands for the QC of the empty branch.

export function start(node) {
  Object.assign(node.state, {
    prepareQC: null, // The latest prepare QC, which the next leader should extend.
    lockedQC: null, // The latest pre-commit QC. Its value may have been decided.
    decided: false,
    early: [] // Messages for views that this replica has not reached.
  })
  enterView(node, 0)
}

// Views go on after a decision, because a replica that missed it needs the others' votes.
export function timeout(node) {
  enterView(node, node.state.view + 1)
}

function enterView(node, view) {
  const { state } = node
  Object.assign(state, { view, voted: new Set(), collected: new Map() })
  node.setTimer('view', TIMEOUT_MS + BACKOFF_MS * view)
  node.send(leader(node, view), { type: 'new-view', view, justify: state.prepareQC })
  for (const { from, message } of state.early.splice(0)) receive(node, from, message)
}

export function receive(node, from, message) {
  const { state } = node
  const { type, view } = message
  // A commit QC proves a decision, however late it arrives.
  if (type === 'decide') return onDecide(node, message.qc)
  if (view > state.view) state.early.push({ from, message })
  // A vote in an earlier view could form a QC that the current leader was not told about.
  if (view !== state.view) return
  if (node.id === leader(node, view)) {
    if (type === 'new-view') onNewView(node, from, message)
    if (type === 'vote') onVote(node, from, message)
  }
  if (from === leader(node, view)) {
    if (type === 'prepare') onPrepare(node, message)
    if (type === 'pre-commit') onPreCommit(node, message)
    if (type === 'commit') onCommit(node, message)
  }
}

// The leader

// §4.1: if any replica is locked, f + 1 honest ones hold a prepare QC that is as recent. So the
// highest QC from any quorum satisfies every lock, and the leader need not wait for the rest.
function onNewView(node, from, { view, justify }) {
  if (justify !== null && !isQC(node, justify, 'prepare')) return
  const reports = collect(node, 'new-view', from, justify)
  if (!reports) return
  const highQC = reports.reduce((best, qc) => (viewOf(qc) > viewOf(best) ? qc : best))
  node.broadcast({ type: 'prepare', view, value: node.nextValue(), justify: highQC })
}

function onVote(node, from, { view, vote }) {
  if (!node.verify(vote) || vote.signer !== from || vote.data?.view !== view) return
  const { phase, value } = vote.data
  if (!NEXT_PHASE.has(phase) || typeof value !== 'string') return
  const votes = collect(node, `${phase} ${value}`, from, vote)
  if (!votes) return
  node.broadcast({ type: NEXT_PHASE.get(phase), view, qc: { phase, view, value, votes } })
}

// Keeps one item per sender, and returns them all at the moment that they become a quorum.
function collect(node, key, from, item) {
  const items = node.state.collected.get(key) ?? new Map()
  if (items.has(from)) return null
  node.state.collected.set(key, items.set(from, item))
  return items.size === quorum(node) ? [...items.values()] : null
}

// Every replica

function onPrepare(node, { value, justify }) {
  if (justify !== null && !isQC(node, justify, 'prepare')) return
  // The proposal extends the branch of `justify`, so its own value is first only if that is empty.
  const first = justify === null ? value : justify.value
  if (typeof first === 'string' && safeNode(node, first, justify)) castVote(node, 'prepare', first)
}

// §4.1: for safety, stay with the locked value. For liveness, yield to a QC that is later than the
// lock: a quorum could not have voted for another value if the locked one had been decided.
function safeNode(node, value, justify) {
  const { lockedQC } = node.state
  return lockedQC === null || value === lockedQC.value || viewOf(justify) > lockedQC.view
}

// §4.4: this phase spreads the prepare QC before anyone locks, so no lock is hidden from a leader.
function onPreCommit(node, { view, qc }) {
  if (!isQC(node, qc, 'prepare') || qc.view !== view) return
  node.state.prepareQC = qc
  castVote(node, 'pre-commit', qc.value)
}

// §4.1: lock before voting, so a commit QC implies that f + 1 honest replicas are locked.
function onCommit(node, { view, qc }) {
  if (!isQC(node, qc, 'pre-commit') || qc.view !== view) return
  node.state.lockedQC = qc
  castVote(node, 'commit', qc.value)
}

function onDecide(node, qc) {
  if (node.state.decided || !isQC(node, qc, 'commit')) return
  node.state.decided = true
  node.decide(0, qc.value)
}

// One vote per phase and view, so two values cannot both get a QC there (Lemma 1).
function castVote(node, phase, value) {
  const { view, voted } = node.state
  if (voted.has(phase)) return
  voted.add(phase)
  node.send(leader(node, view), { type: 'vote', view, vote: node.sign({ phase, view, value }) })
}

// A QC proves only what its votes say. Count signers, because a faulty leader can repeat a vote.
function isQC(node, qc, phase) {
  if (qc?.phase !== phase || !Array.isArray(qc.votes)) return false
  const matches = data => data?.phase === phase && data.view === qc.view && data.value === qc.value
  if (!qc.votes.every(vote => node.verify(vote) && matches(vote.data))) return false
  return new Set(qc.votes.map(vote => vote.signer)).size >= quorum(node)
}
