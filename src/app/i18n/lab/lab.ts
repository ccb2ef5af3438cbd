/** Text for the Lab screen. */
import type { LabAction, LabMessageKind, ByzantineBehaviour } from '#shared/lab/lab'
import { listed, plural } from '../en.ts'
import { isolate } from '#core/text/direction'
import { capitalise, seconds } from '../format.ts'

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten']
export const number = (n: number) => NUMBERS[n] ?? String(n)
export const possessive = (name: string) => `${isolate(name)}’s`
const shortSeconds = (ms: number) => seconds(ms, ms < 10_000 ? 2 : 1)
/**
 * Formats durations below a second, such as message delays, in milliseconds, and longer ones in
 * seconds.
 */
export const shortDuration = (ms: number) => (ms < 1000 ? `${Math.ceil(ms)} ms` : shortSeconds(ms))

export const MESSAGE: Record<LabMessageKind, string> = {
  block: 'block',
  vote: 'vote',
  final: 'commit vote',
  proof: 'proof'
}
const BYZANTINE_FAULT: Record<ByzantineBehaviour, (name: string) => string> = {
  two: name => `${isolate(name)} equivocates`,
  quiet: name => `${isolate(name)} goes silent`,
  height: name => `${isolate(name)} claims a false height`
}

export const labText = {
  loading: 'Starting the simulated nodes …',
  failed: (why: string) => `The simulation failed (${why}). Reload the page to try again.`,
  instead: (why: string) => `${why} The run is shown without this change.`,
  cutLink: 'This link has been cut short, so a new run was started. Ask for the whole link, which ends in “&z=1”.',
  notARun: 'This link does not describe a valid run, so a new run was started.',
  time: (ms: number) => seconds(ms, 3),

  nodeStatus: {
    out: 'crashed',
    final: '✓ final',
    votes: (votes: number) => plural(votes, 'vote'),
    finals: (votes: number) => plural(votes, 'commit')
  },
  block: {
    proved: 'notarised',
    final: '✓ final',
    needs: (quorum: number) => `quorum: ${quorum}`,
    voting: 'voting',
    finalAfter: (ms: number) => `final after ${shortSeconds(ms)}`,
    notFinal: 'not final'
  },
  legend: {
    label: 'Legend',
    block: 'block',
    vote: 'vote',
    commit: 'commit vote',
    lost: 'lost',
    notarised: 'notarised',
    final: 'final'
  },
  proposed: (height: number) => `#${height} proposed`,
  tick: (ms: number) => `${Number((ms / 1000).toFixed(1))} s`,
  faultFlags: {
    lose: 'dropped',
    late: 'delayed',
    twice: 'sent twice',
    change: 'corrupted',
    off: 'crash',
    forget: 'data loss',
    slow: 'slow',
    lie: 'Byzantine',
    split: 'split'
  },
  side: (voters: number, quorum: number) =>
    voters >= quorum ? 'has a quorum' : `${plural(quorum - voters, 'vote')} short of a quorum`,

  past: 'What happened',
  future: 'What happens next if you change nothing',
  hint: 'Split the network or crash a node. For other faults, choose a node or a message, or draw a line through the ring.',
  shortHint: 'Split the network, crash a node, or tap any node or message.',
  play: 'Play',
  pause: 'Pause',
  back: 'One step back',
  on: 'One step forward',
  stepBy: 'Step by',
  steps: { moment: 'event', message: 'message', block: 'block' },
  slider: 'Time',
  protocol: 'Protocol',
  protocols: { bft: 'Voting (BFT)', chain: 'Longest chain', both: 'Both' },
  rules: (summary: string) => `Proposer rule: ${summary}`,
  settings: 'Proposer rule and settings',
  copyLink: 'Copy link',
  theLink: 'link to this run',
  namesInLink: 'The link includes the names of this room’s members.',
  tooLong: 'This run has too many faults to fit in a link. Undo some of them.',
  undo: 'Undo',
  redo: 'Redo',
  earlierRun: 'My earlier run',
  split: 'Split',
  join: 'Reconnect',
  crash: 'Crash a node',
  shortCrash: 'Crash',
  compare: 'Compare rules',
  newSeed: 'New random seed',
  newRun: 'New run',
  olderRules: (version: number) =>
    `This run came from a link that uses version ${version} of the rules. “New run” uses the current version.`,
  digestPending: 'still being computed',
  nodes: 'Nodes',
  digest: 'Fingerprint of this run',
  digestNote:
    'These four words are a short hash of this run. Every device that opens its link shows the same four words.',

  node: {
    title: (name: string) => `Inside ${isolate(name)}`,
    out: 'This node has crashed. It sends and receives nothing.',
    waits: (votes: number, quorum: number) =>
      `It has ${plural(votes, 'vote')} for the leading block. A quorum is ${quorum}.`,
    waitsFinal: (votes: number, quorum: number) =>
      `It has notarised the block and has ${plural(votes, 'commit vote')}. Finality takes ${quorum}.`,
    noVotes: 'No node has voted in this round yet.',
    final: (height: number) => `This node has finalised block #${height}.`,
    idle: 'This node is waiting for the next round.',
    votes: { vote: 'Votes', final: 'Commit votes' },
    own: '✓ own',
    arrived: '✓',
    in: (ms: number) => `in ${shortDuration(ms)}`,
    lost: 'lost',
    none: 'none',
    knows: (blocks: number, all: number) => `It has ${blocks} of the ${plural(all, 'proposed block')}.`,
    convicted: 'Another node holds evidence that this node equivocated.',
    off: 'Crash it',
    back: 'Restart it',
    slow: 'Slow down',
    fast: 'Normal speed',
    forget: 'Wipe data',
    alone: 'Isolate it',
    across: 'Switch sides',
    byzantine: 'Or make it Byzantine, so that it breaks the rules:',
    two: 'Equivocate',
    quiet: 'Go silent',
    height: 'Fake height'
  },
  message: {
    title: (name: string, kind: LabMessageKind) => `${possessive(name)} ${MESSAGE[kind]}`,
    about: (proposer: string, height: number, to: string) =>
      `Sent to ${isolate(to)}, for ${possessive(proposer)} block #${height}.`,
    block: (height: number, to: string) => `Block #${height}, sent to ${isolate(to)}.`,
    arrives: (ms: number) => `This message arrives in ${shortDuration(ms)}.`,
    arrived: 'This message has arrived.',
    later: (ms: number) => `This message will be sent in ${shortDuration(ms)}.`,
    never: 'This message never arrives.',
    rejected: 'This message is corrupted, so its receiver rejects it.',
    unsent: 'This message is not sent in this run.',
    next: 'Next message',
    lose: 'Drop it',
    loseNote: (to: string) => `This copy never reaches ${isolate(to)}`,
    late: 'Delay it',
    lateNote: (ms: number) => `By ${ms} ms`,
    twice: 'Send it twice',
    twiceNote: (to: string) => `Two copies go to ${isolate(to)}`,
    change: 'Corrupt it',
    changeNote: (to: string) => `${isolate(to)} rejects the bad signature`
  },

  act(act: LabAction, name: (node: number) => string): string {
    if ('message' in act) {
      const { from, to, kind } = act.message
      const what = `${possessive(name(from))} ${MESSAGE[kind]} to ${isolate(name(to))}`
      return {
        lose: `${what} is dropped`,
        late: `${what} is delayed`,
        twice: `${what} is sent twice`,
        change: `${what} is corrupted`
      }[act.do]
    }
    if (act.do === 'split')
      return `Split: ${listed(act.left.slice(0, 3).map(name), Math.max(0, act.left.length - 3))} on one side`
    if (act.do === 'lie') return BYZANTINE_FAULT[act.how](name(act.node))
    return {
      off: `${isolate(name(act.node))} crashes`,
      forget: `${isolate(name(act.node))} loses its data`,
      slow: `${isolate(name(act.node))} is slow`
    }[act.do]
  },
  removeAct: (what: string) => `Undo: ${what}`,
  acts: 'Faults you have added',
  goToAct: 'Go to this moment',

  search: {
    byzantineCount: 'Search for a fork or a stall. Byzantine nodes:',
    start: 'Search',
    stop: 'Stop searching',
    show: 'Show it',
    begun: 'Searching …',
    tried: (runs: number) => `No fork or stall was found in ${plural(runs, 'run')}.`,
    found: (what: 'fork' | 'stall', acts: number) =>
      `Found a run with ${plural(acts, 'fault')} in which ${what === 'fork' ? 'two different blocks become final at the same height' : 'the chain stalls even after all nodes are back'}.`
  },
  edit: {
    from: 'from',
    until: 'until',
    late: 'by',
    unit: 's',
    open: 'to the end',
    change: (what: string) => `Edit the timing of: ${what}`
  },

  recorded: {
    title: 'The last few minutes in this room',
    link: 'Replay your room',
    loading: 'Loading the messages that your node recorded …',
    nothing: 'No messages recorded yet.',
    nothingNote: 'The replay starts with the next block.',
    here: (proposer: string, height: number) => `${possessive(proposer)} block #${height} has arrived.`,
    several: (blocks: number, height: number) =>
      `${capitalise(number(blocks))} proposals for block #${height} have arrived.`,
    first: (proposer: string) => `${possessive(proposer)} block has the best rank among them.`,
    votes: (votes: number, proposer: string, height: number) =>
      `${possessive(proposer)} block #${height} has ${plural(votes, 'vote')}.`,
    proved: (proposer: string, height: number) => `${possessive(proposer)} block #${height} is notarised.`,
    provedNote: 'A quorum voted for it. A quorum of commit votes makes it final.',
    final: (proposer: string, height: number) => `${possessive(proposer)} block #${height} is final.`,
    after: (ms: number) => `It was finalised ${shortSeconds(ms)} after it arrived.`,
    stands: (height: number) => `Block #${height} is still not final.`,
    standsFor: (ms: number) => `The round has lasted ${shortSeconds(ms)} so far.`,
    missing: (names: string[]) => `No vote yet from ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    silent: (names: string[]) => `No messages from ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    without: (names: string[]) =>
      `No vote had arrived from ${listed(names.slice(0, 4), Math.max(0, names.length - 4))}.`,
    all: 'Every other node has voted.',
    nodeStatus: {
      away: 'silent',
      voted: 'voted',
      final: 'commit vote',
      votes: (votes: number) => plural(votes, 'vote'),
      finals: (votes: number) => plural(votes, 'commit vote')
    },
    next: 'What happened next',
    needsNode:
      'This tab is only watching, so it has recorded no messages. Once you take part, it records the last ten minutes.',
    needsFull:
      'A light node receives no votes, so it cannot replay them. You can make this tab a full node under You › Node.',
    known: (me: string, messages: number) =>
      `This replay shows only the ${plural(messages, 'message')} that reached ${me}. It cannot show messages between other nodes, or when a message was sent.`,
    minutes: 'The last few minutes',
    now: 'Now',
    goOn: 'Continue as a simulation',
    goOnNote: (away: string[]) =>
      `The simulation starts a new chain with the same rules, block interval and members${away.length === 0 ? '' : `, except ${listed(away.slice(0, 3), Math.max(0, away.length - 3))}`}. You can add any fault to it.`,
    goOnWithout: (name: string) => `What if ${isolate(name)} crashed?`,
    chain: 'Back to the blocks',
    notRecorded: (height: number) =>
      `Block #${height} is not in the recording, which starts shortly after this tab joins and keeps ten minutes.`,
    own: (name: string) => `${isolate(name)}, this tab`,
    about: (height: number) => `Messages from this node for block #${height}, timed from the first proposal:`,
    received: { block: 'Its block', vote: 'Its vote', final: 'Its commit vote' },
    nothingReceived: (height: number) => `No messages for block #${height} arrived from this node.`,
    silentSince: (time: string) => `No messages have arrived from this node since ${time}.`,
    later: (ms: number) => (ms <= 0 ? 'first' : `after ${shortDuration(ms)}`)
  },

  own: {
    heading: 'Your proposer rule',
    write: 'Write a proposer rule',
    scope: 'Change who proposes in this protocol, or how a node behaves. Start from an example.',
    wholeProtocol: 'Write a whole protocol instead',
    yours: 'Yours',
    yoursNote: 'Your script ranks the proposers.',
    examples: { rank: 'Proposer ranking', taste: 'Vote delay', lie: 'Byzantine node' },
    run: 'Run it',
    trying: 'Checking …',
    missing: 'The editor could not be loaded. Close this panel, check your connection and open it again.',
    compare: 'Compare',
    remove: 'Remove',
    restore: 'Restore my script',
    saved: 'Your draft is saved in this browser.',
    notSaved: 'This browser cannot save your draft, so copy it before you close the page.',
    note: 'Write the script in JavaScript. The script has no access to a clock or the network. Each node object has the fields “number”, “name”, “made” (its blocks so far) and “luck” (a random number). Each message has “kind”, “height” and “proposer”. Every node computes the same ranking of proposers, so the run is identical on every device.',
    scriptError: (ms: number, line: number | null, text: string) =>
      `${line === null ? 'At' : `Line ${line}, at`} ${shortSeconds(ms)}: ${text}${text.endsWith('.') ? '' : '.'} The run continues as if the script had returned nothing.`,
    tooLong:
      'This script would make the link longer than 2 kB, which some apps cut off. Copy and share the script itself instead.'
  },

  written: {
    link: 'Rules that fail',
    heading: 'Rules that fail',
    lead: 'Each of these rules sounds reasonable but has a flaw. Choose one to compare it with a sound (correct) rule. Both simulations use the same random seed.',
    which: 'Rule',
    playing: 'Simulating both rules. This takes a few seconds …',
    sides: 'Rule to show',
    written: 'Flawed rule',
    sound: 'Sound rule',
    fault: 'Go to the failure',
    findAgain: 'Find it in another run',
    run: (seed: number) => `This run uses seed ${seed}. Share this page’s address to reproduce it.`,
    tried: (n: number) =>
      n === 0
        ? 'Simulating the first run …'
        : n === 1
          ? 'One run did not fail. Trying the next …'
          : `${n} runs did not fail. Trying the next …`,
    metric: 'Metric',
    back: 'All rules',
    names: {
      'own-block-only': 'Vote only for your own block',
      'lowest-block-hash': 'The lowest block hash wins',
      'leader-only': 'Only the leader’s block counts',
      'revote-without-lock': 'If there is no quorum, vote again for another block',
      'tally-all-hashes': 'Add up the votes at a height, whichever block they are for',
      'received-votes-only': 'Count a quorum from only the votes that arrived',
      'local-pool': 'Choose the leader from your own connected peers',
      'rerolls-with-replacement': 'Allow the same node to be drawn again as a backup',
      'height-tried-once': 'Give up on a block after seven missed turns',
      'slot-from-notice': 'Start your time slot when you notice the previous block',
      'challenge-is-block-hash': 'Derive the next challenge from the block hash',
      'challenge-only-from-blocks': 'Issue a new challenge only after a new block',
      'plot-not-bound': 'Trust a block’s claim about its proposer’s disk space',
      'votes-not-persisted': 'Do not save your votes before a crash',
      'forced-restart': 'Replace missing validators after a timeout',
      'personality-approves-invalid': 'Let a validator approve an invalid block that it likes',
      'veto-for-ever': 'Let a validator reject a valid block indefinitely'
    } as Record<string, string>
  },

  rows: {
    families: 'All families',
    modes: (family: string) => `Modes of ${family}`,
    which: 'What to compare',
    heading: 'The same run under different rules',
    lead: 'Each run has the same nodes, network delays and faults. Only the rule for choosing proposers differs.',
    back: 'Back to one run'
  }
}
