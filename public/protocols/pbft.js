// PBFT: Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999.
//
// The primary of a view proposes a value. Prepares ensure that a view has at most one value, and
// commits ensure that later views hear of it. A view change replaces a primary that is too slow.
//
// Left out: every slot but the first, and so checkpoints and watermarks; clients, whose signatures
// stop a primary from inventing a value; digests and MACs. Timeouts grow linearly, not by doubling.
export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

const TIMEOUT_MS = 300 // View v lasts v + 1 times this, so some view is long enough (§4.5.2).
const primary = (node, view) => view % node.n
const quorum = node => node.n - node.f // Any two quorums share an honest replica.

export function start(node) {
  Object.assign(node.state, {
    view: 0,
    accepted: null, // The value that this view's primary proposed.
    prepared: null, // The certificate { view, value, votes } of the last view that prepared here.
    decided: false,
    timedView: -1, // The last view whose timer was started.
    wanted: Array(node.n).fill(0), // The highest view that each replica has asked for.
    log: new Map() // For a key such as 'commit 0 a1', what each sender said.
  })
  if (node.id === primary(node, 0)) accept(node, node.nextValue(), { type: 'pre-prepare' })
  advance(node)
}

// Messages arrive in any order, so this only checks and logs them. The rules are in advance().
export function receive(node, from, message) {
  const { type, vote, request } = message
  if (type === 'commit') record(node, `commit ${message.view} ${message.value}`, from, true)
  else if (type === 'view-change') {
    if (!isViewChange(node, request) || request.signer !== from) return
    record(node, `view-change ${request.data.view}`, from, request)
    node.state.wanted[from] = Math.max(node.state.wanted[from], request.data.view)
  } else if (isVote(node, vote) && vote.signer === from) {
    const { view, value } = vote.data
    // A proposal doubles as the primary's prepare (§4.2).
    record(node, `prepare ${view} ${value}`, from, vote)
    const isProposal = type === 'new-view' ? isJustified(node, message) : view === 0
    if (isProposal && from === primary(node, view)) record(node, `proposal ${view}`, from, value)
  }
  advance(node)
}

export function timeout(node) {
  const { state } = node
  // A replica that has decided changes view only for the sake of others, who need it for a quorum.
  if (state.decided && Math.max(...state.wanted) <= state.view) node.setTimer('view', TIMEOUT_MS)
  else changeView(node, state.view + 1)
}

function advance(node) {
  const { state } = node
  // §4.5.2: of f + 1 replicas that ask for a later view, one is honest, so join them.
  const wanted = [...state.wanted].sort((a, b) => b - a)
  if (wanted[node.f] > state.view) changeView(node, wanted[node.f])
  const { view } = state
  // §4.5.2: start the timer only once a quorum has come this far, so that nobody runs ahead.
  if (state.timedView < view && wanted[quorum(node) - 1] >= view) {
    state.timedView = view
    node.setTimer('view', TIMEOUT_MS * (view + 1))
  }
  // §4.4: the new primary must propose what may have been decided, and show why.
  if (view > 0 && node.id === primary(node, view) && state.accepted === null) {
    const requests = logged(node, `view-change ${view}`)
    if (requests.length < quorum(node)) return
    accept(node, latestValue(requests) ?? node.nextValue(), { type: 'new-view', requests })
  }
  // §4.2: a backup prepares only the first proposal of a view, so two values cannot both prepare.
  if (state.accepted === null) {
    const [value] = logged(node, `proposal ${view}`)
    if (value === undefined) return
    accept(node, value, { type: 'prepare' })
  }
  const value = state.accepted
  if (state.prepared?.view !== view) {
    const votes = logged(node, `prepare ${view} ${value}`)
    if (votes.length < quorum(node)) return
    // §4.2: it is too early to decide, because the next primary may not hear of this certificate.
    state.prepared = { view, value, votes }
    node.broadcast({ type: 'commit', view, value })
  }
  // §4.2: now f + 1 honest replicas hold a certificate, and every view change includes one of them.
  if (!state.decided && logged(node, `commit ${view} ${value}`).length >= quorum(node)) {
    state.decided = true
    node.decide(0, value)
  }
}

// Broadcasts the message with this replica's one signed prepare of the view.
function accept(node, value, message) {
  const { view } = node.state
  node.state.accepted = value
  node.broadcast({ ...message, vote: node.sign({ type: 'prepare', view, value }) })
}

// §4.4: stop voting in the old view, and report the last certificate to the next primary.
function changeView(node, view) {
  Object.assign(node.state, { view, accepted: null })
  node.clearTimer('view')
  const request = node.sign({ type: 'view-change', view, prepared: node.state.prepared })
  node.broadcast({ type: 'view-change', request })
}

// If any value was decided, the certificate from the latest view is for that value (§4.5.1).
function latestValue(requests) {
  const certificates = requests.map(request => request.data.prepared).filter(Boolean)
  return certificates.sort((a, b) => b.view - a.view)[0]?.value
}

// §4.4: the new primary may be faulty too, so each backup repeats its choice of value.
function isJustified(node, { vote, requests }) {
  const { view, value } = vote.data
  if (!isQuorum(node, requests, it => isViewChange(node, it) && it.data.view === view)) return false
  return value === (latestValue(requests) ?? value)
}

function isViewChange(node, request) {
  if (!isSigned(node, request, 'view-change')) return false
  const { view, prepared } = request.data
  if (!prepared) return true
  const matches = data => data.view === prepared.view && data.value === prepared.value
  const supports = vote => isVote(node, vote) && matches(vote.data)
  return prepared.view < view && isQuorum(node, prepared.votes, supports)
}

function isVote(node, vote) {
  return isSigned(node, vote, 'prepare') && typeof vote.data.value === 'string'
}

function isSigned(node, signed, type) {
  return node.verify(signed) && signed.data?.type === type && Number.isInteger(signed.data.view)
}

// Count signers, not signatures: a faulty replica can repeat one.
function isQuorum(node, list, isValid) {
  if (!Array.isArray(list) || !list.every(isValid)) return false
  return new Set(list.map(signed => signed.signer)).size >= quorum(node)
}

// Keeps only the first thing that each sender says under a key.
function record(node, key, from, item) {
  const senders = node.state.log.get(key) ?? new Map()
  if (!senders.has(from)) node.state.log.set(key, senders.set(from, item))
}

const logged = (node, key) => [...(node.state.log.get(key)?.values() ?? [])]
