/**
 * English text for each family (a rule for choosing proposers) and its modes. Family and mode names
 * reach the page as data, and a name that is not listed here falls back to `ANY_FAMILY`.
 */

/**
 * Refers to a proposer in a sentence: by name, or in the second person if it is the user's agent.
 */
type NameFormatter = (name: string, mine: boolean) => string
const subject: NameFormatter = (name, mine) => (mine ? 'You' : name)
const possessive: NameFormatter = (name, mine) => (mine ? 'Your' : `${name}’s`)

/** All text that varies between families. */
export interface FamilyText {
  name: string
  /** One sentence that explains how the winning proposer is chosen. */
  rule: string
  /** How the proposer is chosen, in a few plain words. A choice of rules shows it before the name. */
  summary: string
  /** The countdown's label before the round starts and while it runs. */
  clock: readonly [before: string, running: string]
  /** @param time The formatted countdown, such as `0:07`. */
  emptyIn: (time: string) => string
  /** Explains when a newly joined node will propose its first block. */
  willPropose: string
  /** The heading of the column that shows the value that determined the ranking. */
  ticket: string
  /** Explains the ranking in the "Why?" panel. */
  why: string
  /** Shown in place of an empty proposer ranking. */
  emptyLine: string
  first: (name: string, mine: boolean, height: number) => string
  only: (name: string, mine: boolean) => string
  /** @param skipped The names of the proposers ranked above the winner, as a formatted list. */
  fallback: (name: string, mine: boolean, skipped: string) => string
  /** Whether rank affects the outcome, and is therefore worth showing. */
  places: boolean
  /** Whether a proposer holds back its block until those ranked above it have missed their turns. */
  waitsForTurn: boolean
}

/** The text that a family or mode overrides. Missing entries come from `ANY_FAMILY`. */
export type FamilyTextOverrides = Partial<FamilyText> & {
  /**
   * Overrides for a family that ranks proposers by their proofs (spacetime). They apply while no
   * node can produce a proof, so that a lottery chooses the proposer.
   */
  drawn?: Partial<FamilyText>
  /** Overrides keyed by mode name. `mode` is the display name. */
  modes?: Record<string, Partial<FamilyText> & { mode: string }>
}

export const ANY_FAMILY: Omit<FamilyText, 'name'> = {
  rule: 'The rules rank the nodes that may propose a block, and the highest-ranked block that arrives in time wins.',
  summary: 'A ranking',
  clock: ['Next block in', 'Next block'],
  emptyIn: time => `No blocks yet; the first is due in ${time}.`,
  willPropose: 'This node will propose its first block when its turn comes.',
  ticket: 'Ticket',
  why: 'The room’s rules rank all proposers, and the highest-ranked block that arrives in time wins.',
  emptyLine: 'No proposers are ranked yet.',
  first: (name, mine) => `${mine ? 'You were' : `${name} was`} ranked first.`,
  only: (name, mine) => (mine ? 'You were the only proposer.' : `${name} was the only proposer.`),
  fallback: (name, mine, skipped) =>
    `${subject(name, mine)} won because ${skipped}, who ranked higher, sent no block in time.`,
  places: true,
  waitsForTurn: true
}

const byTicket: FamilyText['first'] = (name, mine, height) =>
  `${subject(name, mine)} won the lottery for block #${height}.`

const AT_ONCE =
  'Nodes normally propose at the same time. New members wait for a turn, and in a room of more than seven validators all take turns while blocks are not becoming final.'
const BEST_TWO = 'In such a room, only the two best-ranked nodes send a block unless the round is late.'

const LEADER: Partial<FamilyText> = {
  first: (name, mine) =>
    `${mine ? 'You were' : `${name} was`} chosen at random as the leader and proposed a block in time.`,
  fallback: (name, mine, skipped) =>
    `${subject(name, mine)} took over because ${skipped}, who ranked higher, sent no block in time.`
}

