/** Text for the answers in the "Why?" panel. */
import { listed, plural } from '../en.ts'
import { isolate } from '#core/text/direction'

const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh']
const possessive = (name: string, mine: boolean) => (mine ? 'your' : `${isolate(name)}’s`)
const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)
const votes = (have: number, all: number) => `${have} of ${plural(all, 'vote')}`
/** Times older than this are shown with their date, because the time alone could mean yesterday. */
const TODAY_MS = 12 * 3_600_000
const missing = (count: number) => (count === 1 ? 'One vote is missing' : `${count} votes are missing`)

const nothingFinal = (since: string | null) =>
  since === null ? 'No blocks are becoming final' : `No block has become final since ${since}`

export const whyText = {
  /** Formats a time as `14:03`, and adds the date if the time is not recent. */
  time: (at: number, now: number) =>
    new Date(at).toLocaleString('en-GB', {
      hour: '2-digit',
      minute: '2-digit',
      ...(now - at < TODAY_MS ? {} : { day: 'numeric', month: 'short' })
    }),
  numbers: 'The numbers',
  rule: (need: number, all: number) =>
    `To become final, a block needs a quorum, which is more than two thirds of all votes: ${votes(need, all)}.`,
  rounds: (first: number, second: number, all: number) =>
    `Your node has counted ${votes(first, all)} in the first voting phase and ${votes(second, all)} in the second.`,
  details: 'Block details',
  help: 'What you can do:',
  state: { done: 'done', missing: 'missing', later: 'still to come' },
  voted: 'voted',
  sent: 'proposed a block',
  away: 'offline',
  cut: 'cut off',
  here: 'online',
  gone: 'Your node does not have this block',
  goneNote: 'The block has not arrived yet, or your node no longer stores it.',

  block: {
    won: (name: string, mine: boolean) => `Why did ${possessive(name, mine)} block win?`,
    waits: (name: string, mine: boolean) => `Why is ${possessive(name, mine)} block not final yet?`,
    lost: (name: string, mine: boolean) => `Why did ${possessive(name, mine)} block lose?`,
    sent: (count: number, name: string, mine: boolean) =>
      count > 1 ? `${count} blocks were proposed.` : `${mine ? 'You' : isolate(name)} proposed a block.`,
    received: (count: number) => `Your node has ${count} of the proposed blocks.`,
    offer: 'These blocks compete for the same position in the chain, and only one can win.',
    place: (name: string, mine: boolean, rank: number) =>
      `${mine ? 'You were' : `${isolate(name)} was`} ranked ${NTH[rank] ?? `number ${rank + 1}`} among the proposers.`,
    firstPhase: (have: number, all: number) => `First voting phase: the block got ${votes(have, all)}.`,
    firstPhaseUnseen: 'First voting phase: a quorum voted for the block.',
    firstPhaseNote: (need: number, all: number) =>
      `The nodes that vote are called validators. A block needs a quorum, which is more than two thirds of all votes: ${need} of ${all}. It is then notarised, but not final yet.`,
    quorumNote: 'A quorum is more than two thirds of all votes. The block was then notarised, but not final yet.',
    counted: (have: number, all: number) =>
      `Second voting phase: the block got ${have} of ${plural(all, 'commit vote')}.`,
    countedNote:
      'With a commit vote, a validator confirms that it voted for no other block at this height, and never will.',
    secondPhase: 'Second voting phase: the validators send commit votes.',
    sole: (name: string | null, mine: boolean) =>
      `${name === null ? 'A single validator' : `${mine ? 'You' : isolate(name)} alone`} voted for the block, in both voting phases.`,
    soleNote: 'That node held all the votes. In a small room, only the longest-standing member votes.',
    soleFinalNote: 'With a single validator, the room has to trust that node and tolerates no fault.',
    countedLater: (height: number) =>
      `Second voting phase: a quorum committed to block #${height}, which builds on this one.`,
    uncounted: 'A quorum finalised a block at this height.',
    uncountedCommit: 'Second voting phase: a quorum committed to this block or to one that builds on it.',
    uncountedNote:
      'This tab verified the result from a certificate, and has no list of the validators that voted for this block.',
    final: 'The block is therefore final.',
    byCheckpoint:
      'The room’s authority (usually its server) changed the validators, with a checkpoint that declares the block final.',
    /** The ways in which a room's settings weaken finality. */
    exceptions: {
      intro: 'In this room, finality has limits.',
      authority: 'Its authority is trusted, and can force a restart that discards this block.',
      leak: 'If a partition outlasts the inactivity leak, both sides can finalise blocks.'
    },
    finalNote:
      'A conflicting block could become final only if validators with more than a third of the votes signed for both. Their signatures would prove that they cheated.',
    notYet: (phase: 'First' | 'Second', have: number, all: number, need: number) =>
      `${phase} voting phase: the block has ${votes(have, all)} and needs ${need}.`,
    notYetSentence: (count: number, need: number, all: number) => `${missing(count)}. A quorum is ${need} of ${all}.`,
    second:
      'A quorum has voted for the block, so it is notarised: it has passed the first of two voting phases. Each validator that voted for no other block at this height now sends a commit vote.',
    inTurn: 'This block has no votes yet, because validators vote on the earlier blocks first.',
    then: 'With a quorum in both phases, the block becomes final.',
    thenNote:
      'The nodes collect the votes automatically. Until the block is final, another block can still replace it.',
    withNext:
      'The block becomes final automatically, either with its own commit votes or together with a later block that builds on it.',
    other: (name: string, mine: boolean) => `${capital(possessive(name, mine))} block became final at this height.`,
    one: 'Only one block can be final at each height. The transactions of the losing block are not lost, and can be included in a later block.',
    twice: (name: string, mine: boolean) =>
      `${mine ? 'You' : isolate(name)} signed two different blocks for the same height (equivocation), which disqualifies a proposer from the round.`,
    twiceNote:
      'Both blocks are signed with the same key. Any node can submit them as proof, and the proposer then loses its place as a validator.'
  },

  room: {
    stuck: 'Why are no blocks becoming final?',
    fine: 'Is anything stopping the room?',
    sentence: (count: number) => `${missing(count)}, because too many validators are offline.`,
    fineSentence: 'No. Enough validators are online, and blocks are becoming final.',
    need: (need: number, all: number) => `A block needs ${votes(need, all)} to become final.`,
    needNote:
      'This quorum is more than two thirds of all votes, so at most one of two disconnected parts of a network can have it.',
    here: (have: number, all: number) => `Online validators hold ${votes(have, all)}.`,
    signed: (have: number, all: number) => `The newest final block’s certificate holds ${votes(have, all)}.`,
    tooFewVote: 'Enough validators are online, but too few of them are voting.',
    called: (name: string) =>
      `${isolate(name)} started a recovery to replace missing validators, but went offline before finishing it.`,
    replacing: (name: string) => `${isolate(name)} has started a recovery, and has not finished it yet.`,
    calledNote:
      'A recovery replaces missing validators. Until it finishes, the other validators promise not to vote. Otherwise the room could finalise two conflicting chains.',
    then: 'When enough validators are online, the waiting blocks become final automatically.',
    ask: (names: string[], more: number) => `Ask ${listed(names, more)} to reopen the page or wake their device.`,
    bringBack: (name: string) => `Ask the person who runs ${isolate(name)} to start it again.`,
    openTab:
      'Open another tab. The missing validators are tabs that you closed, and each new tab restarts one of them.',
    cut: 'You cut yourself off, so your node cannot send or receive votes.',
    reconnect: 'Press “Reconnect” at the top of the page. Your node then synchronises its chain with the others.',
    waitOrRestart:
      'Ask the missing validators to open their tabs again, which loses nothing. A forced restart loses any blocks that they have finalised elsewhere.',
    nothingFinal,
    banner: (since: string | null, count: number, need: number, all: number) =>
      `${nothingFinal(since)}: ${missing(count).toLowerCase()}.${all === 1 ? '' : ` A quorum is ${need} of ${all}.`}`,
    standstill: (since: string) => `No new final block has arrived since ${since}.`,
    standstillSentence: 'No new final blocks are arriving from the room.',
    unseen: 'This device cannot see what the room is waiting for.',
    unseenNote:
      'It only verifies final blocks. It receives no individual votes, so it cannot know which ones are missing.',
    waitingFor: (names: string[], more: number) => `Waiting for ${listed(names, more)}.`,
    you: 'You opened this room, so you can force a restart without the missing validators. Any blocks that they finalised without you would be lost.',
    authorityCanRestart: (name: string) =>
      `${isolate(name)} opened this room and could force a restart without the missing validators, which may lose final blocks.`,
    authorityRecovers: (name: string) =>
      `${isolate(name)} opened this room and can replace missing validators, but only if about two thirds are present or have said goodbye. Otherwise the missing ones could finalise a competing chain, so the room pauses until they return or its operator forces a restart.`,
    whenBack: (name: string) =>
      `${isolate(name)} opened this room and is offline. The room resumes when enough validators return. Once ${isolate(name)} is back, that node may be able to replace the missing validators.`,
    nextTab: (name: string) =>
      `${isolate(name)} opened this room, and that tab is closed. The next tab that you open takes its place, and can restart the room.`,
    noAuthority: 'This room has no authority that could restart it, so it must wait for the missing validators.',
    leaks: (heights: number) =>
      `After ${heights} consecutive blocks that are not final, the online validators can continue without the others. Validators that were only disconnected may then end up on a different chain.`,
    reopen: 'Each tab that you reopen in this browser runs one of the missing validators again.'
  },

  me: {
    votes: 'Why can I vote?',
    waits: 'Why can I not vote yet?',
    votesSentence: (need: number, all: number) =>
      `You are one of this room’s validators, the members that vote. A block needs ${votes(need, all)}.`,
    keepOpen: 'Keep this page open. A member that is away when its turn comes is passed over.',
    invited: (name: string) =>
      `This room is by invitation only, and ${isolate(name)} needs your public key to invite you.`,
    light:
      'This device is a light node. It verifies final blocks, but it does not store the chain, so it cannot check new ones and vote on them.',
    lightHelp:
      'Memes, alliances and transfers work as they are. Voting uses tens of megabytes of data an hour, and more in a large room.'
  }
}
