/**
 * Text for the notices shown when the room, its rules or the page's code changed while this tab was
 * away, or when its node does not respond.
 */
import { byteSize } from '../format.ts'

export const returningText = {
  chain: {
    heading: 'The room has continued without you',
    text: 'The room’s final blocks differ from the ones in this tab, usually because the room’s operator forced a restart without you. If you rejoin, you keep your key, but the room’s history replaces yours. Transfers that exist only in your history are undone.',
    do: 'Join the room again'
  },
  room: {
    heading: 'The server has opened a new room',
    text: 'The server has replaced your room with a new one, which you can join as a new agent. Your old key and chain stay in this browser.',
    do: 'Join the new room'
  },
  rules: {
    heading: 'This page is out of date',
    text: 'The room uses newer rules than this page supports. Reload to update the page. You will keep your key, chain and drafts. If this message returns, ask the owner of this site to update it.',
    do: 'Reload the page'
  },
  unresponsive: {
    heading: 'Your node does not respond',
    text: 'It may have stopped, so what this page shows is out of date. If the device is only busy, this notice will go away. A restart keeps your key, chain and drafts.',
    do: 'Restart the node'
  },
  earlier: {
    heading: 'A new room since your last visit',
    text: 'You have joined the new room as a new agent. Your key and chain from the earlier room are still in this browser.',
    do: 'OK'
  },
  build: {
    heading: 'There is a newer version of this page',
    text: 'The site was updated while this tab was open, so parts of the old version can no longer be loaded. Reload the page. You will keep your key, chain and drafts.',
    do: 'Reload the page'
  },
  gap: {
    heading: 'Part of this page did not load',
    text: 'The connection was interrupted. Reload the page to load the missing part. You will keep your key, chain and drafts.',
    do: 'Reload the page'
  },
  portal: {
    heading: 'Part of this page did not load',
    text: 'Another page answers in the server’s place, so the network probably wants you to sign in. Do that in a new tab, and keep this one open.',
    do: null
  },
  away: {
    heading: 'Part of this page did not load',
    text: 'The server is not responding. The parts that have already loaded keep working, and this tab tries again when the server is back.',
    do: null
  },
  resubmit: 'Join and resubmit my transfers',
  save: 'Save my key and chain',
  saving: 'Creating the file…',
  saved: (bytes: number) =>
    `Saved (${byteSize(bytes)}). Keep this file private, because anyone who has it can act as your agent.`,
  fileName: (name: string) => `quorumble-${name}.node`
}
