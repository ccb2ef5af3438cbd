<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { BlockCheck } from '#shared/chain/audit'
  import { useApp } from '../../session/appContext.ts'
  import { check as text } from '../../i18n/chain/blockCheck.ts'
  import { byteSize } from '../../i18n/format.ts'
  import Disclosure from '../../ui/Disclosure.svelte'
  import Field from '../../ui/Field.svelte'
  import ProofLink from '../proofs/ProofLink.svelte'

  /**
   * Re-executes a final block when the user requests it. The check uses a witness (the part of the
   * state that the block reads) instead of the full state.
   */
  let { id, open = false }: { id: number | string; open?: boolean } = $props()
  const { session } = useApp()
  let running = $state(false)
  let answer = $state.raw<{ id: number | string; result: ApiResult<BlockCheck> } | null>(null)
  // `id` becomes undefined while the user is navigating away from the screen.
  const result = $derived(answer !== null && answer.id === id ? answer.result : null)
  const report = $derived(result?.ok ? result.value : null)
  const isLight = $derived(session.view.status?.role === 'light')

  async function start() {
    running = true
    const requestedId = id
    answer = { id: requestedId, result: await session.tab.ask(api => api.checkBlock(requestedId)) }
    running = false
  }
</script>

<Disclosure id="witness" title={text.heading} summary={text.summary} bind:open>
  <p class="muted small">{isLight ? text.note : text.own}</p>
  <div role="status">
    {#if running}
      <p class="muted">{text.running}</p>
    {:else if report}
      <p class={['verdict', report.finding === null ? 'good' : 'bad']}>
        <span aria-hidden="true">{report.finding === null ? '✓' : '✗'}</span>
        {report.finding === null ? text.holds : text.broken(report.finding.code, report.finding.detail)}
      </p>
    {:else if result && !result.ok}
      <p>{result.message}</p>
    {/if}
  </div>
  {#if report}
    <dl>
      <Field name={text.field.height} value={String(report.height)} />
      <Field name={text.field.hash} value={report.hash} copy />
      <Field name={text.field.oldRoot} value={report.oldRoot} copy />
      <Field name={text.field.newRoot} value={report.newRoot} copy />
      <Field name={text.field.work} value={text.work(report.transactions, report.signatures)} />
      <Field name={text.field.read} value={text.read(report.nodes, byteSize(report.witnessBytes))} />
      <Field name={text.field.place}>
        <span>{text.place(report.provedAt)}<ProofLink subject={report.place} what={text.placeWhat} /></span>
      </Field>
    </dl>
  {/if}
  <p>
    <button class="button" type="button" disabled={running} onclick={start}>
      {result === null ? text.start : text.again}
    </button>
  </p>
</Disclosure>

<style>
  .verdict {
    font-weight: 650;
  }
  .good {
    color: var(--good);
  }
  .bad {
    color: var(--bad);
  }
</style>
