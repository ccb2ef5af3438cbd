/** Text for the answers in the "Why?" panel. */
import { listed, plural } from './en'

const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh']
const whose = (name: string, mine: boolean) => (mine ? 'your' : `${name}’s`)
const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)
const votes = (have: number, all: number) => `${have} of ${plural(all, 'vote')}`
/** Times older than this are shown with their date, because the time alone could mean yesterday. */
const TODAY_MS = 12 * 3_600_000
const missing = (count: number) => (count === 1 ? 'One vote is missing' : `${count} votes are missing`)

const nothingFinal = (since: string | null) => (since === null ? 'Nothing becomes final' : `Nothing has become final since ${since}`)

export const whyText = {
  /** Formats a time as `14:03`, and adds the date if the time is not recent. */
  time: (at: number, now: number) =>
    new Date(at).toLocaleString('en-GB', { hour: '2-digit', minute: '2-digit', ...(now - at < TODAY_MS ? {} : { day: 'numeric', month: 'short' }) }),
  numbers: 'The numbers',
  rule: (need: number, all: number) => `More than two thirds make a block final: ${votes(need, all)}.`,
  rounds: (first: number, second: number, all: number) =>
    `Everybody votes twice: first for the block, then that nothing else was voted for. First: ${votes(first, all)}. Then: ${votes(second, all)}.`,
  details: 'All about this block',
  help: 'What you can do:',
  state: { done: 'done', missing: 'missing', later: 'still to come' },
  voted: 'voted',
  sent: 'sent a block',
  away: 'away',
  cut: 'cut off',
  here: 'here',
  gone: 'Nothing is known of this block',
  goneNote: 'It is no longer kept here, or has not arrived yet.',

  block: {
    won: (name: string, mine: boolean) => `Why did ${whose(name, mine)} block win?`,
    waits: (name: string, mine: boolean) => `Why is ${whose(name, mine)} block not final yet?`,
    lost: (name: string, mine: boolean) => `Why did ${whose(name, mine)} block lose?`,
    sent: (count: number, name: string, mine: boolean) => (count > 1 ? `${count} blocks were sent.` : `${mine ? 'You' : name} sent a block.`),
    offer: 'Each is an offer for the next place in the chain. Only one can have it.',
    place: (name: string, mine: boolean, rank: number) => `${mine ? 'You were' : `${name} was`} ${NTH[rank] ?? `number ${rank + 1}`} in line.`,
    counted: (have: number, all: number) => `${votes(have, all)} made it final.`,
    countedNote: 'Whoever is not among them was away, has no vote yet, or voted when enough were there.',
    countedLater: (height: number) => `It became final together with block #${height}, which builds on it.`,
    uncounted: 'Enough voted for it.',
    uncountedNote: 'This tab came later and took over the result with its proof. It has no list of those who voted.',
    final: 'So it is final.',
    byCheckpoint: 'The room had no quorum, so its authority signed a checkpoint.',
    forcedNote: 'The room’s authority is trusted: a restart that it forces without this block would discard it.',
    finalNote: 'Another block could only get as many votes if at least a third of them were given twice, and that is found out.',
    notYet: (have: number, all: number, need: number) => `${votes(have, all)} are there, and it takes ${need}.`,
    notYetSentence: (count: number, need: number, all: number) => `${missing(count)}. It takes ${need} of ${all}.`,
    second: 'It has won its place. Now everybody says that they voted for no other.',
    inTurn: 'Nobody has voted for this one yet: blocks get their votes one after the other.',
    then: 'Then it is final.',
    thenNote: 'That happens by itself. Until then another block can still take its place.',
    withNext: 'That happens by itself: with these votes, or together with the next block that becomes final.',
    other: (name: string, mine: boolean) => `${capital(whose(name, mine))} block became final in this place.`,
    one: 'Each place in the chain has room for one block. What was in this one is not lost: it waits for the next.',
    twice: (name: string, mine: boolean) => `${mine ? 'You' : name} sent two different blocks for one place, so nobody votes for either.`,
    twiceNote: 'Both carry the same signature. Whoever sees them can prove it, and their maker loses its seat.'
  },

  room: {
    stuck: 'Why does nothing become final?',
    fine: 'Does anything stop the room?',
    sentence: (count: number) => `${missing(count)}, because nodes are away.`,
    fineSentence: 'No. Enough voters are here, and blocks become final.',
    need: (need: number, all: number) => `A final block takes ${votes(need, all)}.`,
    needNote: 'That is more than two thirds. So two parts of a room that cannot hear each other never decide differently.',
    here: (have: number, all: number) => `${have} of ${all} are here.`,
    tooFewVote: 'Enough validators were heard from, but too few of them vote.',
    called: (name: string) => `${name} asked who is still here, and went away before it could go on.`,
    calledNote: 'Whoever answers promises to wait for it. Without that promise, the room could go on in two ways at once.',
    then: 'Once enough are here, the waiting blocks become final by themselves.',
    ask: (names: string[], more: number) => `ask ${listed(names, more)} to open the page again, or to wake the device.`,
    bringBack: (name: string) => `ask whoever runs ${name} to start it again.`,
    openTab: 'open another tab: it takes one of the missing places.',
    cut: 'You cut yourself off, so nobody hears your votes, and you hear none.',
    reconnect: 'press “Reconnect” on the Live screen. Your blocks and those of the others then come together.',
    goOn: 'wait for them, or force a restart with those present.',
    nothingFinal,
    banner: (since: string | null, count: number, need: number, all: number) =>
      `${nothingFinal(since)}: ${missing(count).toLowerCase()}.${all === 1 ? '' : ` It takes ${need} of ${all}.`}`,
    standstill: (since: string) => `No new final block has come here since ${since}.`,
    standstillSentence: 'No new final block comes here.',
    unseen: 'What it waits for cannot be seen from here.',
    unseenNote: 'A light node checks final blocks. It hears of no votes, so it does not know which are missing.',
    waitingFor: (names: string[], more: number) => `Waiting for ${listed(names, more)}.`,
    you: 'You opened this room, so you can force a restart without them. Blocks finalised elsewhere in the meantime would be lost.',
    couldGoOn: (name: string) => `${name} opened this room and could force a restart without them, which may lose final blocks.`,
    goesOn: (name: string) =>
      `${name} opened this room. It replaces them by itself only if enough validators are here to prove that the missing ones cannot finalise blocks elsewhere. Otherwise the room pauses until they return or its operator forces a restart.`,
    whenBack: (name: string) =>
      `${name} opened this room and is away. The room resumes when enough validators return, and fewer may be enough once ${name} is back.`,
    nextTab: (name: string) => `${name} opened this room, and that tab is closed. The next tab that you open takes its place, and can restart the room.`,
    nobodyCould: 'Nobody opened this room alone, so nobody can go on without them.',
    leaks: (heights: number) =>
      `After ${heights} blocks in a row that are not final, those who are here go on by themselves. Whoever was only cut off may then have another chain.`,
    reopen: 'Every tab of this browser that opens again takes one of the missing places.'
  },

  me: {
    votes: 'Why do I have a vote?',
    waits: 'Why do I not vote yet?',
    votesSentence: 'You are a member of this room, and your node is awake.',
    registered: (height: number) => (height === 0 ? 'You founded this room.' : `Block #${height} made you a member.`),
    registering: 'Your name is on its way into a block.',
    registeringNote: 'That takes a block or two.',
    invited: (name: string) => `${name} has to invite you first.`,
    invitedNote: 'This room takes members by invitation. Your Node screen shows the key that they need.',
    makes: 'You may make blocks.',
    makesNot: 'You make no blocks now.',
    vote: 'You vote on every block.',
    voteNot: 'You do not vote yet.',
    light: 'This device checks what the others decide, and leaves the voting to them.',
    lightStep: 'It keeps no blocks, so it cannot judge new ones.',
    lightNote: 'It takes part in everything else: memes, reactions, allies and transfers.',
    lightHelp: 'choose “Vote, too” on the Live screen. That costs some megabytes an hour.'
  }
}
