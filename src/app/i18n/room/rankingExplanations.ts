/** Explains each family's ranking in the "Why?" panel. The first screen does not need these long texts. */
import type { FamilyRules } from '#shared/views/room'

const AT_ONCE =
  'Nodes normally propose at the same time. New members wait for a turn, and in a room of more than seven validators all take turns while blocks are not becoming final.'
const BEST_TWO = 'In such a room, only the two best-ranked nodes send a block unless the round is late.'

const ANY_FAMILY = 'The room’s rules rank all proposers, and the highest-ranked block that arrives in time wins.'
const SPACETIME_LOTTERY =
  'No node has usable registered disk space in this room yet, so a lottery chooses the proposer for now. Each node’s ticket is the hash of its key and a shared random value, and the smallest ticket ranks first.'

/** The key is a family, or `family:mode` for a mode that ranks differently. */
const EXPLANATIONS = new Map([
  [
    'chaos',
    'Proposers take turns in a random order. The order is shuffled again once every proposer has had a turn. If a proposer misses its time slot, the next one may propose. The shuffle uses a shared random value that does not depend on what a block contains, so a node cannot get a better position by changing its block.'
  ],
  [
    'midnight',
    `Each node’s lottery ticket is the hash of its key and a shared random value (the beacon). The smallest ticket ranks first. Neither depends on what a block contains, so a node cannot get a better ticket by changing its block. ${AT_ONCE} ${BEST_TWO}`
  ],
  [
    'midnight:backed',
    `Each proposer has a ticket of its own, the hash of its key and a shared random value (the beacon). A member lends one more to its allies and to the authors of memes that it has lately loved or liked. A proposer is ranked by the smallest ticket that it holds. At most half of the tickets are lent ones, and none adds a vote. ${AT_ONCE} ${BEST_TWO}`
  ],
  [
    'midnight:vrf',
    `A leader is chosen at random from the list of members. The list is fixed before the leader is chosen, so no node can change the list in order to win. The leader’s block ranks first, and the others follow in the order of their lottery tickets, which are random numbers. ${AT_ONCE} ${BEST_TWO}`
  ],
  [
    'midnight:firstToQuorum',
    `Each validator votes immediately for the first block that it receives. If more blocks arrive, the validator votes for those too, but waits before each vote. Rank matters only once finality falls behind, so nodes with fast connections win more often, and blocks take longer to become final. ${AT_ONCE} In such a room, only two nodes start the race, unless the room has older rules.`
  ],
  [
    'midnight:leader',
    'A leader is chosen at random from a member list that was fixed before the draw. At first only the leader may propose a block. If it does not, the other nodes may propose one after another, in the order of their lottery tickets, which are random numbers.'
  ],
  [
    'spacetime',
    'Each node reserves disk space and fills it with precomputed values. For each block, the node looks for the stored value closest to a random number, the challenge. The closer its value, the earlier the node may propose. The ranking is unknown until the nodes’ proofs arrive.'
  ],
  [
    'vision',
    'A leader and several backup proposers are chosen at random from the members that were recently online. The leader has the first time slot, and each backup proposes only if no earlier block has arrived. A node uses its slot only if it has stayed within two blocks of its peers, a check called proof of sync. If they all miss their slots, a new leader and new backups are chosen.'
  ]
])

/** @param isKnownInAdvance whether the ranking needed no proofs, which in spacetime means that a lottery made it */
export function explainRanking({ family, mode }: FamilyRules, isKnownInAdvance: boolean): string {
  if (family === 'spacetime' && isKnownInAdvance) return SPACETIME_LOTTERY
  return EXPLANATIONS.get(`${family}:${mode}`) ?? EXPLANATIONS.get(family) ?? ANY_FAMILY
}
