<script lang="ts">
  import type { AllySuggestion } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { isOverdue } from './overdue'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import Bar from '../../ui/Bar.svelte'
  import TermsSummary from './TermsSummary.svelte'

  /** Shows a suggested ally with the reasons and the suggested terms. One tap sends the offer. */
  let { suggestion, onchange }: { suggestion: AllySuggestion; onchange: () => void } = $props()
  const { session, announcer } = useApp()
  const text = allianceText
  let failure = $state('')
  let busy = $state(false)
  /** The height at which the offer was sent. The card disappears once a block includes it. */
  let sentAt = $state<number | null>(null)
  const height = $derived(session.node.status?.height ?? 0)
  const isWaiting = $derived(sentAt !== null && !isOverdue(sentAt, height))

  async function propose() {
    failure = ''
    busy = true
    const { publicKey, name, terms } = suggestion
    const result = await session.tab.submit({
      kind: 'propose-alliance',
      members: [publicKey],
      purpose: 'blockProduction',
      label: '',
      terms
    })
    busy = false
    sentAt = result.ok ? height : null
    if (result.ok) announcer.announceNow(text.propose.sent(name))
    else failure = result.message
  }
</script>

<li class="card stack">
  <p class="head">
    <AgentLabel publicKey={suggestion.publicKey} name={suggestion.name} /><span class="small muted"
      >{suggestion.personality}</span
    >
  </p>
  <dl>
    {#each [[text.suggestions.compatibility, suggestion.compatibility], [text.suggestions.influence, suggestion.influence]] as const as [name, value] (name)}
      <div>
        <dt>{name}</dt>
        <dd><Bar share={value / 1000} /><span class="number">{value}</span></dd>
      </div>
    {/each}
  </dl>
  <ul>
    {#each suggestion.reasons as reason (reason)}<li>{reason}</li>{/each}
  </ul>
  <TermsSummary terms={suggestion.terms} />
  {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
  {#if isWaiting}<p class="small">{text.waiting.forBlock}</p>{/if}
  <div class="actions">
    <button class="button primary" type="button" onclick={propose} disabled={busy || isWaiting}
      >{text.suggestions.propose(suggestion.name)}</button
    >
    <button class="button plain" type="button" onclick={onchange}>{text.suggestions.change}</button>
  </div>
</li>

<style>
  .card {
    align-content: space-between;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2);
  }
  dl > div {
    display: grid;
    grid-template-columns: 5.5rem minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-2);
    font-size: var(--step-small);
  }
  dt {
    color: var(--muted);
  }
  dd {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 2.4rem;
    align-items: center;
    gap: var(--gap-2);
  }
  .number {
    text-align: end;
    font-variant-numeric: tabular-nums;
  }
  ul {
    display: grid;
    gap: 2px;
    font-size: var(--step-small);
  }
  ul li::before {
    content: '· ';
    color: var(--muted);
  }
</style>
