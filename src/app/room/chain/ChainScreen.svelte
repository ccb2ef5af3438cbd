<script lang="ts">
  import type { BlockView } from '#shared/views/chain'
  import { parsePastedBlock } from '#core/encoding/pastedText'
  import { commonText } from '../../i18n/index.ts'
  import { chainText } from '../../i18n/chain/chain.ts'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import TurnsCard from '../mining/TurnsCard.svelte'
  import RulesCard from './RulesCard.svelte'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import { clockTime, shortHash } from '../../i18n/format.ts'
  import { blocksWonBy, matchingBlocks } from './blockSearch.ts'
  import { displayStatus, STATUS_ICON, hasVoteCounts } from './blockStatus.ts'
  import { statusText } from './blockStatusText.ts'
  import { layoutTree, MAX_TREE_LANES } from './treeLayout.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import { describeFinalisedBy } from './describeFinalisedBy.ts'
  import BlockBrowser from './BlockBrowser.svelte'
  import VotingTerms from './VotingTerms.svelte'
  import BlockTree, { LANE_PX } from './BlockTree.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import Table from '../../ui/Table.svelte'
  import { VERBATIM } from '../../ui/verbatim.ts'

  /**
   * The Blocks screen, which shows one block with its voters, lists recent blocks as a tree or a table,
   * and finds blocks by height, hash, proposer or transaction.
   */
  const { session, router } = useApp()

  /**
   * The number of heights on one page. It fills a few screens, and a phone can lay it out in one
   * frame.
   */
  const HEIGHTS_PER_PAGE = 40
  const LABEL_WIDTH_PX = 200
  /** A shorter query is more likely a height than the start of a transaction's id. */
  const MIN_ID_DIGITS = 6

  /** Restores the view, search and page when the user navigates back from a block. */
  const { screenState } = router
  const restored = { shape: 'tree', typed: '', asked: '', isMine: false, page: 0, ...screenState } as {
    shape: 'tree' | 'table'
    typed: string
    asked: string
    isMine: boolean
    page: number
  }
  let shape = $state(restored.shape)
  let typed = $state(restored.typed)
  let asked = $state(restored.asked)
  /** Whether to list only the blocks won by this tab's node. */
  let isMine = $state(restored.isMine)
  /** Why the latest search found no block. */
  let noResult = $state('')
  /** Counts searches. A light node asks its peers, so an answer can arrive after the next search or after leaving. */
  let searches = 0
  let isSearching = $state(false)
  $effect(() => () => searches++)
  /** The current page of heights, where 0 is the newest. */
  let page = $state(restored.page)
  $effect(() => void Object.assign(screenState, { shape, typed, asked, isMine, page }))

  const view = $derived(session.view)
  const isSyncing = $derived(view.status?.syncing != null || view.status?.reasonCode === 'syncing')
  /** A light node skips heights, so its blocks do not form a tree. */
  const finalisedBy = $derived(session.view.status && describeFinalisedBy(session.view.status, session.view.servers))
  const isLight = $derived(session.live && !session.full)
  let width = $state(0)
  /**
   * The maximum number of columns (lanes) in the block tree that still leaves room for the labels
   * beside them.
   */
  const maxLanes = $derived(Math.max(2, Math.min(MAX_TREE_LANES, Math.floor((width - LABEL_WIDTH_PX) / LANE_PX))))
  const tree = $derived(view.chain ? layoutTree(view.chain, maxLanes) : null)
  const pages = $derived(Math.max(1, Math.ceil((tree?.rows.length ?? 0) / HEIGHTS_PER_PAGE)))
  const rows = $derived(tree?.rows.slice(page * HEIGHTS_PER_PAGE, (page + 1) * HEIGHTS_PER_PAGE) ?? [])
  const ownBlocks = $derived(session.live && view.me ? blocksWonBy(view.chain?.blocks ?? [], view.me.publicKey) : [])
  const found = $derived(isMine ? ownBlocks : asked === '' ? null : matchingBlocks(view.chain?.blocks ?? [], asked))
  const listed = $derived(
    found ??
      [...(view.chain?.blocks ?? [])]
        .filter(b => rows.some(row => row.height === b.height))
        .sort((a, b) => b.height - a.height || a.rank - b.rank)
  )

  /** A node finds a block that it does not store only by its height. */
  const hrefOf = (block: BlockView): string => blockHref(isLight ? block.height : block.hash)

  async function find(event: SubmitEvent) {
    event.preventDefault()
    const search = ++searches
    noResult = ''
    asked = ''
    isMine = false
    const blockId = parsePastedBlock(typed)
    isSearching = blockId !== null && isLight
    if (typed.trim() === '') return
    const query = String(blockId ?? typed.trim().toLowerCase())
    const result = blockId === null ? null : await session.block(blockId)
    if (search !== searches) return
    isSearching = false
    const isFinalHeight = typeof blockId === 'number' && blockId <= (view.chain?.finalHeight ?? 0)
    if (result?.ok) return router.go(isFinalHeight ? blockHref(blockId) : hrefOf(result.value))
    // The chain has reached this height, so the node's reason says more than a search that finds nothing.
    if (result !== null && isFinalHeight) {
      noResult = result.message
      return
    }
    const [hit, ...more] = matchingBlocks(view.chain?.blocks ?? [], query)
    if (hit !== undefined && blockId !== null && more.length === 0) router.go(hrefOf(hit))
    else if (hit !== undefined) asked = query
    else await findTransaction(query)
  }

  /** The user's own transactions are also found by the first digits of their ids. */
  async function findTransaction(query: string) {
    const own = session.node.transactions.find(({ id }) => query.length >= MIN_ID_DIGITS && id.startsWith(query))
    const found = await session.tab.ask(api => api.transaction(own?.id ?? query))
    if (!found.ok) noResult = (isLight ? chainText.nothingOnLight : chainText.nothing)(query)
    else if (found.value.status === 'final') router.go(blockHref(found.value.height))
    else if (found.value.status === 'pending') noResult = chainText.pendingTransaction
    else noResult = chainText.droppedTransaction(found.value.message)
  }
