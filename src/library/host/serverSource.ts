/**
 * Lets the projector and the teacher's screen, which run no node, watch an application. They read the HTTP API of
 * the server that their own code came from, whose full node has checked every signature.
 */
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { START_CURSOR } from '#shared/apps/channels'
import type { ChannelPage, ChannelStep } from '#shared/apps/channels'
import type { BlockView } from '#shared/views/chain'
import type { Status } from '#shared/views/status'
import { STOPPED } from '../failures.ts'
import type { Member, RoomFacts } from '../frame/messages.ts'
import { headOf, withConnection } from './appSource.ts'
import type { AppSource } from './appSource.ts'

/** How often the server is asked, so that the projector is hardly behind the phones. */
const POLL_MS = 300
/** A request without an answer is repeated after this long. */
const REQUEST_TIMEOUT_MS = 10_000

/** The failures that asking again cannot mend. */
const FINAL_CODES = ['bad-channel', 'no-channels', 'channel-pruned', 'channel-expired']

const pause = () => new Promise(resolve => setTimeout(resolve, POLL_MS))

async function get<T>(server: URL, path: string): Promise<ApiResult<T>> {
  try {
    const response = await fetch(new URL(`api/${path}`, server), { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) })
    const body: unknown = await response.json()
    return response.ok ? { ok: true, value: body as T } : { ...(body as ApiFailure), ok: false }
  } catch (error) {
    return { ok: false, code: 'server-unreachable', message: String(error) }
  }
}

/** Returns the page as it was when the block at `lastHeight` had become final. */
function pageUpTo(page: ChannelPage, lastHeight: number): ChannelPage {
  if (page.height <= lastHeight) return page
  const messages = page.messages.filter(({ height }) => height <= lastHeight)
  const firstLater = page.messages[messages.length]?.index
  return {
    ...page,
    messages,
    height: lastHeight,
    openedAt: page.openedAt <= lastHeight ? page.openedAt : 0,
    length: firstLater ?? page.length,
    next: firstLater ?? page.next
  }
}

export class ServerSource implements AppSource {
  private readonly server: URL
  facts: RoomFacts
  private readonly lastHeight: () => number
  readonly outbox = null
  readonly #listeners = new Set<() => void>()

  /**
   * Waits for the server, and follows it until the signal aborts.
   * @param lastHeight returns the last block to follow for now. Later ones are held back until it rises.
   * @returns null if the signal aborts first
   */
  static async open(server: URL, signal: AbortSignal, lastHeight = () => Infinity): Promise<ServerSource | null> {
    while (!signal.aborted) {
      const status = await get<Status>(server, 'status')
      if (status.ok) {
        const facts = { status: withConnection(status.value), members: [], head: null }
        const source = new ServerSource(server, facts, lastHeight)
        await source.#loadMembers()
        void source.#poll(signal)
        return source
      }
      await pause()
    }
    return null
  }

  private constructor(server: URL, facts: RoomFacts, lastHeight: () => number) {
    this.server = server
    this.facts = facts
    this.lastHeight = lastHeight
  }

  onFacts(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  async *follow(channel: string, signal: AbortSignal): AsyncGenerator<ApiResult<ChannelStep>, ApiFailure> {
    let from = 0
    let messages: ChannelStep['messages'] = []
    while (!signal.aborted) {
      const page = await get<ChannelPage>(this.server, `channels/${encodeURIComponent(channel)}?from=${from}`)
      if (!page.ok && FINAL_CODES.includes(page.code)) return page
      if (page.ok) {
        const { height, length, openedAt, next, messages: added } = pageUpTo(page.value, this.lastHeight())
        messages.push(...added)
        this.#addMembers(added.map(({ sender, name }) => ({ publicKey: sender, name })))
        from = next
        if (next < length) continue
        const cursor = { ...START_CURSOR, height, length, openedAt }
        yield { ok: true, value: { messages, cursor, progress: null, finalHeight: height } }
        messages = []
      }
      await pause()
    }
    return STOPPED
  }

  async #poll(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const status = await get<Status>(this.server, 'status')
      if (status.ok && status.value.finalHeight <= this.lastHeight()) {
        if (status.value.registration.members !== this.facts.status.registration.members) await this.#loadMembers()
        const head = await this.#headAt(status.value)
        this.#update({ status: withConnection(status.value), head })
      }
      await pause()
    }
  }

  /** If a request fails, the members that it would have brought are added when they act. */
  async #loadMembers(): Promise<void> {
    for (let after: string | null = ''; after !== null;) {
      const page: ApiResult<{ items: Member[]; next: string | null }> = await get(this.server, `agents?after=${after}`)
      if (!page.ok) return
      this.#addMembers(page.value.items)
      after = page.value.next
    }
  }

  #addMembers(found: readonly Member[]): void {
    if (found.length === 0) return
    const { members } = this.facts
    const byKey = new Map([...members, ...found].map(({ publicKey, name }) => [publicKey, { publicKey, name }]))
    if (byKey.size > members.length) this.#update({ members: [...byKey.values()] })
  }

  #update(changed: Partial<RoomFacts>): void {
    this.facts = { ...this.facts, ...changed }
    for (const listener of this.#listeners) listener()
  }

  async #headAt({ finalHash, stateRoot }: Status): Promise<RoomFacts['head']> {
    if (this.facts.head?.hash === finalHash) return this.facts.head
    const block = await get<BlockView>(this.server, `blocks/${finalHash}`)
    return block.ok ? headOf(block.value, stateRoot) : this.facts.head
  }
}
