/** Text for the teacher's controls of simulated students. */
import type { SimulationView } from '#shared/classroom/simulatedStudents'

const students = (count: number): string => `${count} simulated student${count === 1 ? '' : 's'}`
const OPEN_ROOM = 'To use them, start the server with --new-network and no other room options.'

const obstacles: Record<NonNullable<SimulationView['obstacle']>, string> = {
  'no-server': 'Simulated students need a server. Open one more tab for each student instead.',
  invited: `Simulated students cannot vote here, because only invited members do. ${OPEN_ROOM}`,
  stake: `Simulated students cannot vote here, because a vote needs a deposit. ${OPEN_ROOM}`,
  space: `Simulated students cannot vote here, because a vote needs disk space. ${OPEN_ROOM}`,
  'no-recovery': `Simulated students would pause this room when they leave, because this server cannot replace its validators. ${OPEN_ROOM}`
}

export const simulatedText = {
  title: 'Simulated students',
  about:
    'Real nodes that run on your server until it stops or the class ends. They vote and take part in experiments, but answer no questions.',
  howMany: 'Number of simulated students to add',
  add: 'Add',
  addCount: (count: number) => `Add ${students(count)}`,
  sociable: 'Let them publish memes, react and form alliances',
  removeAll: 'Remove all',
  joining: (voting: number, count: number) =>
    `Joining: ${voting} of ${students(count)} ${voting === 1 || count === 1 ? 'votes' : 'vote'}.`,
  joiningMore: 'They start one by one, more slowly while your server is busy.',
  waiting: 'The server decides alone until three students can vote.',
  voting: (count: number) => `${students(count)} ${count === 1 ? 'votes' : 'vote'}.`,
  busy: 'You can add or remove them when the experiment has ended.',
  over: 'They leave when the class ends.',
  full: ({ max, isServerBusy }: { max: number; isServerBusy?: boolean }) =>
    isServerBusy === true
      ? `The server is busy with other rooms, so this class can have ${students(max)} for now.`
      : `This class has places for ${students(max)}.`,
  failed: (reason: string) => `A simulated student stopped (${reason.replace(/\.$/, '')}). Try adding it again.`,
  volunteer: 'Let a simulated student volunteer',
  obstacles
}
