<script lang="ts">
  import type { BlockDetail } from '#shared/views/chain'
  import type { ApiResult } from '#shared/apiResult'
  import { commonText } from '../../i18n/index.ts'
  import { blockText, chainText } from '../../i18n/chain/chain.ts'
  import { useApp } from '../../session/appContext.ts'
  import { blockHref, blockQuery, memeHref, type Route } from '../../session/navigation/routes.ts'
  import { displayStatus, isTimedOut, STATUS_ICON } from './blockStatus.ts'
  import { formatAmount } from '../../i18n/formatAmount.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { proofLinkText } from '../../i18n/chain/proofLink.ts'
  import { transactionText } from '../../i18n/chain/transactions.ts'
  import { statusText } from './blockStatusText.ts'
  import { blockStepOf } from './blockKeys.ts'
  import { decisiveText } from './decisiveText.ts'
  import { opinionText } from './opinionText.ts'
  import { voteSummary } from './voteSummary.ts'
  import { winnerText } from './winnerText.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import AuditTrail from './AuditTrail.svelte'
  import BlockCertificates from './BlockCertificates.svelte'
  import BlockHeaderFields from './BlockHeaderFields.svelte'
  import BlockCheck from './BlockCheck.svelte'
  import BlockVotes from './BlockVotes.svelte'
  import ReplayLink from './ReplayLink.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import DisputeButton from '../alliances/DisputeButton.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import ProposerRankingTable from './ProposerRankingTable.svelte'
  import MessageText from '../transactions/MessageText.svelte'
  import { transactionLine } from '../transactions/transactionLine.ts'
  import WhyButton from '../why/WhyButton.svelte'
  import '../../ui/cards.css'

  /**
   * The page of one block. It leads with the proposer, the voters and the transactions, and reloads
   * them when the block's status changes.
   */
  let { route }: { route: Extract<Route, { screen: 'block' }> } = $props()
  const { session, router } = useApp()

  /** A block can hold hundreds of messages, which would bury the sections below the list. */
  const FIRST_TRANSACTIONS = 50

  /** The hash of the block whose transactions are all shown. */
  let expanded = $state<string | null>(null)
  let answer = $state.raw<{ id: number | string; result: ApiResult<BlockDetail> } | null>(null)
  const id = $derived(blockQuery(route.id))
  const light = $derived(session.live && session.view.status?.role === 'light')
  /** A light node needs a while for another block, and must not show the previous one meanwhile. */
  const response = $derived(answer === null || (light && answer.id !== id) ? null : answer.result)
  const block = $derived(response?.ok ? response.value : null)
  /**
   * The block's entry in the block tree. `refreshKey` changes when this entry changes or the head
   * advances.
   */
  const treeBlock = $derived(block ? session.view.blocks.get(block.hash) : undefined)
  const refreshKey = $derived(
    [treeBlock?.status, treeBlock?.acceptance, treeBlock?.notarisedWeight, session.view.chain?.headHeight].join()
  )
  const status = $derived(block ? displayStatus(block, block.candidates) : 'proposed')
  const rules = $derived(block?.rules ?? session.view.rules)
  /** A node finds a final block that it does not store only by its height. */
  const older = $derived(
    block && block.height > 0 ? blockHref(status === 'final' ? block.height - 1 : block.parent) : null
  )
  /**
   * The link to the next block. Final blocks link by height, because a block received during
   * catch-up has no list of children.
   */
  const newer = $derived(
    block?.status === 'final' && block.height < (session.view.status?.finalHeight ?? 0)
      ? block.height + 1
      : (block?.children[0] ?? null)
  )

  $effect(() => {
    void refreshKey
    let isCurrent = true
    const asked = id
    void session.block(asked).then(result => {
      if (isCurrent) answer = { id: asked, result }
    })
    return () => (isCurrent = false)
  })

  // Subscribe to the node's social data. The node searches losing blocks for conflicting
  // transactions only while it has a subscriber.
  $effect(() => (session.full ? session.tab.social.subscribe() : undefined))
  const disputable = $derived(session.full ? (session.node.social?.disputable ?? []) : [])
  const disputesFor = (tx: string) =>
    disputable.filter(({ kind, first, second }) => kind === 'divergent' && (first.id === tx || second.id === tx))

  function onkeydown(event: KeyboardEvent) {
    const by = session.settings.shortcuts ? blockStepOf(event) : null
    if (by === -1 && older) router.go(older)
    if (by === 1 && newer !== null) router.go(blockHref(newer))
  }
</script>

<svelte:window {onkeydown} />

