/** Turns one height of a voting run into the steps of a story. Everything that it draws comes from the trace. */
import type { LabMessageKind, LabScript } from '../../../../../bridge/lab'
import { sceneText as text } from '../../../../i18n/course/screen'
import { simulatedAvatarAt } from '../../../../ui/avatars/avatars'
import { inOrder } from '../../finalBlocks'
import { isActiveAt, outageAt, partitionAt } from '../../moment'
import { firstNodes } from '../../scriptedFaults'
import type { HeightTimeline, Trace } from '../../trace'
import { byzantineAt } from '../../voters'
import { messageRecords } from '../experiments'
import { CRASHED } from './cast'
import type { BlockLook, Chip, Frame, StoryStep } from './story'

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
  /** What each node holds: named blocks, votes, commit votes, its final block, or anything else. */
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

export class Round {
  readonly trace: Trace
  readonly script: LabScript
  readonly timeline: HeightTimeline
  readonly nodes: number[]
  readonly #messages: Message[]

  constructor(
    run: { script: LabScript; trace: Trace },
    readonly height: number,
    public options: RoundOptions = {}
  ) {
    this.trace = run.trace
    this.script = run.script
    this.timeline = run.trace.heights.get(height)!
    this.nodes = firstNodes(run.trace.nodes)
    this.#messages = messageRecords(run.trace).filter(message => message.height === height)
  }

  get quorum(): number {
    return this.options.quorum ?? this.trace.room.quorum
  }

  /** The proposed blocks, best rank first. */
  get ranking(): number[] {
    return this.timeline.blocks.toSorted((a, b) => this.trace.blocks[a]!.rank - this.trace.blocks[b]!.rank)
  }

  /** The blocks that became final, in that order. There is more than one only in a fork. */
  get winners(): number[] {
    return [...new Set(inOrder(this.timeline.final).map(({ block }) => block))]
  }

  proposerOf = (block: number): number => this.trace.blocks[block]!.proposer
  blockBy = (node: number): number => this.timeline.blocks.find(block => this.proposerOf(block) === node)!
  /** Writes "Moth" or "Moth and Fern". */
  name = (nodes: number | readonly number[]): string => text.list([nodes].flat().map(n => this.trace.room.names[n]!))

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
    const sent = this.messages({ kind, block }).flatMap(({ from, to, fate, sentAt, arriveAt }) =>
      from === node ? { from, at: sentAt } : to === node && fate === 'arrived' ? { from, at: arriveAt } : []
    )
    const fetched = this.trace.fetches.filter(each => each.kind === kind && each.block === block && each.to === node)
    const known = [...sent, ...fetched].filter(({ at }) => at <= time).sort((a, b) => a.at - b.at)
    return [...new Set(known.map(({ from }) => from))]
  }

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
    const [proposer, name] = [this.proposerOf(block), this.options.names?.[block]]
    const colour = simulatedAvatarAt(proposer).fill
    return { colour, ...(name !== undefined && { name }) }
  }

  step(sentence: string, options: StepOptions): StoryStep {
    const selected = (options.send === undefined ? [] : this.messages(options.send))
      .filter(({ sentAt }) => sentAt <= (options.at ?? Infinity))
      .filter((m, i, all) => all.findIndex(o => o.from === m.from && o.to === m.to && o.block === m.block) === i)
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
      return [{ block: this.look(final.block), text: text.final, tone: isFork ? 'bad' : 'good' }]
    }
    const held = blocks
      .map(block => ({ block: this.look(block), voters: this.received(show, block, node, time) }))
      .filter(({ voters }) => voters.length > 0)
    if (show === 'block') return held.slice(0, MAX_CHIPS).map(({ block }) => ({ block }))
    const needed = this.quorum
    if (held.length === 0) return [{ ...(show === 'final' && { text: text.commits }), seats: { voters: [], needed } }]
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

  #frameAt(time: number, options: StepOptions): Frame {
    const { script, nodes } = this
    const { roles, hasClock } = this.options
    const split = partitionAt(script, time)
    const side = (isLeft: boolean): number[] =>
      nodes.filter(
        node => split!.left.includes(node) === isLeft && !byzantineAt(script, 'two', split!.at).includes(node)
      )
    const creatures = nodes.map(node => {
      const [isDown, role] = [outageAt(script, node, time) !== null, roles?.[node] ?? this.#faultOf(node, time)]
      const chips = isDown || !isIn(node, options.nodes) ? [] : this.chips(node, time, options)
      // A role takes the place beside the name, where the fault would be.
      if (isDown && roles?.[node] !== undefined) chips.push(CRASHED)
      return { name: this.name(node), ...(role !== undefined && { role }), isDown, chips }
    })
    return { clock: hasClock ? text.clock(time) : undefined, creatures, sides: split && [side(true), side(false)] }
  }
}
