<script lang="ts">
  import type { AttemptView } from '#shared/views/production'
  import { commonText } from '../../i18n/index.ts'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { useApp } from '../../session/appContext.ts'
  import { stepTimes } from './stepTimes.ts'
  import { byteSize, percent } from '../../i18n/format.ts'
  import { blockHref } from '../../session/navigation/routes.ts'
  import Table from '../../ui/Table.svelte'
  import Disclosure from '../../ui/Disclosure.svelte'
  import Field from '../../ui/Field.svelte'
  import './stackedTable.css'

  /** Lists this node's turns to propose and the outcome of each, newest first. */
  const { session } = useApp()
  const text = agentText.attempts
  /** The number of rows shown until the user expands the list. */
  const COLLAPSED_ROWS = 8

  let showAll = $state(false)
  const run = $derived(session.live ? session.node.agent : null)
  const attempts = $derived(run?.attempts ?? [])
  const latest = $derived(
    attempts.find(({ outcome, isTimedOut }) => isTimedOut ?? (outcome !== 'waiting' && outcome !== 'open'))
  )
  const shown = $derived(showAll ? attempts : attempts.slice(0, COLLAPSED_ROWS))
  const outcomeText = ({ outcome, isTimedOut }: AttemptView) =>
    isTimedOut ? commonText.blockStatus.timedOut : text.outcome[outcome]
</script>

<Disclosure
  id="attempts"
  title={text.heading}
  summary={latest ? text.summary(latest.height, outcomeText(latest)) : text.none}
>
  {#if run !== null}
    {const { metrics } = $derived(run)}
    <dl>
      <Field
        name={agentText.now.fill}
        value={
          metrics.fillTransactionsMilli === null || metrics.fillBytesMilli === null
            ? agentText.now.none
            : agentText.now.fillValue(percent(metrics.fillTransactionsMilli), percent(metrics.fillBytesMilli))
        }
      />
      <Field name={agentText.now.missed} value={agentText.now.missedValue(metrics.passed, metrics.missed)} />
      <Field
        name={agentText.now.waiting}
        value={agentText.now.waitingValue(run.mempool.waiting, run.mempool.capacity)}
      />
    </dl>
  {/if}
  {#if attempts.length === 0}
    <p class="muted">{text.empty}</p>
  {:else}
    <div class="stacked-table">
      <Table
        label={text.heading}
        columns={[
          text.column.height,
          text.column.outcome,
          text.column.fill,
          text.column.bytes,
          text.column.left,
          text.column.steps,
          text.column.by
        ]}
      >
        {#each shown as attempt (`${attempt.height}/${attempt.tip}`)}
          {const unused = $derived(attempt.outcome === 'waiting' || attempt.outcome === 'passed')}
          <tr>
            <td><a href={blockHref(attempt.hash ?? attempt.height)}>#{attempt.height}</a></td>
            <td>
              <span class="outcome" data-outcome={attempt.outcome}>
                {outcomeText(attempt)}
              </span>{#if attempt.reason !== null}
                <span class="muted small below">
                  {text.reason[attempt.reason] ?? attempt.reason}
                </span>
              {/if}
            </td>
            <td data-label={text.column.fill}>
              {unused ? '' : text.limit(attempt.transactions, attempt.maxTransactions)}
            </td>
            <td data-label={text.column.bytes}>
              {unused ? '' : text.limit(byteSize(attempt.bytes), byteSize(attempt.maxBytes))}
            </td>
            <td class="small" data-label={text.column.left}>{text.leftOut(attempt.full, attempt.refused)}</td>
            <td class="small muted steps" data-label={text.column.steps}>
              {#each stepTimes(attempt) as step (step.name)}
                <span>
                  {text.stepAt(text.step[step.name], step.ms)}
                </span>
              {/each}
            </td>
            <td class="small" data-label={text.column.by}>
              {attempt.scripted ? text.script : text.config}{#if attempt.note !== ''}
                <span class="muted below">
                  {attempt.note}
                </span>
              {/if}
            </td>
          </tr>
        {/each}
      </Table>
    </div>
    {#if attempts.length > COLLAPSED_ROWS}
      <p>
        <button class="button plain" type="button" onclick={() => (showAll = !showAll)}>
          {showAll ? text.fewer : text.more(attempts.length)}
        </button>
      </p>
    {/if}
  {/if}
</Disclosure>

<style>
  td {
    vertical-align: top;
  }
  @media (min-width: 720px) {
    td {
      white-space: nowrap;
    }
  }
  td:last-child {
    min-width: 9rem;
    max-width: 22rem;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .steps {
    min-width: 14rem;
    white-space: normal;
  }
  .steps span:not(:last-child)::after {
    content: ' · ';
  }
  a {
    display: inline-block;
    min-height: 24px;
    min-width: 24px;
  }
  .outcome {
    font-weight: 600;
  }
  [data-outcome='accepted'] {
    color: var(--good);
  }
  [data-outcome='failed'] {
    color: var(--bad);
  }
  [data-outcome='waiting'],
  [data-outcome='passed'],
  [data-outcome='open'] {
    color: var(--muted);
  }
</style>
