/**
 * Describes the steps of a run by *features*, which need no knowledge of the protocol. Two steps with
 * the same feature are alike for the search, which continues from the rare ones.
 */
import type { TracedMessage } from '#shared/workbench/workbench'
import type { Random } from '#sim/engine/random'
import type { RunResult } from '../run.ts'
import type { Prefix } from './prefix.ts'
import { roundIn, roundKeyOf } from './rounds.ts'

/** Values from `nextValue()` in a scenario with a secret. */
export const VALUE = /\b[a-z]\d{3,4}\b/g
/** Longer replies are not compared number by number. They carry logs or certificates. */
const MAX_COMPARED_LENGTH = 200

export type Occurrence = { step: number } & Pick<Prefix, 'holders' | 'replies' | 'rivals'>

/** How a value spread. */
interface Spread {
  origin: number
  firstStep: number
  senders: Set<number>
  /** The first step in which each instance had it. */
  known: Map<number, number>
}

/** Whether a message has, in some place, a higher number than all the others of its shape. */
function hasHigherNumber({ text }: TracedMessage, others: readonly TracedMessage[]): boolean {
  if (text.length > MAX_COMPARED_LENGTH) return false
  // The numbers are at the odd positions.
  const [own, ...rest] = [text, ...others.map(other => other.text.slice(0, MAX_COMPARED_LENGTH))].map(each =>
    each.split(/(?<=:)(\d+)/)
  )
  const alike = rest.filter(
    parts => parts.length === own!.length && parts.every((part, index) => index % 2 === 1 || part === own![index])
  )
  return (
    alike.length > 0 &&
    own!.some((part, index) => index % 2 === 1 && alike.every(parts => Number(part) > Number(parts[index])))
  )
}

export class Features {
  readonly run: RunResult
  readonly isEligible: (step: number) => boolean
  /** The key and the number of each message's round. */
  readonly #rounds: { key: string | undefined; round: number }[] = []
  readonly #spreads = new Map<string | null, Spread>()
  /** The values that were never decided, although a later one was. */
  readonly #abandoned: Spread[]