<div class="block-page stack far">
  <!-- The heading is always rendered, so that it can hold the focus while the block loads. -->
  <header class="card block-frame" data-status={status}>
    <h1 tabindex="-1">
      <span class="struck">
        {block ? blockText.heading(block.height) : response ? blockText.notFound : blockText.loading}
      </span>
    </h1>
    {#if block}
      <p class="status"><span aria-hidden="true">{STATUS_ICON[status]}</span> {statusText(block, status)}</p>
      {#if block.height > 0}
        <p>
          <span class="muted">{blockText.by}</span>
          <AgentLabel
            publicKey={block.proposer}
            name={block.proposerName}
            mine={session.live && session.view.me?.publicKey === block.proposer}
          /><ProofLink subject={`agent/${block.proposer}`} what={proofLinkText.agent(block.proposerName)} />
        </p>
      {/if}
      <p class="neighbours actions">
        {#if older}<a class="button" href={older} title="{blockText.older} (J)">‹ {blockText.older}</a>{/if}
        {#if newer !== null}
          <a class="button" href={blockHref(newer)} title="{blockText.newer} (K)">{blockText.newer} ›</a>
        {/if}
      </p>
      {#if block.height === 0}
        <p class="story">{blockText.genesis}</p>
      {:else if light}
        <p class="story">{blockText.proved} <a href="#/node?open=membership">{chainText.toFull}</a></p>
      {:else}
        <p class="story">
          {#if status === 'final'}
            {winnerText(block.candidates, block, rules, session.live, {
              me: session.view.status?.publicKey,
              social: session.view.social
            })}
          {:else if status === 'notarised'}
            {blockText.onlyNotarised}
          {:else if isTimedOut(block, status)}
            {blockText.timedOut}
          {/if}
          {decisiveText(session.view, block)}
          <WhyButton about={{ about: 'block', hash: block.hash }} />
        </p>
      {/if}
    {:else if response && !response.ok}
      <p class="story">{response.message}</p>
    {/if}
  </header>
  {#if block}
    <div class="cards spaced" style:--first="1.4fr">
      {#if block.height > 0 && !light}
        <div class="column">
          <section class="card" aria-label={blockText.voters}>
            <div class="flow apart">
              <h2>{blockText.voters}</h2>
              <ReplayLink {block} />
            </div>
            <p>{voteSummary(block)}</p>
            <BlockVotes {block} />
          </section>
          {#if block.opinions.length > 0}
            <section class="card" aria-labelledby="opinions">
              <h2 id="opinions">{blockText.opinions}</h2>
              <ul class="stack">
                {#each block.opinions as opinion (opinion.judge)}
                  <li>
                    <AgentLabel publicKey={opinion.judge} name={opinion.name} />
                    <strong>{opinion.verdict === 'approve' ? blockText.likes : blockText.dislikes}</strong>{opinionText(
                      opinion,
                      block
                    )}
                  </li>
                {/each}
              </ul>
              <p class="muted small">{blockText.opinionsNote}</p>
            </section>
          {/if}
        </div>
      {/if}
      <section class="card" aria-label={blockText.transactions}>
        <h2>{blockText.transactions}</h2>
        <ul class="stack">
          {#each
            expanded === block.hash
              ? block.transactionList
              : block.transactionList.slice(0, FIRST_TRANSACTIONS) as tx, index (tx.id)
          }
            <li>
              <p class="what">
                <Avatar publicKey={tx.sender} />
                {#if tx.meme !== null}
                  <a href={memeHref(tx.meme)}>{tx.text}</a>
                {:else}
                  {transactionLine(tx, session.node.social?.alliances)}
                {/if}
              </p>
              {#if tx.kind === 'post'}<MessageText text={tx.fields.text} />{/if}
              <div class="flow muted small">
                {#if tx.fee !== '0'}{blockText.fee(formatAmount(tx.fee))}{/if}
                <code title={blockText.nonce(tx.nonce)}>{shortHash(tx.id)}</code>
                <CopyButton text={tx.id} what={blockText.transactionId} />
                {#if block.status === 'final'}
                  <ProofLink subject="transaction/{block.hash}/{index}" what={proofLinkText.transaction} />
                {/if}
                {#each disputesFor(tx.id) as fact (`${fact.first.id}${fact.second.id}`)}<DisputeButton {fact} />{/each}
              </div>
            </li>
          {:else}
            <li class="muted">{blockText.noTransactions}</li>
          {/each}
        </ul>
        {#if block.transactionList.length > FIRST_TRANSACTIONS}
          {const isExpanded = $derived(expanded === block.hash)}
          <p>
            <button class="button" type="button" onclick={() => (expanded = isExpanded ? null : block.hash)}>
              {isExpanded ? transactionText.list.fewer : transactionText.list.all(block.transactionList.length)}
            </button>
          </p>
        {/if}
      </section>
    </div>
    <DisclosureList>
      {#if block.height > 0 && !light}
        <Disclosure id="ranking" title={commonText.inLine} summary={blockText.rankingSummary} isPrinted>
          {#if block.candidates.length > 0}
            <ProposerRankingTable
              candidates={block.candidates}
              {rules}
              winner={status === 'final' || status === 'notarised' ? block.proposer : null}
              decided={status === 'final' && block.notarisedWeight > 0}
            />
          {:else}
            <p class="muted">{blockText.noCandidates}</p>
          {/if}
        </Disclosure>
        <BlockCertificates {block} />
        <AuditTrail hash={block.hash} />
      {/if}
      {#if block.height > 0 && session.live && status === 'final'}
        <BlockCheck id={light ? block.height : block.hash} />
      {/if}
      <BlockHeaderFields {block} />
    </DisclosureList>
  {:else if light && response && !response.ok}
    <DisclosureList><BlockCheck {id} open /></DisclosureList>
  {/if}
</div>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--gap-2) var(--gap-5);
  }
  header.block-frame {
    padding: var(--gap-4);
    border-radius: var(--radius);
  }
  .status {
    font-weight: 700;
  }
  .story {
    flex-basis: 100%;
    font-weight: 550;
  }
  .what {
    overflow-wrap: anywhere;
  }
  .neighbours {
    margin-inline-start: auto;
  }
  @media (max-width: 719px) {
    .neighbours {
      order: 1;
    }
  }
</style>
