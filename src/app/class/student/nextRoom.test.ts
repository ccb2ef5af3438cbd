/** Checks the order in which the tabs of a browser-only class move to the next group's room. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { CLASS_CHANNEL } from '#shared/classroom/classroom'
import { StudentClient } from './studentClient.svelte.ts'

function openTab(isHost) {
  const move = vi.fn()
  const client = new StudentClient({ ownNetwork: true, view: { status: null } }, move)
  client.isHost = isHost
  onTestFinished(() => client.stop())
  return move
}

it('moves the host first, so that no student’s tab founds the room', async () => {
  // A request that never ends stops the polling, so only an event makes another.
  const sync = vi.spyOn(StudentClient.prototype, 'sync').mockReturnValue(new Promise(() => undefined))
  onTestFinished(() => sync.mockRestore())
  const moves = [openTab(true), openTab(false)]
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  onTestFinished(() => channel.close())
  /** A tab has handled the event once it has reacted to the `open` that follows. */
  async function announce(say) {
    sync.mockClear()
    channel.postMessage({ say })
    channel.postMessage({ say: 'open' })
    await vi.waitUntil(() => sync.mock.calls.length === moves.length)
    return moves.map(move => move.mock.calls.length)
  }

  expect(await announce('hosting'), 'the host has only reloaded').toEqual([0, 0])
  expect(await announce('next')).toEqual([1, 0])
  expect(await announce('hosting')).toEqual([1, 1])
  expect(await announce('hosting')).toEqual([1, 1])
})
