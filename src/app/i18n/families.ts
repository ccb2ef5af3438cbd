/**
 * English text for each family (a rule for choosing proposers) and its modes. Family and mode names
 * reach the page as data, and a name that is not listed here falls back to `ANY_FAMILY`.
 */

/**
 * Refers to a proposer in a sentence: by name, or in the second person if it is the user's agent.
 */
type Who = (name: string, mine: boolean) => string
const subject: Who = (name, mine) => (mine ? 'You' : name)
const whose: Who = (name, mine) => (mine ? 'Your' : `${name}’s`)

/** All text that varies between families. */
export interface FamilyText {
  name: string
  /** One sentence that explains how the winning proposer is chosen. */
  rule: string
  /**
   * Follows "Five nodes." in the first screen's heading, and names the family on the teacher's
   * screen.
   */
  question: string
  /** The countdown's label before the round starts and while it runs. */
  clock: readonly [before: string, running: string]
  /** @param time The formatted countdown, such as `0:07`. */
  emptyIn: (time: string) => string
  noBlockYet: string
  /** Explains when a newly joined node will propose its first block. */
  willPropose: string
  /** The heading of the column that shows the value that determined the ranking. */
  ticket: string
  /** Explains the ranking in the "Why?" panel. */
  why: string
  /** Shown in place of an empty proposer ranking. */
  emptyLine: string
  first: (name: string, mine: boolean) => string
  only: (name: string, mine: boolean) => string
  /** @param skipped The names of the proposers ranked above the winner, as a formatted list. */
  fallback: (name: string, mine: boolean, skipped: string) => string
  /** Whether rank affects the outcome, and is therefore worth showing. */
  places: boolean
}

/** The text that a family or mode overrides. Missing entries come from `ANY_FAMILY`. */
export type FamilyWords = Partial<FamilyText> & {
  /**
   * Overrides for a claim-based family while no node can make a claim and a lottery decides
   * instead.
   */
  drawn?: Partial<FamilyText>
  /** Overrides keyed by mode name. `mode` is the display name. */
  modes?: Record<string, Partial<FamilyText> & { mode: string }>
}

export const ANY_FAMILY: Omit<FamilyText, 'name'> = {
  rule: 'The rules put everybody in line, and the best place with a block in time wins.',
  question: 'Which block wins?',
  clock: ['Next block in', 'Next block'],
  emptyIn: time => `No blocks yet; the first is due in ${time}.`,
  noBlockYet: 'The first block is not here yet.',
  willPropose: 'At its next turn this node makes its first block.',
  ticket: 'Ticket',
  why: 'The rules of the family put everybody in line, and the best place with a block in time wins.',
  emptyLine: 'Nobody is in line yet.',
  first: (name, mine) => `${mine ? 'You were' : `${name} was`} first in line.`,
  only: (name, mine) => (mine ? 'You were the only one in line.' : `${name} was the only one in line.`),
  fallback: (name, mine, skipped) => `${subject(name, mine)} won from behind: ${skipped}, earlier in line, sent no block in time.`,
  places: true
}

const byTicket: FamilyText['first'] = (name, mine) => `${subject(name, mine)} drew the smallest ticket and won.`

const LEADER: Partial<FamilyText> = {
  first: (name, mine) => `The draw made ${mine ? 'you' : name} the leader, and the leader’s block came in time.`,
  fallback: (name, mine, skipped) => `${subject(name, mine)} stepped in: ${skipped}, earlier in line, sent no block in time.`
}

