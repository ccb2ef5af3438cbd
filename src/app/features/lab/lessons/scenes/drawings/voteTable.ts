/** Draws who has voted for which block, with a column for each node and a row for each node's block. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, CARD, EMPTY, member, seats, stopwatch, tag, tick, tinted } from '#app/ui/drawing/figures'
import { box, COLOUR, disc, label, line, note } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, quorumOf } from '../cast'

const text = pictureText.voteTable

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)

/** A block is named after the number of its proposer. */
export const letterOf = (proposer: number): string => 'ABCD'.charAt(proposer)
const cell = (voter: number, proposer: number): Point => [82 + 52 * voter, 92 + 40 * proposer]

export interface VoteTable {
  /** The voters for each node's block. */
  voters: readonly (readonly number[])[]
  /** The proposers whose blocks are final on some node. */
  finals?: readonly number[]
  /** The nodes that count towards two quorums. */
  twice?: readonly number[]
  /** The senders of commit votes, and the block that those are for. */
  commits?: { senders: readonly number[]; height: number }
}

export function voteTable({ voters, finals = [], twice = [], commits }: VoteTable): Marks {
  const rows = NODES.map(proposer => {
    const votes = voters[proposer] ?? []
    const y = cell(0, proposer)[1]
    const isFinal = finals.includes(proposer)
    const finalTone = finals.length > 1 ? 'warn' : 'good'
    const tone = isFinal ? finalTone : 'muted'
    const isQuorum = votes.length >= QUORUM
    return [
      box([138, y], [260, 34], isQuorum ? { ...CARD, stroke: COLOUR[tone], width: 2.5 } : { stroke: COLOUR.line }, 10),
      block([28, y], colourOf(proposer), letterOf(proposer)),
      NODES.map(voter =>
        votes.includes(voter) ? tick(cell(voter, proposer), COLOUR.text) : disc(cell(voter, proposer), 8, EMPTY)
      ),
      isQuorum && tag([303, y], isFinal ? drawingText.final : text.quorum, tone)
    ]
  })
  const hasVotedAgain = voters.flat().length > NODES.length
  return [
    note([28, 58], text.voteFor),
    NODES.map(node => member([cell(node, 0)[0], 30], memberOf(node), 34)),
    hasVotedAgain
      ? [stopwatch([303, 32], 1, 14), note([303, 58], drawingText.timeout)]
      : note([303, 58], text.needed(QUORUM)),
    rows,
    twice.map(node => [
      box([cell(node, 0)[0], 121], [46, 230], tinted(COLOUR.warn), 12),
      line([cell(node, 0)[0], 236], [160, 262], { stroke: COLOUR.warn })
    ]),
    twice.length > 0 && tag([160, 270], text.twice, 'warn'),
    commits && [
      label([160, 246], commits.senders.length === 0 ? text.noCommits : text.commits(commits.height)),
      seats([160, 276], commits.senders.map(avatarOf), QUORUM)
    ]
  ]
}
