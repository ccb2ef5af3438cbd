/** What the scenes of part 4 share: who has which ticket, and who wins how many blocks. */
import { proposersScenes } from '#app/i18n/course/scenes/proposers'
import { finalBlocks } from '#app/lab/finalBlocks'
import { winsByNode, winsOf } from './drawings/shares.ts'
import type { Contest } from './drawings/shares.ts'
import type { Round } from './round.ts'
import { drawnStep } from './story.ts'

/** The blocks that are usually counted. Fewer would show mostly luck, and more would not fit in a cheat's stack. */
const COUNTED_BLOCKS = 40

/** Counts from this round's block. The sentence is about `node`. */
export function countWins(round: Round, node: number, isCheat: boolean, count = COUNTED_BLOCKS) {
  const blocks = finalBlocks(round.trace)
    .filter(({ height }) => height >= round.height)
    .slice(0, count)
  const winners = blocks.map(({ proposer }) => proposer)
  const contest: Contest = { nodes: round.nodes.length, winners, cheat: isCheat ? node : undefined }
  const wins = winsOf(node, winners)
  const sentence = proposersScenes.share(round.name(node), wins, blocks.length, contest.nodes)
  const end = Math.max(...blocks.map(({ finalAt }) => finalAt))
  return { contest, wins, step: drawnStep(sentence, end, progress => winsByNode(contest, progress)) }
}

/** Returns the number on a node's ticket, counting from 1. */
export const rankOf = (round: Round, node: number): number => round.ranking.indexOf(round.blockBy(node)) + 1
