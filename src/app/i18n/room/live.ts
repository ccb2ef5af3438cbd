/** Text for the Live screen while this tab is a node. */
import type { ReactionName } from '#shared/social/memes'
import { isolate } from '#core/text/direction'

export const liveText = {
  ownName: 'This is your node. Its name is fixed once it is registered on the chain.',
  toAccount: 'Your balance and transactions',
  cutMe: 'Cut me off',
  cutMeNote: 'Drops all messages to and from your node, until you reconnect.',
  cutOne: 'Cut off',
  reconnect: 'Reconnect',
  watchFrom: 'View from this node',
  watchingFrom: 'You are viewing the network from this node.',
  takeOffline: 'Knock it offline',
  takeOnline: 'Bring it back',
  knocked: (name: string) => `${isolate(name)} is offline.`,
  about: {
    server: 'This node is the server. It runs the same protocol as your tab, and connects the browsers to each other.',
    bot: 'This is a bot: a real node without a user, which keeps you company in a small room.'
  },
  /** Actions in the dialog for another node. */
  ask: 'Propose an alliance',
  allied: 'You are allies.',
  botFailed: (why: string) => `The bot could not start: ${why}`
} as const

export const activityText = {
  loadingMeme: 'A meme is loading',
  heading: 'Activity',
  filter: 'Show',
  filters: [
    ['all', 'All'],
    ['mine', 'Mine']
  ] as const,
  empty: {
    all: 'Memes, alliances and newcomers appear here.',
    mine: 'Your memes, alliances and transfers appear here.'
  },
  nodes: 'List the nodes',
  offer: (name: string) => `${isolate(name)} offers you an alliance.`,
  offerEnded: (name: string) => `${isolate(name)}’s offer needs no answer now.`,
  answerTo: (name: string) => `Answer ${isolate(name)}`,
  reached: (amount: string, name = 'the recipient') =>
    `Your ${amount} ${amount === '1' ? 'unit' : 'units'} reached ${isolate(name)}.`,
  ownMeme: (byAgent: boolean): string => (byAgent ? 'Your agent’s meme' : 'Your meme'),
  memeBy: (name: string) => `${isolate(name)}’s meme`,
  noReactions: 'No reactions yet.',
  reacted: { love: 'loves it', like: 'likes it', neutral: 'shrugs', dislike: 'dislikes it' } satisfies Record<
    ReactionName,
    string
  >,
  remark: (remark: string) => `“${remark}”`,
  moreReactions: (count: number) => `and ${count} more`,
  react: 'React',
  answer: 'Answer',
  changeAgent: 'Change your agent’s settings'
}
