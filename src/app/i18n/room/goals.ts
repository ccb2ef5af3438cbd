/** Text for the goals and the next step. */
import type { CriticView } from '#shared/social/standings'
import { isolate } from '#core/text/direction'
import { signed } from '../social/standings.ts'

type Goal = keyof typeof goalText.goals

interface GoalText {
  title: string
  how: string
  /** Replaces `how` once the goal is reached. */
  lesson: string
}

/** What differs in a room with backing. */
export const backedGoalText = {
  won: (height: number, lender: string, isAlly: boolean) => ({
    title: `You won #${height} with ${isolate(lender)}’s ticket.`,
    how: `${isolate(lender)} lent it to you ${isAlly ? 'as your ally' : 'for your meme'}. Each ticket that you hold is one more chance in the draw.`
  }),
  awaitAlly: 'Your allies lend you their tickets. Wait for one to be drawn, or find another ally to raise your chance.',
  allReached: {
    title: 'Leave it to your agent',
    how: 'You have reached every goal. Can it keep your chance up without you?'
  },
  keepPlaying: { title: 'Decide who wins', how: 'Love a meme, and its author gets your ticket in the next draws.' },
  goals: {
    ally: {
      how: 'Allies lend each other their tickets for the draw of each block. Propose an alliance, or accept an offer.',
      lesson: 'Allies lend each other their tickets for the draw of each block. An alliance never adds a vote.'
    },
    allyBlock: {
      title: 'Win a block with an ally’s ticket',
      how: 'An ally lends you a ticket, and the lowest ticket wins the block.',
      lesson: 'However many members lend, the proposers’ own tickets are at least half of the draw.'
    },
    meme: { how: 'Edit a template or draw a picture. Each member who loves or likes it lends you a ticket.' },
    loved: {
      lesson: 'A love or a like lends a ticket only for a while, and later ones replace it, so keep your memes coming.'
    },
    memeBlock: {
      title: 'Win a block with a fan’s ticket',
      how: 'A member who loves or likes your meme lends you a ticket. The more fans you have, the sooner one is drawn.',
      lesson:
        'Tickets decide whose block ranks first. It still needs more than two thirds of the votes to become final.'
    }
  } as Partial<Record<Goal, Partial<GoalText>>>,
  /** A light node lends a ticket, but proposes no block that a ticket could win. */
  light: {
    ally: {
      how: 'Your ticket then goes to your ally, and can win them blocks. Propose an alliance, or accept an offer.'
    },
    meme: { how: 'Edit a template or draw a picture. Your fans’ tickets count only if you become a full node.' }
  } as Partial<Record<Goal, Partial<GoalText>>>
}

