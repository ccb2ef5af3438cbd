/** Text for the Lab screen. */
import type { Act, LabKind, Lie } from '../../bridge/lab'
import { listed, plural } from './en'

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']
const number = (n: number) => NUMBERS[n] ?? String(n)
const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)
const whose = (name: string) => `${name}’s`
const seconds = (ms: number) => `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 1)} s`
/**
 * Formats durations below a second, such as message delays, in milliseconds, and longer ones in
 * seconds.
 */
const soon = (ms: number) => (ms < 1000 ? `${Math.ceil(ms)} ms` : seconds(ms))

const MESSAGE: Record<LabKind, string> = { block: 'block', vote: 'vote', final: 'final vote', proof: 'proof' }
const LIE: Record<Lie, (name: string) => string> = {
  two: name => `${name} sends two blocks`,
  quiet: name => `${name} says nothing`,
  height: name => `${name} claims to be ahead`
}

export const labText = {
  loading: 'The nodes are taking their seats …',
  failed: (why: string) => `The run could not be played (${why}). Reload the page to try again.`,
  instead: (why: string) => `${why} What you see is a run without it.`,
  notARun: 'This link names no run. Here is a new one.',
  time: (ms: number) => `${(ms / 1000).toFixed(3)} s`,

  say: {
    wait: 'Everybody waits for the clock.',
    strikesIn: (ms: number) => `The next block is due in ${seconds(ms)}.`,
    struck: (blocks: number) => `The clock has struck, and ${number(blocks)} blocks are on their way.`,
    turn: (name: string) => `It is ${whose(name)} turn.`,
    turnNote: 'Its block is on the way to the others.',
    first: (name: string) => `${name} is first in line, so its block goes before the others.`,
    counting: (node: string, votes: number, maker: string) => `${node} has ${plural(votes, 'vote')} for ${whose(maker)} block.`,
    missing: (votes: number, needed: number) =>
      `It takes ${number(needed)}. ${capital(number(needed - votes))} ${needed - votes === 1 ? 'is' : 'are'} missing.`,
    arrives: (name: string, ms: number) => `${whose(name)} vote arrives in ${soon(ms)}.`,
    nothing: 'Nothing is under way. In a moment they ask each other again.',
    proved: (node: string, needed: number) => `${node} has ${number(needed)} votes. Now everybody votes once more.`,
    provedNote: (needed: number) => `With ${number(needed)} final votes the block stands for good.`,
    someFinal: (maker: string, knowing: number, here: number) => `${whose(maker)} block is final. ${capital(number(knowing))} of ${number(here)} know it.`,
    someNote: 'The others know it once the last votes arrive. No other block can win any more.',
    final: (maker: string) => `${whose(maker)} block is final, and everybody knows it.`,
    torn: 'The room is torn, and neither half can decide.',
    tornOne: 'The room is torn. One half can still decide.',
    tornNote: (needed: number, left: number, right: number) =>
      `It takes ${number(needed)} votes. There are ${number(left)} on one side and ${number(right)} on the other.`,
    few: (out: string[]) => `Nobody can decide without ${listed(out.slice(0, 3), Math.max(0, out.length - 3))}.`,
    fewNote: (needed: number, here: number) => `It takes ${number(needed)} votes, and ${number(here)} ${here === 1 ? 'is' : 'are'} here.`,
    broken: 'A promise of the protocol is broken.',
    fork: 'Two blocks of one height are final.',
    forkNote: 'That must never happen, and needs a third of the votes in the hands of cheats.'
  },
  quip: {
    more: (votes: number) => `${capital(number(votes))} more!`,
    enough: (votes: number) => `${capital(number(votes))} votes!`,
    mine: 'Mine won!',
    first: 'I am first!'
  },

  seat: {
    out: 'out',
    final: '✓ final',
    votes: (votes: number, needed: number) => `${votes} of ${needed}`,
    finals: (votes: number, needed: number) => `✓ ${votes} of ${needed}`
  },
  block: { voting: 'voting', proved: 'enough votes', final: '✓ final' },

  past: 'What happened',
  future: 'What comes next, if you touch nothing',
  hint: 'Now poke it: choose a node or a message, or draw a line through the ring to tear it.',
  play: 'Play',
  pause: 'Pause',
  back: 'One step back',
  on: 'One step on',
  stepBy: 'Step by',
  steps: { moment: 'moment', message: 'message', block: 'block' },
  slider: 'Time',
  lab: 'Lab',
  levels: 'Levels',
  lessons: 'Lessons',
  practice: 'Live practice room',
  rules: (name: string) => `Rules: ${name}`,
  copyLink: 'Copy link',
  theLink: 'link to this run',
  namesInLink: 'The link holds the names of this room.',
  tooLong: 'This run has too many acts for a link. Undo some of them.',
  undo: 'Undo',
  redo: 'Redo',
  split: 'Tear the room',
  join: 'Join the halves',
  compare: 'All rules side by side',
  newLuck: 'Other luck',
  nodes: 'Nodes',
  digest: 'This run in four words',
  digestNote: 'Whoever opens the link reads the same words, on every device.',

  node: {
    title: (name: string) => `Inside ${name}`,
    out: 'It is out, and hears nothing.',
    waits: (votes: number) => `It waits for ${plural(votes, 'more vote')}.`,
    waitsFinal: (votes: number) => `It has enough votes, and waits for ${plural(votes, 'more final vote')}.`,
    final: (height: number) => `Block #${height} is final for it.`,
    idle: 'It waits for the clock.',
    own: 'its own vote',
    arrived: 'has arrived',
    in: (ms: number) => `in ${soon(ms)}`,
    lost: 'is lost',
    none: 'has not voted',
    knows: (blocks: number, all: number) => `It has ${blocks} of ${plural(all, 'block')}.`,
    convicted: 'The others have proof that it cheated.',
    off: 'Knock it out',
    back: 'Bring it back',
    slow: 'Slow down',
    fast: 'Let it run again',
    forget: 'Forget',
    alone: 'Tear it off',
    across: 'To the other side',
    cheat: 'Or make it cheat:',
    two: 'Two blocks',
    quiet: 'Say nothing',
    height: 'Boast'
  },
  message: {
    title: (name: string, kind: LabKind) => `${whose(name)} ${MESSAGE[kind]}`,
    about: (maker: string, height: number, to: string) => `For ${whose(maker)} block #${height}, on its way to ${to}.`,
    block: (height: number, to: string) => `Block #${height}, on its way to ${to}.`,
    arrives: (ms: number) => `It arrives in ${soon(ms)}.`,
    arrived: 'It has arrived.',
    later: (ms: number) => `It leaves in ${soon(ms)}.`,
    never: 'It never arrives.',
    next: 'Next message',
    lose: 'Lose it',
    loseNote: (to: string) => `${to} never gets it`,
    late: 'Make it late',
    lateNote: (ms: number) => `By ${ms} ms`,
    twice: 'Send it twice',
    twiceNote: (to: string) => `${to} gets two of them`,
    change: 'Change it',
    changeNote: (to: string) => `${to} notices, and drops it`
  },

  act(act: Act, name: (node: number) => string): string {
    if ('message' in act) {
      const { from, to, kind } = act.message
      const what = `${whose(name(from))} ${MESSAGE[kind]} to ${name(to)}`
      return { lose: `${what} is lost`, late: `${what} is late`, twice: `${what}, twice`, change: `${what} is changed` }[act.do]
    }
    if (act.do === 'split') return `Torn: ${listed(act.left.slice(0, 3).map(name), Math.max(0, act.left.length - 3))} on one side`
    if (act.do === 'lie') return LIE[act.how](name(act.node))
    return { off: `${name(act.node)} is out`, forget: `${name(act.node)} forgets`, slow: `${name(act.node)} is slow` }[act.do]
  },
  removeAct: (what: string) => `Undo: ${what}`,
  acts: 'What you have done',
  goToAct: 'Go to this moment',

  search: {
    cheats: 'Look for a fault, with so many cheats',
    look: 'Search',
    stop: 'Stop looking',
    show: 'Show it',
    begun: 'Trying …',
    tried: (runs: number) => `${plural(runs, 'run')} tried, and every promise was kept.`,
    found: (what: 'fork' | 'stall', acts: number) =>
      `${what === 'fork' ? 'Found: two final blocks of one height' : 'Found: the room stands still, though everybody is back'}, with ${plural(acts, 'act')}.`
  },
  edit: {
    from: 'from',
    until: 'until',
    late: 'by',
    unit: 's',
    open: 'to the end',
    change: (what: string) => `Change the times of: ${what}`
  },

  whatIf: {
    heading: 'What this changed',
    nothing: 'Nothing is different.',
    firstAt: (ms: number) => `First difference at ${(ms / 1000).toFixed(3)} s`,
    go: 'Go there',
    both: 'See both',
    was: 'As it was',
    now: 'Now',
    later: (height: number, ms: number) => `#${height} is final ${Math.abs(Math.round(ms))} ms ${ms < 0 ? 'sooner' : 'later'}.`,
    never: (height: number) => `#${height} does not become final in this time.`,
    nowFinal: (height: number) => `#${height} becomes final now.`,
    sameTime: (height: number) => `#${height} is final at the same moment.`,
    messages: (before: number, now: number) => `Messages about it: ${before} → ${now}.`,
    winner: (before: string, now: string) => (before === now ? `${whose(now)} block wins in both.` : `${whose(now)} block wins in place of ${whose(before)}.`)
  },

  heard: {
    title: 'The last minutes of this room',
    link: 'Your room',
    loading: 'Asking this tab’s node what it has heard …',
    nothing: 'Nothing has been heard yet.',
    nothingNote: 'The picture begins with the next block.',
    here: (maker: string, height: number) => `${whose(maker)} block #${height} is here.`,
    several: (blocks: number, height: number) => `${capital(number(blocks))} blocks for #${height} are here.`,
    first: (maker: string) => `${maker} is first in line.`,
    votes: (votes: number, maker: string, height: number) => `${whose(maker)} block #${height} has ${plural(votes, 'vote')}.`,
    proved: (maker: string, height: number) => `${whose(maker)} block #${height} has enough votes.`,
    provedNote: 'Now everybody votes once more.',
    final: (maker: string, height: number) => `${whose(maker)} block #${height} is final.`,
    after: (ms: number) => `${seconds(ms)} after it came.`,
    stands: (height: number) => `Nobody can decide #${height}.`,
    standsFor: (ms: number) => `For ${seconds(ms)} by now.`,
    missing: (names: string[]) => `Not heard yet: ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    silent: (names: string[]) => `Not heard: ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    without: (names: string[]) => `Without a vote of ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    all: 'Everybody has voted.',
    seat: {
      away: 'not heard',
      voted: 'voted',
      final: 'final vote',
      votes: (votes: number) => plural(votes, 'vote'),
      finals: (votes: number) => plural(votes, 'final vote')
    },
    next: 'What came next',
    needsNode: 'This tab is only watching, so it has heard nothing. Once it takes part it keeps the last ten minutes.',
    needsFull: 'A light node hears no votes, so it cannot tell what happened when. The Node screen makes this tab a full one.',
    known: (me: string, messages: number) =>
      `Only what reached ${me}: ${plural(messages, 'message')}. What the others said to each other is not known here, and neither is when a message set out.`,
    minutes: 'The last minutes',
    now: 'Now',
    goOn: 'Go on from here as a simulation',
    goOnNote: (away: string[]) =>
      `The same people${away.length === 0 ? '' : ` without ${listed(away.slice(0, 3), Math.max(0, away.length - 3))}`}, the same rules and pace, and a new chain. There you can touch everything.`,
    goOnWithout: (name: string) => `What if ${name} were out?`,
    chain: 'Chain',
    own: (name: string) => `${name}, this tab`,
    about: (height: number) => `Heard of it about #${height}, counted from the first block:`,
    said: { block: 'Its block', vote: 'Its vote', final: 'Its final vote' },
    nothingSaid: (height: number) => `Nothing was heard of it about #${height}.`,
    silentSince: (time: string) => `Nothing has been heard of it since ${time}.`,
    later: (ms: number) => (ms <= 0 ? 'first' : `after ${soon(ms)}`)
  },

  own: {
    heading: 'Your own rules',
    write: 'Write your own rules',
    yours: 'Yours',
    yoursNote: 'As your script has it.',
    examples: { rank: 'Who goes first', taste: 'A taste', lie: 'A cheat' },
    run: 'Run it',
    trying: 'Trying …',
    missing: 'The editor could not be loaded. Close this, check the connection and open it again.',
    compare: 'Compare',
    remove: 'Remove',
    note: 'JavaScript, without clock or network. It gets nodes with number, name, made and luck, and messages with kind, height and maker. Every node computes the same order, so the four words are the same on every device.',
    trouble: (ms: number, line: number | null, text: string) =>
      `${line === null ? 'At' : `Line ${line}, at`} ${seconds(ms)}: ${text}${text.endsWith('.') ? '' : '.'} The run goes on as if it had said nothing.`,
    tooLong: 'With this script the link would be longer than 2 kB, and some programs cut it. Copy the script itself.'
  },

  written: {
    link: 'Rules that fail',
    heading: 'Rules that fail',
    lead: 'Each sounds right, and was written down by somebody. Choose one: real nodes play it, and the sound rule beside it with the same luck.',
    which: 'Rule',
    playing: 'Both are being played. That takes some seconds …',
    sides: 'By which rule',
    written: 'As written',
    sound: 'Sound rule',
    fault: 'Go to the fault',
    anew: 'Catch it again in another run',
    run: (seed: number) => `This is run ${seed}. The address of this page leads to it.`,
    tried: (n: number) => (n === 0 ? 'The first run is played …' : n === 1 ? 'One run held. The next one …' : `${n} runs held. The next one …`),
    forkNote: 'That must never happen, and this rule lets it.',
    figure: 'Figure',
    back: 'All of them',
    names: {
      'own-block-only': 'Vote only for your own block',
      'lowest-block-hash': 'The lowest block hash wins',
      'leader-only': 'Only the leader’s block counts',
      'revote-without-lock': 'No quorum? Vote again, for another block',
      'tally-all-hashes': 'Count all votes of a height together',
      'received-votes-only': 'Two thirds of the votes that arrived are enough',
      'local-pool': 'Draw the winner from those whom I am linked to',
      'rerolls-with-replacement': 'Draw every backup from everybody again',
      'height-tried-once': 'After seven turns nobody tries again',
      'slot-from-notice': 'My turn counts from when I notice the block',
      'challenge-is-block-hash': 'The hash of a block asks the next question',
      'challenge-only-from-blocks': 'A new question comes only with a new block',
      'plot-not-bound': 'Believe what a block says of its plot',
      'votes-not-persisted': 'Forget after a crash what one has voted for',
      'personality-approves-invalid': 'Let a taste approve an invalid block',
      'veto-for-ever': 'Let a taste veto a valid block for ever'
    } as Record<string, string>
  },

  rows: {
    families: 'Families',
    modes: (family: string) => `Modes of ${family}`,
    which: 'What stands side by side',
    heading: 'One luck, several sets of rules',
    lead: 'The same nodes, the same weather, the same acts. Only who may make a block is different.',
    both: 'Before and after',
    bothLead: 'One luck, two futures.',
    timeToFinal: 'Time to final',
    perBlock: 'Messages per block',
    blocks: 'Blocks',
    waits: 'waits',
    nobody: 'No block is final yet',
    open: (name: string) => `Open the run with ${name}`,
    back: 'Back to one run'
  }
}
