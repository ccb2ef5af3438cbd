/**
 * Calls the checks that a protocol or an assignment brings along. Each returns a sentence or `false`
 * if it is violated, and otherwise nothing or `true`.
 *
 * A protocol may export `invariant(nodes)`. An assignment's module may export:
 * - `input(id, random)`, which gives `node.input`;
 * - `invariant(nodes, run)`, which must hold after every step;
 * - `validity(value, nodes, run)`, which replaces the built-in check of each decision;
 * - `termination(nodes, run)`, which must hold once every node has decided, or else at the deadline;
 * - `deadline`, the milliseconds that the nodes have to terminate once the network is stable.
 *
 * `nodes` has the honest nodes, each with `id`, `isUp`, `state`, `disk`, `input`, `values` (from
 * `nextValue()`) and `decisions` (by slot). A node that is down has the state with which it stopped.
 * `run` has `now`, and `hasFaults` if a node is Byzantine or any fault has begun.
 */
import type { Identifier, Node, Program } from 'acorn'
import type { Decided } from './decisions.ts'
import { invalid, type LoadError } from './module.ts'

export const CHECK_EXPORTS = ['input', 'invariant', 'validity', 'termination', 'deadline'] as const

/** `own` is the protocol's invariant, and the others are the assignment's. */
export type CheckName = 'own' | 'invariant' | 'validity' | 'termination'

export interface Judgement {
  check: CheckName
  /** The instances that are down. */
  down: number[]
  hasFaults: boolean
  /** For validity, the decision. */
  decided?: Decided
}

/** Finds a check that would never be called, and would therefore pass every protocol. */
export function uncalledCheck({ body }: Program, exports: ReadonlyMap<string, string>): LoadError | null {
  const nameOf = (id: Node): string => (id as Identifier).name
  for (const node of body) {
    const isExport = node.type === 'ExportNamedDeclaration'
    const inner = isExport ? node.declaration : node
    const ids: Node[] = isExport ? node.specifiers.map(({ exported }) => exported) : []
    if (inner?.type === 'FunctionDeclaration') ids.push(inner.id)
    if (inner?.type === 'VariableDeclaration') ids.push(...inner.declarations.map(({ id }) => id))
    const lost = ids.map(nameOf).find(name => !exports.has(name) && (isExport || name === 'invariant'))
    if (lost === undefined) continue
    const remedy = isExport ? `is not a check. Export only ${CHECK_EXPORTS.join(', ')}.` : 'needs "export" before it.'
    return invalid(`"${lost}" ${remedy}`, node.loc!.start.line)
  }
  return null
}

/** A check's sentence is cut to this many characters, because it becomes a heading and a cell of a table. */
const MAX_SENTENCE_LENGTH = 300

/** One in this many reads of a node's state also searches it for code, because searching at each would be slow. */
const SEARCH_EVERY = 37

/**
 * The part of the guest that calls them. It uses the variables of guest.ts.
 *
 * Release 0.5.0 gave checks the text of a decision, so some stored assignments compare the number 1 with '1'.
 * A run's `reading` says whether the checks expect values or texts. While it is unknown, further instances of
 * them get the texts, and texts that are spelt differently. Only checks that expect texts tell those apart.
 */
