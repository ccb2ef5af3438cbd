<script lang="ts">
  import type { NodeApi } from '#shared/api'
  import { commonText } from '../../i18n/index.ts'
  import { nodeText } from '../../i18n/node/node.ts'
  import { useApp } from '../../session/appContext.ts'
  import { clockTime } from '../../i18n/format.ts'
  import { buildDiagnosticReport } from '../../session/diagnosticReport.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'

  /**
   * Shows the newest lines of the node's log, filtered by level, with a button that copies a
   * diagnostic report.
   */
  const { session, clock } = useApp()

  type LogLine = Awaited<ReturnType<NodeApi['log']>>[number]
  /** The most log lines shown. The diagnostic report contains more. */
  const MAX_LINES_SHOWN = 100
  const REFRESH_MS = 5000

  let level = $state<'all' | 'warn' | 'error'>('all')
  let lines = $state.raw<LogLine[]>([])
  const shown = $derived(
    lines
      .filter(line => level === 'all' || line.level === level || (level === 'warn' && line.level === 'error'))
      .slice(-MAX_LINES_SHOWN)
      .reverse()
  )

  async function refresh() {
    lines = (await session.tab.query(api => api.log())) ?? []
  }
  $effect(() => {
    void refresh()
    const timer = setInterval(refresh, REFRESH_MS)
    return () => clearInterval(timer)
  })
</script>

<h3>{nodeText.log}</h3>
<div class="flow apart">
  <SegmentedControl
    label={nodeText.logLevel}
    options={
      [
        ['all', nodeText.levels.all],
        ['warn', nodeText.levels.warn],
        ['error', nodeText.levels.error]
      ] as const
    }
    bind:value={level}
  />
  <CopyButton
    text={() => buildDiagnosticReport(session, clock)}
    what={commonText.start.reportName}
    label={commonText.start.report}
  />
</div>
<!-- A region that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="lines" role="group" aria-label={nodeText.log} tabindex="0">
  <ol class="mono" translate="no">
    {#each shown as line, i (`${line.at}/${i}`)}
      <li class={line.level}>
        <span class="muted">{clockTime(line.at)}</span> <strong>{line.level}</strong> {line.scope}: {line.text}
      </li>
    {:else}
      <li class="muted">{nodeText.logEmpty}</li>
    {/each}
  </ol>
</div>

<style>
  .lines {
    max-height: 20rem;
    overflow: auto;
    padding: var(--gap-3);
    border-radius: var(--radius-small);
    background: var(--ground);
    font-size: var(--step-small);
  }
  .warn strong {
    color: var(--warn);
  }
  .error strong {
    color: var(--bad);
  }
</style>
