/**
 * Paginated lists of a node's peers, agents, alliances, pending transactions and memes, for
 * scripts.
 */
import type { ApiResult } from '#shared/apiResult'
import type { AgentCharacter } from '#shared/chain/lookups'
import type { AgentView } from '#shared/views/agents'
import type { ListName, ListPage } from '#shared/views/lists'
import type { NodeSlices } from '#shared/views/update'
import { fromHex, toHex } from '#core/encoding/bytes'
import type { NodeCore } from '../../full/nodeCore.ts'
import { idOf } from '../../transactions/journal.ts'
import { nameOf } from '../../queries/agentName.ts'
import { allianceView } from '../../social/allianceView.ts'
import { latestState } from '../../social/memeView.ts'
import type { SocialQueries } from '../social/socialQueries.ts'
import { agentCharacter } from '../../views/agentViews.ts'
import { transactionView } from '../../views/blockDetail.ts'

/** The number of items per page, which keeps a response to a few tens of kilobytes. */
const LIST_PAGE_SIZE = 100

interface Sources {
  core: NodeCore
  social: SocialQueries
  slices: () => NodeSlices
}

export function listing(
  name: ListName,
  after: string | null,
  { core, social, slices }: Sources
): ApiResult<ListPage> | Promise<ApiResult<ListPage>> {
  switch (name) {
    case 'peers':
      return page(slices().peers, peer => `${peer.peerId}/${peer.transport}`, after)
    case 'agents':
      return agentPage(core, slices().agents, after)
    case 'alliances':
      return alliancePage(core, after)
    case 'transactions':
      return page(core.mempool.inArrivalOrder(), idOf, after, transaction => transactionView(core, transaction))
    case 'memes': {
      const before = after === null ? null : Number(after)
      if (before !== null && !(Number.isSafeInteger(before) && before >= 0)) return BAD_CURSOR
      return social.gallery.page(before).then(memes => {
        if (!memes.ok) return memes
        const { memes: items, total, next } = memes.value
        return { ok: true, value: { items, total, next: next === null ? null : String(next) } }
      })
    }
  }
}

const BAD_CURSOR = {
  ok: false,
  code: 'bad-place',
  message:
    '"after" must be a non-negative integer when listing memes. Omit it, or pass the "next" value of the previous page.'
} as const

/**
 * Follows the registry's own key order, because sorting an old room's agents would take too long.
 * @param views the agents of the head state, in registry order
 */
function agentPage(core: NodeCore, views: readonly AgentView[], after: string | null): ApiResult<ListPage> {
  const { state } = core.head()
  const agents: (AgentView & AgentCharacter & { nonce: number })[] = []
  let next: string | null = null
  // Any text is a valid cursor, and no key below its leading hex digits can follow it.
  const start = fromHex(/^(?:[0-9a-f]{2})*/.exec(after ?? '')![0])!
  for (const position of state?.positionsInKeyOrder(start) ?? []) {
    const view = views[position]!
    if (after !== null && view.publicKey <= after) continue
    if (agents.length === LIST_PAGE_SIZE) {
      next = agents.at(-1)!.publicKey
      break
    }
    // A client that signs transactions elsewhere needs the agent's next nonce.
    const record = state!.agentAt(position)
    agents.push({ ...view, ...agentCharacter(record), nonce: record.nonce })
  }
  return { ok: true, value: { items: agents, total: views.length, next } }
}

/** Lists every record of the state. The screens' view has only the newest. */
function alliancePage(core: NodeCore, after: string | null): ApiResult<ListPage> {
  const viewer = { self: core.publicKey, nameOf: (key: Uint8Array) => nameOf(core, key) }
  const records = latestState(core).view.social.alliances.getAllReadonly()
  return page(
    records,
    ({ id }) => toHex(id),
    after,
    record => allianceView(viewer, record.toValue())
  )
}

/** @param describe applied only to the items of the page */
function page<T>(
  all: readonly T[],
  keyOf: (item: T) => string,
  after: string | null,
  describe: (item: T) => unknown = item => item
): ApiResult<ListPage> {
  const remaining = all.map(item => ({ item, key: keyOf(item) })).filter(({ key }) => after === null || key > after)
  remaining.sort((a, b) => (a.key < b.key ? -1 : 1))
  const shown = remaining.slice(0, LIST_PAGE_SIZE)
  return {
    ok: true,
    value: {
      items: shown.map(({ item }) => describe(item)),
      total: all.length,
      next: shown.length < remaining.length ? shown.at(-1)!.key : null
    }
  }
}