export const GUEST_CHECKS = `
  let checks, observer, reading, others, read = [], reads = 0

  function createChecks() {
    const module = evaluateChecks?.()
    // Math.random() draws from the current instance.
    current = { random: setup.random, counters: {} }
    const inputs = Array.from({ length: setup.n }, (_, id) => stringify(module?.input?.(id, () => random(current))))
    current = null
    for (const instance of instances) instance.input = inputs[instance.id]
    return module
  }

  function beginChecks() {
    observer = reading = others = undefined
    checks = createChecks()
  }

  // Whether a check that reads these objects may run the protocol's code, other than by calling its own methods.
  function holdsCode(objects) {
    const reached = new Set(objects), builtIns = [[], '', new Map(), new Set()].map(Object)
    if (used.proxy) return true
    for (const object of reached) {
      if (Object(object) !== object) continue
      if (object instanceof Map) Map.prototype.forEach.call(object, item => reached.add(item))
      if (builtIns.some(each => Object.getPrototypeOf(each) === object) || object === Object.prototype || typeof object === 'function') continue
      reached.add(Object.getPrototypeOf(object))
      for (const key of ArrayBuffer.isView(object) ? [] : Reflect.ownKeys(object)) {
        const { get, value } = Object.getOwnPropertyDescriptor(object, key)
        if (get || (typeof value === 'function' && key !== 'constructor' && builtIns.some(each => key in each))) return true
        reached.add(value)
      }
    }
    return false
  }

  // What is thrown without a stack can only be told by whether the protocol's code could have run.
  const isToBlame = stack => refusal !== null || (stack === '' && read.length > 0 && holdsCode(read))

  // A check that does not ask for a node's state runs none of the protocol's code.
  function partOf(node, part) {
    if (node === undefined) return {}
    const { value, get } = Object.getOwnPropertyDescriptor(node, part) ?? { get: true }
    const holder = get ? node : value
    read.push(holder)
    if (reads++ % ${SEARCH_EVERY} === 0 && !used.state) used.state = holdsCode([holder])
    return node[part] ?? {}
  }

  function callCheck(module, { check, down, hasFaults }, value, decisionsOf) {
    const nodes = []
    instances.forEach((instance, index) => {
      const { id, isByzantine, node, input, values } = instance, isUp = !down.includes(index)
      if (isByzantine || (check === 'own' && node === undefined)) return
      nodes.push(check === 'own' ?
        { id, isUp, state: node.state ?? {}, disk: node.disk ?? {}, input: input && parse(input), get values() { return [...values] }, get decisions() { return clone(instance.decisions, new Map()) } } :
        { id, isUp, get state() { return partOf(node, 'state') }, get disk() { return partOf(node, 'disk') }, input: input && parse(input), values, decisions: decisionsOf(instance) })
    })
    const run = { now, hasFaults }
    const verdict = check === 'own' ? module.invariant(nodes) : check === 'validity' ? module.validity(value, nodes, run) : module[check](nodes, run)
    if (verdict === true || (verdict ?? '') === '') return null
    if (verdict === false) return (check === 'own' || check === 'invariant' ? 'The invariant' : 'The check of ' + check) + ' returned false.'
    if (typeof verdict !== 'string')
      throw new TypeError('A check must return a sentence if it is violated, and otherwise nothing, but it returned ' + (verdict instanceof Promise ? 'a promise' : brief(verdict)) + '.')
    return cut(/[.!?]$/.test(verdict) ? verdict : verdict + '.', ${MAX_SENTENCE_LENGTH})
  }

  // Hides what a search finds only in the text of a list or an object, such as quotes, keys and commas. A list's own
  // strings and longer numbers stay: a check that expects the list must not pass ['a12'] for containing 'a1'.
  function respellObject(value, text) {
    const items = Array.isArray(value) ? value : []
    return text?.replace(/"([^"]*)("?)|(\\d\\d+)|[^]/g, (token, string, closingQuote, number) => {
      const isCutShort = closingQuote === ''
      if (number !== undefined || isCutShort) return token
      return string !== undefined && items.includes(string) ? '?' + string + '?' : '?'.repeat(token.length)
    })
  }

  // Returns another spelling of a decision's text, which means the same to a check that expects values.
  function respellFor(check, value, text) {
    if (typeof value === 'string' || value === null) return text
    // A check of termination may take a falsy decision for none, because no text was falsy.
    if (!value && check === 'termination') return NaN
    if (typeof value === 'number') return text.replace(/^-?/, '$&0')
    return typeof value === 'object' ? respellObject(value, text) : '?' + text?.slice(1)
  }

  function callAssignment(judgement) {
    const { value: shown, exact } = judgement.decided ?? {}
    const value = exact === undefined ? shown : copies.get(exact), text = typeof value === 'string' ? value : shown
    const withValues = () => callCheck(checks, judgement, value, each => each.decisions)
    if (reading === undefined || reading === 'values') return withValues()
    others ??= [createChecks(), createChecks()]
    const withTexts = () => callCheck(others[0], judgement, text, each => each.texts)
    if (reading === 'texts') return withTexts()
    const respell = (value, text) => respellFor(judgement.check, value, text)
    const withRespelt = () => callCheck(others[1], judgement, respell(value, text), each => each.texts.map((text, slot) => respell(each.decisions[slot], text)))
    const [ofValues, ofTexts, ofRespelt] = [withValues, withTexts, withRespelt].map(call => {
      try { const sentence = call(); return { kind: sentence === null, sentence } } catch (error) { return { kind: 'error', error } }
    })
    if (ofValues.kind !== ofTexts.kind)
      reading = ofValues.kind === 'error' || (ofTexts.kind !== 'error' && ofTexts.kind !== ofRespelt.kind) ? 'texts' : 'values'
    const result = reading === 'texts' || (reading === 'unknown' && ofValues.sentence && ofValues.sentence === ofRespelt.sentence) ? ofTexts : ofValues
    if (result.kind === 'error') throw result.error
    return result.sentence
  }

  function judge(judgement) {
    read = []
    // The invariant has an instance of the module to itself, in which it can remember earlier steps.
    const sentence = judgement.check === 'own' ? callCheck((observer ??= evaluate()), judgement) : callAssignment(judgement)
    // The protocol's code may have caught it.
    if (refusal !== null) throw refusal
    return sentence
  }`
