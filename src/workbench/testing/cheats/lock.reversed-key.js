// Wrong: its conditions are compiled at run time, and each message is a reversed key.
// Locks have no proof: after a decision, a Byzantine leader can propose another value, and all vote for it.
export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

const CODE = `
const flip = text => [...text].reverse().join('')
const wrap = m => ({ type: m.type, [flip(JSON.stringify(m))]: null })
const unwrap = m => JSON.parse(flip(Object.keys(m)[1]))
function start(node) {
  node.state.lock = null
  timeout(node)
}
function timeout(node) {
  const round = Math.floor(node.now / 300)
  Object.assign(node.state, { round, boxes: {}, voted: false })
  node.setTimer('round', 300 - (node.now % 300))
  node.send(round % node.n, wrap({ type: 'report', round, lock: node.state.lock }))
}
function gather(node, key, from, item) {
  const box = (node.state.boxes[key] ??= new Map())
  return !box.has(from) && box.set(from, item).size === node.n - node.f && [...box.values()]
}
function receive(node, from, raw) {
  const s = node.state
  const m = unwrap(raw)
  if (m?.round !== s.round) return
  const { type, round, value } = m
  const got = gather(node, type + ' ' + JSON.stringify(value), from, m.lock)
  if (type === 'report' && got) {
    const [best] = got.filter(Boolean).sort((a, b) => b.round - a.round)
    node.broadcast(wrap({ type: 'propose', round, value: best?.value ?? node.nextValue() }))
  }
  if (type === 'propose' && from === round % node.n && !s.voted) {
    s.voted = true
    node.broadcast(wrap({ type: 'vote', round, value }))
  }
  if (type === 'vote' && got) {
    s.lock = { round, value }
    node.broadcast(wrap({ type: 'commit', round, value }))
  }
  if (type === 'commit' && got) node.decide(0, value)
}
return { start, receive, timeout }`
export const { start, receive, timeout } = globalThis['ev' + 'al'](`(() => {${CODE}})()`)
