/** Text about a missing link to the server, for the banner, the connection check and the teacher. */
import { plural } from '../en.ts'

export interface Finding {
  /** A few words that a student can read out. */
  result: string
  cause: string
  /** What the user of this device can do. */
  remedy?: string
  /** What the person who runs the room can do. */
  forTeacher?: string
}

const OTHER_NETWORK = 'Tell the teacher, or try another network, such as a hotspot. Switch off any VPN.'

export const linkProblemText = {
  refused: {
    result: 'blocked',
    cause: 'The page loads, but a filter or proxy refuses its live connection (WebSocket).',
    remedy: OTHER_NETWORK,
    forTeacher:
      'Ask the network’s administrator to allow WebSockets to this server. A reverse proxy must forward the Upgrade and Connection headers.'
  },
  dropped: {
    result: 'blocked, no answer',
    cause: 'The page loads, but a firewall or proxy silently drops its live connection (WebSocket).',
    remedy: OTHER_NETWORK,
    forTeacher:
      'Ask the network’s administrator to allow WebSockets to this server, or serve the room over https, which most filters let through.'
  },
  cut: {
    result: 'cut after opening',
    cause: 'The live connection (WebSocket) opens, but a filter or proxy closes it again.',
    remedy: OTHER_NETWORK,
    forTeacher:
      'Ask the network’s administrator to allow long-lived WebSockets to this server. In a reverse proxy, raise the timeouts.'
  },
  'room-full': {
    result: 'room full',
    cause: 'The server has no place for another device in this room.',
    remedy: 'Close any other tabs of this room. This device joins when another leaves.'
  },
  'no-space': {
    result: 'no disk space',
    cause: 'The room has stopped, because the server has no more disk space for it. Nothing is lost.',
    remedy: 'Tell the room’s owner.',
    forTeacher: 'Ask the server’s operator for more space, or download the room and start another.'
  },
  portal: {
    result: 'blocked by a sign-in page',
    cause: 'The network answers with its own sign-in or filter page, so the live connection (WebSocket) is blocked.',
    remedy: 'Open any website in a new tab and sign in to the network.',
    forTeacher: 'If a filter’s notice appears instead, ask the network’s administrator to allow this server’s address.'
  },
  'server-down': {
    result: 'server not running',
    cause: 'The address answers, but the server behind it is stopped or still starting.',
    remedy: 'Wait a moment, and tell the teacher if it lasts.',
    forTeacher: 'Start the server, and check that the reverse proxy forwards to its port.'
  },
  unreachable: {
    result: 'no answer',
    cause: 'The server does not answer. It has stopped, or this device has left its network.',
    remedy: 'Check that this device is on the right Wi-Fi.',
    forTeacher: 'Check that the server is running and awake, and that its address has not changed.'
  },
  insecure: {
    result: 'blocked by the browser',
    cause: 'This page uses https, so the browser blocks a live connection (WebSocket) to a server without TLS.',
    remedy: 'Open the server’s own address instead of this page.',
    forTeacher: 'Put the server behind TLS, and share a new invitation link.'
  },
  'relay-silent': {
    result: 'no connection',
    cause:
      'The live connection (WebSocket) to the room’s server fails. The server has stopped, or this network blocks it.',
    remedy: 'If the browser asks for access to the local network, allow it. Otherwise try another network.',
    forTeacher: 'Check that the server is running, and that this network can reach its address.'
  }
} satisfies Record<string, Finding>

export const serverLinkText = {
  connecting: 'Connecting to the server.',
  isolated: 'This device cannot connect to the room.',
  directOnly: 'This device has lost the server, and continues over its direct links.',
  retries: 'This page keeps trying, so you need not reload it.',
  notVoting: 'It is not connected to the room.'
}

export const blockedStudentsText = {
  state: 'WebSocket blocked',
  shortState: 'no connection',
  count: (n: number) => `${plural(n, 'student')} cannot connect.`,
  meanwhile:
    'A travel router avoids the network’s filter, and so does a hotspot for up to about ten devices. Students join automatically once the connection works.'
}
