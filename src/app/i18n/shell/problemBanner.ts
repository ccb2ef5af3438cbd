/** Text for the banner that reports a live node's most important problem and its remedies. */
import type { SyncingView } from '#shared/views/status'
import { byteSize, duration } from '../format.ts'
import { en, plural } from '../en.ts'
import { pauseText } from '../class/pausedRoom.ts'

/** From this offset on, the date itself is wrong, which no time zone explains. */
const WRONG_DATE_MS = 48 * 3_600_000

/** Formats a clock offset in whole minutes, hours or days. */
export function formatClockOffset(ms: number): string {
  if (ms >= WRONG_DATE_MS) return plural(Math.round(ms / 86_400_000), 'day')
  return ms < 90 * 60_000 ? plural(Math.round(ms / 60_000), 'minute') : plural(Math.round(ms / 3_600_000), 'hour')
}

export const conditionText = {
  clock(roomAheadMs: number, isPhone: boolean) {
    const device = isPhone ? 'phone' : 'computer'
    const offset = formatClockOffset(Math.abs(roomAheadMs))
    return roomAheadMs >= WRONG_DATE_MS
      ? `Blocks are dated ${offset} ahead. Either this ${device}’s clock is wrong, or a validator’s clock was, which only a new room undoes. Voting and payments still work.`
      : `This ${device}’s clock is ${offset} ${roomAheadMs > 0 ? 'behind' : 'ahead of'} the room’s. Your node uses the room’s time instead.`
  },
  offline: (ms: number) =>
    `This device is offline${ms < 1000 ? '' : ` and has received no messages for ${duration(ms)}`}. Your node will catch up when the connection returns.`,
  asleep: (sleptMs: number, behind: number) =>
    `This tab was suspended for ${duration(sleptMs)} and is ${plural(behind, 'block')} behind. Catching up.`,
  syncing: (behind: number) =>
    behind > 0 ? `Catching up: ${plural(behind, 'block')} behind.` : 'Catching up with the other nodes.',
  fetching: ({ phase, height, done, total, bytes, peers, etaMs }: SyncingView) =>
    phase === 'checking'
      ? 'Your node is far behind, so it will fetch a snapshot (all balances and other data) instead of every block. It first checks who signed it.'
      : `Fetching a snapshot of block #${height} from ${plural(peers, 'peer')}: ${done} of ${plural(total, 'part')} checked against the state root, the fingerprint that the validators signed (${byteSize(bytes)})${etaMs === null || etaMs === 0 ? '' : `, about ${duration(etaMs)} left`}.`,
  fetched: 'State download progress',
  cut: (n: number) =>
    `You cut yourself off from ${plural(n, 'node')}. Your blocks stay tentative (not final) until enough validators vote for them.`,
  alone: 'Your node is alone, so no other node receives your blocks.',
  aloneLight: 'This device reaches no other node, so it receives no new blocks.',
  stateMismatch: (height: number) =>
    `This tab’s state (balances and other data) at block #${height} differs from what the validators signed. The cause is corrupted memory or a bug. Do not rely on what this tab shows. Reload to download the state again.`,
  storageDenied:
    'This browser is not saving any data, so you will lose this agent when you reload or close the tab. To keep the agent, save its key on the Node screen.',
  storageFull: (used: number, quota: number) =>
    `Storage is nearly full (${byteSize(used)} of ${byteSize(quota)}), so old blocks are being deleted.`,
  ways: {
    reload: 'Reload',
    reconnect: 'Reconnect',
    'force-restart': pauseText.restart.open,
    'open-tab': 'Open another tab',
    'new-room': pauseText.newRoom,
    invite: 'Invite someone',
    'save-key': 'Save your key',
    storage: 'See storage',
    check: en.checkConnection
  }
}
