/** Text for the applications that run in the room, and for trying one. */
import { isolate } from '#core/text/direction'

const actions = (count: number) => (count === 1 ? '1 action' : `${count.toLocaleString('en-GB')} actions`)

export const appText = {
  inRoom: 'In this room',
  intro:
    'The chain puts everyone’s actions into one order, and every device applies the same rules to them. An application can send what you type into it to the outside, but gets nothing private from this page.',
  by: (author: string) => `By ${isolate(author)}`,
  added: 'Added by the server’s operator',
  open: 'Open',
  tryIt: 'Try',
  download: 'Download',
  /** Tells the buttons of a list apart for a screen reader. */
  about: (button: string, title: string) => `${button}: ${title}`,
  all: 'All apps',
  loading: 'Loading the application…',
  retry: 'Try again',
  unconfirmed: 'The server did not respond, so this may not have arrived. Check when the connection is back.',
  unreachable: 'The server does not respond. Check the connection, and try again.',
  historyChanged: 'The room no longer has some of the actions that this device had stored. Reload the page.',
  listLost: 'The server does not respond, so this list may be incomplete.',
  gone: 'The room has no such application. It may have been withdrawn, or replaced by a newer version.',
  needsNode: 'An application runs on this tab’s own node. Take part to open it.',
  oldRules: 'This room has older rules, without the channels that applications need. You can still try one.',
  own: {
    heading: 'Your own application',
    more: 'Drop one HTML file on this page to try it with two players. It stays on this device until you share it. To start, download an example and change its rules.',
    choose: 'Open a file',
    again: 'Open the edited file',
    resume: (title: string) => `Back to ${isolate(title)}`,
    drop: 'Drop the HTML file to try it',
    unreadable: (fileName: string) => `${fileName} cannot be read. Choose one HTML file, not a folder.`
  },
  share: {
    offer: 'Offer to the teacher',
    offering: 'Sending…',
    offered: 'Offered. It opens on every device when the teacher shows it.',
    alone: 'To offer it to a teacher, first join their class on the Live screen. On your own server, use the option',
    option: (fileName: string) => `--app /path/to/${fileName}`
  },
  frame: {
    says: 'The application says:',
    dismiss: 'Dismiss',
    waiting: 'No connected node supplies this application’s earlier actions. It opens as soon as one does.',
    line: (line: number) => `Line ${line}:`,
    place: (line: number, column: number) => `Line ${line}, column ${column}:`,
    blocked: {
      download: 'An application cannot save files in the room.',
      printing: 'An application cannot print in the room.',
      link: 'An application cannot open other pages in the room.',
      navigation: 'An application cannot go to another address in the room.',
      clipboard: 'An application cannot read the clipboard in the room, and can copy only text, right after a tap.',
      'full screen': 'An application cannot use the full screen in the room.'
    },
    hiddenError: 'Safari and iPhones hide the details. Try the same steps in Chrome or Firefox to see them.',
    notSent: (reason: string) => `An action was not sent. ${reason}`,
    excluded: 'An excluded node cannot send actions. Press “Rejoin” above.',
    noChannelLeft:
      'An action was not sent, because the room or this agent has used up its channels. Each application and each reset takes new ones. The teacher can start another room, which has free channels.',
    channelGone:
      'This application’s actions are gone: it was idle for a day, and the room gave its channel to another. “Reset” on the teacher’s screen starts it again.',
    channelFull:
      'This application has taken all the actions that it can hold. “Reset” on the teacher’s screen starts it again.',
    stopped: {
      frozen: 'The application stopped responding, so it was closed. It may be in an endless loop.',
      flooded: 'The application sent the page thousands of messages within seconds, so it was closed.',
      navigated:
        'The application tried to go to another address, which the room forbids, and so has ended. To change its own view, it can set location.hash.',
      frozenBefore: 'This page did not close properly while the application ran. It may have an endless loop.',
      unloaded: 'The application’s frame could not be loaded. Check the connection to this page’s server.'
    },
    forbidden: (header: string) =>
      `Applications cannot open here, because a proxy in front of the server adds the header “${header}”. Ask its operator to allow frames from the same origin.`,
    runAgain: 'Run it again'
  },
  trial: {
    players: ['Ada', 'Ben', 'Cleo', 'Dev'],
    starting: (nodes: number) => `Starting a testnet of ${nodes} nodes…`,
    failed: (reason: string) => `The testnet has stopped: ${reason} Press “Reset” to start it again.`,
    split: 'Split',
    heal: 'Reconnect',
    reset: 'Reset',
    addPlayer: 'Add a player',
    projector: 'Projector',
    projectorNow: 'Projector, which does not step back',
    showProjector: 'Show the projector',
    hideProjector: 'Hide the projector',
    connected: (players: number) => `${players} players share a testnet on this device. The room sees none of it.`,
    apart: 'The two sides cannot reach each other. Neither has a quorum, so their actions wait.',
    past: (index: number | undefined, later: number) =>
      `The players ${index === undefined ? 'at the start' : `after action ${index}`}, with ${actions(later)} still to come. They cannot act here, and their localStorage does not step back.`,
    earlier: 'Step back',
    later: 'Step forward',
    continueHere: 'Delete later actions',
    present: 'Back to now',
    pending: (count: number) => `${actions(count)} pending`,
    frameTitle: (title: string, player: string) => `${title} as ${player}`
  },
  log: {
    heading: 'Actions',
    count: (count: number) => `${count.toLocaleString('en-GB')} final, newest first`,
    empty: 'No action is final yet.',
    toReplay: (count: number) => `${actions(count)} will be replayed.`,
    errors: 'Errors',
    sender: 'Sender',
    everyone: 'Everyone',
    senderChoice: (name: string, count: number) => `${isolate(name)} (${actions(count)})`,
    place: (channel: string, height: number) => `${channel}, block ${height}`,
    accepted: 'Accepted',
    refused: (reason: string) => `Refused: ${reason}`,
    unapplied: 'Not applied yet',
    state: 'State after it:',
    wholeState: 'The whole state after it',
    unchanged: 'Nothing changed.',
    keyOf: (player: string) => `‹${isolate(player)}’s key›`,
    differ: (index: number) =>
      `The players’ copies differ after action ${index}. The rules must use only their arguments: no variable of the page, and no library with its own clock or random numbers.`,
    console: 'Console, newest first',
    replayed: (count: number) => `Replayed ${actions(count)}, and no verdict has changed.`,
    changed: (count: number, index: number) =>
      `Replayed ${actions(count)}. Action ${index} is the first whose verdict has changed.`,
    showChange: 'Show that moment',
    before: (refusal: string | null) =>
      `Before the edit, it was ${refusal === null ? 'accepted.' : `refused: ${refusal}`}`,
    rewind: 'Show this moment',
    rewindTo: (index: number) => `Show this moment, after action ${index}`,
    older: 'Show older actions'
  }
}
