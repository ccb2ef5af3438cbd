/** Text for the families' pictures on the Live screen. */

/** Says how the proposer is chosen. A phone has four short lines for `lead` and `rest`, and leaves out `detail`. */
export interface RuleText {
  lead: string
  rest: string
  detail?: string
}

/** The number of bytes in a kibibyte. */
const KIB = 1024
const LOWEST_WINS = 'The lowest ticket wins.'

export const pictureText = {
  label: 'How the proposer is chosen',
  rules: {
    lottery: { lead: 'All may propose a block at once.', rest: LOWEST_WINS },
    backed: {
      lead: 'All may propose a block at once.',
      rest: LOWEST_WINS,
      detail: 'An arrow lends a ticket, and each node shows the lowest that it holds.'
    },
    leaderFirst: { lead: 'A random leader ranks first.', rest: 'A lottery ranks the others.' },
    race: { lead: 'All may propose a block at once.', rest: 'The first with enough votes wins.' },
    turns: {
      lead: 'Nodes take turns.',
      rest: 'A validator that dislikes a block holds back its vote.',
      detail: 'If the block waits too long, the next in line takes over.'
    },
    space: {
      lead: 'Proof of space.',
      rest: 'The stored value closest to the challenge wins.',
      detail: 'A larger plot holds more values, so it wins more often.'
    },
    noSpace: { lead: 'Proof of space.', rest: 'Until a plot counts, the lowest lottery ticket wins.' },
    sync: {
      lead: 'Proof of sync.',
      rest: 'A leader and backups are drawn from up-to-date nodes.',
      detail: 'If the leader misses its time slot, the backups take over in order.'
    }
  } satisfies Record<string, RuleText>,
  key: {
    block: 'sent a block',
    ticket: 'winning ticket',
    turn: 'has the turn',
    held: 'holds back its vote',
    disk: 'share of the space',
    challenge: 'challenge',
    leader: 'leader',
    backup: 'backup',
    inSync: 'in sync'
  },
  caption: {
    turn: 'has the turn',
    hadTurn: 'had the turn',
    wasLeader: 'was leader',
    next: 'next in line',
    leader: 'leader',
    backup: (place: number) => `backup ${place}`,
    inSync: 'in sync',
    bestProof: 'best proof',
    /** Plot sizes are powers of two, so they are shown in binary units. */
    size: (bytes: number) =>
      bytes < KIB * KIB ? `${Math.ceil(bytes / KIB)} KiB` : `${Math.round(bytes / KIB / KIB)} MiB`
  },
  face: {
    lowest: 'lowest ticket',
    won: (height: number) => `won #${height}`,
    turn: (height: number) => `turn for #${height}`,
    challenge: 'challenge',
    leads: (height: number) => `leads #${height}`
  },
  share: (fraction: number) => (fraction < 0.01 ? '<1%' : `${Math.round(100 * fraction)}%`)
}
