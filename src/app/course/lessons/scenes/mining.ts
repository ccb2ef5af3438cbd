/** Turns a longest-chain run into the steps of a story. Everything that it draws comes from the trace. */
import type { ChainMessage, ChainTrace } from '#shared/lab/longestChain'
import { miningText as text } from '#app/i18n/course/scenes/longestChain'
import { sceneText } from '#app/i18n/course/screen'
import { UNKNOWN_AVATAR, simulatedAvatarAt } from '#app/session/avatars/avatars'
import type { Marks } from '#app/ui/drawing/marks'
import { chainMomentAt } from '#app/lab/longestChain/chainStats'
import { treeRows } from '#app/lab/longestChain/treeLayout'
import { partitionAt } from '#app/lab/moment'
import { firstNodes } from '#app/lab/scriptedFaults'
import { required } from './required.ts'
import type { BlockLook, ChainLink, Chip, Frame, StoryStep } from './story.ts'

export interface MiningOptions {
  /** The first and the last height that are drawn. */
  heights: readonly [number, number]
  /** The default is every node. If there are fewer creatures, the last stands for all remaining nodes. */
  creatures?: readonly { name: string; role?: string }[]
  /** The names of blocks, by id. */
  names?: Readonly<Record<number, string>>
  /** Gives each creature's blocks a row. By default the chain that wins in the end is the first row. */
  hasRowEach?: boolean
  caption: string
  /** Drawn over the ring. */
  marks?: Marks
  /** The rows of some blocks, by id, where the default would reveal the winner. */
  rows?: Readonly<Record<number, number>>
  /** Selects the messages to draw, among those that are sent during the step. */
  send?: (message: ChainMessage) => boolean
  /** What each creature knows. The default is the last block of its chain, and how many follow the first height. */
  show?: (creature: number, tip: number, time: number) => Chip[]
}

type StepChanges = Partial<Pick<MiningOptions, 'send' | 'show' | 'heights' | 'caption'>>

/** The rows of the picture. A branch above the first row is drawn in the last. */
const ROWS = 3

/** A block's id is its index in the trace. The ids follow the order of mining, and 0 is the genesis. */
export const blockOf = ({ blocks }: ChainTrace, id: number): ChainTrace['blocks'][number] =>
  required(blocks[id], `block ${id}`)

export const namesOf = ({ names }: ChainTrace, nodes: readonly number[]): string =>
  sceneText.list(names.filter((_, node) => nodes.includes(node)))

/** Describes a miner in an opening picture. */
export const searching = () => ({ chips: [{ text: text.searching }] })

/** Returns a function that makes one step, which plays from `from` to `to` and may override what is shown. */
export function miningSteps(trace: ChainTrace, defaults: MiningOptions) {
  const { blocks } = trace
  const { creatures = trace.names.map(name => ({ name })), names = {}, hasRowEach = false } = defaults
  const outcome = chainMomentAt(trace, trace.until).status
  const creatureOf = (node: number): number => Math.min(node, creatures.length - 1)
  const rows = hasRowEach ? blocks.map(({ miner }) => Math.max(0, creatureOf(miner))) : treeRows(blocks, outcome)
  const rowOf = (block: number): number => ((defaults.rows?.[block] ?? rows[block] ?? 0) + ROWS) % ROWS
  const look = (block: number): BlockLook => ({
    colour: (block === 0 ? UNKNOWN_AVATAR : simulatedAvatarAt(creatureOf(blockOf(trace, block).miner))).fill,
    ...(block in names && { name: names[block] })
  })
  const showTip = (_: number, tip: number): Chip[] => [
    { block: look(tip), text: text.newBlocks(blockOf(trace, tip).height - defaults.heights[0]) }
  ]

  function frameAt(time: number, options: MiningOptions): Frame {
    const { heights, caption, marks, show = showTip } = options
    const { tips, best, status } = chainMomentAt(trace, time)
    const links = status.flatMap((now, id): ChainLink[] => {
      const { height, parent } = blockOf(trace, id)
      if (height < heights[0] || height > heights[1]) return []
      // A block that has just been published for a tie is nobody's tip, but it has not lost yet.
      const isDropped = now === 'stale' && outcome[id] !== 'main' && height < blockOf(trace, best).height
      const link = { ...look(id), column: height - heights[0], row: rowOf(id), parentRow: rowOf(parent) }
      if (now === 'private') return [{ ...link, state: 'secret' }]
      return [isDropped ? { ...link, state: 'dropped' } : link]
    })
    const left = partitionAt(trace.script, time)?.left
    return {
      creatures: creatures.map((each, i) => ({ ...each, isDown: false, chips: show(i, tips[i] ?? 0, time) })),
      sides: left === undefined ? null : [left, firstNodes(creatures.length).filter(node => !left.includes(node))],
      marks,
      chain: { caption, columns: heights[1] - heights[0] + 1, links }
    }
  }

  return (sentence: string, from: number, to: number, changes: StepChanges = {}): StoryStep => {
    const options = { ...defaults, ...changes }
    const flights = trace.messages
      .filter(m => m.sentAt >= from && m.sentAt <= to)
      // A creature that stands for several nodes gets one copy of a message, and sends none to itself.
      .filter(m => m.to < creatures.length && creatureOf(m.from) !== m.to)
      .filter(m => options.send?.(m))
      .map(m => ({
        ...m,
        ...look(m.block),
        kind: 'block' as const,
        from: creatureOf(m.from),
        isLost: m.fate === 'cut'
      }))
    return { sentence, from, to, flights, frameAt: time => frameAt(time, options) }
  }
}
