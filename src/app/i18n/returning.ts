/**
 * Text for the notices shown when the room, its rules or the page's code changed while this tab was
 * away.
 */
import type { ResubmissionReport } from '../../bridge/resubmission'
import { byteSize } from '../logic/format'

export const returningText = {
  chain: {
    heading: 'The room has gone on without you',
    text: 'The room’s authority has finalised other blocks than this tab, usually because its operator forced a restart without you. If you rejoin, you keep your key and the room’s history replaces yours: transfers made only in yours are undone.',
    do: 'Join the room again'
  },
  room: {
    heading: 'Today’s room is here',
    text: 'The server has a new room in place of the one that you are in. You begin there as a new agent; your old key and chain stay in this browser.',
    do: 'Join the new room'
  },
  rules: {
    heading: 'This page is older than the room',
    text: 'The room has rules that this page does not know, so it cannot follow. Reload it: your key, your chain and your drafts stay.',
    do: 'Reload the page'
  },
  earlier: {
    heading: 'A new room since your last visit',
    text: 'You are in it, as a new agent. Your key and your chain of the earlier room are still in this browser.',
    do: 'All right'
  },
  build: {
    heading: 'There is a newer version of this page',
    text: 'It came while this tab was open, so parts of the old one are gone. Reload the page: your key, your chain and your drafts stay.',
    do: 'Reload the page'
  },
  gap: {
    heading: 'A part of this page did not arrive',
    text: 'The connection was gone for a moment. Reload the page to get the part: your key, your chain and your drafts stay.',
    do: 'Reload the page'
  },
  away: {
    heading: 'A part of this page did not arrive',
    text: 'The server of this page does not answer. What is open here goes on; this tab tells you when the server is back.',
    do: null
  },
  resubmit: 'Join and resubmit my transfers',
  save: 'Save my key and chain',
  saving: 'Making the file…',
  saved: (bytes: number) => `Saved, ${byteSize(bytes)}. Whoever has this file can be you: keep it to yourself.`,
  fileName: (name: string) => `quorumble-${name}.node`
}

export const resubmissionText = {
  heading: 'Your discarded transactions',
  running: 'Checking which of your transfers the room’s chain lacks. Keep this page open.',
  summary: ({ resubmitted, alreadyIncluded, failed }: ResubmissionReport) =>
    `Resubmitted: ${resubmitted}. Already in the room’s chain: ${alreadyIncluded}. Not resubmitted: ${failed.reduce((sum, { count }) => sum + count, 0)}.`,
  failed: (count: number, reason: string) => `${count} not resubmitted: ${reason}`,
  nothing: 'The resubmission did not finish.',
  close: 'Close'
}
