<script lang="ts">
  import { levelText } from '#app/i18n/lab/levels'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import FamilyChoice from '#app/ui/FamilyChoice.svelte'
  import { familyText, rulesName } from '#app/ui/familyText'
  import SegmentedControl from '#app/ui/SegmentedControl.svelte'
  import type { LevelRun } from './levelRun.svelte.ts'

  /** The controls with which the user submits a time, a node, other rules or a number of nodes. */
  let { run }: { run: LevelRun } = $props()

  /** How many network sizes a level offers, starting with its own. */
  const SIZE_CHOICES = 6

  let showsRules = $state(false)
  const { level, lab } = $derived(run)
  const { names, families, rules } = $derived(lab.trace!.room)
  const allRules = $derived(families.flatMap(({ name, modes }) => modes.map(mode => ({ family: name, mode }))))
  const sizes = $derived(Array.from({ length: SIZE_CHOICES }, (_, i) => String(level.script.nodes + i)))
</script>

<div class={['controls flow', { rules: level.task === 'rules' }]}>
  {#if level.task === 'time'}
    <button class="button" type="button" onclick={() => run.submitTime()}>{levelText.submitTime}</button>
  {:else if level.task === 'node'}
    <div class="nodes" role="group" aria-label={levelText.yourAnswer}>
      <span class="muted small" aria-hidden="true">{levelText.yourAnswer}</span>
      {#each names as name, node (node)}
        <button
          class="button"
          type="button"
          aria-pressed={run.submittedNode === node}
          onclick={() => run.submitNode(node)}
        >
          <Avatar publicKey={String(node)} />{name}
        </button>
      {/each}
    </div>
  {:else if level.task === 'rules'}
    <FamilyChoice {families} {rules} onchoose={chosen => void lab.open({ ...lab.script, ...chosen }, lab.at)} />
    <button class="link" type="button" aria-expanded={showsRules} onclick={() => (showsRules = !showsRules)}>
      {levelText.compareRules}
    </button>
  {:else}
    <span class="muted small" aria-hidden="true">{levelText.nodes}</span>
    <SegmentedControl
      label={levelText.nodes}
      options={sizes.map(size => [size, size] as const)}
      bind:value={
        () => String(lab.script.nodes), size => void lab.open({ ...level.script, nodes: Number(size) }, lab.at)
      }
    />
  {/if}
</div>
{#if showsRules}
  <dl class="small">
    {#each allRules as each (`${each.family}.${each.mode}`)}
      <dt>{rulesName(each, families)}</dt>
      <dd>{familyText(each).rule}</dd>
    {/each}
  </dl>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--gap-1) var(--gap-4);
    order: 1;
    width: 100%;
    padding: var(--gap-3) var(--gap-4);
    border-radius: var(--radius);
    background: var(--raised);
  }
  dt {
    font-weight: 700;
  }
  .nodes {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .rules > :global(div.choice) {
    flex-basis: 60%;
  }
  .rules {
    width: 100%;
  }
  .link {
    min-height: var(--target);
    font-size: var(--step-small);
  }
  @media (max-width: 719px) {
    .rules > :global(div.choice) {
      flex-basis: 100%;
    }
    dl {
      display: block;
    }
    dd + dt {
      margin-top: var(--gap-2);
    }
    .controls,
    .nodes {
      width: 100%;
    }
    .nodes {
      gap: var(--gap-1);
    }
    .nodes > span {
      display: none;
    }
    .nodes > .button {
      flex: 1;
      gap: 2px;
      padding-inline: var(--gap-1);
      font-size: var(--step-small);
    }
  }
</style>
