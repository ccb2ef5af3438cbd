/** The feed of a node that runs elsewhere, made of the slices that arrive from it. */
import type { OwnTransaction } from '#shared/chain/lookups'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import type { NodeFeed } from './nodeSource.ts'

export type Slices = Update['slices']
type Listener = (update: Update) => void | Promise<void>

/** Its methods are properties, so that they can be copied to an object that also has the node's calls. */
export class SliceFeed implements NodeFeed {
  #slices: Slices & { status: Status }
  readonly #listeners = new Map<number, Listener>()
  #nextId = 0
  #version = 0

  constructor(initial: Slices & { status: Status }) {
    this.#slices = initial
  }

  readonly status = (): Status => this.#slices.status

  readonly transactions = (): OwnTransaction[] => this.#slices.transactions ?? []

  readonly subscribe = (listener: Listener): number => {
    const id = this.#nextId++
    this.#listeners.set(id, listener)
    queueMicrotask(() => this.#deliver(id, this.#slices))
    return id
  }

  readonly unsubscribe = (id: number): void => void this.#listeners.delete(id)

  publish(changed: Slices): void {
    this.#slices = { ...this.#slices, ...changed }
    for (const id of [...this.#listeners.keys()]) this.#deliver(id, changed)
  }

  #deliver(id: number, slices: Slices): void {
    void this.#listeners.get(id)?.({ version: ++this.#version, slices, events: [], pulses: [], droppedPulses: 0 })
  }
}
