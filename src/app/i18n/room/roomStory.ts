/** Text for what happens between the agents of a live room: its alliances and its bots. */

export const storyText = {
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
    tooLittleTrust: 'a quick vote took more trust than it had in you then',
    heldBack: (height: number, why: string) => `It held back its vote for your block #${height}: ${why}.`
  }
}