export const FAMILIES: Record<string, FamilyTextOverrides> = {
  chaos: {
    name: 'Chaos',
    rule: 'Nodes take turns to propose blocks, in a shuffled order, and a node that misses its turn is skipped.',
    summary: 'Taking turns',
    clock: ['Next turn in', 'Round running'],
    emptyIn: time => `No blocks yet; the first turn starts in ${time}.`,
    ticket: 'Position in the order',
    why: 'Proposers take turns in a random order. The order is shuffled again once every proposer has had a turn. If a proposer misses its time slot, the next one may propose. The shuffle uses a shared random value that does not depend on what a block contains, so a node cannot get a better position by changing its block.',
    first: (name, mine) => `It was ${mine ? 'your' : `${name}’s`} turn, and the block arrived in time.`,
    fallback: (name, mine, skipped) => `${subject(name, mine)} took over because ${skipped} missed the turn.`,
    modes: { rotation: { mode: 'rotation' } }
  },
  midnight: {
    name: 'Midnight',
    rule: 'Every node may propose a block and draws a random number, its lottery ticket, and the smallest ticket ranks first.',
    summary: 'A lottery',
    clock: ['Next round in', 'Round running'],
    emptyIn: time => `No blocks yet; the first round starts in ${time}.`,
    willPropose:
      'Your node enters the lottery in every round once it has been a member for a few blocks, and the winner’s block is chosen.',
    waitsForTurn: false,
    first: byTicket,
    why: `Each node’s lottery ticket is the hash of its key and a shared random value (the beacon). The smallest ticket ranks first. Neither depends on what a block contains, so a node cannot get a better ticket by changing its block. ${AT_ONCE} ${BEST_TWO}`,
    modes: {
      lowestHash: { mode: 'lowest ticket' },
      backed: {
        mode: 'backing',
        summary: 'A lottery with lent tickets',
        rule: 'Each proposer draws a lottery ticket, members lend more to their allies or for memes, and the smallest ticket ranks first.',
        why: `Each proposer has a ticket of its own, the hash of its key and a shared random value (the beacon). A member lends one more to its allies and to the authors of memes that it has lately loved or liked. A proposer is ranked by the smallest ticket that it holds. At most half of the tickets are lent ones, and none adds a vote. ${AT_ONCE} ${BEST_TWO}`
      },
      vrf: {
        mode: 'leader first',
        summary: 'A leader, then a lottery',
        rule: 'All nodes may propose a block; a randomly chosen leader ranks first, and a lottery ranks the others.',
        why: `A leader is chosen at random from the list of members. The list is fixed before the leader is chosen, so no node can change the list in order to win. The leader’s block ranks first, and the others follow in the order of their lottery tickets, which are random numbers. ${AT_ONCE} ${BEST_TWO}`,
        ...LEADER
      },
      firstToQuorum: {
        mode: 'first to quorum',
        summary: 'A race for votes',
        rule: 'Every node may propose a block, and the first block to collect enough votes wins.',
        why: `Each validator votes immediately for the first block that it receives. If more blocks arrive, the validator votes for those too, but waits before each vote. Rank matters only once finality falls behind, so nodes with fast connections win more often, and blocks take longer to become final. ${AT_ONCE} In such a room, only two nodes start the race, unless the room has older rules.`,
        first: (name, mine) => `${possessive(name, mine)} block was the first to collect enough votes.`,
        fallback: (name, mine) => `${possessive(name, mine)} block was the first to collect enough votes.`,
        places: false
      },
      leader: {
        mode: 'leader alone',
        summary: 'One random leader',
        willPropose: ANY_FAMILY.willPropose,
        waitsForTurn: true,
        rule: 'One randomly chosen leader proposes a block, and the other nodes propose only if the leader does not.',
        why: 'A leader is chosen at random from a member list that was fixed before the draw. At first only the leader may propose a block. If it does not, the other nodes may propose one after another, in the order of their lottery tickets, which are random numbers.',
        ...LEADER
      }
    }
  },
  spacetime: {
    name: 'Spacetime',
    rule: 'Each node searches its reserved disk space for an answer to a random challenge, and the closest answer ranks first.',
    summary: 'Proof of disk space',
    clock: ['Challenge ends in', 'Proofs arriving'],
    emptyIn: time => `No blocks yet; the first challenge ends in ${time}.`,
    willPropose:
      'This node will propose its first block when its reserved disk space holds a value close enough to a random number, the challenge.',
    why: 'Each node reserves disk space and fills it with precomputed values. For each block, the node looks for the stored value closest to a random number, the challenge. The closer its value, the earlier the node may propose. The ranking is unknown until the nodes’ proofs arrive.',
    emptyLine: 'No proof of disk space has arrived yet, so the ranking of proposers is still unknown.',
    first: (name, mine) => `${possessive(name, mine)} proof of space was closest to the challenge.`,
    only: (name, mine) => `${possessive(name, mine)} proof of space was the only one to arrive in time.`,
    fallback: (name, mine, skipped) =>
      `${possessive(name, mine)} block won because a better proof from ${skipped} did not arrive in time.`,
    modes: { proofOfSpace: { mode: 'proof of space' } },
    drawn: {
      why: 'No node has usable registered disk space in this room yet, so a lottery chooses the proposer for now. Each node’s ticket is the hash of its key and a shared random value, and the smallest ticket ranks first.',
      first: byTicket,
      only: ANY_FAMILY.only,
      fallback: ANY_FAMILY.fallback
    }
  },
  vision: {
    name: 'Vision',
    rule: 'A leader and its backups are drawn from the nodes recently online, and the first that is in sync (proof of sync) proposes.',
    summary: 'A leader with backups',
    clock: ['First slot in', 'Round running'],
    emptyIn: time => `No blocks yet; the first time slot starts in ${time}.`,
    willPropose:
      'This node will propose its first block in its next time slot, if it is in sync with its peers (proof of sync).',
    ticket: 'Draw',
    why: 'A leader and several backup proposers are chosen at random from the members that were recently online. The leader has the first time slot, and each backup proposes only if no earlier block has arrived. A node uses its slot only if it has stayed within two blocks of its peers, a check called proof of sync. If they all miss their slots, a new leader and new backups are chosen.',
    first: LEADER.first,
    only: (name, mine) =>
      mine ? 'You were the only proposer in the draw.' : `${name} was the only proposer in the draw.`,
    fallback: (name, mine, skipped) =>
      `${subject(name, mine)} took over as a backup because ${skipped} did not propose in time.`,
    modes: {
      fixed: { mode: 'fixed slots' },
      adaptive: {
        mode: 'adaptive slots',
        summary: 'A leader with patient backups',
        rule: 'The first of a drawn leader and its backups that is in sync (proof of sync) proposes, and late blocks lengthen the time slots.'
      }
    }
  }
}
