<script lang="ts">
  import type { FlawedRuleReport } from '#bridge/api'
  import { figureText, runNames } from '#app/i18n/course/results'
  import Table from '#app/ui/Table.svelte'

  /** What was measured under a flawed rule and under its sound version. */
  let { report }: { report: FlawedRuleReport } = $props()

  const text = figureText.flawedRule
</script>

<Table label={text.label} columns={[text.measurement, runNames.flawed, runNames.sound]}>
  {#each report.figures as { label, written, sound } (label)}
    <tr><th scope="row">{label}</th><td><b>{written}</b></td><td><b>{sound}</b></td></tr>
  {/each}
</Table>

<style>
  th {
    color: var(--text);
    font-size: inherit;
    font-weight: 400;
    white-space: normal;
  }
  th::first-letter {
    text-transform: uppercase;
  }
  td {
    white-space: nowrap;
  }
</style>
