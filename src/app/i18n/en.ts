/**
 * The English text of the app shell and the Live screen, and helpers shared by all text files.
 * Messages that contain a value are functions. A translation must have the type `Messages`.
 */
import { plural } from '#core/text/quantities'
import { duration } from './format.ts'
import { ANY_FAMILY, FAMILIES } from './room/families.ts'
import { isolate } from '#core/text/direction'

export { plural }
/** Joins names into a list: `Moth`, `Moth and Fern`, or `Moth, Fern and 3 more`. */
export function listed(names: string[], more: number): string {
  const items = [...names.map(name => isolate(name)), ...(more > 0 ? [`${more} more`] : [])]
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
}
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine']

export const en = {
  families: FAMILIES,
  anyFamily: ANY_FAMILY,
  title: 'Quorumble',
  tagline: 'Consensus you can poke',
  nav: {
    label: 'Screens',
    sections: { room: 'Room', learn: 'Learn', lab: 'Lab', testnet: 'Testnet', you: 'You' },
    tabs: {
      live: 'Live',
      blocks: 'Blocks',
      memes: 'Memes',
      allies: 'Allies',
      apps: 'Apps',
      course: 'Course',
      reference: 'Reference',
      teach: 'Teach',
      simulator: 'Simulator',
      workbench: 'Write a protocol',
      testnet: 'Testnet',
      account: 'Account',
      agent: 'Agent',
      node: 'Node'
    },
    rooms: 'Your rooms',
    help: 'Help'
  },
  close: 'Close',
  cancel: 'Cancel',
  copy: 'Copy',
  copied: (what: string) => `Copied: ${what}.`,
  copyFailed: 'The browser blocked copying. Select the text and copy it manually.',
  checkConnection: 'Check the connection',
  skip: 'Skip to content',
  inPlace: { room: 'In your room:', testnet: 'In your testnet:' },
  you: 'you',
  why: 'Why?',
  listed,
  block: (height: number) => `Block #${height}`,
  theme: {
    label: 'Theme',
    auto: 'System',
    light: 'Light',
    dark: 'Dark',
    next: (now: string) => `Theme: ${now.toLowerCase()}. Change`
  },

  statusBar: {
    label: 'Status',
    simulation: 'Simulation',
    room: (name: string) => `Room “${isolate(name)}”`,
    testnet: (isChaos: boolean): string => (isChaos ? 'Chaos testnet' : 'Testnet'),
    backTo: { room: 'Your node is still in its room', testnet: 'Your node is still in the testnet' },
    whyStopped: 'See why',
    notJoined: 'You have not joined a room',
    join: 'Join a room',
    joining: { room: 'Joining the room', testnet: 'Joining the testnet' },
    restarting: 'Reconnecting to the room',
    failed: 'Not joined',
    unresponsive: 'No response from your node',
    outdated: 'Not following the room',
    removed: 'Removed from the class',
    peers: (n: number) => `linked to ${plural(n, 'node')}`,
    height: (h: number) => `#${h}`,
    heightLabel: 'height',
    final: (h: number) => `final #${h}`,
    votes: 'You vote',
    returning: 'Rejoining',
    votesNot: 'You do not vote yet',
    excluded: 'You are excluded',
    checks: 'You check blocks',
    change: (name: string, height: number) => `Rules change to ${name} from #${height}`,
    adjustment: (height: number) => `The pace or settings change from #${height}`
  },

  now: {
    heading: 'Your agent, your memes, your allies.',
    lead: (nodes: number) =>
      `They win you turns to make a block. These ${NUMBERS[nodes] ?? nodes} computers must agree on each one, even if some fail.`,
    toMatch: 'Play a match',
    toAgent: 'Write an agent',
    join: 'Take part',
    watch: 'Just watch',
    play: 'Play',
    joinNote: 'Join a room, a small blockchain network.',
    joinDetail: 'Your tab becomes one of its computers, called nodes.',
    toCourse: 'New to consensus? Learn it in an hour',
    name: 'Your name',
    nameIsPublic: '(public and permanent)',
    askingForClass: 'Asking the server whether a class is meeting…',
    nameNotSent: 'Your name was not sent, because the server did not say whether a class is meeting here. Try again.',
    joinUnnamed: 'Join under a generated name',
    invite: 'Invite',
    unnamedServer: 'The server',
    avatar: 'Avatar',
    mineWon: 'Mine won!',
    freeSlot: 'Your seat',
    takeFreeSlot: 'Take the free seat and join as a node',
    nodes: 'Nodes',
    nodesMore: (n: number) => `${n} more in the list of nodes`,
    loading: 'The simulation is loading.',
    loadingSlow: 'The simulation is still loading, but you can join now.',
    simFailed: (why: string) => `The simulation could not be started (${why}). You can still join as a node.`,
    forBlock: (h: number) => `for block #${h}`,
    votes: (have: number, all: number) => `${have} of ${plural(all, 'vote')}`,
    noCountdown: 'Waiting',
    madeFinal: (h: number) => `made #${h} final`,
    signers: (signers: number, validators: number) => `${signers} of ${plural(validators, 'validator')}`,
    alone: { server: 'the server alone', authority: 'the authority alone' },
    needed: (quorum: number) => `${quorum} needed`,
    kind: { server: 'the server', bot: 'bot' },
    column: {
      node: 'Node',
      state: 'State',
      head: 'Height',
      final: 'Final',
      link: 'Link',
      votes: 'Votes',
      place: 'Rank'
    },
    state: { online: 'online', offline: 'offline', observer: 'not voting yet', cut: 'out of reach' },
    standing: { validator: 'validator', waiting: 'waiting for a seat', light: 'light node' },
    nodeState: (online: boolean, height: number | null) =>
      online ? (height === null ? 'online' : `online, at block #${height}`) : 'offline',
    strip: 'Newest blocks',
    emptyStrip: 'Waiting for blocks.',
    others: (n: number) => `+${n}`,
    openNode: (name: string) => `${isolate(name)}: details`
  },
  /** A name that is null stands for the user. */
  headline: {
    label: 'Latest block',
    none: 'Waiting for a block.',
    won: (name: string | null, height: number) => `${name === null ? 'You' : isolate(name)} won block #${height}.`,
    voted: (name: string, height: number) => `${isolate(name)} won block #${height}. Your node agreed.`,
    notFinal: (name: string | null, height: number) =>
      `${name === null ? 'Your' : `${isolate(name)}’s`} block #${height} is not final yet.`,
    waits: (name: string | null, height: number) =>
      `${name === null ? 'Your' : `${isolate(name)}’s`} block #${height} is waiting for votes.`,
    heldBack: (loser: string | null, winner: string | null, height: number) =>
      `Nodes held back, so ${isolate(loser ?? 'you')} lost block #${height} to ${isolate(winner ?? 'you')}.`
  },
  blockStatus: {
    tentative: 'tentative',
    proposed: 'proposed',
    notarised: 'notarised',
    final: 'final',
    stale: 'stale',
    fault: 'fault',
    timedOut: 'timed out'
  },

  start: {
    heading: 'Joining',
    restarting: 'Restarting your node',
    steps: {
      server: 'Ask the server for the network’s details',
      worker: 'Load the node',
      node: 'Find the other nodes'
    },
    done: 'done',
    elapsed: (ms: number) => `${duration(ms)} so far`,
    slow: {
      server: 'The server is slow to respond. This tab keeps waiting for it.',
      worker: 'Downloading about 300 kB.',
      node: 'This is taking longer than usual.'
    },
    failed: 'The node could not start',
    crashed: 'Your node has stopped',
    restart: 'Restart the node',
    retry: 'Try again',
    temporary: 'Join as a temporary agent',
    temporaryNote:
      'You can also join without saving anything in this browser. A temporary agent lasts until you reload or close this tab.',
    reload: 'Reload',
    report: 'Copy report',
    reportName: 'report without keys'
  },
  badRoomLink:
    'This room link is damaged: its network ID must be 64 hex digits. Ask for a new link, or scan the QR code again.',
  notFound: {
    heading: 'Screen not found',
    text: (path: string) => `There is no screen at “${path}”.`,
    back: 'Back to the room'
  },
  loadingScreen: 'Loading this screen.',
  failed: 'That did not work',
  screenFailed: 'This part of the page could not be loaded.',
  loadAgain: 'Try again',
  fileFailed: (file: string, status: number) => `Could not load ${file} (HTTP ${status}).`,
  publicKey: 'Public key',
  inLine: 'Proposer ranking'
}

export type Messages = typeof en
