/** Text for the step that offers bots to a visitor who is alone, and for the button that opens a chaos testnet. */
import { plural } from '../en.ts'

export const companyText = {
  findCompany: 'Find some company',
  serverVotesAlone: (needed: number) => `Only the server votes for now: sharing the vote takes ${needed} full nodes.`,
  onlyProposes: (needed: number) =>
    `Your node proposes blocks by itself, but only the server votes until the room has ${needed} full nodes.`,
  youVoteAlone: (needed: number) => `You decide alone until the room has ${needed} full nodes.`,
  tooFew: (needed: number) => `The room has fewer than ${needed} full nodes online.`,
  pitch: 'Bots can fill the empty places.',
  addAndVote: 'Add bots and vote',
  add: 'Add bots',
  unavailable: 'This server runs no bots.',
  invite: (missing: number) =>
    `Invite ${missing} more ${missing === 1 ? 'person' : 'people'}, or take part in ${plural(missing, 'more tab')}: each tab is a node.`,
  inviteOthers: 'Invite others to take part from a computer. Light nodes, such as yours, do not vote.',
  inviteVoters: 'Invite others, and ask them to become voting nodes. Light nodes, such as yours, do not vote.',
  runs: { server: 'The server runs them.', tab: 'They run in this tab.' },
  dataUse: 'Voting uses tens of MB of data an hour.',
  joining: (members: number, needed: number) => `The bots are joining: ${members} of ${needed} full nodes.`,
  votesIn: (blocks: number) => `You vote in ${plural(blocks, 'block')}.`,
  votesSoon: 'You vote in a few blocks.',
  othersVoteSoon: 'The bots vote in a few blocks.',
  inAdvance: 'Nodes vote by themselves. The voters, called validators, are chosen a few blocks in advance.',
  voting: 'You vote now.',
  quorum: (needed: number, validators: number, needsServer: boolean) =>
    `Your node does it by itself. Each block needs the votes of ${needed} of the ${validators} nodes${needsServer ? ', including the server' : ''}. A final block is permanent.`,
  unreachable: 'The server did not answer. Check your connection and try again.',
  notConnected: 'The server has no connection to your node yet. Try again in a moment.'
}

export const chaosRoomText = {
  about: 'A testnet in this browser with bots whose opinions can cost you a block. You can return at any time.',
  separate: 'There you have a separate account and agent. The ones here are kept for your return.',
  open: 'Open a chaos testnet',
  opening: 'Opening…',
  failed: (reason: string) => `The chaos testnet could not be opened (${reason}). Reload the page and try again.`
}