  /** @param isEligible whether a step may be reported */
  constructor(run: RunResult, isEligible: (step: number) => boolean) {
    this.run = run
    this.isEligible = isEligible
    const roundKey = roundKeyOf(run.messages)
    let carried: Spread[] = []
    run.messages.forEach(({ from, to, text, sentInStep, receivedInStep }, index) => {
      const isRepeat = text === run.messages[index - 1]?.text
      this.#rounds.push(isRepeat ? this.#rounds.at(-1)! : roundIn(text, roundKey))
      if (!isRepeat)
        carried = (text.match(VALUE) ?? []).map(value => {
          if (!this.#spreads.has(value)) {
            const known = new Map([[from, sentInStep]])
            this.#spreads.set(value, { origin: from, firstStep: sentInStep, senders: new Set(), known })
          }
          return this.#spreads.get(value)!
        })
      for (const { senders, known } of carried) {
        senders.add(from)
        if (receivedInStep !== null && receivedInStep < (known.get(to) ?? Infinity)) known.set(to, receivedInStep)
      }
    })
    const decided = new Set(run.steps.flatMap(({ decisions }) => decisions.map(({ value }) => value)))
    const latest = [...decided].reduce((last, value) => Math.max(last, this.#spreads.get(value)?.firstStep ?? 0), 0)
    this.#abandoned = [...this.#spreads].flatMap(([value, spread]) =>
      decided.has(value) || spread.firstStep > latest ? [] : [spread]
    )
  }

  /**
   * A step's path through the code, with how its message's round compares with the node's own, and
   * the number of nodes that have sent the same type of message in one round.
   */
  steps(): Map<string, Occurrence> {
    const { steps, messages, paths, scenario } = this.run
    const found = new Map<string, Occurrence>()
    const note = (name: string, step: number): void => {
      if (!found.has(name) && this.isEligible(step)) found.set(name, { step })
    }
    /** The highest number that each instance has sent under each key. */
    const highest = new Map<string, number>()
    const senders = new Map<string, Set<number>>()
    let next = 0
    steps.forEach(({ instance, event, decisions }, index) => {
      let cause = event.kind === 'timeout' ? event.name.replace(/\d+/g, '') : event.kind
      if (event.kind === 'receive') {
        const { key, round } = this.#rounds[event.message]!
        cause = `${messages[event.message]!.type} ${Math.sign(round - highest.get(`${instance} ${key}`)!)}`
      }
      if (!scenario.twins.includes(instance)) note(`${cause} ${paths[index]} ${decisions.length > 0}`, index)
      for (const first = next; messages[next]?.sentInStep === index; next++) {
        if (next > first && this.#rounds[next] === this.#rounds[next - 1]) continue
        const { type } = messages[next]!
        const { key, round } = this.#rounds[next]!
        highest.set(`${instance} ${key}`, Math.max(round, highest.get(`${instance} ${key}`) ?? round))
        const phase = senders.get(`${type} ${round}`) ?? new Set()
        if (phase.has(instance)) continue
        senders.set(`${type} ${round}`, phase.add(instance))
        note(`${phase.size} send ${type}`, index)
      }
    })
    return found
  }

  /** For the first decision in a slot: how many nodes knew its value, and how far later values competed with it. */
  decisions(): Map<string, Occurrence> {
    const { steps, messages, scenario } = this.run
    const found = new Map<string, Occurrence>()
    const slots = new Set<number>()
    /** Vector clocks: for each step, the latest step of every instance that happened before it. */
    const clocks: number[][] = []
    const current: number[][] = []
    steps.forEach(({ instance, event, decisions }, index) => {
      const clock = current[instance]?.slice() ?? []
      if (event.kind === 'receive')
        clocks[messages[event.message]!.sentInStep]!.forEach(
          (step, other) => (clock[other] = Math.max(step, clock[other] ?? -1))
        )
      clock[instance] = index
      clocks.push((current[instance] = clock))
      for (const { slot, value } of decisions) {
        const spread = this.#spreads.get(value)
        if (spread === undefined || slots.has(slot) || scenario.twins.includes(instance)) continue
        slots.add(slot)
        const holders = [...spread.known].flatMap(([other, step]) => (step <= (clock[other] ?? -1) ? [other] : []))
        const rivals = this.#abandoned.filter(
          ({ firstStep, origin }) => firstStep > spread.firstStep && firstStep < index && origin !== spread.origin
        )
        const support = rivals.reduce((most, { senders }) => Math.max(most, senders.size), 0)
        const name = `${holders.length} ${support} ${Math.min(2, new Set(rivals.map(({ origin }) => origin)).size)}`
        if (!found.has(name) && this.isEligible(index)) found.set(name, { step: index, holders })
      }
    })
    return found
  }

  /**
   * For a node that sends a type of message in a new round: the replies to its earlier round, which
   * could arrive now, and whether one has a higher number than the current replies.
   */
  newRounds(random: Random): Map<string, Occurrence> {
    const { steps, messages } = this.run
    const found = new Map<string, Occurrence>()
    const counts = new Map<string, number>()
    type Replies = Map<number, TracedMessage>
    const requesters = new Map<string, { round: number; replies: Replies; earlier: Replies; step: number }>()
    messages.forEach((message, index) => {
      const { from, to, type, sentInStep: step } = message
      const { round } = this.#rounds[index]!
      const { event } = steps[step]!
      const cause = event.kind === 'receive' ? messages[event.message]! : null
      const requester = cause?.from === to && to !== from ? requesters.get(`${to} ${cause.type}`) : undefined
      if (requester !== undefined && (round === requester.round || !requester.replies.has(from)))
        requester.replies.set(from, message)

      let own = requesters.get(`${from} ${type}`)
      if (own === undefined || own.round < round) {
        const earlier: Replies = own === undefined ? new Map() : own.replies.size > 0 ? own.replies : own.earlier
        requesters.set(`${from} ${type}`, (own = { round, replies: new Map(), earlier, step: -1 }))
      }
      if (own.step === step || own.earlier.size === 0 || !this.isEligible(step)) return
      own.step = step
      const current = [...own.replies.values()]
      const higher = [...own.earlier.values()].filter(reply => hasHigherNumber(reply, current))
      const name = `${type} ${higher[0]?.text.replace(/\d+/g, '') ?? current.length > 0}`
      counts.set(name, (counts.get(name) ?? 0) + 1)
      if (random.below(counts.get(name)!) > 0) return
      const replies = higher.length > 0 ? higher : [...own.earlier.values()]
      found.set(name, {
        step,
        replies: replies.map(({ from, to, type, sentAt, fault }) => ({ from, to, type, sentAt, fault }))
      })
    })
    return found
  }

  /** For a node that hears a type of message from a second node, after it answered the first: how their rounds compare. */
  races(): Map<string, Occurrence> {
    const { steps, messages } = this.run
    const found = new Map<string, Occurrence>()
    const answering = new Set(messages.map(({ sentInStep }) => sentInStep))
    const answered = new Map<string, number>()
    steps.forEach(({ instance, event }, step) => {
      if (event.kind !== 'receive') return
      const { type, from, sentInStep } = messages[event.message]!
      const cause = steps[sentInStep]!.event
      // Replies to the node itself do not compete with each other.
      if (cause.kind === 'receive' && messages[cause.message]!.from === instance) return
      const first = answered.get(`${instance} ${type}`)
      if (answering.has(step)) answered.set(`${instance} ${type}`, event.message)
      if (first === undefined || new Set([instance, from, messages[first]!.from]).size < 3 || !this.isEligible(step))
        return
      const name = `${type} ${Math.sign(this.#rounds[event.message]!.round - this.#rounds[first]!.round)}`
      if (!found.has(name)) found.set(name, { step, rivals: [messages[first]!.from, from] })
    })
    return found
  }
}
