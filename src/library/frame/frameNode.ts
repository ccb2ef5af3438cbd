/** What `startNode` returns in a frame: the calls of a light node, of which those about money and keys fail. */
import type { ApiFailure } from '#shared/apiResult'
import type { FinalHead } from '#shared/views/light'
import type { FollowChannel } from '../app/followChannel.ts'
import { openApp } from '../app/openApp.ts'
import type { AppWatcher } from '../app/openApp.ts'
import { ChannelPreview } from '../app/previewedActions.ts'
import { stateToJson } from '../app/stateJson.ts'
import { describeError, errorOf } from '../failures.ts'
import { NodeListeners } from '../nodeListeners.ts'
import type { RunningLightNode } from '../runningLightNode.ts'
import { sha256 } from '../sha256.ts'
import { waitFor, waitUntilCurrent } from '../waits.ts'
import type { HostLink } from './hostLink.ts'
import { locateProblem } from './locateProblem.ts'
import { stateChanges } from './stateChanges.ts'

/** The longest channel name that leaves space for the launch in front of it. */
const MAX_OWN_NAME_LENGTH = 48

export function frameNode(link: HostLink): RunningLightNode {
  const report = (text: string): void => link.post({ type: 'problem', ...locateProblem(text) })
  const listeners = new NodeListeners(report)
  listeners.follow(link.feed)
  const follow: FollowChannel = (...args) => link.follow(...args)
  const previewOf = (channel: string) => new ChannelPreview(link.preview, channel)
  const host = {
    listeners,
    follow,
    node: link.feed,
    outbox: link.outbox,
    watcher: verdictReporter(link),
    previewOf: link.place === 'projector' ? previewOf : undefined
  }
  const stopping = new AbortController()

  function refuse(call: string): ApiFailure {
    const message = `${call}() is not available in the room, where an application cannot reach money or keys. Use node.app() and its send().`
    report(describeError(new Error(message)))
    return { ok: false, code: 'not-in-room', message }
  }

  return {
    status: link.feed.status,
    subscribe: listener => listeners.subscribe(listener),
    until: condition => listeners.until(condition),
    waitUntilCurrent: options => waitUntilCurrent(listeners, options ?? {}),
    finalHeads: () => finalHeads(link, listeners),
    app: async options => {
      const app = await openApp(host, withShortChannel(options))
      if (stopping.signal.aborted) app.stop()
      stopping.signal.addEventListener('abort', app.stop)
      return app
    },
    stop: async () => {
      stopping.abort()
      listeners.follow(null)
    },
    account: async () => refuse('account'),
    trust: async () => refuse('trust'),
    disputes: async () => refuse('disputes'),
    submit: async () => refuse('submit'),
    prove: async () => refuse('prove'),
    transaction: async () => refuse('transaction'),
    waitForTransaction: async () => refuse('waitForTransaction'),
    transactions: () => {
      throw errorOf(refuse('transactions'))
    },
    payments: () => {
      throw errorOf(refuse('payments'))
    }
  }
}

/** Replaces a long name with its hash. `openApp` reports options that are unusable. */
function withShortChannel<Options extends { channel: string }>(options: Options): Options {
  const channel = (options as Partial<Options> | undefined)?.channel
  if (typeof channel !== 'string' || channel.length <= MAX_OWN_NAME_LENGTH) return options
  return { ...options, channel: sha256(channel).slice(0, MAX_OWN_NAME_LENGTH) }
}

async function* finalHeads(link: HostLink, listeners: NodeListeners): AsyncGenerator<FinalHead, void> {
  let height = -1
  const newerHead = () =>
    link.head !== null && link.head.height > height ? { ok: true as const, value: link.head } : null
  for (;;) {
    const head = await waitFor(listeners, newerHead, {})
    if (!head.ok && head.code === 'stopped') return
    if (!head.ok) throw errorOf(head)
    height = head.value.height
    yield head.value
  }
}

/** Reports each verdict where the page lists the actions. */
function verdictReporter(link: HostLink): AppWatcher | undefined {
  if (link.place !== 'trial' && link.place !== 'teacher') return undefined
  return {
    watch({ channel, state: initial }) {
      let previousJson = stateToJson(initial)
      function describe(state: unknown) {
        const json = stateToJson(state)
        const changes = stateChanges(previousJson, json)
        previousJson = json
        return { json, changes, hash: sha256(json) }
      }
      return ({ index }, refusal, machine) => {
        const state = link.place === 'trial' ? describe(machine.state) : null
        link.post({ type: 'verdict', channel, index, refusal, state })
      }
    }
  }
}
