<script lang="ts">
  import type { AllySuggestion } from '../../../bridge/alliances'
  import { castMemberOf } from '../../../bridge/practiceNodes'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { isOverdue } from './overdue'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import TermsSummary from './TermsSummary.svelte'

  /** Shows a suggested ally with the suggested terms. One tap sends the offer. */
  let { suggestion, isBest, onchange }: { suggestion: AllySuggestion; isBest: boolean; onchange: () => void } = $props()
  const { session, announcer } = useApp()
  const text = allianceText
  let failure = $state('')
  let busy = $state(false)
  /** The height at which the offer was sent. The card disappears once a block includes it. */
  let sentAt = $state<number | null>(null)
  const height = $derived(session.node.status?.height ?? 0)
  const bot = $derived(castMemberOf(suggestion.name))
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

<li>
  <div class="about">
    <p class="flow">
      <AgentLabel publicKey={suggestion.publicKey} name={suggestion.name} />
      <span class="small muted">{text.suggestions.match(suggestion.personality, suggestion.compatibility)}</span>
    </p>
    {#if bot !== null}<p class="small">{bot.likes}</p>{/if}
    <TermsSummary terms={suggestion.terms}>
      <button class="link" type="button" aria-haspopup="dialog" onclick={onchange}>{text.suggestions.change}</button>
    </TermsSummary>
    {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
    {#if isWaiting}<p class="small">{text.waiting.forBlock}</p>{/if}
  </div>
  <button class={['button', isBest && 'primary']} type="button" onclick={propose} disabled={busy || isWaiting}
    >{text.suggestions.propose(suggestion.name)}</button
  >
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2) var(--gap-4);
    padding-top: var(--gap-3);
    border-top: 1px solid var(--line);
  }
  .about {
    flex: 1 1 18rem;
    min-width: 0;
  }
  .button {
    min-width: 13rem;
  }
</style>
