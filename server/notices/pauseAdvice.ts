/** Tells the operator why the room is paused, and lists the remedies. One that loses nothing comes first. */
import type { PauseView, Status } from '#shared/views/status'

/** The most missing validators that are named. A longer list would bury the remedies. */
const MAX_NAMES = 12

const RETURN =
  'To lose nothing, ask them to open their tabs again, in the same browser and at the same address. Other nodes need their old data folders. In a class, the teacher’s screen shows who they are.'
const NEWEST_FOLDER =
  'To lose nothing, start the server with the data folder in which the room last ran, if you still have it.'
const NEW_ROOM =
  'Or restart with --new-network for a new room. Names, balances and memes stay in the old one, which --reopen brings back.'
const NOT_AUTHORITY = 'Only the room’s authority, which is not this server, can force a restart.'

const forcedRestart = (loss: string): string =>
  `Or restart with --re-anchor to continue with those present. ${loss} are lost, and the nodes that have them must rejoin.`

/**
 * What a pause waits for.
 * - `anchor`: the room's anchor, which is another server.
 * - `recovery`: the anchor's replacement of the missing validators.
 * - `operator`: a decision about this server's restored data.
 * - `validators`: the missing validators, whom no anchor can replace.
 */
export type Awaited = 'anchor' | 'recovery' | 'operator' | 'validators'

export function awaitedIn({ cause }: PauseView, { anchor }: Status): Awaited {
  if (cause === 'restored') return 'operator'
  if (cause === 'anchor') return 'anchor'
  return anchor === 'seated' ? 'recovery' : 'validators'
}

/** @param hasJoined whether the server has joined another one, and so cannot found a room */
export function pauseAdvice(paused: PauseView, status: Status, hasJoined: boolean): string[] {
  const [reason, ...remedies] = reasonAndRemedies(paused, status, hasJoined ? [] : [NEW_ROOM])
  return [`The room is paused at final block ${status.finalHeight}. ${reason}`, ...remedies.map(line => `  ${line}`)]
}

function reasonAndRemedies(paused: PauseView, status: Status, newRoom: string[]): string[] {
  switch (awaitedIn(paused, status)) {
    case 'anchor':
      return ['Finality waits for the server that founded it. The room resumes by itself when that server votes again.']
    case 'recovery':
      return ['Its anchor replaces any missing validators, and the room then resumes by itself.']
    case 'operator':
      return [
        'This server does not vote, because its data may be a backup that lacks later blocks.',
        NEWEST_FOLDER,
        ...(status.anchor === 'seated'
          ? []
          : ['If enough other validators return, they continue without this server.']),
        forcedRestart('Final blocks that this server lacks'),
        ...newRoom
      ]
    case 'validators':
      return [...returnOf(paused, status), ...restartOf(status), ...newRoom]
  }
}

function returnOf({ missing }: PauseView, { anchor, room }: Status): string[] {
  if (missing.length === 0)
    return [
      'The validators are connected, but too few of them can vote.',
      'To lose nothing, wait. The room resumes by itself when enough of them vote.'
    ]
  const names = missing.slice(0, MAX_NAMES).map(({ name }) => name)
  const more = missing.length > MAX_NAMES ? ` and ${missing.length - MAX_NAMES} more` : ''
  const share = room.leakAfter === null ? 'about two thirds of the votes are' : 'more than half of the votes are'
  const seat = anchor === 'handed-over' ? ', and its anchor then takes its seat back' : ''
  return [
    `Missing validators: ${names.join(', ')}${more}.`,
    RETURN,
    `The room resumes by itself when ${share} present${seat}.`
  ]
}

function restartOf({ anchor, room: { authority } }: Status): string[] {
  if (authority === null) return []
  if (!authority.mine) return [NOT_AUTHORITY]
  return anchor === 'handed-over'
    ? [forcedRestart('The others have probably finalised blocks without this server. Those')]
    : [forcedRestart('Any blocks that the others have finalised without this server')]
}
