<script lang="ts">
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import Disclosure from '#app/ui/Disclosure.svelte'

  const sections = [
    { heading: text.exportsHeading, entries: text.exports, isCode: true },
    { heading: text.membersHeading, entries: text.members, isCode: true },
    { heading: text.storeHeading, entries: text.storeMessages, isCode: true },
    { heading: text.checksHeading, entries: text.checks, isCode: false }
  ]
</script>

<Disclosure id="reference" title={text.reference} summary={text.referenceSummary}>
  {#each sections as { heading, entries, isCode } (heading)}
    <h3>{heading}</h3>
    <dl class="small">
      {#each entries as [name, meaning] (name)}
        <dt class={{ mono: isCode }} translate={isCode ? 'no' : undefined}>{name}</dt>
        <dd>{meaning}</dd>
      {/each}
    </dl>
  {/each}
  {#each text.notes as note (note)}<p class="muted small">{note}</p>{/each}
</Disclosure>

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(0, 9.5rem) minmax(0, 1fr);
    align-items: baseline;
    gap: var(--gap-1) var(--gap-3);
  }
  dt {
    font-weight: 600;
  }
</style>
