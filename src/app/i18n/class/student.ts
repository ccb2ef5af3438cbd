/** Text for a student's page in a class. */
import { plural } from '../en'
import { isolate } from '#core/text/direction'
import { abbreviate } from '#core/text/graphemes'

export const studentText = {
  in: (joinCode: string, n: number) =>
    `Class ${joinCode}, ${n === 0 ? 'no students yet' : `${plural(n, 'student')} here`}`,
  replay: 'The projector shows a replay.',
  awaitsServer: 'Finality waits for the server, because no block is final without its vote.',
  joinHeading: 'Join the class',
  joinLead: 'Your device becomes a node in the class’s network. It will propose blocks and vote on them.',
  closed: 'The teacher admits no new students. If you were here before, join and then ask for your place.',
  alreadyHere: 'Already here',
  server: 'the server',
  hostTab: 'the host',
  watchChoice: 'Only watch, without voting',
  watchChoiceMore: 'This uses less data and battery. You can still answer questions, and change your mind later.',
  vote: {
    votes: 'This device votes on blocks.',
    /** It promises no time, because a room of fewer than four members waits for more. */
    soon: 'This device is waiting to vote.',
    waits: 'This device is joining the queue for the committee.',
    watches: 'This device only watches.',
    not: 'This device does not vote.'
  },
  returning: 'This device is rejoining the room.',
  returningWhy: 'It was asleep or out of reach. This takes a few blocks, and you need not do anything.',
  votesWhy: (validators: number) =>
    validators === 1
      ? 'It is the only validator (voting node).'
      : `It is one of ${validators} validators (voting nodes).`,
  watchesWhy: 'It is set to run as a light node, which checks final blocks but does not vote.',
  penalisedWhy: 'Its node signed conflicting messages and was excluded.',
  rejoinToPlay: 'An excluded node cannot send actions. Rejoin to play again, with your name and score.',
  watch: 'Only watch',
  keepScreenOn: 'Keep the screen on: a locked phone stops voting until you unlock it.',
  name: 'Your name, shown to the class',
  whoSees: 'Only the teacher and the class see it. It is not written to the public chain.',
  publicName: (name: string) => `On the chain, you are ${isolate(name)}.`,
  join: (name: string) => (name === '' ? 'Join' : `Join as ${isolate(abbreviate(name, 32))}`),
  keep: 'That’s me',
  openApp: (title: string) => `Back to ${title}`,
  newQuestion: (text: string, answers: number) =>
    `The teacher asks: ${text} Choose one of ${answers} answers in the region “Class”.`,
  changeName: 'Change my name',
  halves: (half: string, n: number, all: number) =>
    `You are in the ${half.toLowerCase()}, which has ${n} of ${all} votes.`,
  serverHalf: { own: 'One of its voters is the server.', other: 'The server votes in the other half.' },
  canMake: (needed: number, have: number) =>
    have >= needed
      ? 'Your half has a quorum, so it can finalise blocks.'
      : `Your half is ${plural(needed - have, 'vote')} short of a quorum, so it cannot finalise blocks.`,
  out: 'You are disconnected.',
  outMore: 'Your node cannot send or receive messages. It will reconnect automatically.',
  slow: 'Your node is slow.',
  slowMore: 'All messages from your node arrive two and a half seconds late.',
  others: (name: string) => `${name} Your node keeps running.`,
  stepOut: 'Leave this experiment',
  stepIn: 'Take part again',
  stepped: 'Your node is not taking part in this experiment.',
  teacherCan: 'The teacher can interrupt your connections temporarily, but cannot use your key, votes or balance.',
  removed: 'The teacher has removed your node from the class. The teacher can also let your node back in.',
  keepsTrying: 'This page joins by itself as soon as it can.',
  back: {
    question: 'The class already has a student with this name. Is that you, on another device or address?',
    same: 'Yes, that is me',
    different: 'No, someone else',
    waiting: (device: string) =>
      `You have asked for your place. The teacher can approve it, and so can your first device. They see this device as ${isolate(device)}.`,
    meanwhile: 'You can answer questions meanwhile.',
    notGiven: 'The teacher has not given you that place, so you continue as a new student.',
    close: 'OK',
    otherDevice: (device: string) =>
      `A device called ${isolate(device)} asks for your place and your answers. Is it yours, and does it show that name?`,
    handOver: 'Yes, move me there',
    notMine: 'No, not mine',
    refused: 'If you were in this class before, enter the same name and ask for your place.',
    action: 'Ask for my place',
    awaitsRestart:
      'You have your place and your answers back. The room is paused, and this device will vote once the teacher continues it.'
  },
  moved: {
    heading: 'The server cannot be reached.',
    more: 'This page keeps trying. If the projector shows a new code or address, connect to the same network as the teacher and enter it here.',
    label: 'New class code or address',
    go: 'Follow the class',
    looking: (host: string) => `Looking for the class at ${host}…`,
    opening: (host: string) => `Found the class. Opening ${host}…`,
    notFound: (host: string) =>
      `This class does not answer at ${host}. Check the code, and that this device is on the same network as the teacher.`,
    openAnyway: (host: string) => `Open ${host} anyway`
  }
}
