<script lang="ts">
  import { onMount } from 'svelte'
  import { checkText as text } from '../../i18n/node/connectionCheck.ts'
  import { useApp } from '../../session/appContext.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import { ROW_NAMES, summaryOf, type Row, type RowName, type Verdict } from './checkRows.ts'
  import { ConnectionCheck } from './connectionCheck.svelte.ts'

  /** The connection check: five measurements, each with its cause and remedy, and a summary. */
  const { session } = useApp()
  const SIGNS: Record<Verdict, string> = { ok: '✓', untested: '–', warning: '!', failure: '✕' }
  const check = new ConnectionCheck(session)
  onMount(() => void check.run())

  const rows = $derived(check.rows)
  const finished = $derived(check.isRunning || !rows.page ? null : (rows as Record<RowName, Row>))
  const summary = $derived(finished && summaryOf(finished))

  function report(): string {
    const lines = ROW_NAMES.map(
      name => `${text.line(text.rows[name], finished![name].result)} ${finished![name].cause}`
    )
    return [summary!.heading, ...lines, location.origin + location.pathname, navigator.userAgent].join('\n')
  }
</script>

<div class="connection-check stack far">
  <div class="stack">
    <h1 tabindex="-1">{text.heading}</h1>
    <p class="muted">{text.lead}</p>
  </div>
  <section class="card summary stack wide" data-verdict={summary?.verdict} aria-label={text.summary.label}>
    <div class="stack" role="status">
      <h2>{summary?.heading ?? text.running}</h2>
      {#if summary?.details}<p>{summary.details}</p>{/if}
    </div>
    <div class="actions">
      <button class="button primary" type="button" aria-disabled={check.isRunning} onclick={() => check.run()}>
        {text.again}
      </button>
      {#if summary}<CopyButton text={report} what={text.reportName} label={text.copy} />{/if}
      <a class="button plain" href="#/">{text.back}</a>
    </div>
  </section>
  <ol class="card">
    {#each ROW_NAMES as name (name)}
      {const row = $derived(rows[name])}
      <li data-row={name} data-verdict={row?.verdict}>
        <span class="mark" role="img" aria-label={row ? text.verdicts[row.verdict] : text.running}>
          {row ? SIGNS[row.verdict] : '…'}
        </span>
        <div>
          <h2>{text.rows[name]}: <span class="result">{row?.result ?? text.measuring}</span></h2>
          {#if row}<p class="muted">{row.cause}</p>{/if}
          {#if row?.remedy}
            <p><strong>{text.remedy}</strong> {row.remedy}</p>
          {/if}
          {#if row?.forTeacher}
            <p><strong>{text.forTeacher}</strong> {row.forTeacher}</p>
          {/if}
        </div>
      </li>
    {/each}
  </ol>
</div>

<style>
  .connection-check {
    width: 100%;
    max-width: 48rem;
    margin-inline: auto;
  }
  [data-verdict='ok'] {
    --verdict: var(--good);
  }
  [data-verdict='warning'] {
    --verdict: var(--warn);
  }
  [data-verdict='failure'] {
    --verdict: var(--bad);
  }
  .summary {
    border-color: var(--verdict, var(--line));
  }
  .summary h2 {
    font-size: var(--step-2);
  }
  .summary p {
    font-size: var(--step-1);
  }
  [aria-disabled='true'] {
    opacity: 0.7;
    cursor: progress;
  }
  ol {
    padding-block: 0;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--gap-3);
    padding-block: var(--gap-4);
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li div {
    display: grid;
    gap: var(--gap-1);
  }
  li h2 {
    line-height: 1.75rem;
  }
  .mark {
    border-color: var(--verdict, var(--edge));
    font-weight: 700;
  }
  .mark,
  .result {
    color: var(--verdict, var(--muted));
  }
</style>
