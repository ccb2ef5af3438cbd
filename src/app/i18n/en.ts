/**
 * The English text of the app shell and the Live screen, and helpers shared by all text files.
 * Messages that contain a value are functions. A translation must have the type `Messages`.
 *
 * Text that a node produces, such as status reasons and events, is defined in the node's code.
 */
import type { Transport } from '../../bridge/views'
import type { StartStep } from '../state/node/thisTab.svelte'
import { duration } from '../logic/format'
import { ANY_FAMILY, FAMILIES } from './families'

export const plural = (n: number, one: string, many = `${one}s`) => `${n} ${n === 1 ? one : many}`
const NTH = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh']
/** Joins names into a list: `Moth`, `Moth and Fern`, or `Moth, Fern and 3 more`. */
export const listed = (names: string[], more: number) =>
  more > 0 ? `${names.join(', ')} and ${more} more` : names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine']

export const en = {
  families: FAMILIES,
  anyFamily: ANY_FAMILY,
  title: 'Quorumble',
  tagline: 'Consensus you can poke',
  nav: {
    label: 'Screens',
    live: 'Live',
    back: 'Look back',
    make: 'Make',
    try: 'Experiment',
    lab: 'Lab',
    experiment: 'Practice room',
    you: 'You',
    now: 'Live',
    chain: 'Chain',
    memes: 'Memes',
    alliances: 'Allies',
    agent: 'Agent',
    miner: 'Turns',
    node: 'Node',
    proof: 'Proofs',
    learn: 'Learn',
    help: 'Help'
  },
  close: 'Close',
  cancel: 'Cancel',
  copy: 'Copy',
  copied: (what: string) => `Copied: ${what}.`,
  copyFailed: 'The browser did not allow copying. Select the text and copy it by hand.',
  skip: 'Skip to content',
  you: 'you',
  why: 'Why?',
  listed,
  block: (height: number) => `Block #${height}`,
  theme: { label: 'Theme', auto: 'As the system', light: 'Light', dark: 'Dark', next: (now: string) => `Theme: ${now.toLowerCase()}. Change` },

  statusBar: {
    label: 'Status',
    simulation: (nodes: number) => `Simulation, ${plural(nodes, 'node')}`,
    notRunning: 'Simulation is loading',
    joining: 'Joining',
    failed: 'Not joined',
    peers: (n: number) => plural(n, 'peer'),
    height: (h: number) => `#${h}`,
    heightLabel: 'height',
    final: (h: number) => `final #${h}`,
    votes: 'You vote',
    votesNot: 'You do not vote yet',
    checks: 'You check blocks',
    family: 'family',
    change: (name: string, height: number) => `${name} from #${height}`
  },

  experiment: {
    heading: 'What happens if…',
    lead: 'A practice room in this tab. Whatever you break here, the real one goes on.',
    rules: 'Other rules',
    failed: (why: string) => `The practice room could not be started (${why}).`
  },
  now: {
    heading: (nodes: number, question: string) => `${NUMBERS[nodes] ?? nodes} ${nodes === 1 ? 'node' : 'nodes'}. ${question}`,
    lead: (rule: string) => `${rule} More than two thirds of the votes make a block final.`,
    join: 'Take part',
    watch: 'Just watch',
    joinNote: 'Your browser tab can be the next one.',
    guide: 'Step by step: my first agent',
    mark: 'Mark',
    table: (nodes: number) => (nodes === 1 ? 'One node as a table' : `All ${nodes} nodes as a table`),
    mineWon: 'Mine won!',
    tryOut: 'What if some of them fail, or lie apart?',
    seat: 'Your seat',
    takeSeat: 'Take the free seat: be a node',
    nodes: 'Nodes',
    nodesMore: (n: number) => `${n} more in the table`,
    nodesCapped: (shown: number, all: number) => `The first ${shown} of ${all}.`,
    loading: 'The simulation is loading.',
    loadingSlow: 'The simulator is still on its way. The button does not wait for it.',
    simFailed: (why: string) => `The simulation could not be started (${why}). You can be a node all the same.`,
    forBlock: (h: number) => `for block #${h}`,
    votes: (have: number, need: number) => `${have} of ${plural(need, 'vote')}`,
    messagesDropped: (n: number) => `${n} more messages not drawn`,
    column: { node: 'Node', state: 'State', head: 'Height', final: 'Final', link: 'Link', votes: 'Votes', place: 'Place' },
    state: { online: 'here', offline: 'gone', observer: 'not voting yet', cut: 'cut off' },
    nodeState: (online: boolean, height: number | null) => (online ? (height === null ? 'here' : `here, at block #${height}`) : 'gone'),
    strip: 'Newest blocks',
    emptyStrip: 'No blocks yet.',
    others: (n: number) => `+${n}`,
    winner: 'Why it won',
    chips: 'What you can do now',
    feed: 'What happened',
    feedFilter: 'Show',
    feedEmpty: 'Nothing yet. It will not take long.',
    filters: { all: 'All', blocks: 'Blocks', social: 'Social', network: 'Network', faults: 'Faults' },
    pause: 'Pause',
    play: 'Play',
    knock: 'Knock a node offline',
    knocked: (name: string) => `${name} is offline.`,
    bringBack: (name: string) => `Bring ${name} back`,
    split: 'Split 3/2',
    cutOne: 'Cut off',
    healOne: 'Reconnect',
    cutDone: 'You are cut off.',
    healDone: 'Reconnected. The chains come together now.',
    openNode: (name: string) => `${name}: details`,
    simSeed: 'Seed',
    copySeed: 'Copy a link to this very simulation'
  },
  picker: { family: 'Family', mode: 'Mode' },

  story: {
    checkpoint: (name: string) => `A checkpoint made ${name}’s block final.`,
    unknown: (name: string) => `More than two thirds voted for ${name}’s block.`,
    tentative: (name: string | null) => `${name === null ? 'Your' : `${name}’s`} block is not final yet: votes are missing.`,
    andYou: (story: string, rank: number) => `${story.replace(/\.$/, '')}; you were ${NTH[rank] ?? `number ${rank + 1}`}.`
  },
  outcome: { won: 'won', waiting: 'not needed', missing: 'no block came', disqualified: 'two blocks: out' },
  blockStatus: {
    tentative: 'tentative',
    proposed: 'proposed',
    notarised: 'notarised',
    final: 'final',
    stale: 'stale',
    fault: 'fault'
  },

  start: {
    heading: 'Joining',
    steps: { server: 'Ask where the network is', worker: 'Load the node', node: 'Open keys and blocks, find the others' } satisfies Record<StartStep, string>,
    done: 'done',
    elapsed: (ms: number) => `${duration(ms)} so far`,
    slow: {
      server: 'The server takes its time. After 4 seconds the tab looks for others by itself.',
      worker: 'About 300 kB are on their way.',
      node: 'This is taking longer than usual.'
    } satisfies Record<StartStep, string>,
    noServer: 'No server here: tabs of this browser find each other.',
    failed: 'The node could not start',
    retry: 'Try again',
    temporary: 'Join as a temporary agent',
    temporaryNote: 'You can also join without storage. A temporary agent lasts until you reload or close this tab.',
    reload: 'Reload',
    report: 'Copy report',
    reportName: 'report without keys'
  },
  badRoomLink: 'This room link is damaged: the network’s name in it must be 64 hex digits. Ask for it again, or scan the code once more.',
  notFound: { heading: 'There is no such screen', text: (path: string) => `Nothing is at “${path}”.`, back: 'Back to the room' },
  loadingScreen: 'Loading this screen.',
  failed: 'That did not work',
  screenFailed: 'This part of the page could not be loaded.',
  publicKey: 'Public key',
  inLine: 'Who was in line',
  transport: {
    webrtc: ['direct', 'Straight from browser to browser over WebRTC. Goes on when the server dies.'],
    tab: ['tab', 'Another tab of this browser, without any network.'],
    websocket: ['server', 'A WebSocket to a server that is itself a node.'],
    relayed: ['relayed', 'Through a relay that passes sealed bytes on. Ends when the relay does.']
  } satisfies Record<Transport, [string, string]>
}

export type Messages = typeof en
