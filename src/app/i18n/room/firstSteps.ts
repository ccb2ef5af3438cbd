/** Text about what an agent needs before it can vote. */
import { isolate } from '#core/text/direction'

export const stepsText = {
  uninvited: (name: string) =>
    `This room is by invitation only. To be invited, send your public key to ${isolate(name)}:`,
  needsDeposit:
    'In this room, how much your vote counts depends on how much play money you deposit. Make a deposit under You.',
  needsSpace: 'In this room your voting weight depends on the disk space that you provide.',
  votesFrom: (height: number) =>
    `You start voting at block #${height}, because the nodes that vote (the validators) are chosen a few blocks in advance.`,
  votesLater:
    'You start voting a few blocks after you register, because the nodes that vote (the validators) are chosen in advance.',
  tooFew: (members: number, needed: number, senior: string) =>
    `New members start voting on blocks once the room has ${needed} members, and it has ${members} so far.${senior === '' ? '' : ` Until more join, ${senior} finalises blocks alone.`}`,
  voting: 'You now vote on every block.'
}
