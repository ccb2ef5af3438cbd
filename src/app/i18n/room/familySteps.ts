/** Text for the thing to try that belongs to one family. */
import { isolate } from '#core/text/direction'

export const plotStepText = {
  create: {
    title: 'Create a plot',
    how: 'A plot is a file of stored values. The more space you prove, the more challenges you win.'
  },
  toPlots: 'Create a plot',
  wait: (blocks: number) => ({
    title: 'Your plot is registered.',
    how: `It counts ${blocks} blocks after its registration, so that it cannot be made to suit a challenge. Then watch your disk grow.`
  }),
  more: { title: 'Prove more space', how: 'Your share of the blocks follows your share of the room’s disk space.' }
}

export const leaderCutText = {
  offer: { title: 'Watch a backup take over', how: 'Cut the leader’s links just before its turn.' },
  cut: 'Cut off the leader',
  armed: { title: 'Waiting for the next leader', how: 'The next leader other than you is cut off before it proposes.' },
  cancel: 'Cancel',
  waiting: (leader: string) => ({
    title: `${isolate(leader)} is cut off.`,
    how: 'When its time slot passes without a block, a backup proposes.'
  }),
  tookOver: (backup: string | null, leader: string, height: number) => ({
    title: `${backup === null ? 'You' : isolate(backup)} took over block #${height}.`,
    how: `${isolate(leader)} led that block but was cut off. A node that is out of sync leaves the draw.`
  }),
  reconnect: 'Reconnect it'
}
