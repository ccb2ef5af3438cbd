/** Text for a paused room and a forced restart, shared by all screens. */
import { listed, plural } from '../en.ts'
import { isolate } from '#core/text/direction'

/**
 * The most names listed in one sentence. Without a limit, a whole class leaving would fill the
 * screen.
 */
const MAX_NAMES = 6

/** Students must find their own name in a request to unlock, so it lists a whole default committee. */
const MAX_NAMES_TO_UNLOCK = 32

const nameList = (names: readonly string[], max = MAX_NAMES): string =>
  listed(names.slice(0, max), Math.max(0, names.length - max))

export const pauseText = {
  heading: 'The room is paused.',
  missing: (names: readonly string[]) =>
    names.length === 0 ? '' : `${nameList(names)} ${names.length === 1 ? 'is' : 'are'} missing.`,
  missingCount: (count: number) =>
    count === 0 ? '' : `${plural(count, 'validator')} ${count === 1 ? 'is' : 'are'} missing.`,
  resumes: 'The room resumes by itself when enough validators return.',
  lossless: {
    validators:
      'The room resumes, with nothing lost, once enough validators return. A closed tab must be reopened in the same browser.',
    ownTabs:
      'To lose nothing, reopen the closed tabs. Each new tab in this browser runs one of the missing validators.',
    students: 'To lose nothing, wait for them. Anyone who has closed the page must open it again in the same browser.',
    oldPages: 'To lose nothing, ask the students to enter the class code in their old pages.',
    newestData:
      'To lose nothing, start the server with the data folder in which the room last ran, if you still have it.'
  },
  otherwise: 'If that is not possible',
  losses: {
    restart:
      'A forced restart continues with those present. Any blocks that the others finalised without this server are lost.',
    restoredRestart: 'A forced restart continues from this server’s data. Any final blocks that it lacks are lost.',
    newChain:
      'A new chain starts without balances or memes, and with a new list of students and code. The address and your questions stay, and so do the results, under “Past lessons”.'
  },
  resumesWhenVoting: 'The room resumes by itself when enough validators vote.',
  diskFull: 'The server’s disk is full, so the server cannot vote. The room resumes by itself once there is space.',
  causes: {
    recovering: 'The server is replacing the missing validators, and the room then resumes by itself.',
    anchor: 'Finality waits for the server that founded the room, because no block is final without its vote.',
    restored: 'The server’s data may be a backup, so it signs nothing until the teacher decides how to continue.'
  },
  restoredRisk:
    'The room may have finalised blocks after the backup was made. A restart can lose them, whereas a new chain cannot contradict them.',
  freeDisk: 'Delete or move some other files on the computer that runs the server, and leave the server running.',
  tellOperator: 'Tell the person who runs the server.',
  enoughPresent: 'Enough validators are here, and the room resumes by itself once their nodes are in step again.',
  unlock: (names: readonly string[]) =>
    `Unlock the ${names.length === 1 ? 'phone' : 'phones'} of ${nameList(names, MAX_NAMES_TO_UNLOCK)}, with the page open.`,
  unlockAll: (count: number) =>
    `${plural(count, 'validator')} ${count === 1 ? 'is' : 'are'} asleep, so unlock your phones and open the class’s page.`,
  suffice: (count: number, of: number) =>
    count < of
      ? `Any ${count === 1 ? 'one of them is' : `${count} of them are`} enough.`
      : 'The room then resumes by itself.',
  stillAnswer: 'The room is paused, but you can answer.',
  seeProjector: 'The projector says what it is waiting for.',
  recovering: (authority: string) =>
    `${isolate(authority)} is replacing missing validators, and the others vote again when that is done.`,
  afterReturn: {
    names: (names: readonly string[]) => `${nameList(names)} ${names.length === 1 ? 'is' : 'are'} back`,
    count: (count: number) => `${plural(count, 'student')} ${count === 1 ? 'is' : 'are'} back`,
    why: 'at a new address or on a new device, but the room still waits for the votes of the old pages.',
    teacherCan: 'The teacher can continue the room.',
    loss: 'Continuing forces a restart, and keeps names, answers and this server’s blocks. Any blocks that the old pages finalised without this server are lost.',
    confirm: 'Continue with those present'
  },
  newRoom: 'Start a new room…',
  newChain: {
    open: 'Start a new chain…',
    name: 'Start a new chain',
    sure: 'This ends the lesson and sets the present chain aside. Your students must then join again.',
    yes: 'Start the new chain',
    no: 'Keep this chain',
    starting: 'Starting the new chain…'
  },
  restart: {
    open: 'Force a restart…',
    title: 'Force a restart with those present?',
    alone: 'No other validator is here.',
    present: (names: readonly string[]) => `Present: you and ${nameList(names)}.`,
    effects: [
      'History is kept: the chain continues from the blocks that you have.',
      'The missing validators may only be cut off, and may have continued without you. Blocks finalised elsewhere in the meantime would be lost.'
    ],
    ownKey:
      'Your key may have signed blocks that this tab does not have. After the restart, your node will vote at those blocks’ heights again. Close every other copy of this node first, or the chain can fork and the key can be penalised for signing twice.',
    advice: 'To lose nothing, wait for the missing validators to open their tabs again, in the same browser.',
    instead: 'If you force a restart instead:',
    confirm: 'Force the restart',
    wait: 'Wait',
    done: 'Done. The room continues with those present.',
    over: 'The room has resumed, so no restart is needed.'
  }
}
