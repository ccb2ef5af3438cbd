/** Text for a student's page in a class. */
import { CODE_LENGTH } from '#shared/classroom/classCode'
import { plural } from '../en.ts'
import { isolate } from '#core/text/direction'
import { abbreviate } from '#core/text/graphemes'

export const studentText = {
  in: (n: number) => `Class: ${n === 0 ? 'no students yet' : `${plural(n, 'student')} here`}`,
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
  renames: (name: string) => `This also renames the earlier answers of ${isolate(name)}.`,
  code: {
    label: 'Class code, from the projector',
    problems: {
      missing: 'Enter the code shown on the projector, or scan its QR code.',
      incomplete: `The code has ${CODE_LENGTH} letters. Check it against the projector.`,
      wrong: 'This is not the class’s code. Check it against the projector.',
      outdated: 'The class has a new code. Enter the one on the projector, or scan its QR code.',
      rationed: 'Too many wrong codes have been tried. Scan the QR code on the projector, or try again in a minute.',
      unanswered: 'The server did not respond, so the code was not checked. Try again.'
    }
  },
  outside: {
    label: 'Class in this room',
    notice: 'A class is meeting in this room.',
    open: 'Join the class',
    close: 'Not now',
    erased: 'The teacher has erased your name and your answers from this class.',
    visit: 'Not in this class? Enter the room as a visitor'
  },
  waiting: {
    heading: 'No lesson is open yet.',
    more: 'Keep this page open. It continues when the teacher starts the lesson.',
    known: (name: string) => `The class knows you as ${isolate(name)}.`,
    outdatedLink: 'This link no longer works, so you will need the code on the projector.',
    enterRoom: 'Enter the room meanwhile',
    asking: 'Looking for the class…',
    unanswered: 'The server does not respond. This page keeps trying.'
  },
  known: {
    welcome: (name: string) => `You have joined as ${isolate(name)}.`,
    resume: (name: string) => `Continue as ${isolate(abbreviate(name, 32))}`,
    orElse: 'If you are someone else, join under your own name.',
    inUse: (name: string) =>
      `${isolate(name)} is already in the class in another tab. Join here only if you are someone else.`
  },
  someoneElse: {
    open: 'I am someone else',
    title: 'Join as someone else',
    keeps: (name: string) => `${isolate(name)} stays in the class with all answers, and you get a place of your own.`,
    costs: (name: string) =>
      `This browser erases the present key, with its balance. To return here, ${isolate(name)} will need the teacher’s approval.`,
    confirm: 'Erase the key and continue'
  },
  nameWithheld: (name: string) =>
    `You have joined as ${isolate(name)}. Your own name stays off the public chain, because this room may have a class.`,
  notStored: 'The server cannot save what you sent, so it may be lost. This page keeps trying. Tell the teacher.',
  earlierResults: 'My earlier results',
  halves: (half: string, n: number, all: number) =>
    `You are in the ${half.toLowerCase()}, which has ${n} of ${all} votes.`,
  serverHalf: { own: 'One of its validators is the server.', other: 'The server votes in the other half.' },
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
    more: 'This page keeps trying. If the projector shows a new address, connect to the same network as the teacher and enter it here.',
    label: 'New address of the class',
    go: 'Follow the class',
    looking: (host: string) => `Looking for the class at ${host}…`,
    opening: (host: string) => `Found the class. Opening ${host}…`,
    notFound: (host: string) =>
      `This class does not answer at ${host}. Check the address, and that this device is on the same network as the teacher.`,
    openAnyway: (host: string) => `Open ${host} anyway`
  }
}
