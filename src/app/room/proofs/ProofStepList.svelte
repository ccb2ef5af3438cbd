<script lang="ts">
  import type { ProofReport } from '#core/proofs/checkProofFile'
  import { proofText } from '../../i18n/chain/proof.ts'
  import { shortHash } from '../../i18n/format.ts'
  import { groupSteps } from './proofSteps.ts'
  import StepDetail from './StepDetail.svelte'

  /**
   * Lists a proof's steps in groups, from the value to the root of trust. The current group is
   * expanded, and the current step shows its bytes.
   */
  let {
    report,
    file,
    current,
    onstep,
    onflip
  }: {
    report: ProofReport
    file: string
    current: number
    onstep: (step: number) => void
    onflip: (pointer: string, byte: number) => void
  } = $props()

  const groups = $derived(groupSteps(report.steps))
  const openGroup = $derived(groups.findIndex(({ from, count }) => current >= from && current < from + count))
  /** Maps each section of the proof to its block's height and hash. */
  const blocks = $derived(
    new Map(
      report.steps.flatMap(step =>
        step.kind === 'block' ? [[step.section, `${step.detail} ${shortHash(step.output ?? '', 8)}`] as const] : []
      )
    )
  )
  /**
   * Numbers the hashes of a Merkle branch h1, h2, … by their distance from the leaf. This assumes
   * that the steps that hash two nodes together are consecutive within a group.
   */
  const hashNumber = (number: number) =>
    number - report.steps.slice(0, number).findLastIndex(({ kind }) => kind === 'value')
</script>

<ol class="ladder">
  {#each groups as group, i (`${group.section}/${group.kind}`)}
    {const [title, text] = $derived(proofText.group[group.kind])}
    <li class={['chapter', group.ok ? 'ok' : 'bad', i === openGroup && 'open']}>
      <button type="button" class="head" aria-expanded={i === openGroup} onclick={() => onstep(group.from)}>
        <span class="mark" aria-hidden="true">{group.ok ? '✓' : '✗'}</span>
        <span class="title">
          {title}{#if group.kind === 'block' && blocks.get(group.section)}
            &nbsp;<code>
              {blocks.get(group.section)}
            </code>
          {/if}
        </span>
        <span class="count muted">
          {proofText.steps(group.count)}<span class="visually-hidden">
            , {group.ok ? proofText.holdsShort : proofText.failsShort}
          </span>
        </span>
      </button>
      {#if i === openGroup}
        <p class="muted small about">{text}</p>
        <ol class="steps">
          {#each report.steps.slice(group.from, group.from + group.count) as step, k (k)}
            {const number = $derived(group.from + k)}
            <li class={[step.ok ? 'ok' : 'bad', number === current && 'here']} data-step={number}>
              <button
                type="button"
                aria-current={number === current ? 'step' : undefined}
                onclick={() => onstep(number)}
              >
                <span class="dot" aria-hidden="true">{step.ok ? '' : '!'}</span>
                <span>
                  {#if step.kind === 'pair'}
                    {const sibling = $derived(step.inputs[0]?.label === 'sibling')}
                    <code class="rung">h{hashNumber(number)}</code> =
                    {proofText.pair(hashNumber(number) === 1 ? 'leaf' : `h${hashNumber(number) - 1}`, sibling)}
                  {:else}
                    {proofText.step[step.kind]}
                  {/if}<span class="visually-hidden">, {step.ok ? proofText.holdsShort : proofText.failsShort}</span>
                </span>
                {#if step.kind === 'pair'}
                  <span class="turn" aria-hidden="true">
                    <i class={step.inputs[0]?.label === 'sibling' ? 'sibling' : ''}></i>
                    <i class={step.inputs[1]?.label === 'sibling' ? 'sibling' : ''}></i>
                  </span>
                {/if}
                <code class="muted">
                  {shortHash(step.kind === 'signature' ? (step.inputs[0]?.value ?? '') : (step.output ?? ''), 10)}
                </code>
              </button>
              {#if number === current}<StepDetail {step} {file} {onflip} />{/if}
            </li>
          {/each}
        </ol>
      {/if}
    </li>
  {/each}
</ol>

<style>
  .ladder {
    display: grid;
    gap: 0;
  }
  /* A continuous vertical line connects all groups. */
  .chapter {
    position: relative;
    padding-inline-start: 2.75rem;
  }
  .chapter::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 1.1875rem;
    border-inline-start: 3px solid var(--good);
  }
  .chapter.bad::before,
  .chapter.bad ~ .chapter::before {
    border-inline-start: 3px dashed var(--bad);
  }
  .chapter:first-child::before {
    top: 1.25rem;
  }
  .chapter:last-child:not(.open)::before {
    bottom: calc(100% - 1.25rem);
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    width: 100%;
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
  }
  .mark {
    position: absolute;
    inset-inline-start: 0.3125rem;
    border-color: var(--good);
    background: var(--card);
    color: var(--good);
    font-size: inherit;
    font-weight: 700;
  }
  .bad .mark {
    border-color: var(--bad);
    background: var(--bad-soft);
    color: var(--bad);
  }
  .title {
    flex: 1;
    font-weight: 650;
  }
  .title code {
    color: var(--muted);
    font-weight: 400;
  }
  .count {
    font-size: var(--step-small);
    white-space: nowrap;
  }
  .head:hover .title {
    color: var(--accent);
  }
  .about {
    padding-bottom: var(--gap-2);
  }
  .steps {
    padding-bottom: var(--gap-3);
  }
  .steps > li {
    border-top: 1px solid var(--line);
  }
  .steps > .here {
    margin-inline: calc(-1 * var(--gap-3));
    padding-inline: var(--gap-3);
    border-radius: var(--radius-small);
    background: color-mix(in oklab, var(--accent-soft), var(--card) 55%);
  }
  .steps > .bad.here {
    background: var(--bad-soft);
  }
  .dot {
    display: grid;
    flex: none;
    place-content: center;
    width: 1.1em;
    height: 1.1em;
    border-radius: 50%;
    background: var(--good);
    color: var(--card);
    font-size: 0.8em;
    font-weight: 800;
  }
  .steps > .bad > button .dot {
    background: var(--bad);
  }
  .steps > .bad > button,
  .chapter.bad > .head .title {
    color: var(--bad);
    font-weight: 600;
  }
  .steps button > code {
    margin-inline-start: auto;
    white-space: nowrap;
  }
  .rung {
    font-weight: 700;
  }
  .turn {
    display: inline-flex;
    gap: 3px;
  }
  .turn i {
    width: 14px;
    height: 12px;
    border: 2px solid var(--accent);
    border-radius: 3px;
    background: var(--accent);
  }
  .turn .sibling {
    border: 2px dashed var(--edge);
    background: transparent;
  }
  @media (max-width: 480px) {
    .chapter {
      padding-inline-start: 2.25rem;
    }
    .chapter::before {
      inset-inline-start: 0.9375rem;
    }
    .mark {
      inset-inline-start: 0.0625rem;
    }
  }
</style>
