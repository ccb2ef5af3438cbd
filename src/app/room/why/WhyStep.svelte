<script lang="ts">
  import type { BlockDetail } from '#shared/views/chain'
  import { commonText } from '../../i18n/index.ts'
  import { whyText } from '../../i18n/room/why.ts'
  import { useApp } from '../../session/appContext.ts'
  import { explainRanking } from '../../i18n/room/rankingExplanations.ts'
  import { isKnownInAdvance } from '../../session/proposerRanking.ts'
  import ProposerRankingTable from '../chain/ProposerRankingTable.svelte'
  import Avatar from '../../ui/avatars/Avatar.svelte'
  import { quorumOf } from './explainBlock.ts'
  import LinkedText from './LinkedText.svelte'
  import type { Step } from './answer.ts'
  import { termLinker, type Piece } from './termLinker.ts'

  /**
   * Shows one step of the explanation in the "Why?" panel, with the avatars of the nodes involved
   * in that step. `title` and `text` are the step's, with their links.
   */
  let { step, title, text, detail }: { step: Step; title: Piece[]; text: Piece[]; detail: BlockDetail | null } =
    $props()
  const { session } = useApp()

  /** The most avatars shown for one step. Further nodes are summarised as a count to save space. */
  const MAX_AVATARS = 12
  const STATE_ICONS = { done: '✓', missing: '…', later: '' }
  const participants = $derived(step.faces ?? [])
  const rules = $derived(detail?.rules ?? session.view.rules)
</script>

<li class={step.state}>
  <span class="mark" aria-hidden="true">{STATE_ICONS[step.state]}</span>
  <div class="stack">
    <h3><LinkedText pieces={title} /> <span class="visually-hidden">({whyText.state[step.state]})</span></h3>
    {#if step.text}
      <p class="muted"><LinkedText pieces={text} /></p>
    {/if}
    {#if participants.length > 0}
      <ul>
        {#each participants.slice(0, MAX_AVATARS) as participant (participant.publicKey)}
          <li class={{ yes: participant.done }}>
            <Avatar publicKey={participant.publicKey} size="34px" eyes={participant.here ? 'open' : 'closed'} />
            {#if session.live && participant.publicKey === session.view.status?.publicKey}
              <span class="name truncate">{commonText.you}</span>
            {:else}
              <span class="name truncate" translate="no" dir="auto">{participant.name}</span>
            {/if}
            {#if session.view.servers.has(participant.publicKey)}
              <span class="muted">{commonText.now.kind.server}</span>
            {/if}
            {#if participant.note}<span class="note">{participant.done ? '✓ ' : ''}{participant.note}</span>{/if}
          </li>
        {/each}
      </ul>
      {#if participants.length > MAX_AVATARS}
        <p class="muted small">
          {commonText.now.others(participants.length - MAX_AVATARS)}
        </p>
      {/if}
    {/if}
    {#if step.numbers && detail}
      <details>
        <summary>{whyText.numbers}</summary>
        {#if step.numbers === 'line'}
          <p class="small">
            <LinkedText pieces={termLinker()(explainRanking(rules, isKnownInAdvance(detail.candidates)))} />
          </p>
          <ProposerRankingTable
            candidates={detail.candidates}
            {rules}
            winner={detail.status === 'final' ? detail.proposer : null}
            decided={detail.status === 'final'}
          />
        {:else}
          <p class="small">{whyText.rule(quorumOf(detail.totalWeight), detail.totalWeight)}</p>
          <p class="small">{whyText.rounds(detail.notarisedWeight, detail.finalisedWeight, detail.totalWeight)}</p>
        {/if}
      </details>
    {/if}
  </div>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 2.25rem minmax(0, 1fr);
    gap: var(--gap-4);
    padding-bottom: var(--gap-4);
  }
  /* The line that connects each step to the next. */
  li:not(:last-child)::before {
    content: '';
    position: absolute;
    inset: 2.25rem auto 0 calc(1.125rem - 1px);
    border-inline-start: 3px solid var(--line);
  }
  /* A larger, filled version of the shared step icon. */
  .mark {
    width: 2.25rem;
    height: 2.25rem;
    border: 3px solid var(--line);
    background: var(--card);
    font-weight: 700;
  }
  .done > .mark {
    border-color: var(--good);
    background: var(--good);
    color: var(--card);
  }
  .missing > .mark {
    border: 3px dashed var(--warn);
    background: var(--warn-soft);
    color: var(--warn);
  }
  .later h3 {
    color: var(--muted);
  }
  h3 {
    padding-top: 0.35rem;
    font-size: 1.0625rem;
    overflow-wrap: anywhere;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-2) var(--gap-3);
  }
  ul li {
    display: grid;
    grid-template-columns: minmax(4.5rem, auto);
    align-content: start;
    gap: 0;
    justify-items: center;
    padding: 0;
    font-size: var(--step-small);
  }
  ul li::before {
    display: none;
  }
  @media (max-width: 959px) {
    ul {
      gap: var(--gap-2) 2px;
    }
    ul li {
      grid-template-columns: minmax(3.5rem, auto);
      font-size: 0.6875rem;
    }
  }
  .name {
    max-width: 7em;
    font-weight: 600;
  }
  .note {
    color: var(--muted);
  }
  .yes .note {
    color: var(--good);
  }
  summary {
    color: var(--accent);
    font-weight: 600;
  }
</style>
