/** The server's flags and environment variables, and the help that is derived from them. */
import { formatFlags, HELP_FLAG } from './flags.ts'
import type { FlagTable } from './flags.ts'
import { LOG_FLAG } from './logOption.ts'
import { DEFAULT_ROOM_BYTES } from '../../rooms/limits.ts'
import { COMMITTEE_SEATS, LEAK_HEIGHTS, SLEEP_DELAY_S } from './optionValues.ts'

/** The default data folder when the server runs from a source checkout. */
export const DEFAULT_DATA_DIRECTORY = './data'

export const SERVER_FLAGS = {
  port: { value: '<number>', env: 'PORT', help: 'TCP port (default: 8080)' },
  host: {
    value: '<address>',
    env: 'HOST',
    help: 'address to listen on (default: 127.0.0.1); 0.0.0.0 allows the local network'
  },
  'public-url': {
    value: '<url>',
    env: 'QUORUMBLE_PUBLIC_URL',
    help: "the address that students open, such as https://school.example/class/ (default: this machine's likeliest)"
  },
  'teacher-url': { help: "print the teacher's address and exit" },
  'operator-url': { help: 'print the link with which you make and manage rooms in a browser, and exit' },
  'visitor-rooms': {
    env: 'QUORUMBLE_VISITOR_ROOMS',
    help: 'let any visitor make a room, which has tighter limits and expires; by default only the operator can'
  },
  'sleep-after': {
    value: '<seconds|off>',
    env: 'QUORUMBLE_SLEEP_AFTER',
    help: `stop a room that nobody has used for this long, until someone comes (default: ${SLEEP_DELAY_S.default})`
  },
  'room-disk': {
    value: '<MB>',
    env: 'QUORUMBLE_ROOM_DISK',
    help: `stop a room when it has grown to this size (default: ${DEFAULT_ROOM_BYTES / 1_000_000}); the main room has no limit`
  },
  'allow-host': {
    value: '<name,...>',
    env: 'QUORUMBLE_ALLOW_HOST',
    help: 'serve the class under these domain names over plain http; IP addresses and local names always work'
  },
  'ice-server': {
    value: '<url,...>',
    repeatable: true,
    env: 'QUORUMBLE_ICE_SERVER',
    help:
      'STUN or TURN servers for direct links between different networks (default: none), for example ' +
      'stun:turn.example:3478 or turn:user:password@turn.example:3478'
  },
  data: {
    value: '<folder>',
    env: 'QUORUMBLE_DATA',
    help: `folder for keys and blocks (default: ${DEFAULT_DATA_DIRECTORY})`
  },
  app: {
    value: '<file,...>',
    repeatable: true,
    env: 'QUORUMBLE_APP',
    help: 'host this HTML file on the Apps screen; it stays until the teacher withdraws it'
  },
  'new-network': { env: 'QUORUMBLE_NEW_NETWORK', help: 'set the current room aside and create a new one' },
  reopen: { value: '<folder name>', help: 'set the current room aside and return to one that was set aside earlier' },
  'practice-nodes': {
    negated: true,
    env: 'QUORUMBLE_PRACTICE_NODES',
    help: 'never run bots; by default a visitor in a room of fewer than four can start two on this server'
  },
  join: {
    value: '<address>',
    env: 'QUORUMBLE_JOIN',
    help: 'join the room of another server, for example http://192.168.0.7:8080'
  },
  'block-interval': {
    value: '<ms>',
    env: 'QUORUMBLE_BLOCK_INTERVAL',
    help: 'time between blocks; applies to a new room, or together with --family'
  },
  family: {
    value: '<name[:mode]>',
    env: 'QUORUMBLE_FAMILY',
    help:
      'chaos, midnight, spacetime or vision; an existing room switches to it. ' +
      'The default, midnight:backed, lets memes and allies win blocks. ' +
      'Parameters may follow: --family vision,backups=3,jitterMaxMs=200'
  },
  membership: {
    value: '<kind>',
    env: 'QUORUMBLE_MEMBERSHIP',
    help: 'who may vote in a new room: open, invited, stake or space'
  },
  authority: {
    value: '<public key>',
    env: 'QUORUMBLE_AUTHORITY',
    help: 'the key that may reconfigure a new room (default: this server)'
  },
  invite: {
    value: '<key[=name],...>',
    help:
      'invite these agents, if membership is by invitation and this server is the authority. ' +
      "An agent's Node screen shows its key"
  },
  committee: {
    value: '<seats>',
    env: 'QUORUMBLE_COMMITTEE',
    help:
      `how many members of a new room vote at once (${COMMITTEE_SEATS.min} to ${COMMITTEE_SEATS.max}, ` +
      `default: ${COMMITTEE_SEATS.default}). In a larger room they take turns. The server's work grows with the square of this number`
  },
  conflicts: {
    value: '<rule>',
    env: 'QUORUMBLE_CONFLICTS',
    help: 'how a new room decides disputes: by majority (default), or with opinions weighted by personality or influence'
  },
  leak: {
    value: '<heights>',
    env: 'QUORUMBLE_LEAK',
    help:
      `create a room without an authority. After this many heights (${LEAK_HEIGHTS.min} to ${LEAK_HEIGHTS.max}) ` +
      'without a final block, those present vote alone if they hold more than half of the weight. ' +
      'One member on both sides of a partition, even an honest one, can fork the chain'
  },
  recovery: {
    value: '<mode>',
    env: 'QUORUMBLE_RECOVERY',
    help:
      'how a new room replaces missing validators. With anchored (the default) it always can, and no block is ' +
      'final without this server. With proven, no server is special, but about two thirds must be present. none turns that off'
  },
  'anchor-after': {
    value: '<seconds|off>',
    env: 'QUORUMBLE_ANCHOR_AFTER',
    help: 'force a restart after this long without a quorum (default: off). This can discard final blocks'
  },
  plot: {
    value: '<MiB>',
    env: 'QUORUMBLE_PLOT',
    help: 'store 1 to 7680 MiB of plots in the data folder, for proof-of-space families'
  },
  role: {
    value: '<archive|full>',
    env: 'QUORUMBLE_ROLE',
    help: 'archive (default) keeps all blocks; full prunes those below its oldest snapshot'
  },
  're-anchor': {
    help:
      'force a paused or restored room to restart with those present. ' +
      'History is kept, but blocks finalised elsewhere would be lost'
  },
  health: { help: 'ask the running server for its health, and exit with 0 if it is well' },
  backup: { value: '<folder>', help: 'save every room into this folder, even while the server runs, and exit' },
  export: { value: '<file>', help: "export the main room's node and its history to a file and exit" },
  'with-key': { help: "include the node's key in the file that --export writes" },
  'without-history': { help: 'make --export leave out the blocks before the newest snapshot' },
  import: { value: '<file>', help: 'verify and import an exported node, or a folder that --backup wrote, and exit' },
  log: { ...LOG_FLAG, env: 'QUORUMBLE_LOG' },
  record: {
    value: '<file>',
    env: 'QUORUMBLE_RECORD',
    help: 'record all inputs of this node to a file; the key is not included'
  },
  replay: { value: '<file>', help: 'replay a recording with the key in the data folder, compare every step and exit' },
  'open-key': { help: "remove the passphrase and store every room's key unencrypted" },
  help: HELP_FLAG
} as const satisfies FlagTable

export const HELP = `Quorumble server: serves the page, relays messages between tabs, and runs a node that stores all blocks.

  npm start -- [options]        (options can also be set by the environment variables below)

${formatFlags(SERVER_FLAGS, [
  ['--version', '', 'print the version'],
  ['', 'QUORUMBLE_PASSPHRASE', 'encrypts the stored keys (from this start on), and exported keys and classes'],
  ['', 'QUORUMBLE_PASSPHRASE_FILE', 'a file whose first line is the passphrase'],
  ['', 'QUORUMBLE_TURN_SECRET', 'the shared secret of TURN servers that are named without a password'],
  ['', 'QUORUMBLE_TURN_SECRET_FILE', 'a file whose first line is that secret']
])}`