export const FAMILIES: Record<string, FamilyWords> = {
  chaos: {
    name: 'Chaos',
    rule: 'Producers take turns in an order that nobody can choose; whoever misses a turn is passed over.',
    question: 'One line. Whose turn is it?',
    clock: ['Next turn in', 'Turns run'],
    emptyIn: time => `No blocks yet; the first turn comes in ${time}.`,
    noBlockYet: 'The first turn has not come yet.',
    ticket: 'Place on the circle',
    why: 'The producers stand on a circle, in an order drawn anew once all have had their turn. The one whose turn it is has the first slot; then the next one on the circle may speak. The draw is fixed two blocks earlier, so nobody can pick a better place.',
    first: (name, mine) => `It was ${mine ? 'your' : `${name}’s`} turn, and the block came in time.`,
    only: (name, mine) => (mine ? 'You were the only producer.' : `${name} was the only producer.`),
    fallback: (name, mine, skipped) => `${subject(name, mine)} stepped in: ${skipped} let the turn pass.`,
    modes: { rotation: { mode: 'rotation' } }
  },
  midnight: {
    name: 'Midnight',
    rule: 'Everybody makes a block at once when the clock strikes; the lowest ticket wins.',
    question: 'One midnight. Which block wins?',
    clock: ['Midnight in', 'Midnight'],
    emptyIn: time => `No blocks yet; midnight in ${time}.`,
    noBlockYet: 'The first midnight has not struck yet.',
    willPropose: 'At the next midnight this node makes its first block.',
    first: byTicket,
    why: 'Each node draws a ticket: the hash of the round’s seed and its own key. The smallest ticket is first in line. The seed is fixed two blocks earlier, so nobody can pick a better ticket by changing a block.',
    modes: {
      lowestHash: { mode: 'lowest ticket' },
      vrf: {
        mode: 'leader first',
        rule: 'Everybody makes a block at once; a draw names a leader whose block goes first, then the lowest tickets follow.',
        why: 'A draw over the members, fixed before anybody could know the seed, names a leader. The leader’s block goes first; behind it the others stand in the order of their tickets. All make their blocks at once.',
        ...LEADER
      },
      firstToQuorum: {
        mode: 'first to quorum',
        rule: 'Everybody makes a block at once; the one that reaches enough voters first wins.',
        why: 'Each voter goes by the order in which blocks reach it: it votes for the first at once, for the next ones slot by slot. The place in line plays no part, fast nodes win more often, and blocks take longer to become final.',
        first: (name, mine) => `${whose(name, mine)} block was the first to reach enough voters.`,
        fallback: (name, mine) => `${whose(name, mine)} block was the first to reach enough voters.`,
        places: false
      },
      leader: {
        mode: 'leader alone',
        rule: 'A draw names one leader; the others make a block only if the leader stays silent.',
        why: 'A draw over the members, fixed before anybody could know the seed, names a leader. It alone speaks at first; slot by slot the others may follow, in the order of their tickets.',
        ...LEADER
      }
    }
  },
  spacetime: {
    name: 'Spacetime',
    rule: 'Everybody searches the disk space they set aside; the proof closest to the challenge goes first.',
    question: 'One challenge. Whose proof is closest?',
    clock: ['Challenge ends in', 'Proofs arrive'],
    emptyIn: time => `No blocks yet; the first challenge ends in ${time}.`,
    noBlockYet: 'The first challenge is still open.',
    willPropose: 'This node makes its first block once a proof out of its own disk space is good enough.',
    why: 'Whoever has disk space registered looks through it for the leaf closest to the challenge. The closer it is, the earlier its owner may speak. Nobody knows the order beforehand: it shows as proofs arrive.',
    emptyLine: 'No proof has arrived yet: here nobody knows the order beforehand.',
    first: (name, mine) => `${whose(name, mine)} proof came closest to the challenge.`,
    only: (name, mine) => `${whose(name, mine)} proof was the only one in time.`,
    fallback: (name, mine, skipped) => `${whose(name, mine)} block came in time; a closer proof of ${skipped} did not.`,
    modes: { proofOfSpace: { mode: 'proof of space' } },
    drawn: {
      why: 'No disk space counts here yet, so there is nothing to prove. Until then tickets decide: the hash of the round’s seed and each node’s own key, the smallest first.',
      first: byTicket,
      only: ANY_FAMILY.only,
      fallback: ANY_FAMILY.fallback
    }
  },
  vision: {
    name: 'Vision',
    rule: 'One winner is drawn, with backups; each has a short slot to speak, then the next one takes over.',
    question: 'One winner and its backups. Who speaks in time?',
    clock: ['First slot in', 'Slots run'],
    emptyIn: time => `No blocks yet; the first slot begins in ${time}.`,
    noBlockYet: 'The first slot has not begun yet.',
    willPropose: 'In its next slot this node makes its first block.',
    ticket: 'Draw',
    why: 'The round’s seed draws a winner and backups out of all members who lately proved that they are here. The winner has the first slot; whoever comes after it speaks only if those before stayed silent. When all have passed, a new rotation begins.',
    first: (name, mine) => `${mine ? 'You were' : `${name} was`} drawn as the winner and spoke in time.`,
    only: (name, mine) => (mine ? 'You were the only one drawn.' : `${name} was the only one drawn.`),
    fallback: (name, mine, skipped) => `${subject(name, mine)} stepped in as backup: ${skipped} did not speak in time.`,
    modes: {
      fixed: { mode: 'fixed slots' },
      adaptive: {
        mode: 'adaptive slots',
        rule: 'One winner is drawn, with as many backups as are needed; slots grow longer when blocks come late.'
      }
    }
  }
}
