/** Text for the Node screen. */
import type { SignatureCountView } from '#shared/views/diagnostics'
import type { LightSyncView } from '#shared/views/light'
import { byteSize, percent } from '../format.ts'
import { isolate } from '#core/text/direction'
import { plural } from '../en.ts'

const TRANSPORT_NAMES = { webrtc: 'WebRTC', relay: 'relay', tab: 'tab links' }

export const nodeText = {
  notYet: 'This tab is not a node yet. It is showing a simulation and sends nothing to other nodes.',
  sections: {
    key: 'Your key',
    membership: 'Membership',
    connections: 'Connections',
    storage: 'Storage',
    missing: 'Missing browser features',
    diagnostics: 'Diagnostics',
    end: 'Stop or erase'
  },
  /** The line beside each section's title, which gives the state of what is inside. */
  summaries: {
    connections: (cut: number, switchedOff: readonly (keyof typeof TRANSPORT_NAMES)[]) =>
      [
        cut > 0 && `${plural(cut, 'peer')} cut off by you`,
        switchedOff.length > 0 && `${switchedOff.map(kind => TRANSPORT_NAMES[kind]).join(', ')} switched off`
      ]
        .filter(Boolean)
        .join('; ') || 'Your peers, and how this node reaches them',
    storage: (blocks: number, usedBytes: number | null) =>
      `${plural(blocks, 'block')}${usedBytes === null ? '' : `, ${byteSize(usedBytes)} used`}; export or import a node`,
    lightStorage: (blocks: number) =>
      `Adds no blocks${blocks > 0 ? `; keeps ${blocks} from its time as a full node` : ''}`,
    diagnostics: 'Identifiers, counters and the log',
    end: 'Stop this node, or delete its key and chain'
  },
  agentId: 'Agent ID',
  peerId: 'Peer ID',
  exportKey: 'Save key',
  exportNote: 'Your name and balance belong to this key. Save it in case the browser deletes its data.',
  exportPlain: 'Anyone who has the file can act as you.',
  exportSealed: 'The file is encrypted with your passphrase.',
  keyFile: (name: string) => `quorumble-${name}.key.json`,
  saved: 'Key file saved.',
  importKey: 'Use another key',
  importText: 'Key text',
  importFile: 'Open a key file…',
  /** The import of a key before the tab has joined. */
  firstImport: {
    title: 'Import a key',
    note: 'Continue as an agent whose key you have saved. Close any other tab or device that uses this key.',
    submit: 'Import the key',
    done: (name: string) => `${isolate(name)}’s key was imported. If you were invited with a link, open that link now.`,
    start: 'Take part'
  },
  /** The import of a key into a running node. */
  laterImport: {
    title: 'Use another key',
    note: 'This tab becomes the agent of the key that you enter. You can save your current key in the next step.',
    submit: 'Continue',
    done: (name: string) => `This tab is now ${isolate(name)}.`
  },
  /** The question before any import replaces a stored key. */
  replacement: {
    cost: (stored: string, imported: string) =>
      `${isolate(imported)}’s key will replace ${isolate(stored)}’s in this browser. Without a saved key, ${isolate(stored)}’s name and balance are lost.`,
    save: (name: string) => `Save ${isolate(name)}’s key`,
    confirm: 'Replace the key'
  },
  lost: { title: 'Your key is missing', newAgent: 'Start as a new agent' },
  importTooLong: 'This text is too long to be a key. A key file has at most about 1,000 characters.',
  restart: 'Restart the node',
  restartNote: 'The change takes effect when the node restarts.',
  noPeers: 'No peers are connected yet. Invite someone, or open this page in a second tab.',
  peers: 'Peers',
  peer: { name: 'Peer', transport: 'Link', final: 'Final', since: 'Since', action: 'Action' },
  unknownPeer: 'not known yet',
  transports: 'Ways to connect',
  transportSwitch: {
    webrtc: 'WebRTC: directly to other browsers',
    relay: 'Relay: through the server',
    tab: 'Tabs of this browser'
  },
  transportNone: 'With all of these switched off, this node cannot send or receive messages.',
  relays: 'Relays',
  relayState: { connecting: 'connecting', connected: 'connected', failed: 'failed' },
  noRelays: 'This node uses no relay. A website that only serves files provides none.',
  addresses: 'Addresses of this node',
  noAddresses: 'This node has no address. It can connect to other nodes, but they cannot connect to it.',
  nothingMissing: 'This browser has every feature that a node needs.',
  failed: (what: string, why: string) => `${what}: ${why}`,
  membership: {
    active: 'registered and active',
    inactive: 'marked as away',
    maintenance: 'in maintenance',
    invited: 'invited, and a member once a block shows that it is online',
    left: 'has left the network',
    returning: 'rejoining',
    penalised: 'excluded',
    unknown: 'not registered yet'
  },
  availability: 'Availability',
  availabilityNote:
    'If you are away or in maintenance, you stop being a validator within a few blocks, so the others do not wait for your votes. You vote again a few blocks after you become active.',
  availabilityChoice: { active: 'active', inactive: 'away', maintenance: 'in maintenance' },
  produce: 'Propose blocks',
  produceNote:
    'Under this room’s rules, only nodes that opt in get turns to propose blocks. Your node opts in when it starts. It still votes if you opt out.',
  leave: 'Leave the network',
  leaveNote: 'The other nodes stop waiting for your votes. You can rejoin later.',
  rejoin: 'Register again',
  cutAll: 'Cut off all',
  heal: 'Reconnect all',
  cut: 'Cut',
  uncut: 'Reconnect',
  health: {
    gap: 'Longest pause in the last minute',
    gapValue: (worker: number, page: number) => `node ${Math.round(worker)} ms, this page ${Math.round(page)} ms`,
    gapNote: 'The node runs in a background thread (a worker), so a busy page does not slow it down.',
    dataPath: 'Data channels',
    dataPaths: { transferred: 'run inside the worker', forwarded: 'forwarded by the page', none: 'none open' },
    connections: 'Peer connections created',
    verdicts: 'Messages received',
    verdictsValue: (accept: number, ignore: number, reject: number) =>
      `${accept} accepted, ${ignore} ignored, ${reject} rejected`,
    sent: 'Messages sent',
    sentValue: (messages: number, sent: number, failed: number) =>
      `${messages} (deliveries to peers: ${sent} succeeded, ${failed} failed)`,
    signatures: 'Signatures checked',
    signaturesValue: ({ known, here, elsewhere }: SignatureCountView) =>
      `${here} by the node, ${elsewhere} by its helper thread, and ${known} found in the cache (${percent((1000 * known) / Math.max(1, known + here + elsewhere))})`,
    light: 'Light sync',
    lightValue: ({ bytesRead, firstHeadMs, newestHeadMs }: LightSyncView) =>
      `${byteSize(bytesRead)} downloaded; ${firstHeadMs === null ? 'no block verified yet' : firstHeadMs === 0 ? 'started from a stored block' : `first block verified after ${firstHeadMs} ms`}${newestHeadMs === null ? '' : `, the newest after ${newestHeadMs} ms`}`,
    reasons: 'Reasons for not accepting',
    network: 'Network',
    version: 'Version'
  },
  log: 'Log',
  logLevel: 'Level',
  levels: { all: 'All', warn: 'Warnings', error: 'Errors' },
  logEmpty: 'There are no log entries at this level.',
  stop: 'Stop being a node',
  stopNote: 'You return to the simulation. Your key and chain stay in this browser.',
  erase: 'Erase this agent',
  eraseNote: 'This deletes the agent’s key and chain from this browser.',
  eraseTitle: (name: string) => `Erase ${isolate(name)}?`,
  eraseText:
    'This agent’s key, votes and blocks will be deleted from this browser. You can restore the agent only if you have saved its key.',
  newNetwork: 'Start a new room here',
  newNetworkNote: 'Use this if the other members of this room are not coming back.',
  newNetworkTitle: 'Start a new room?',
  newNetworkText:
    'This tab will create a new room and get a new name. The current room’s chain and keys stay in this browser, and you can return with its link. Other open tabs stay in the current room until you reload them.',
  newNetworkDo: 'Start a new room',
  eraseDo: 'Erase permanently',
  eraseKeep: 'Save the key first',
  erased: 'Erased.'
}
