/** Text for the health checks at the top of the Node screen. */
import type { MiningStatus } from '#shared/views/production'
import { plural } from '../en.ts'

export const healthText = {
  label: 'Health',
  verdict: { good: 'Your node is healthy', waiting: 'Your node is running', problem: 'Your node needs attention' },
  states: { good: 'fine', waiting: 'note', problem: 'problem' },
  checks: { connection: 'Connection', chain: 'Chain', voting: 'Voting', proposing: 'Proposing', storage: 'Storage' },
  connection: {
    connected: (peers: number) => `Connected to ${plural(peers, 'other node')}.`,
    noServer: (peers: number) => `Connected to ${plural(peers, 'other node')}, but not to the server.`,
    connecting: 'Connecting to the server…',
    noPeers: 'No other node is connected.',
    cutOff: 'You have cut off every other node.'
  },
  chain: {
    final: (height: number) => `Verified up to final block #${height}.`,
    noBlock: 'Waiting for a final block.',
    syncing: 'Catching up with the other nodes.',
    stalled: (height: number) => `Your node has seen no block become final since #${height}.`,
    diverged: 'Your node disagrees with the room. The notice above says what to do.'
  },
  voting: {
    votes: 'Your node is a validator: it votes on blocks.',
    light: 'A light node checks the validators’ signatures and does not vote.',
    abstains: 'Your node has stopped voting for now.',
    away: 'Your agent is marked as away or in maintenance.',
    left: 'Your agent has left the network.',
    penalised: 'Your agent was excluded for signing conflicting blocks or votes.',
    uninvited: 'This room is by invitation only, and your agent is not a member yet.',
    unregistered: 'Your agent is not registered on the chain yet.',
    needsDeposit: 'In this room, you need a deposit to vote.'
  },
  proposing: {
    ready: 'Your node proposes a block when it has a turn.',
    paused: 'Your node is not proposing blocks at the moment.',
    optedOut: 'Your node has not opted in to proposing blocks. See Membership below.',
    notInPool: 'Your node is not yet among those from which proposers are chosen. Keep this tab open.',
    unmet: {
      peers: ({ ready_peers, gate }: MiningStatus) =>
        `Your node has ${ready_peers} of the ${plural(gate?.min_ready_peers ?? 0, 'responding peer')} that it needs. Invite someone or open another tab.`,
      lag: ({ lag_blocks }: MiningStatus) =>
        `Your node is ${lag_blocks > 0 ? `${plural(lag_blocks, 'block')} behind` : 'out of step with'} its peers, and proposes again once it is in sync.`,
      streak: () => 'Your node must stay in sync for a few more seconds before it proposes.'
    },
    undelivered: {
      'no-peers': 'Your blocks reach nobody, because no peer is connected. Check your connection, or invite someone.',
      'no-direct-link': 'Your blocks travel through a relay and may arrive too late. See Connections below.',
      'no-relay':
        'No relay is responding, so other browsers cannot find yours. Reload the page, or ask for a new link.',
      'lost-turns':
        'At least half of your recent first-ranked blocks lost. They may arrive late, or validators may hold back their votes.'
    }
  },
  storage: {
    saved: 'Your node’s data is saved in this browser.',
    unknown: 'Checking…',
    failing: 'Your node cannot save its votes safely.',
    memory: 'Nothing is saved. Save your key to keep this agent.',
    nearlyFull: 'The browser’s storage is nearly full.',
    warnings: (count: number) => `See the ${count === 1 ? 'warning' : `${count} warnings`} below.`
  }
}
