/** Text for the Node screen. */
import type { SignatureCountView } from '../../bridge/views/diagnostics'
import type { LightSyncView } from '../../bridge/views/light'
import { byteSize, percent } from '../ui/format'
import { isolate } from '../../core/text/direction'
import { plural } from './en'

const TRANSPORT_NAMES = { webrtc: 'WebRTC', relay: 'relay', tab: 'tab links' }

export const nodeText = {
  heading: 'Node',
  notYet: 'This tab is not a node yet. It is showing a simulation and sends nothing to other nodes.',
  sections: {
    key: 'Your key',
    identity: 'Identity',
    peers: 'Peers',
    transports: 'Transports',
    storage: 'Storage',
    missing: 'Missing browser features',
    transfer: 'Transfer',
    deposit: 'Deposit',
    membership: 'Membership',
    diagnostics: 'Diagnostics',
    log: 'Log',
    end: 'Stop or erase'
  },
  /** The line beside each section's title, which gives the state of what is inside. */
  summaries: {
    room: (rules: string, pace: string) => `${rules}; ${pace}`,
    peers: (direct: number, tabs: number, relayed: number, cut: number) =>
      [
        direct > 0 && plural(direct, 'direct link'),
        tabs > 0 && plural(tabs, 'link to a tab', 'links to tabs'),
        relayed > 0 && plural(relayed, 'relayed link'),
        cut > 0 && `${plural(cut, 'peer')} cut off by you`
      ]
        .filter(Boolean)
        .join(', ') || 'None connected',
    transports: (switchedOff: readonly (keyof typeof TRANSPORT_NAMES)[]) =>
      switchedOff.length === 0
        ? 'WebRTC, relay and tab links are switched on'
        : `Switched off: ${switchedOff.map(kind => TRANSPORT_NAMES[kind]).join(', ')}`,
    storage: (blocks: number, usedBytes: number | null) =>
      `${plural(blocks, 'block')}${usedBytes === null ? '' : `, ${byteSize(usedBytes)} used`}; export or import a node`,
    diagnostics: (accepted: number, rejected: number) =>
      `${plural(accepted, 'message')} accepted, ${rejected} rejected`,
    log: (lines: number, warnings: number, errors: number) =>
      `${plural(lines, 'line')}, ${plural(warnings, 'warning')}, ${plural(errors, 'error')}`,
    identity: (publicKey: string) => `Public key ${publicKey}, agent ID and peer ID`,
    transfer: (balance: string) => `Your balance is ${balance}`,
    membership: {
      active: 'Registered and active',
      inactive: 'Marked as away',
      maintenance: 'In maintenance',
      invited: 'Invited',
      left: 'Has left the network',
      penalised: 'Excluded',
      unknown: 'Not registered yet'
    },
    end: 'Stop this node, or delete its key and chain'
  },
  agentId: 'Agent ID',
  peerId: 'Peer ID',
  balance: 'Balance',
  exportKey: 'Save key',
  exportNote:
    'Save your key to keep this agent if the browser deletes its data. Anyone who has the file can act as your agent.',
  keyFile: (name: string) => `quorumble-${name}.key.json`,
  saved: 'Key file saved.',
  importKey: 'Use another key',
  importTitle: 'Use another key',
  importText: 'Key text',
  importFile: 'or a key file',
  importNote:
    'This tab switches to the new key’s agent when the node next starts. Your current key is shown afterwards so that you can save it.',
  importDo: 'Replace the key',
  importTooLong: 'This text is too long to be a key. A key file has only a few hundred characters.',
  importDone: (id: string) => `The key for ${id} was imported. Restart the node to use that agent.`,
  importOld: 'This is your previous key. Save it if you want to use that agent again:',
  restart: 'Restart the node',
  restartNote: 'The change takes effect when the node restarts.',
  noPeers: 'No peers are connected yet. Invite someone, or open this page in a second tab.',
  peer: { name: 'Peer', transport: 'Link', final: 'Final', since: 'Since', action: 'Action' },
  unknownPeer: 'not known yet',
  transportSwitch: {
    webrtc: 'WebRTC: directly to other browsers',
    relay: 'Relay: through the server',
    tab: 'Tabs of this browser'
  },
  transportNone: 'With all transports (connection types) switched off, this node cannot send or receive messages.',
  relays: 'Relays',
  relayState: { connecting: 'connecting', connected: 'connected', failed: 'failed' },
  noRelays: 'This node uses no relay. A website that only serves files provides none.',
  addresses: 'Addresses of this node',
  noAddresses: 'This node has no address. It can connect to other nodes, but they cannot connect to it.',
  nothingMissing: 'This browser has every feature that a node needs.',
  transferTo: 'To',
  transferAmount: 'Amount',
  transferDo: 'Send',
  transferPick: 'Choose an agent',
  transferOther: 'Another public key',
  transferBadTo: 'Choose an agent, or enter a public key of 64 hex digits.',
  deposit: (amount: string) => `You have deposited ${amount}`,
  depositNote:
    'In proof-of-stake rooms, a deposit of 1,000 units gives you 1 vote, 10,000 units give 10 votes, and 100,000 units give 100 votes. A deposit starts to count 16 blocks after you make it. You lose your deposit if you sign two conflicting blocks or votes at the same height.',
  depositDo: 'Deposit',
  withdrawDo: 'Withdraw',
  withdrawNote:
    'You can withdraw your deposit after you leave the network and a waiting period has passed. During that period, others can still report misbehaviour by your agent.',
  failed: (what: string, why: string) => `${what}: ${why}`,
  membership: {
    active: 'This agent is registered and gets turns to propose blocks.',
    notProposing: 'This agent is registered but does not propose blocks.',
    inactive: 'This agent is registered but marked as away, so it does not propose blocks or vote.',
    maintenance: 'This agent is registered but in maintenance, so it does not propose blocks or vote.',
    invited:
      'This agent is invited. It becomes a member when a block records its first heartbeat. A heartbeat is a transaction that shows that the agent is online.',
    left: 'This agent has left the network.',
    penalised: 'This agent was excluded for signing two conflicting blocks or votes at the same height.',
    unknown: 'Not registered yet.'
  },
  validator: 'This agent votes on the next block.',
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