export const goalText = {
  heading: 'Goals',
  count: (done: number, all: number) => `${done} of ${all} goals`,
  next: 'Next step',
  nextIs: (title: string) => `Next: ${title}`,
  isReached: 'reached',
  towardsVoting: 'Progress towards voting',
  winNextTurn: 'Win your next turn',
  allReached: {
    title: 'Leave it to your agent',
    how: 'You have reached every goal. Can it hold the lead without you?'
  },
  keepPlaying: { title: 'Keep playing', how: 'Reply to a meme, or choose a node on the ring to send it some units.' },
  toAllies: 'Find an ally',
  toStudio: 'Make a meme',
  toGallery: 'Open the gallery',
  toNode: (name: string) => `Approach ${isolate(name)}`,
  toAgent: 'Set up your agent',
  toDeposit: 'Make a deposit',
  toSpace: 'Provide disk space',
  copyKey: 'Copy your public key',
  lightVote: 'This device is a light node, which only checks final blocks. Voting uses tens of MB of data an hour.',
  needsFullNode: 'This needs a full node, which stores the chain and votes.',
  toChaos: 'Make your moves count',
  needsChaos:
    'In a chaos testnet with bots, an ally or a meme can win you a block. It runs in this browser, with its own account and agent. You can come back.',
  askAlly: (name: string) => ({
    title: `Ally with ${isolate(name)}`,
    how: 'The bots hold back their votes for a stranger’s block, so a rival can take your turn. An ally votes sooner.'
  }),
  awaitAlly: (name: string) => ({
    title: `${isolate(name)} is your ally. Now watch your turns.`,
    how: 'The bots will soon prefer each other’s blocks to yours. When your ally saves a turn, usually within two minutes, it says so here.'
  }),
  attachMeme:
    'Edit a template or draw a picture, and choose “Attach to my next block”. The bots judge your block by it.',
  /** @param ally null if the meme decided */
  won: (height: number, ally: string | null, rival: string) => ({
    title: `You won block #${height} because of your ${ally === null ? 'meme' : `ally ${isolate(ally)}`}.`,
    how: `${ally === null ? 'The meme got you votes' : `${isolate(ally)} trusts you, so it voted for you`} sooner. Otherwise ${ally === rival ? 'its own' : `${isolate(rival)}’s`} block would have won.`
  }),
  toBlock: 'See the block',
  toNextGoal: 'Next goal',
  goals: {
    join: {
      title: 'Take part',
      how: 'Choose a name, and this tab becomes a node of the room.',
      lesson: 'Your tab is a node with its own key. It checks what the others send, rather than trusting them.'
    },
    vote: {
      title: 'Vote on blocks',
      how: 'Members start voting a few blocks after they join. If the room is too small, you can add bots.',
      lesson:
        'Your node votes by itself. The nodes that vote are called validators, and a block needs more than two thirds of their votes.'
    },
    block: {
      title: 'Win a block',
      how: 'Your node proposes blocks by itself, and sooner or later one of them wins.',
      lesson:
        'Open a block to see who voted for it. A node that falls behind or loses its peers proposes too late to win.'
    },
    ally: {
      title: 'Form an alliance',
      how: 'Propose one, or accept an offer. A bot answers within a few blocks.',
      lesson: 'An alliance raises trust on both sides and adds to your influence. It never adds a vote.'
    },
    allyBlock: {
      title: 'Win a block through an ally',
      how: 'In a chaos testnet, an ally’s early vote can keep a rival from taking your turn.',
      lesson:
        'A rival takes your turn only if more than two thirds of the validators prefer its block. Among four, one ally prevents that.'
    },
    meme: {
      title: 'Publish a meme',
      how: 'Edit a template or draw a picture. A block then carries it to the whole room.',
      lesson: 'A meme scores well when it is original and uses the room’s recent tags. Publishing more does not help.'
    },
    loved: {
      title: 'Get a meme loved',
      how: 'Each personality has a favourite tag and format. The studio predicts the reactions before you publish.',
      lesson:
        'A meme brings fame, which halves every 32 blocks. Love brings lasting trust, but a new admirer can lower your average, and so your influence.'
    },
    agent: {
      title: 'Let your agent play',
      how: 'Your agent is the program that acts for you. Run a preset or write a script, and “Run the match” shows whether it is better.',
      lesson: 'A fuller block earns more fees, but a late one earns nothing. “Max transactions” sets the balance.'
    },
    critic: {
      title: 'Win over a critic',
      how: 'Once the validators have judged a block of yours, the one that likes it least is named here.',
      lesson:
        'Each validator weighs a block in its own way, and publishes its reasons. Read them, and you can change its mind.'
    },
    memeBlock: {
      title: 'Win a block with a meme’s help',
      how: 'Choose “Attach to my next block” in the studio. The meme must win over a validator that would otherwise hold back its vote.',
      lesson: 'A validator that dislikes a block can only delay its vote. A meme buys you time, but never validity.'
    },
    lead: {
      title: 'Lead the standings',
      how: 'Have the most influence in a room of three or more. Allies and fresh memes can add to it.',
      lesson:
        'Influence multiplies reputation, alliances and trust, and adds fame. Even the leader’s vote weighs no more than before.'
    }
  } satisfies Record<string, GoalText>,
  critic: {
    title: (name: string) => `Win over ${isolate(name)}`,
    score: (name: string, { height, score, target, latest }: CriticView) =>
      `${isolate(name)} gave your block #${height} the lowest score, ${signed(score)}${latest === score ? '' : `, and your latest ${signed(latest)}`}. Raise it to ${signed(target)}, luck aside.`,
    wants: {
      meme: 'It wants a good meme: attach one to your next block.',
      trust: 'It wants to trust you: become its ally, and publish memes that it loves.',
      fees: 'It wants fees: pay it for its trust, then offer it an alliance.',
      drama: 'It wants drama, but an alliance and a good meme attached to your block can make up for that.',
      reliability: 'It wants a reliable proposer: use every turn, and attach a good meme to your block.'
    } satisfies Record<CriticView['wants'], string>
  },
  leading: (blocks: number, needed: number) =>
    blocks === 0 ? `Stay ahead for ${needed} blocks.` : `You have led for ${blocks} of ${needed} blocks.`
}
