/** Runs an application on a source with previewed actions, through a real message channel. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { START_CURSOR } from '#shared/apps/channels'
import type { PreviewedAction } from '../app/previewedActions.ts'
import { frameNode } from '../frame/frameNode.ts'
import { HostLink } from '../frame/hostLink.ts'
import type { AppSource } from './appSource.ts'
import { FrameHost } from './frameHost.ts'
import { LaunchChannels } from './launchChannels.ts'
import { PreviewSource } from './previewSource.ts'

const STATUS = { publicKey: 'server', name: 'Server', isCurrent: true, divergence: null, finalHeight: 1 }
const SHARED = { sender: 'anna', name: 'Anna', nonce: 4, text: '"shared"', index: 0, height: 1, time: 0, seed: '' }

const action = (text: string, more: Partial<PreviewedAction> = {}): PreviewedAction => ({
  channel: 'list',
  sender: 'anna',
  name: 'Anna',
  text,
  ...more
})

async function openList() {
  const source = new PreviewSource({
    facts: { status: STATUS, members: [], head: null },
    onFacts: () => () => undefined,
    async *follow() {
      yield { ok: true, value: { messages: [SHARED], cursor: START_CURSOR, progress: null, finalHeight: 1 } }
      await new Promise(() => undefined)
    }
  } as unknown as AppSource)
  const { port1, port2 } = new MessageChannel()
  const channels = new LaunchChannels('one')
  const host = new FrameHost(port1, { source, channels, place: 'projector', onEvent: vi.fn() })
  onTestFinished(() => host.close())
  const list = await frameNode(await HostLink.open(port2)).app({
    channel: 'list',
    initial: [] as string[],
    apply(items, item, { name }) {
      if (typeof item !== 'string') throw new Error('An item is a string.')
      items.push(`${name}: ${item}`)
    }
  })
  return { source, list }
}

it('previews actions under their senders’ names, and skips those that are final already, foreign or invalid', async () => {
  const { source, list } = await openList()
  source.show([
    action('"shared"', { nonce: 4 }),
    action('"other"', { channel: 'other' }),
    action('{'),
    action('7'),
    action('"new"', { sender: 'ben', name: 'Ben', nonce: 0 })
  ])
  await vi.waitFor(() => expect(list.pendingState).toEqual(['Anna: shared', 'Ben: new']), 10_000)
  expect(list.state).toEqual(['Anna: shared'])
})

it('puts a half’s final actions into the state in their order, and keeps none of them', async () => {
  const { source, list } = await openList()
  const finalAt = (height: number) => action(`"${height}"`, { final: { height, position: 0 } })
  source.show([action('"waits"'), finalAt(3), finalAt(2)])
  await vi.waitFor(() => expect(list.state).toEqual(['Anna: shared', 'Anna: 2', 'Anna: 3']), 10_000)
  expect(list.pending).toEqual(['waits'])
  expect(list.pendingState).toEqual([...list.state, 'Anna: waits'])
  source.show([])
  await vi.waitFor(() => expect(list.pendingState).toEqual(['Anna: shared']), 10_000)
})