</script>

<div class="chain stack far">
  <h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.blocks}</h1>
  <form class="flow" role="search" onsubmit={find}>
    <label for="find">{chainText.searchLabel}</label>
    <input id="find" type="search" bind:value={typed} placeholder={chainText.search} {...VERBATIM} />
    <button class="button" type="submit">{chainText.go}</button>
    <a class="button" href="#/proof">{chainText.proofs}</a>
  </form>
  {#if noResult !== ''}<p role="alert">{noResult}</p>{/if}
  {#if isSearching}<p class="muted" role="status">{chainText.searching}</p>{/if}

  {#if !session.live}
    <p class="muted">{chainText.simulation}</p>
  {:else if isLight}
    {#if finalisedBy}<p>{finalisedBy}</p>{/if}
    <p class="muted">{chainText.light} <a href="#/node?open=membership">{chainText.toFull}</a></p>
  {:else if isSyncing}
    <p class="caution">{chainText.syncing}</p>
  {/if}

  {#if view.chain && view.chain.headHeight > 0}
    {#if asked === '' && !isLight}<BlockBrowser chain={view.chain} />{/if}
  {:else if !isSyncing}
    <p class="card">{chainText.empty}</p>
  {/if}
  {#if session.live && asked === ''}
    <DisclosureList><RulesCard /><TurnsCard /></DisclosureList>
  {/if}

  <section class="card stack far" aria-label={chainText.recent} bind:clientWidth={width}>
    <div class="flow apart">
      {#if found}
        <p>{isMine ? chainText.own(found.length) : chainText.found(found.length, asked)}</p>
      {:else}
        <div class="flow">
          <h2>{chainText.recent}</h2>
          {#if rows.length > 1}<p class="muted">{chainText.range(rows.at(-1)!.height, rows[0]!.height)}</p>{/if}
        </div>
      {/if}
      <div class="flow">
        {#if found || ownBlocks.length > 0}
          <button class="button" type="button" onclick={() => ((isMine = !found), (asked = ''))}>
            {found ? chainText.clear : chainText.mine}
          </button>
        {/if}
        {#if !found && !isLight}
          {#if session.full}<a class="button" href="#/lab/room">{chainText.minutes}</a>{/if}
          <SegmentedControl
            label={chainText.viewLabel}
            options={
              [
                ['tree', chainText.tree],
                ['table', chainText.table]
              ] as const
            }
            bind:value={shape}
          />
        {/if}
      </div>
    </div>
    {#if tree && shape === 'tree' && !found && !isLight}
      <p class="muted small">{chainText.legend(session.full)}</p>
      <BlockTree
        {rows}
        lanes={tree.lanes}
        lines={view.rankings}
        me={session.live ? (view.me?.publicKey ?? null) : null}
      />
    {:else}
      <Table label={chainText.table} columns={Object.values(chainText.column)}>
        {#each listed as block (block.hash)}
          {const status = $derived(displayStatus(block, view.rankings.get(block.height)?.candidates))}
          <tr>
            <td><a class="row-link" href={hrefOf(block)}>#{block.height}</a></td>
            <td class="status" data-status={status}>
              <span aria-hidden="true">{STATUS_ICON[status]}</span>
              {statusText(block, status)}
            </td>
            <td>
              <AgentLabel
                publicKey={block.proposer}
                name={block.proposerName}
                mine={session.live && view.me?.publicKey === block.proposer}
              />
            </td>
            <td>{block.rank + 1}</td>
            <td>{hasVoteCounts(block) ? `${block.notarisedWeight} / ${block.totalWeight}` : ''}</td>
            <td>{block.transactions ?? chainText.notSent}</td>
            <td>{clockTime(block.timestamp)}</td>
            <td><code>{shortHash(block.hash)}</code></td>
            <td><code>{shortHash(block.parent)}</code></td>
          </tr>
        {/each}
      </Table>
    {/if}
    {#if !found && pages > 1}
      <div class="flow apart">
        {#if page > 0}<button class="button" type="button" onclick={() => (page = 0)}>{chainText.newer}</button>{/if}
        {#if page < pages - 1}
          <button class="button" type="button" onclick={() => page++}>
            {chainText.older(HEIGHTS_PER_PAGE)}
          </button>
        {/if}
      </div>
    {/if}
    {#if !found && page >= pages - 1 && (view.chain?.from ?? 0) > 1}<p class="muted small">{chainText.below}</p>{/if}
  </section>
  <VotingTerms />
</div>

<style>
  form a {
    margin-inline-start: auto;
  }
  label {
    font-weight: 600;
  }
  input {
    flex: 1 1 8rem;
    width: 0;
    max-width: 24rem;
  }
  @media (max-width: 719px) {
    label {
      flex-basis: 100%;
    }
  }
  .row-link {
    display: inline-grid;
    align-content: center;
    min-width: var(--target);
    min-height: var(--target);
    font-weight: 650;
  }
  .status {
    white-space: nowrap;
  }
  .status[data-status='final'] {
    color: var(--good);
  }
  .status[data-status='fault'] {
    color: var(--bad);
  }
  .status[data-status='stale'] {
    color: var(--muted);
  }
</style>
