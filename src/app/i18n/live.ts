/** Text for the Live screen while this tab is a node. */
import { duration } from '../ui/format'
import { listed, plural } from './en'
import { isolate } from '../../core/text/direction'

const possessive = (name: string) => `${isolate(name)}’s`

export const liveText = {
  won: 'Your block won.',
  wonWithMeme: 'Your block won, and it carries your meme.',
  voted: (name: string) => `You voted for ${possessive(name)} block, and it won.`,
  sent: (name: string) => `You proposed a block, but ${possessive(name)} block won.`,
  checked: (name: string) => `You verified that ${possessive(name)} block is final.`,
  saw: (name: string) => `${possessive(name)} block won.`,
  heldBack: 'Voters held back, and you lost your turn.',
  waits: 'Your block is waiting for votes.',
  waitsFor: (name: string) => `${possessive(name)} block is waiting for votes.`,
  few: (names: string[]) => (names.length === 0 ? 'Only you are here now.' : `You and ${listed(names, 0)} are here.`),
  notConnected: 'You are not connected to the room.',
  cut: 'You are cut off from the other nodes.',

  lead: (name: string, others: number) =>
    `You are ${isolate(name)}. ${others === 0 ? 'No other node is connected.' : `Your messages reach ${plural(others, 'other node')}.`}`,
  lately: 'Recent events',
  wonBefore: (height: number) => `Your block #${height} won.`,
  /**
   * Rounds to ten-second steps at first, so that the text does not change while it is being read.
   */
  ago: (ms: number) =>
    ms < 10_000 ? 'just now' : ms < 90_000 ? `${Math.floor(ms / 10_000)}0 s ago` : `${duration(ms)} ago`,

  actions: 'What you can do now',
  meme: ['Make a meme', 'For your next block'],
  memeForRoom: ['Make a meme', 'For the whole room'],
  memeForNext: ['Make a meme', 'For the next visitor'],
  answer: (name: string) => [`Answer ${isolate(name)}`, 'Alliance offered'],
  ally: ['Find an ally', 'See who is compatible'],
  invite: ['Invite someone', 'Show a QR code'],
  cutMe: ['Cut me off', 'Can the others continue?'],
  heal: ['Reconnect', 'Rejoin the others'],
  about: {
    server: 'This node is the server. It runs the same protocol as your tab, and connects the browsers to each other.',
    practice: 'This is a bot: a real node without a user, which keeps you company in a small room.'
  },
  /** Actions in the dialog for another node. */
  ask: 'Propose an alliance',
  allied: 'You are allies.',
  give: (name: string) => `Send units to ${isolate(name)}`,
  pay: 'Pay for trust',
  payNote: 'Sending earns no trust. Paying does, and ten units earn as much as an alliance.',
  owned: (amount: string) => `You have ${amount}.`,
  practiceFailed: (why: string) => `The bot could not start: ${why}`
} as const
