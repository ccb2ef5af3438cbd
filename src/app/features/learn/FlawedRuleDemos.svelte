<script lang="ts">
  import type { FlawedRuleReport } from '../../../bridge/api'
  import { callOnce } from '../../../bridge/client'
  import { FAILURES, learnText } from '../../i18n/learn'
  import { useApp } from '../../shell/appContext'
  import Table from '../../ui/Table.svelte'

  /**
   * Simulates a flawed consensus rule and its corrected version in a separate worker, and compares
   * the results.
   */
  const { session, announcer } = useApp()
  const text = learnText.failures
  let running = $state<string | null>(null)
  let problem = $state('')
  let report = $state.raw<FlawedRuleReport | null>(null)

  async function simulate(id: string) {
    running = id
    problem = ''
    report = null
    const result = await callOnce(session.backend.openSim(), api => api.asWritten({ asWritten: id }))
    running = null
    if (!result.ok) {
      problem = result.message
      return
    }
    report = result.value as FlawedRuleReport
    announcer.announceNow(text.outcome(report.failed.written, report.failed.sound))
  }
</script>

<div class="stack wide">
  <h3>{text.heading}</h3>
  <p class="muted">{text.intro}</p>
  <ul class="stack">
    {#each FAILURES as [id, what] (id)}
      <li>
        <span>{what}</span>
        <button
          class="button"
          type="button"
          disabled={running !== null}
          aria-label="{text.run}: {what}"
          onclick={() => simulate(id)}>{running === id ? text.running : text.run}</button
        >
      </li>
    {/each}
  </ul>
  {#if problem !== ''}<p class="error" role="alert">{problem}</p>{/if}
  {#if report !== null}
    <section class="stack" aria-label={report.id}>
      <p><strong>{text.outcome(report.failed.written, report.failed.sound)}</strong> {report.seen}</p>
      <p class="small"><span class="muted">{text.rule}:</span> {report.seedRule}</p>
      <p class="small"><span class="muted">{text.instead}:</span> {report.soundRule}</p>
      <Table label={report.id} columns={[text.metric, text.written, text.sound]}>
        {#each report.figures as { label, written, sound } (label)}
          <tr><th scope="row">{label}</th><td>{written}</td><td>{sound}</td></tr>
        {/each}
      </Table>
    </section>
  {/if}
</div>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2) var(--gap-4);
    padding-block: var(--gap-1);
    border-bottom: 1px solid var(--line);
  }
  th {
    white-space: normal;
  }
</style>
