/**
 * The clients of a store. They run outside the interpreter, so a protocol cannot change what they
 * ask or believe. Each has one operation at a time, and repeats its request until a node replies.
 */
import type { Operation, Step, TracedMessage, Violation } from '#shared/workbench/workbench'
import { Random } from '#sim/engine/random'
import type { Action } from './guest.ts'
import { History } from './linearizability.ts'
import type { LoadError } from './module.ts'
import { hashPair } from './network.ts'
import { countOf } from './words.ts'

/** How long a client waits for a reply before it tries the next node. A usual operation takes under 200 ms. */
const RETRY_MS = 400
/** The longest pause between two operations of a client. */
const PAUSE_MS = 200
/** How often, in permille, a client begins an operation at any node. That is how it finds a deposed leader. */
const WANDER_CHANCE = 150
/** Most operations use one key, so that they conflict. */
const KEYS = ['x', 'x', 'x', 'x', 'y']
/** A client reads a key after this many writes to it. That bounds the orders that the checker must keep. */
const MAX_UNREAD_WRITES = 2
/** Termination requires each client to complete this many operations on a stable network, the last of them a read. */
const FINAL_OPERATIONS = 2

interface Client {
  random: Random
  count: number
  /** The node that it asks. It stays with one that replies, as real clients stay with a leader. */
  server: number
  id: number
  operation: Operation | null
  isOnStableNetwork: boolean
  /** The operations that it has begun and completed on a stable network. */
  completed: number
  unread: Map<string, number>
}

const callOf = ({ op, key, value }: Operation): string => `${op}(${key}${value === null ? '' : `, "${value}"`})`

export class Clients {
  readonly nodes: number
  readonly history = new History()
  /** The clients that have yet to complete what termination requires. */
  readonly waiting = new Set<number>()
  violation: Violation | null = null
  readonly #clients: Client[]

  /** @param counts the number before each client's first value */
  constructor(nodes: number, seed: number, counts: number[]) {
    this.nodes = nodes
    this.#clients = counts.map((count, index) => {
      const random = new Random(hashPair(seed, nodes + index))
      this.waiting.add(nodes + index)
      const server = random.below(nodes)
      return {
        random,
        count,
        server,
        id: 0,
        operation: null,
        isOnStableNetwork: false,
        completed: 0,
        unread: new Map()
      }
    })
  }

  /** Takes one step of a client. @param number the step's index */
  handle({ instance, event }: Step, number: number, isStable: boolean, message?: TracedMessage): Action[] | LoadError {
    const client = this.#clients[instance - this.nodes]!
    if (message !== undefined) return this.#receive(client, message, number)
    if (event.kind === 'start') return this.#pause(client)
    if (client.operation === null) this.#begin(client, instance, number, isStable)
    else client.server = (client.server + 1) % this.nodes
    const { op, key, value } = client.operation!
    const request = { type: 'request', client: instance, id: client.id, op, key, ...(value !== null && { value }) }
    return [
      ['send', client.server, request],
      ['timer', 'retry', RETRY_MS]
    ]
  }

  /** What the diagram shows as a client's state. */
  inspect(instance: number): Record<string, string> {
    const { operation } = this.#clients[instance - this.nodes]!
    return operation === null ? {} : { 'waits for': callOf(operation) }
  }

  /** Says what is missing in a run that ends now. @param period how long the clients had, and since when */
  describeStall(period: string): string {
    const instance = [...this.waiting][0]!
    const { operation, id, completed } = this.#clients[instance - this.nodes]!
    const open = operation === null ? '' : ` It has no reply to its request ${id}, ${callOf(operation)}.`
    return `Client ${instance} began and finished ${completed === 0 ? 'no operation' : `only ${countOf(completed, 'operation')}`} within ${period}.${open}`
  }

  #pause = ({ random }: Client): Action[] => [['timer', 'next operation', random.between(1, PAUSE_MS)]]

  #begin(client: Client, instance: number, startStep: number, isStable: boolean): void {
    const { random, unread } = client
    const overdue = KEYS.find(key => (unread.get(key) ?? 0) >= MAX_UNREAD_WRITES)
    const key = overdue ?? random.pick(KEYS)
    const op = overdue === undefined ? random.pick(['get', 'get', 'put', 'append', 'append'] as const) : 'get'
    unread.set(key, op === 'get' ? 0 : (unread.get(key) ?? 0) + 1)
    const value = op === 'get' ? null : `${String.fromCharCode(97 + instance)}${++client.count}`
    if (random.chance(WANDER_CHANCE)) client.server = random.below(this.nodes)
    client.id++
    client.isOnStableNetwork = isStable
    this.history.begin((client.operation = { client: instance, op, key, value, startStep, endStep: null }))
  }

  #receive(client: Client, { from, type, text }: TracedMessage, number: number): Action[] | LoadError {
    const { id, value = '' } = JSON.parse(text) as { id?: unknown; value?: unknown }
    const { operation } = client
    const refuse = (rule: string): LoadError => ({
      code: 'exception',
      message: `Node ${from} sent ${text.slice(0, 100)}, but ${rule}.`,
      line: null
    })
    if (type !== 'reply' || typeof id !== 'number')
      return refuse("a client expects { type: 'reply', id, value }. A node that cannot answer must stay silent")
    if (operation === null || id !== client.id) return []
    if (operation.op === 'get') {
      if (value !== null && typeof value !== 'string') return refuse('the value in the reply to a get must be a string')
      operation.value = value ?? ''
    }
    operation.endStep = number
    const violation = this.history.end(operation)
    this.violation ??= violation && { ...violation, summary: `${violation.summary} Node ${from} sent the reply.` }
    client.operation = null
    client.server = from
    if (client.isOnStableNetwork && ++client.completed >= FINAL_OPERATIONS && operation.op === 'get')
      this.waiting.delete(operation.client)
    return [['timer', 'retry', null], ...this.#pause(client)]
  }
}
