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
    modes: {
      lowestHash: { mode: 'lowest ticket' },
      backed: {
        mode: 'backing',
        summary: 'A lottery with lent tickets',
        rule: 'Each proposer draws a lottery ticket, members lend more to their allies or for memes, and the smallest ticket ranks first.'
      },
      vrf: {
        mode: 'leader first',
        summary: 'A leader, then a lottery',
        rule: 'All nodes may propose a block; a randomly chosen leader ranks first, and a lottery ranks the others.',
        ...LEADER
      },
      firstToQuorum: {
        mode: 'first to quorum',
        summary: 'A race for votes',
        rule: 'Every node may propose a block, and the first block to collect enough votes wins.',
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
    emptyLine: 'No proof of disk space has arrived yet, so the ranking of proposers is still unknown.',
    first: (name, mine) => `${possessive(name, mine)} proof of space was closest to the challenge.`,
    only: (name, mine) => `${possessive(name, mine)} proof of space was the only one to arrive in time.`,
    fallback: (name, mine, skipped) =>
      `${possessive(name, mine)} block won because a better proof from ${skipped} did not arrive in time.`,
    modes: { proofOfSpace: { mode: 'proof of space' } },
    drawn: {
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
