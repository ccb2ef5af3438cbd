<script lang="ts">
  import type { BlockDetail } from '../../../bridge/views/chain'
  import type { Result } from '../../../bridge/api'
  import { t } from '../../i18n'
  import { blockText, chainText } from '../../i18n/chain'
  import { byCheckpointText } from '../../i18n/finalisedBy'
  import { useApp } from '../../shell/appContext'
  import { blockHref, blockQuery, memeHref, type Route } from '../../shell/routes'
  import { displayStatus, STATUS_ICON } from './blockStatus'
  import { formatAmount } from '../../ui/formatAmount'
  import { byteSize, clockTime, shortHash } from '../../ui/format'
  import { proofLinkText } from '../../i18n/proofLink'
  import { statusText } from './blockStatusText'
  import { blockStepOf } from './blockKeys'
  import { voteSummary } from './voteSummary'
  import { winnerText } from './winnerText'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import AuditTrail from './AuditTrail.svelte'
  import BlockCheck from './BlockCheck.svelte'
  import BlockVotes from './BlockVotes.svelte'
  import ReplayLink from './ReplayLink.svelte'
  import VotingTerms from './VotingTerms.svelte'
  import QuorumCertificate from './QuorumCertificate.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import DisputeButton from '../alliances/DisputeButton.svelte'
  import Field from '../../ui/Field.svelte'
  import Table from '../../ui/Table.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'
  import ProposerRankingTable from './ProposerRankingTable.svelte'
  import WhyButton from '../why/WhyButton.svelte'

  /**
   * The Block screen, which shows all details of one block and reloads them when its status
   * changes.
   */
  let { route }: { route: Extract<Route, { screen: 'block' }> } = $props()
  const { session, router } = useApp()

  let response = $state.raw<Result<BlockDetail> | null>(null)
  const id = $derived(blockQuery(route.id))
  const light = $derived(session.live && session.view.status?.role === 'light')
  const block = $derived(response?.ok ? response.value : null)
  /**
   * The block's entry in the block tree. `refreshKey` changes when this entry changes or the head
   * advances.
   */
  const treeBlock = $derived(block ? session.view.blocks.get(block.hash) : undefined)
  const refreshKey = $derived(
    `${treeBlock?.status ?? ''}/${treeBlock?.notarisedWeight ?? 0}/${session.view.chain?.headHeight ?? 0}`
  )
  const status = $derived(block ? displayStatus(block, block.candidates) : 'proposed')
  const rules = $derived(block?.rules ?? session.view.rules)
  const isSetKnown = $derived((block?.validators.length ?? 0) > 0)
  const older = $derived(block && block.height > 0 ? blockHref(block.parent) : null)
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
    void session.block(id).then(result => {
      if (isCurrent) response = result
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

<div class="block-page">
  <nav aria-label={chainText.heading}>
    <a class="button" href="#/chain">← {blockText.back}</a>
    <span>
      {#if older}<a class="button" href={older}>{blockText.older} <kbd>J</kbd></a>{/if}
      {#if newer !== null}<a class="button" href={blockHref(newer)}>{blockText.newer} <kbd>K</kbd></a>{/if}
    </span>
  </nav>
  <!-- The heading is always rendered, so that it can hold the focus while the block loads. -->
  <header class="card block-frame" data-status={status}>
    <h1 tabindex="-1">
      <span class="struck"
        >{block ? blockText.heading(block.height) : response ? blockText.notFound : blockText.loading}</span
      >
    </h1>
    {#if block}
      <p class="status"><span aria-hidden="true">{STATUS_ICON[status]}</span> {statusText(block, status)}</p>
      {#if block.height === 0}<p class="story">{blockText.genesis}</p>{:else}<p>
          <span class="muted">{blockText.by}</span>
          <AgentLabel
            publicKey={block.proposer}
            name={block.proposerName}
            mine={session.live && session.view.me?.publicKey === block.proposer}
          /><ProofLink subject={`agent/${block.proposer}`} what={proofLinkText.agent(block.proposerName)} />
        </p>{/if}
      {#if block.height > 0}<p class="story">
          {#if status === 'final' || status === 'notarised'}{winnerText(
              block.candidates,
              block,
              rules,
              session.live
            )}{/if}
          <WhyButton about={{ about: 'block', hash: block.hash }} />
        </p>{/if}
    {:else if response && !response.ok}
      <p class="story">{response.message}</p>
    {/if}
  </header>
  {#if block}
    {#if block.height > 0}
      <section class="card votes">
        <div class="flow apart">
          <p>{voteSummary(block)}</p>
          <ReplayLink {block} />
        </div>
        <BlockVotes {block} />
      </section>
    {/if}
    <div class="columns stack far">
      <section class="card">
        <h2>{blockText.header}</h2>
        <dl>
          <Field name={blockText.field.hash} value={block.hash} copy />
          {#if status === 'final' && block.height < (session.view.status?.finalHeight ?? 0)}
            <Field name={blockText.field.record}
              >{blockText.record}<ProofLink subject={`block/${block.height}`} what={blockText.record} /></Field
            >
          {/if}
          {#if block.height > 0}<Field name={blockText.field.parent}
              ><a class="hash" href={blockHref(block.parent)}><code>{block.parent}</code></a>
              <CopyButton text={block.parent} what={blockText.field.parent} /></Field
            >{/if}
          <Field name={blockText.field.height} value={String(block.height)} />
          <Field name={blockText.field.rank} value={blockText.place(block.rank)} />
          <Field name={blockText.field.time} value={clockTime(block.timestamp)} />
          <Field name={blockText.field.size} value={byteSize(block.sizeBytes)} />
          <Field name={blockText.field.proposer} value={block.proposer} copy />
          <Field name={blockText.field.signature} value={block.signature} copy />
          <Field name={blockText.field.network} value={block.networkId} copy />
        </dl>
      </section>
      <div class="column">
        {#if block.height > 0}<section class="card certificates">
            <h2>
              {blockText.certificate}{#if status === 'final'}<ProofLink
                  subject="state/blocks/validators"
                  what={proofLinkText.validators}
                />{/if}
            </h2>
            {#if block.notarisation}<QuorumCertificate
                title={blockText.notarisation}
                {...block.notarisation}
                {isSetKnown}
              />{:else}<p class="muted">
                {status === 'final' && block.checkpointHeight === undefined
                  ? blockText.finalisedSooner
                  : blockText.noNotarisation}
              </p>{/if}
            {#if block.checkpointHeight !== undefined}
              <p><strong>{byCheckpointText.title(block.checkpointHeight)}</strong> {byCheckpointText.note}</p>
            {:else if block.finalisation}
              <QuorumCertificate
                title={blockText.finalisation}
                {...block.finalisation}
                {isSetKnown}
                note={block.finalisation.height > block.height ? blockText.ancestor(block.finalisation.height) : null}
              />
            {:else}<p class="muted">{status === 'final' ? blockText.noCertificate : blockText.noFinalisation}</p>{/if}
            {#if block.notarisation ?? block.finalisation}<p class="muted small">{blockText.firstQuorum}</p>{/if}
            <VotingTerms />
          </section>{/if}
        <section class="card">
          <h2>{blockText.roots}</h2>
          <dl>
            <Field name={blockText.field.stateRoot} value={block.stateRoot} copy />
            <Field name={blockText.field.txRoot} value={block.txRoot} copy />
            <Field name={blockText.field.seed} value={block.seed} copy />
          </dl>
          <p class="muted small">{blockText.rootsNote}</p>
        </section>
        <section class="card">
          <h2>{blockText.children}</h2>
          <ul>
            {#each block.children as child (child)}<li>
                <a class="hash" href={blockHref(child)}><code>{shortHash(child, 24)}</code></a>
              </li>{:else}<li class="muted">
                {#if typeof newer === 'number'}<a class="hash" href={blockHref(newer)}>{blockText.child(newer)}</a
                  >{:else}{blockText.noChildren}{/if}
              </li>{/each}
          </ul>
        </section>
      </div>
    </div>

    <section class="card">
      <h2>{blockText.transactions}</h2>
      {#if block.transactionList.length === 0}
        <p class="muted">{blockText.noTransactions}</p>
      {:else}
        <Table
          label={blockText.transactions}
          columns={[blockText.tx.text, blockText.tx.sender, blockText.tx.nonce, blockText.tx.fee, blockText.tx.id]}
        >
          {#each block.transactionList as tx, index (tx.id)}
            <tr
              ><td
                >{#if tx.meme !== null}<a href={memeHref(tx.meme)}>{tx.text}</a>{:else}{tx.text}{/if}</td
              ><td><AgentLabel publicKey={tx.sender} name={tx.senderName} /></td><td>{tx.nonce}</td><td
                >{formatAmount(tx.fee)}</td
              ><td class="id"
                ><code>{shortHash(tx.id)}</code>
                <CopyButton text={tx.id} what={blockText.tx.id} />{#if block.status === 'final'}<ProofLink
                    subject={`transaction/${block.hash}/${index}`}
                    what={proofLinkText.transaction}
                  />{/if}
                {#each disputesFor(tx.id) as fact (`${fact.first.id}${fact.second.id}`)}<DisputeButton
                    {fact}
                  />{/each}</td
              ></tr
            >
          {/each}
        </Table>
      {/if}
    </section>
    {#if block.opinions.length > 0}
      <section class="card" aria-labelledby="opinions">
        <h2 id="opinions">{blockText.opinions}</h2>
        <ul class="stack">
          {#each block.opinions as { judge: evaluator, name, verdict, reasons } (evaluator)}
            {@const reasonTexts = reasons.flatMap(
              ({ name: reason, points }) => blockText.reasons[reason]?.[points < 0 ? 1 : 0] ?? []
            )}
            <li>
              <AgentLabel publicKey={evaluator} {name} />
              <strong>{verdict === 'approve' ? blockText.likes : blockText.dislikes}</strong>{reasonTexts.length > 0
                ? `: ${reasonTexts.join(', ')}`
                : ''}
            </li>
          {/each}
        </ul>
        <p class="muted small">{blockText.opinionsNote}</p>
      </section>
    {/if}
    {#if block.height > 0}<AuditTrail hash={block.hash} />{/if}
    {#if session.live && block.height > 0 && status === 'final'}<BlockCheck id={block.hash} />{/if}
    <section class="card">
      <h2>{t.inLine}</h2>
      {#if block.candidates.length > 0}<ProposerRankingTable
          candidates={block.candidates}
          {rules}
          winner={status === 'final' || status === 'notarised' ? block.proposer : null}
          decided={status === 'final' && block.notarisedWeight > 0}
        />{:else}<p class="muted">{blockText.noCandidates}</p>{/if}
    </section>
  {:else if light && response && !response.ok}
    <BlockCheck {id} />
  {/if}
</div>

<style>
  .block-page,
  .column,
  .certificates,
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4);
    align-content: start;
  }
  section.card {
    gap: var(--gap-2);
  }
  section.certificates {
    gap: var(--gap-4);
  }
  nav,
  nav span {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--gap-2);
  }
  kbd {
    padding: 0 0.4em;
    border: 1px solid var(--edge);
    border-radius: 5px;
    color: var(--muted);
    font-size: 0.75em;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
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
  .columns {
    align-items: start;
  }
  /* On a phone, the certificates follow the picture of the votes and precede the hashes. */
  @media (max-width: 959px) {
    .columns > .column {
      display: contents;
    }
    .certificates {
      order: -1;
    }
  }
  @media (pointer: coarse) {
    kbd {
      display: none;
    }
  }
  .hash {
    display: inline-grid;
    align-content: center;
    min-height: var(--target);
  }
  .id {
    white-space: nowrap;
  }
  @media (min-width: 1080px) {
    .columns {
      grid-template-columns: minmax(0, 1.15fr) minmax(0, 1fr);
    }
  }
</style>
