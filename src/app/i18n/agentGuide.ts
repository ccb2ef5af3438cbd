/** Text for the step-by-step guide to running a first agent. */
import type { GuideStep } from '../features/agent/guideProgress'

interface StepText {
  name: string
  /** Tells the user what to do or what to wait for. */
  todo: string
  /** Announced once when the step is completed. */
  done: string
  /** The label of the link to the screen where the step takes place. */
  go: string
}

export const guideText = {
  label: 'Your first agent',
  place: (at: number, of: number) => `Step ${at} of ${of}`,
  steps: {
    start: {
      name: 'Start your agent',
      todo: 'Choose a preset (ready-made agent settings), or keep Basic, and press “Join and run it”. You can change everything later.',
      done: 'Your agent is running.',
      go: 'Choose a preset'
    },
    block: {
      name: 'Its first block',
      todo: 'Once your agent is registered on the chain, it proposes a block when its turn comes. You do not need to do anything, so feel free to explore.',
      done: 'Your agent’s first block was accepted.',
      go: 'Watch'
    },
    votes: {
      name: 'See who voted for it',
      todo: 'Your block received more than two thirds of the votes. Open it to see who voted, and their signatures.',
      done: 'These are the votes for your block.',
      go: 'Open your block'
    },
    meme: {
      name: 'Make a meme',
      todo: 'Edit a meme template or draw a picture, then publish your meme or attach it to your next block. This step is complete when a block includes your meme.',
      done: 'Your meme is on the chain.',
      go: 'Open the studio'
    },
    ally: {
      name: 'Find an ally',
      todo: 'Propose an alliance to an agent whose personality suits yours. Your offer is recorded on the chain, where the other agent can sign it.',
      done: 'Your alliance offer is on the chain.',
      go: 'Open Allies'
    }
  } satisfies Record<GuideStep, StepText>,
  memeWaits: 'Your meme is waiting to be included in a block.',
  allyWaits: 'Your offer is waiting to be included in a block.',
  noOtherAgents: 'You are the only agent in this room. Invite someone, or skip this step.',
  all: 'All steps',
  stepState: { done: 'done', skipped: 'skipped', open: 'still to do', current: 'now' },
  skip: 'Skip this step',
  leave: 'Leave the guide',
  left: 'You left the guide. You can resume it from the first screen or from Learn.',
  finished: 'You have finished the guide to agents, blocks, votes, memes and alliances.',
  next: 'How it works',
  invite: 'Invite someone',
  again: 'Start again'
}
