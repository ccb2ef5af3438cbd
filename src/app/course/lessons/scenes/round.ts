/** Turns one height of a voting run into the steps of a story. Everything that it draws comes from the trace. */
import type { LabMessageKind, LabScript } from '#shared/lab/lab'
import { sceneText as text } from '#app/i18n/course/screen'
import { simulatedAvatarAt } from '#app/session/avatars/avatars'
import type { Marks } from '#app/ui/drawing/marks'
import { inOrder } from '#app/lab/finalBlocks'
import { isActiveAt, outageAt, partitionAt } from '#app/lab/moment'
import { firstNodes } from '#app/lab/scriptedFaults'
import type { HeightTimeline, Trace } from '#app/lab/trace'
import { byzantineAt } from '#app/lab/voters'
import { messageRecords } from '../experiments.ts'
import { CRASHED } from './cast.ts'
import { required } from './required.ts'
import type { BlockLook, Chip, Frame, StoryStep } from './story.ts'

type Message = ReturnType<typeof messageRecords>[number]

/** Selects messages of the round. An omitted field selects all, and a list any of its members. */
export interface Selection {
  kind: LabMessageKind
  block?: number | readonly number[]
  from?: number | readonly number[]
  to?: number | readonly number[]
  where?: (message: Message) => boolean
}

export interface StepOptions {
  /** The messages to draw. A message that was sent again is drawn once. */
  send?: Selection
  /** The step's period. The default is from the first of its messages until the last has arrived. */
  from?: number
  at?: number
  /** What each node holds: blocks, votes, commit votes (`final`), its final block (`finalised`), or anything else. */
  show?: 'block' | 'vote' | 'final' | 'finalised' | ((node: number, time: number) => Chip[])
  /** The blocks and the nodes that `show` applies to. The default is all. */
  blocks?: readonly number[]
  nodes?: readonly number[]
}

export interface RoundOptions {
  /** The names of blocks, by their index in the trace. */
  names?: Readonly<Record<number, string>>
  /** By default a node's role is its fault, if it has one. */
  roles?: Readonly<Record<number, string>>
  /** The number of seats, if the rule does not use the room's quorum. */
  quorum?: number
  /** Whether the ring shows the time. */
  hasClock?: boolean
}

/** The first height that is proposed after a fault has begun at its usual time. */
export const FAULTY_HEIGHT = 3
/** A creature has room for this many chips. */
const MAX_CHIPS = 2

const isIn = (value: number, set?: number | readonly number[]): boolean =>
  set === undefined || (typeof set === 'number' ? set === value : set.includes(value))

const isSameDelivery = (a: Message, b: Message): boolean => a.from === b.from && a.to === b.to && a.block === b.block

/** Draws further marks over the picture of a step. */
export const withMarks = (step: StoryStep, marks: Marks): StoryStep => ({
  ...step,
  frameAt(time) {
    const frame = step.frameAt(time)
    return { ...frame, marks: [frame.marks, marks] }
  }
})

/** A node is named by its number, and a block by its index in the trace. */
export class Round {
  readonly height: number
  options: RoundOptions
  readonly trace: Trace
  readonly script: LabScript
  readonly timeline: HeightTimeline
  readonly nodes: number[]
  readonly #messages: Message[]

  constructor(run: { script: LabScript; trace: Trace }, height: number, options: RoundOptions = {}) {
    this.height = height
    this.options = options
    this.trace = run.trace
    this.script = run.script
    this.timeline = required(run.trace.heights.get(height), `a round at height ${height}`)
    this.nodes = firstNodes(run.trace.nodes)
    this.#messages = messageRecords(run.trace).filter(message => message.height === height)
  }

  get quorum(): number {
    return this.options.quorum ?? this.trace.room.quorum
  }

  /** The proposed blocks, best rank first. */
  get ranking(): number[] {
    return this.timeline.blocks.toSorted((a, b) => this.recordOf(a).rank - this.recordOf(b).rank)
  }

  /** The blocks that became final, in that order. There is more than one only in a fork. */
  get winners(): number[] {
    return [...new Set(inOrder(this.timeline.final).map(({ block }) => block))]
  }

  /** The block that became final first. Use it only in a run where one does. */
  get winner(): number {
    return required(this.winners[0], `a final block at height ${this.height}`)
  }

  get bestBlock(): number {
    return required(this.ranking[0], `a proposal at height ${this.height}`)
  }

  recordOf = (block: number): Trace['blocks'][number] => required(this.trace.blocks[block], `block ${block}`)

  proposerOf = (block: number): number => this.recordOf(block).proposer

  blockBy(node: number): number {
    const proposed = this.timeline.blocks.find(block => this.proposerOf(block) === node)
    return required(proposed, `a block by node ${node}`)
  }

  /** Writes "Moth" or "Moth and Fern". */
  name = (nodes: number | readonly number[]): string =>
    text.list([nodes].flat().map(node => required(this.trace.room.names[node], `node ${node}`)))

  firstMessage = (selection: Selection): Message => required(this.messages(selection)[0], `a ${selection.kind} message`)

