<script lang="ts">
  import type { BlockDetail } from '../../bridge/views'
  import { t } from '../i18n'
  import { whyText } from '../i18n/why'
  import { useApp } from '../context'
  import { familyText } from '../logic/families'
  import LineTable from '../components/LineTable.svelte'
  import Mark from '../components/Mark.svelte'
  import Words from '../components/Words.svelte'
  import { needed } from './aboutBlock'
  import type { Step } from './answer'

  /** Shows one step of an answer, with the avatars of the nodes involved in it. */
  let { step, detail }: { step: Step; detail: BlockDetail | null } = $props()
  const { session } = useApp()

  /** The most avatars shown for one step. Further nodes are summarised as a count to save space. */
  const FACES = 12
  const SIGN = { done: '✓', missing: '…', later: '' }
  const faces = $derived(step.faces ?? [])
  const rules = $derived(detail?.rules ?? session.view.rules)
</script>

<li class={step.state}>
  <span class="mark" aria-hidden="true">{SIGN[step.state]}</span>
  <div class="stack">
    <h3><Words text={step.title} /> <span class="visually-hidden">({whyText.state[step.state]})</span></h3>
    {#if step.text}<p class="muted"><Words text={step.text} /></p>{/if}
    {#if faces.length > 0}
      <ul>
        {#each faces.slice(0, FACES) as face (face.publicKey)}
          <li class:yes={face.done}>
            <Mark publicKey={face.publicKey} size="34px" eyes={face.here ? 'open' : 'closed'} />
            <span class="name" translate="no">{face.name}</span>
            {#if face.note}<span class="note">{face.done ? '✓ ' : ''}{face.note}</span>{/if}
          </li>
        {/each}
      </ul>
      {#if faces.length > FACES}<p class="muted small">{t.now.others(faces.length - FACES)}</p>{/if}
    {/if}
    {#if step.numbers && detail}
      <details>
        <summary>{whyText.numbers}</summary>
        {#if step.numbers === 'line'}
          <p class="small">{familyText(rules, detail.candidates).why}</p>
          <LineTable
            candidates={detail.candidates}
            {rules}
            winner={detail.status === 'final' || detail.status === 'notarised' ? detail.proposer : null}
            decided={detail.status === 'final'}
          />
        {:else}
          <p class="small">{whyText.rule(needed(detail.totalWeight), detail.totalWeight)}</p>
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
    grid-template-columns: 4.5rem;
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
      grid-template-columns: 3.5rem;
      font-size: 0.6875rem;
    }
  }
  .name {
    max-width: 100%;
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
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
