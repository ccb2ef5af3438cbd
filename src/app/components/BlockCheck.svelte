<script lang="ts">
  import type { Result } from '../../bridge/api'
  import type { BlockCheck } from '../../bridge/audit'
  import { useApp } from '../context'
  import { check as text } from '../i18n/check'
  import { byteSize } from '../logic/format'
  import Field from './Field.svelte'
  import ProofLink from './ProofLink.svelte'

  /** Re-executes a final block against a witness when the user requests it. */
  let { id }: { id: number | string } = $props()
  const { session } = useApp()
  let running = $state(false)
  let answer = $state.raw<{ id: number | string; result: Result<BlockCheck> } | null>(null)
  // `id` becomes undefined while the user is navigating away from the screen.
  const result = $derived(answer !== null && answer.id === id ? answer.result : null)
  const done = $derived(result?.ok ? result.value : null)
  const light = $derived(session.view.status?.role === 'light')

  async function start() {
    running = true
    const asked = id
    answer = { id: asked, result: await session.tab.ask(api => api.checkBlock(asked)) }
    running = false
  }
</script>

<section class="card stack" aria-label={text.heading}>
  <h2>{text.heading}</h2>
  <p class="muted small">{light ? text.note : text.own}</p>
  <div role="status">
    {#if running}<p class="muted">{text.running}</p>
    {:else if done}
      <p class={['verdict', done.finding === null ? 'good' : 'bad']}>
        <span aria-hidden="true">{done.finding === null ? '✓' : '✗'}</span>
        {done.finding === null ? text.holds : text.broken(done.finding.code, done.finding.detail)}
      </p>
    {:else if result && !result.ok}<p>{result.message}</p>{/if}
  </div>
  {#if done}
    <dl>
      <Field name={text.field.height} value={String(done.height)} />
      <Field name={text.field.hash} value={done.hash} copy />
      <Field name={text.field.oldRoot} value={done.oldRoot} copy />
      <Field name={text.field.newRoot} value={done.newRoot} copy />
      <Field name={text.field.work} value={text.work(done.transactions, done.signatures)} />
      <Field name={text.field.read} value={text.read(done.nodes, byteSize(done.witnessBytes))} />
      <Field name={text.field.place}><span>{text.place(done.provedAt)}<ProofLink subject={done.place} what={text.placeWhat} /></span></Field>
    </dl>
  {/if}
  <p><button class="button" type="button" disabled={running} onclick={start}>{result === null ? text.start : text.again}</button></p>
</section>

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
