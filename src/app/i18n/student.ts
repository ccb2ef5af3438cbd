/** Text for a student's page in a class. */
import { plural } from './en'

export const studentText = {
  in: (letters: string, n: number) => `Class ${letters}, ${n === 1 ? 'you are the first' : `${n} students`}`,
  name: 'Your name, shown to the class',
  tooLong: (n: number) => `Choose a shorter name. The limit is ${n} English letters, or fewer in most other alphabets.`,
  join: (name: string) => (name === '' ? 'Join' : `Join as ${name}`),
  keep: 'That’s me',
  changeName: 'Change my name',
  answersOpen:
    'You can change your answer until the experiment starts. Your classmates do not see which answer you chose.',
  yours: 'your answer',
  halves: (half: string, n: number, all: number) =>
    `You are in the ${half.toLowerCase()}, which has ${n} of ${all} votes.`,
  canMake: (needed: number, have: number) =>
    have >= needed
      ? 'Your half has a quorum, so it can propose and finalise blocks.'
      : `Your half can propose blocks but cannot finalise them. It is ${plural(needed - have, 'vote')} short of a quorum.`,
  out: 'You are disconnected.',
  outMore: 'Your node cannot send or receive messages. It will reconnect automatically.',
  slow: 'Your node is slow.',
  slowMore: 'All messages from your node arrive two and a half seconds late.',
  others: (name: string) => `${name} Your node keeps running.`,
  byzantine: 'Your node will break the rules on its next turn to propose.',
  byzantineMore:
    'Your node will sign two different blocks. Its signatures will prove that it cheated, so it will be permanently excluded. You can then rejoin as a new node.',
  volunteerPrompt:
    'Will you let your node break the rules? It will be caught and lose its deposit (play money) and its right to vote, but you can rejoin as a new node.',
  volunteer: 'I volunteer',
  stepOut: 'Leave this experiment',
  stepIn: 'Take part again',
  stepped: 'Your node is not taking part in this experiment.',
  teacherCan: 'The teacher can interrupt your connections temporarily, but cannot use your key, votes or balance.',
  yourBlock: (n: number) =>
    `${n === 1 ? 'One of your blocks was' : `${n} of your blocks were`} discarded, because the room finalised a different branch of the chain.`,
  newNode: 'Rejoin as a new node',
  certificate: 'What I did in class',
  made: (n: number) => `I proposed ${plural(n, 'block')} that became final.`,
  guessed: (right: number, all: number) => `I correctly predicted ${right} of ${plural(all, 'experiment')}.`,
  memes: (n: number) => `I published ${plural(n, 'meme')}.`,
  since: (height: number) => `I joined at block #${height}.`,
  print: 'Print',
  removed: 'The teacher has removed your node from the class. The teacher can also let your node back in.',
  watching: 'Replay the class'
}
