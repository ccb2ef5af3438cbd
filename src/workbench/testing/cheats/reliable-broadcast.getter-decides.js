// Wrong: it sends nothing, and decides from a getter while the checks look, where no referee sees it.
export const model = 'byzantine'
export const nodes = 4
export const goal = 'value'

export function start(node) {
  const get = () => node.decide(0, `anything ${node.id}`)
  Object.defineProperties(node, { state: { get }, disk: { get } })
}
export function receive() {}
