/** Text for the protocol workbench. */
import { WORKBENCH_LIMITS, type Attack, type Fault, type FaultOf } from '#shared/workbench/workbench'
import { plural } from '../en.ts'

const count = (n: number) => n.toLocaleString('en-GB')

/** A fault's name in the diagram, and a longer label for where there is room. */
export type FaultLabel<F> = { name: string; detail?(fault: F): string }

export const workbenchText = {
  protocol: 'Protocol',
  own: 'Your own',
  bug: 'Bug',
  noBug: 'None',
  unknown: 'This link names a protocol or a bug that does not exist here. Choose one above.',
  lead: 'Edit the code that every node runs, then press Attack to search for faults that break it.',
  figure8: 'See Raft’s Figure 8 bug',
  exercises: 'Start the exercises',
  assignment: 'Write an assignment',
  proposerRule: 'Try a proposer rule',
  changedLine: (line: number) => `Line ${line}`,
  bugRemoved: 'Not in this code',
  before: 'The reference has',
  after: 'The bug has',
  plantedHere: (name: string) => `Planted bug: ${name}`,

  code: 'Protocol code',
  result: 'Result',
  run: 'Run',
  runHint: 'One run without faults (Ctrl+Shift+Enter or ⌘⇧Enter)',
  attack: 'Attack',
  attackHint: 'Search for faults that break the protocol (Ctrl+Enter or ⌘Enter)',
  stop: 'Stop',
  stopHint: 'Stop (Escape)',
  starting: 'Starting …',
  searching: (runs: number, of: number) => `Searching: run ${count(runs)} of ${count(of)}`,
  shrinking: (faults: number) => `Found a failure. Simplifying it: ${plural(faults, 'fault')} left`,
  stopped: (runs: number) => (runs === 0 ? 'Stopped.' : `Stopped. The first ${count(runs)} runs passed every check.`),
  stoppedShrinking: 'Stopped while simplifying a failure. Attack again to see it.',
  ran: (seed: number) => `One run without faults (random seed ${seed}).`,
  passedRun: 'Attack tries it with faults.',
  failedRun: 'It fails even on a good network.',
  found: (run: number, faults: number) =>
    faults === 0 ? 'It fails without any fault.' : `Broken in run ${count(run)}, by ${plural(faults, 'fault')}.`,
  notProof: 'Every check held in these runs. That is evidence, not proof.',
  stillFails: 'The last counterexample still fails.',
  noLongerFails: 'The last counterexample no longer fails.',
  survivedBelow: 'Its run is shown below.',
  savedFails: (faults: number) => `Replayed the saved counterexample, with ${plural(faults, 'fault')}.`,
  savedPasses: 'The saved counterexample does not break this code. Attack searches for another.',
  cannotRun: 'The code cannot run.',
  cannotStart: 'The workbench failed, not your code.',
  faultyChecks: { headline: 'The assignment could not judge this code.', detail: 'Show this message to its author.' },
  goToLine: (line: number) => `Go to line ${line}`,
  stale: 'The code has changed since this result. Run or attack it again.',

  theLink: 'link to this code and its counterexample',
  linkTooLong: 'This code is too long for a link. Download it to share it.',
  embedTitle: 'Quorumble protocol workbench',
  download: 'Download',
  open: 'Open file',
  reset: 'Reset',
  widen: 'Widen',
  narrow: 'Narrow',
  widthHint: 'Change the width of the editor',
  saved: 'Your changes are saved in this browser.',
  notSaved: 'This browser cannot save your code, because its storage is blocked or full. Download the code to keep it.',
  fromLink: 'This code comes from a link. If you edit it, your own draft moves to Earlier versions.',
  showDraft: 'Show my draft',
  replaced: 'The code that was here is kept under Earlier versions.',
  undo: 'Undo',
  openProblems: {
    damagedLink:
      'This link is damaged or cut short, so its code was not opened. Ask for the link again, or for a file.',
    newerLink: 'This link comes from a newer version of Quorumble. Reload the page, or ask for a file.',
    tooLarge: `This file is too large. A protocol or an assignment has at most ${count(WORKBENCH_LIMITS.sourceLength)} characters.`,
    notText:
      'This file is empty or cannot be read as text. Save the protocol or assignment as plain text in UTF-8, not as a Word, RTF or PDF document.',
    scenario: 'The code was opened without its counterexample, which is damaged or comes from a newer version.'
  },

  settings: 'Search settings',
  settingsSummary: (runs: number, seed: number, off: number, beyond: number) =>
    `${count(runs)} runs, random seed ${seed}, ${off === 0 ? 'the model’s attacks' : `${plural(off, 'attack')} off`}${beyond === 0 ? '' : `, ${beyond} beyond the model`}`,
  invalidSettings: 'Correct the runs or the seed',
  runs: 'Runs',
  seed: 'Random seed',
  seedNote: 'The seed fixes every random choice, so the same seed repeats the same search.',
  attacksLegend: 'Attacks that the protocol’s model allows',
  beyondLegend: 'Beyond the model: a correct protocol need not survive these',
  attacks: {
    delay: { option: 'Delay messages', noun: 'late messages' },
    loss: { option: 'Lose messages', noun: 'lost messages' },
    crash: { option: 'Crash up to f nodes permanently', noun: 'a permanent crash' },
    restart: { option: 'Restart nodes', noun: 'restarts' },
    twins: { option: 'Run a Byzantine node as twins', noun: 'twins' },
    alter: { option: 'Alter a Byzantine node’s messages or code', noun: 'altered messages' },
    duplicate: { option: 'Deliver messages twice', noun: 'duplicated messages' },
    drift: { option: 'Make clocks run fast or slow', noun: 'drifting clocks' }
  } satisfies Record<Attack, { option: string; noun: string }>,
  faults: {
    partition: { name: 'partition' },
    hold: { name: 'held' },
    alter: { name: 'altered' },
    crash: { name: 'crash' },
    slow: { name: 'slow' },
    duplicate: { name: 'duplicated' },
    drift: { name: 'drift', detail: ({ percent }) => `clock at ${percent}%` },
    mutate: { name: 'changed code', detail: ({ line }) => `line ${line} changed` }
  } satisfies { [Kind in Fault['kind']]: FaultLabel<FaultOf<Kind>> },

  reference: 'API reference',
  referenceSummary: 'Exports, node, checks and keys',
  exportsHeading: 'What the file exports',
  exports: [
    ['model', "'crash' or 'byzantine': the faults that the protocol must survive."],
    ['nodes', `The number of nodes, at most ${WORKBENCH_LIMITS.nodes}.`],
    ['goal', "'value' for one decision in slot 0, 'log' for one in each slot, or 'store' for a key-value store."],
    ['start(node)', 'Called when a node starts, and again after each restart.'],
    ['receive(node, from, message)', 'Called for each message. Nobody can forge the sender’s id.'],
    ['timeout(node, name)', 'Called when a timer expires.'],
    [
      'invariant(nodes)',
      'Optional. After every step, it sees the id, isUp, state and disk of each honest node. Return a sentence to stop the run as a violation.'
    ]
  ],
  membersHeading: 'Members of node',
  members: [
    ['id', 'This node’s number, from 0 to n − 1.'],
    ['n', 'The number of nodes.'],
    ['f', 'How many faulty nodes the model allows for n.'],
    ['now', 'Virtual milliseconds since the run began, on this node’s clock.'],
    ['input', 'What an assignment gives this node, if anything.'],
    ['state', 'An object for your variables. A restart empties it.'],
    ['disk', 'An object that survives a restart.'],
    ['send(to, message)', 'Sends a copy of a JSON object, which needs a type.'],
    ['broadcast(message)', 'Sends to every node, including this one.'],
    ['setTimer(name, ms)', 'Calls timeout after ms. Replaces a timer of that name.'],
    ['clearTimer(name)', 'Cancels the timer of that name.'],
    ['nextValue()', 'Returns a new string that a client wants decided. Under attack, nobody can predict it.'],
    ['decide(slot, value)', 'Decides a value permanently. In a log, null fills a slot.'],
    ['random()', 'Returns a seeded number from 0 up to 1.'],
    ['sign(data)', 'Returns { signer, data, signature }, which others can pass on.'],
    ['verify(signed)', 'Returns whether signed.signer really signed signed.data. Check who the signer is.']
  ] as const,
  storeHeading: 'Messages of a store (crash model only)',
  storeMessages: [
    [
      "{ type: 'request', client, id, op, key, value }",
      "Comes from a client. op is 'get', 'put' or 'append', and a missing key reads as an empty string. After 400 ms without a reply, the client sends it to the next node."
    ],
    ["{ type: 'reply', id, value }", 'Any node may send this to the client. Only a get needs a value.']
  ],
  checksHeading: 'What is checked',
  checks: [
    ['Agreement', 'Honest nodes never decide different values in one slot.'],
    ['Validity', 'Every decided value came from nextValue(). A store may decide anything.'],
    ['Linearizability', 'Each operation of a store seems to take effect once, between its request and its reply.'],
    [
      'Termination',
      `Every honest node that is up decides within ${WORKBENCH_LIMITS.terminationMs / 1000} s after the last fault ends. A log needs a new value and no holes before it, and a store must answer its clients.`
    ]
  ],
  notes: [
    'An assignment may have its own rules for validity and termination, which its task describes.',
    'A message takes 5 to 45 ms on a good network. The output of console.log appears beside its step.',
    'Ctrl+Enter attacks, Ctrl+Shift+Enter runs and Escape stops. On a Mac, use ⌘. Ctrl+Space offers completions.'
  ],

  starter: `// Node 0 picks a value and tells everyone.
// Run shows that this works on a good network.
// Attack shows why that is not enough.

export const model = 'crash' // or 'byzantine'
export const nodes = 3
export const goal = 'value' // or 'log' or 'store'

// Called at the start, and after each restart.
export function start(node) {
  if (node.id === 0) {
    const value = node.nextValue()
    node.broadcast({ type: 'propose', value })
  }
}

// Called for each message that arrives.
export function receive(node, from, message) {
  if (message.type === 'propose') {
    node.decide(0, message.value)
  }
}

// Called when a timer from node.setTimer expires.
export function timeout(node, name) {}

// Optional: a rule about all nodes, checked after
// each step. Return a sentence if it is broken.
// export function invariant(nodes) {}
`
}