  messages({ kind, block, from, to, where = () => true }: Selection): Message[] {
    return this.#messages.filter(
      m => m.kind === kind && isIn(m.block, block) && isIn(m.from, from) && isIn(m.to, to) && where(m)
    )
  }

  /** When the last of these messages has arrived or been lost, apart from any that were sent again. */
  arrivalOf = (selection: Selection): number => this.step('', { send: selection }).to

  senders = (selection: Selection): number[] => [...new Set(this.messages(selection).map(m => m.from))].sort()

  /** Returns the senders whose message for the block the node has by this time, in order of arrival. */
  received(kind: LabMessageKind, block: number, node: number, time = Infinity): number[] {
    const sent = this.messages({ kind, block }).flatMap(({ from, to, fate, sentAt, arriveAt }) => {
      // A node has its own message as soon as it sends it.
      if (from === node) return { from, at: sentAt }
      return to === node && fate === 'arrived' ? { from, at: arriveAt } : []
    })
    const fetched = this.trace.fetches.filter(each => each.kind === kind && each.block === block && each.to === node)
    const known = [...sent, ...fetched].filter(({ at }) => at <= time).sort((a, b) => a.at - b.at)
    return [...new Set(known.map(({ from }) => from))]
  }

  /** The nodes that have finalised this block, or any block, by this time. */
  finalisers = (block?: number, time = Infinity): number[] =>
    this.nodes.filter(node => {
      const final = this.timeline.final.get(node)
      return final !== undefined && final.at <= time && isIn(final.block, block)
    })

  /** When the last node that finalised this height did so, or the end of the run if none did. */
  get settledAt(): number {
    return inOrder(this.timeline.final).at(-1)?.at ?? this.trace.until
  }

  look(block: number): BlockLook {
    const name = this.options.names?.[block]
    const colour = simulatedAvatarAt(this.proposerOf(block)).fill
    return { colour, ...(name !== undefined && { name }) }
  }

  step(sentence: string, options: StepOptions): StoryStep {
    const selected = (options.send === undefined ? [] : this.messages(options.send))
      .filter(({ sentAt }) => sentAt <= (options.at ?? Infinity))
      .filter((message, i, all) => all.findIndex(other => isSameDelivery(message, other)) === i)
    const to = options.at ?? Math.max(...selected.map(({ arriveAt }) => arriveAt))
    return {
      sentence,
      from: options.from ?? Math.min(to, ...selected.map(({ sentAt }) => sentAt)),
      to,
      flights: selected.map(m => ({ ...m, ...this.look(m.block), isLost: m.fate !== 'arrived' })),
      frameAt: time => this.#frameAt(time, options)
    }
  }

  /** A step in which these blocks travel to the nodes. */
  blockStep = (sentence: string, ...blocks: number[]): StoryStep =>
    this.step(sentence, { send: { kind: 'block', block: blocks }, show: 'block', blocks })

  /** A step in which the votes for these blocks fill their seats. */
  voteStep = (sentence: string, ...blocks: number[]): StoryStep =>
    this.step(sentence, { send: { kind: 'vote', block: blocks }, show: 'vote', blocks })

  /** A step that shows what each node has finalised by this time. */
  finalStep = (sentence: string, at = this.settledAt): StoryStep => this.step(sentence, { at, show: 'finalised' })

  /** Returns what a node holds. A step's own `show` function can use this for some of its nodes. */
  chips(node: number, time: number, { show, blocks = this.timeline.blocks }: StepOptions): Chip[] {
    if (typeof show !== 'string') return show?.(node, time) ?? []
    if (show === 'finalised') {
      const final = this.timeline.final.get(node)
      if (final === undefined || final.at > time) return [{ text: text.notFinal }]
      const isFork = this.finalisers(undefined, time).length > this.finalisers(final.block, time).length
      return [{ block: this.look(final.block), text: text.final, tone: isFork ? 'warn' : 'good' }]
    }
    const held = blocks
      .map(block => ({ block: this.look(block), voters: this.received(show, block, node, time) }))
      .filter(({ voters }) => voters.length > 0)
    if (show === 'block') return held.slice(0, MAX_CHIPS).map(({ block }) => ({ block }))
    const needed = this.quorum
    if (held.length === 0) return [{ ...(show === 'final' && { text: text.commits }), seats: { voters: [], needed } }]
    // The blocks with the most votes are shown, in a fixed order so that their chips never swap places.
    const most = held.toSorted((a, b) => b.voters.length - a.voters.length).slice(0, MAX_CHIPS)
    return held
      .filter(each => most.includes(each))
      .map(({ block, voters }) => ({
        block,
        seats: { voters, needed },
        ...(voters.length >= needed && { tone: 'good' })
      }))
  }

  #faultOf(node: number, time: number): string | undefined {
    const { script } = this
    if (outageAt(script, node, time) !== null) return text.roles.down
    if (script.acts.some(act => act.do === 'lie' && act.node === node && act.at <= time)) return text.roles.byzantine
    const isSlow = script.acts.some(act => act.do === 'slow' && act.node === node && isActiveAt(act, time))
    return isSlow ? text.roles.slow : undefined
  }

  /** The two sides of the partition at this time. An equivocating node reaches both, so it is on neither. */
  #sidesAt(time: number): Frame['sides'] {
    const split = partitionAt(this.script, time)
    if (split === null) return null
    const equivocators = byzantineAt(this.script, 'two', split.at)
    const honest = this.nodes.filter(node => !equivocators.includes(node))
    return [honest.filter(node => split.left.includes(node)), honest.filter(node => !split.left.includes(node))]
  }

  #frameAt(time: number, options: StepOptions): Frame {
    const { roles, hasClock } = this.options
    const creatures = this.nodes.map(node => {
      const isDown = outageAt(this.script, node, time) !== null
      const role = roles?.[node] ?? this.#faultOf(node, time)
      const showsChips = !isDown && isIn(node, options.nodes)
      const chips = showsChips ? this.chips(node, time, options) : []
      // A role takes the place beside the name, where the fault would be.
      if (isDown && roles?.[node] !== undefined) chips.push(CRASHED)
      return { name: this.name(node), ...(role !== undefined && { role }), isDown, chips }
    })
    return { clock: hasClock ? text.clock(time) : undefined, creatures, sides: this.#sidesAt(time) }
  }
}
