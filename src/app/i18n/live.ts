/** Text for the Live screen while this tab is a node. */
import { duration } from '../logic/format'
import { listed, plural } from './en'

const whose = (name: string) => `${name}’s`

export const liveText = {
  won: 'Your block won.',
  wonWithMeme: 'Your block won, with your meme on it.',
  voted: (name: string) => `You voted for ${whose(name)} block, and it won.`,
  sent: (name: string) => `You sent a block, and ${whose(name)} won.`,
  checked: (name: string) => `You checked ${whose(name)} block: it is final.`,
  saw: (name: string) => `${whose(name)} block won.`,
  waits: 'Your block waits for votes.',
  waitsFor: (name: string) => `${whose(name)} block waits for votes.`,
  few: (names: string[]) => (names.length === 0 ? 'Only you are here now.' : `You and ${listed(names, 0)} are here.`),
  cut: 'You are on your own now.',

  lead: (name: string, others: number) => `You are ${name}. ${others === 0 ? 'Nobody can hear you.' : `${plural(others, 'other')} can hear you.`}`,
  lately: 'What happened lately',
  wonBefore: (height: number) => `Your block #${height} won.`,
  /**
   * Rounds to ten-second steps at first, so that the text does not change while it is being read.
   */
  ago: (ms: number) => (ms < 10_000 ? 'just now' : ms < 90_000 ? `${Math.floor(ms / 10_000)}0 s ago` : `${duration(ms)} ago`),

  doings: 'What you can do now',
  meme: ['Make a meme', 'For your next block'],
  memeForNext: ['Make a meme', 'For whoever comes next'],
  answer: (name: string) => [`Answer ${name}`, 'Shall you be allies?'],
  ally: ['Find an ally', 'Who suits you, and why'],
  invite: ['Invite somebody', 'With a code to scan'],
  cutMe: ['Cut me off', 'Do they go on?'],
  heal: ['Reconnect', 'Back to the others'],
  practice: ['Practice nodes', 'They run in your tab'],
  practiceMore: (count: number) => ['One more', `${plural(count, 'practice node')} so far`],
  practiceComes: 'A practice node joins the table.',
  /** Actions in the dialog for another node. */
  ask: 'Ask to be allies',
  asked: (name: string) => `${name} has your offer.`,
  allied: 'You are allies.',
  give: (name: string) => `Send ${name} an amount`,
  owned: (amount: string) => `You have ${amount}.`,
  practiceFailed: (why: string) => `The practice node could not start: ${why}`
} as const
