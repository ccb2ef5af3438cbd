/** Text for the banner that reports a live node's most important problem and its remedies. */
import type { SyncingView } from '../../bridge/views'
import { byteSize, duration } from '../logic/format'
import type { WayOut } from '../logic/wayOut'
import { plural } from './en'
import { pauseText } from './pause'

/** Formats a clock offset in whole minutes, or in whole hours from 90 minutes upwards. */
const byHowMuch = (ms: number): string => (ms < 90 * 60_000 ? plural(Math.round(ms / 60_000), 'minute') : plural(Math.round(ms / 3_600_000), 'hour'))

export const conditionText = {
  clock: (roomAheadMs: number, isPhone: boolean) =>
    `This ${isPhone ? 'phone' : 'computer'}’s clock is ${byHowMuch(Math.abs(roomAheadMs))} ${roomAheadMs > 0 ? 'behind' : 'ahead of'} the room’s. Your node goes by the room’s.`,
  offline: (ms: number) =>
    `This device is offline${ms < 1000 ? '' : `, and has heard nobody for ${duration(ms)}`}. Your node catches up when the network is back.`,
  asleep: (sleptMs: number, behind: number) => `This tab slept ${duration(sleptMs)} and is ${plural(behind, 'block')} behind. Catching up.`,
  syncing: (behind: number) => (behind > 0 ? `Catching up: ${plural(behind, 'block')} behind.` : 'Catching up with the others.'),
  fetching: ({ phase, height, done, total, bytes, peers, etaMs }: SyncingView) =>
    phase === 'checking'
      ? 'Far behind: checking the certificates of a newer state.'
      : `Fetching the state after block ${height}: ${done} of ${plural(total, 'part')} checked (${byteSize(bytes)}) from ${plural(peers, 'peer')}${etaMs === null || etaMs === 0 ? '' : `, about ${duration(etaMs)} left`}.`,
  fetched: 'Parts of the state that are here',
  cut: (n: number) => `You cut yourself off from ${plural(n, 'node')}. Your blocks are tentative.`,
  alone: 'You are alone. Your blocks are only yours.',
  aloneLight: 'Nobody is linked to this device, so no new blocks reach it.',
  stateMismatch: (height: number) =>
    `This tab’s state at block #${height} is not the one that the validators signed: its memory or its program is broken. Do not rely on what it shows; reload to fetch the state anew.`,
  storageDenied: 'Nothing is being saved: this agent is lost when you reload or close the tab. To keep it, export its key on the Node screen.',
  storageFull: (used: number, quota: number) => `Storage is nearly full: ${byteSize(used)} of ${byteSize(quota)}. Old blocks are let go.`,
  ways: {
    reload: 'Reload',
    reconnect: 'Reconnect',
    'force-restart': pauseText.restart.open,
    'open-tab': 'Open another tab',
    'new-room': pauseText.newRoom,
    invite: 'Invite someone',
    'save-key': 'Save your key',
    storage: 'See storage'
  } satisfies Record<WayOut, string>
}
