/** Text for what happens between the agents of a live room: its story, its alliances and its bots. */
import type { ReactionName } from '../../bridge/memes'
import { isolate } from '../../core/text/direction'

export const storyText = {
  yours: 'For you',
  yoursEmpty: 'Make a meme, or tap a node and offer it an alliance. The answers appear here.',
  room: 'In the room',
  roomEmpty: 'Memes, alliances and newcomers appear here.',
  ownMeme: 'Your meme',
  memeBy: (name: string) => `${isolate(name)}’s meme`,
  noReactions: 'No reactions yet.',
  reacted: { love: 'loves it', like: 'likes it', neutral: 'shrugs', dislike: 'dislikes it' } satisfies Record<
    ReactionName,
    string
  >,
  youReacted: {
    love: 'You love it',
    like: 'You like it',
    neutral: 'You shrug',
    dislike: 'You dislike it'
  } satisfies Record<ReactionName, string>,
  remark: (remark: string) => `“${remark}”`,
  moreReactions: (count: number) => `and ${count} more`,
  react: 'React',
  answer: 'Answer',
  changeAgent: 'Change your agent’s settings',

  ties: {
    label: 'Alliances',
    active: (members: string) => `Alliance: ${members}`,
    offered: (members: string) => `Offer: ${members}`,
    broken: (members: string) => `Broken alliance: ${members}`
  },

  bot: {
    personality: 'Character',
    likes: 'Its taste',
    feeling: 'About you',
    feelings: {
      hostile: 'It deeply distrusts you.',
      wary: 'It is wary of you.',
      indifferent: 'It has no strong feelings about you.',
      friendly: 'It is warming to you.',
      trusting: 'It trusts you.'
    },
    liked: (height: number) => `It liked your block #${height}.`,
    heldBack: (height: number, why: string) => `It held back its vote for your block #${height}: ${why}.`
  }
}
