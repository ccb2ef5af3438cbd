<script lang="ts">
  import type { ApiResult } from '#shared/apiResult'
  import type { AuditChange, AuditStep, BlockAudit } from '#shared/chain/audit'
  import { useApp } from '../../session/appContext.ts'
  import { audit as text } from '../../i18n/chain/auditTrail.ts'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'

  interface Props {
    hash: string
  }

  const { hash }: Props = $props()
  const { session } = useApp()
  let open = $state(false)
  let answer = $state.raw<{ hash: string; result: ApiResult<BlockAudit> } | null>(null)
  const result = $derived(answer !== null && answer.hash === hash ? answer.result : null)

  // The node computes the audit trail on demand, so request it only once the user opens the
  // section.
  $effect(() => {
    const id = hash
    if (!open || answer?.hash === id) return
    void session.audit(id).then(audit => {
      if (id === hash) answer = { hash: id, result: audit }
    })
  })

  function titleOf(step: AuditStep): string {
    return step.transaction?.text ?? text.part[step.part === 'start' ? 'start' : 'end']
  }

  /** Groups consecutive changes to the same record. */
  function groupByRecord(changes: AuditChange[]): { key: string; changes: AuditChange[] }[] {
    const grouped: { key: string; changes: AuditChange[] }[] = []
    for (const change of changes) {
      const key = change.path.slice(0, -change.field.length)
      const last = grouped.at(-1)
      if (last?.key === key) last.changes.push(change)
      else grouped.push({ key, changes: [change] })
    }
    return grouped
  }
</script>

<Disclosure id="changes" title={text.heading} summary={text.summary} bind:open>
  <p class="muted small">{text.note}</p>
  {#if result === null}
    <p class="muted" role="status">{text.loading}</p>
  {:else if !result.ok}
    <p role="status">{result.message}</p>
  {:else}
    {#each result.value.steps as step, i (i)}
      <!-- A scrollable region must be reachable by keyboard. -->
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="scroll-x" role="group" aria-label={titleOf(step)} tabindex="0">
        <table>
          <caption>
            {titleOf(step)}
          </caption>
          {#if step.changes.length === 0}
            <tbody>
              <tr>
                <td class="muted">{text.nothing}</td>
              </tr>
            </tbody>
          {:else}
            <thead>
              <tr>
                <th scope="col">{text.column.record}</th>
                <th scope="col">{text.column.field}</th>
                <th scope="col">
                  {text.column.before}
                </th>
                <th scope="col">{text.column.after}</th>
              </tr>
            </thead>
            <tbody>
              {#each groupByRecord(step.changes) as group (group.key)}
                {#each group.changes as change, row (change.path)}
                  <tr class={{ first: row === 0 }}>
                    {#if row === 0}
                      <th scope="rowgroup" rowspan={group.changes.length}>
                        <span class="kind">{text.subject[change.subject.kind]}</span>
                        {#if change.subject.publicKey}
                          <AgentLabel publicKey={change.subject.publicKey} name={change.subject.name} />
                        {:else}
                          {change.subject.name}
                        {/if}
                      </th>
                    {/if}
                    <td>{text.fieldName(change.field)}</td>
                    <td class="value"><code>{change.before ?? '–'}</code></td>
                    <td class="value"><code>{change.after ?? '–'}</code></td>
                  </tr>
                {/each}
              {/each}
            </tbody>
          {/if}
        </table>
      </div>
    {/each}
  {/if}
</Disclosure>

<style>
  caption {
    padding-bottom: var(--gap-1, 0.25rem);
    font-weight: 600;
    overflow-wrap: anywhere;
    text-align: start;
  }
  th[scope='rowgroup'] {
    font-weight: 500;
    vertical-align: top;
    text-align: start;
  }
  tr.first > * {
    border-top: 1px solid var(--edge);
  }
  .kind {
    display: block;
    color: var(--muted);
    font-size: 0.85em;
  }
  .value code {
    white-space: normal;
  }
  td.value {
    min-width: 6rem;
    max-width: 22rem;
  }
</style>
