/** Text for the connection check. The causes of a missing server link are in serverLink.ts. */
import { byteSize } from '../format.ts'
import { plural } from '../en.ts'
import { formatClockOffset } from '../shell/problemBanner.ts'

const THROUGH_SERVER = 'Messages go through the server instead, which works for as long as the server runs.'

export const checkText = {
  heading: 'Connection check',
  lead: 'Tests what this device needs to take part. If something fails, read the summary to your teacher.',
  running: 'Checking…',
  measuring: 'checking…',
  again: 'Check again',
  copy: 'Copy result',
  reportName: 'result of the connection check',
  back: 'Back to the room',
  remedy: 'What to do:',
  forTeacher: 'For the teacher:',
  line: (row: string, result: string) => `${row}: ${result}.`,
  rows: { page: 'Page', webSocket: 'WebSocket', directLinks: 'Direct links', storage: 'Storage', clock: 'Clock' },
  verdicts: { ok: 'Passed', untested: 'Not tested', warning: 'Warning', failure: 'Failed' },
  summary: {
    label: 'Summary',
    ok: 'No problem found.',
    warning: 'This device can take part, but something needs attention.',
    failure: 'This device cannot reach the server.'
  },
  page: {
    server: (host: string, ms: number) => ({ result: 'works', cause: `The server at ${host} answered in ${ms} ms.` }),
    static: (host: string, ms: number) => ({
      result: 'works',
      cause: `${host} answered in ${ms} ms. It hosts the page’s files, and runs no node.`
    })
  },
  webSocket: {
    open: (host: string, ms: number) => ({
      result: 'works',
      cause: `The live connection to ${host} answered in ${ms} ms and stayed open.`
    }),
    slow: (host: string, roundTripMs: number) => ({
      result: 'works',
      cause: `The live connection to ${host} stayed open, but a message took ${(roundTripMs / 1000).toFixed(1)} s there and back. The network or the server is slow, so joining can take a minute.`
    }),
    unused: {
      result: 'not needed',
      cause: 'This page knows no server, so only tabs of this browser can connect to each other.',
      remedy: 'To join other devices, open the room’s invitation link.'
    },
    noPage: { result: 'not tested', cause: 'The live connection cannot work until the page’s server answers.' },
    switchedOff: {
      result: 'switched off',
      cause: 'The network allows the live connection, but this browser’s node is set not to use it.',
      remedy: 'Switch the relay on again on the Node screen.'
    }
  },
  directLinks: {
    linked: (direct: number, all: number) => ({
      result: 'work',
      cause: `Your node is linked directly (WebRTC) to ${direct} of ${plural(all, 'device')}.`
    }),
    noPeer: {
      result: 'no other device to try',
      cause: 'WebRTC works in this browser. To test the network too, join the room while another device is in it.'
    },
    trying: { result: 'still connecting', cause: 'WebRTC works in this browser, and your node is trying to link.' },
    relayed: (devices: number) => ({
      result: 'none, all relayed',
      cause: `Your node reaches ${plural(devices, 'other node')}, but none directly. The network may keep devices apart (client isolation), or the others have no WebRTC. ${THROUGH_SERVER}`,
      forTeacher: 'Keep the server running. Across different networks, direct links need a STUN or TURN server.'
    }),
    blocked: {
      result: 'blocked on this device',
      cause: `A test connection (WebRTC) within this device failed. ${THROUGH_SERVER}`,
      remedy: 'Switch off any VPN or extension that blocks WebRTC, or carry on without direct links.'
    },
    missing: {
      result: 'not supported',
      cause: `This browser has no WebRTC, or it is disabled. ${THROUGH_SERVER}`,
      remedy: 'Use another browser, or carry on without direct links.'
    },
    switchedOff: {
      result: 'switched off',
      cause: `This browser’s node is set not to use WebRTC. ${THROUGH_SERVER}`,
      remedy: 'Switch direct links on again on the Node screen.'
    }
  },
  storage: {
    works: (freeBytes: number | null) => ({
      result: 'works',
      cause: `The browser saved a test record${freeBytes === null ? '' : `, and has ${byteSize(freeBytes)} free for this site`}.`
    }),
    denied: {
      result: 'blocked',
      cause: 'The browser does not let this site save data, so a reload loses your key and your place.',
      remedy: 'Allow cookies and site data for this address, or keep this tab open.'
    },
    full: {
      result: 'full',
      cause: 'The browser has almost no space left for this site, so your node may be unable to save its votes.',
      remedy: 'Free some space on this device.'
    },
    stuck: {
      result: 'no answer',
      cause: 'The browser did not finish saving a test record.',
      remedy: 'Close this site’s other tabs, or restart the browser.'
    }
  },
  clock: {
    right: (offMs: number) => ({
      result: 'correct',
      cause: `This device’s clock is within ${plural(Math.floor(offMs / 1000) + 1, 'second')} of the server’s.`
    }),
    wrong: (aheadMs: number) => ({
      result: `${formatClockOffset(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead' : 'behind'}`,
      cause: 'This device’s clock differs from the server’s. Your node still connects, and uses the room’s time.',
      remedy: 'Set the date, time and time zone to automatic in this device’s settings.',
      forTeacher: 'If every device shows this, correct the server’s clock.'
    }),
    unknown: { result: 'not tested', cause: 'No server has sent its time to compare with.' }
  }
}
