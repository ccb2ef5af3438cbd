<script lang="ts">
  import type { AllySuggestion } from '../../../bridge/alliances'
  import { allianceText } from '../../i18n/alliances'
  import { useApp } from '../../shell/appContext'
  import { Submission } from '../transactions/submission.svelte'
  import SubmissionStatus from '../transactions/SubmissionStatus.svelte'
  import { isOfferTo } from './ownOffers'
  import AgentLabel from '../../ui/AgentLabel.svelte'
  import TermsSummary from './TermsSummary.svelte'

  /** Shows a suggested ally with the suggested terms. One tap sends the offer. */
  let { suggestion, isBest, onchange }: { suggestion: AllySuggestion; isBest: boolean; onchange: () => void } = $props()
  const { session } = useApp()
  const text = allianceText
  const submission = new Submission(session, transaction => isOfferTo(transaction, suggestion.publicKey))
  const bot = $derived(session.node.characterOf(suggestion.publicKey))

  async function propose() {
    const { publicKey, terms } = suggestion
    await submission.send({
      kind: 'propose-alliance',
      members: [publicKey],
      purpose: 'blockProduction',
      label: '',
      terms
    })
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
    <SubmissionStatus {submission} />
  </div>
  <button class={['button', isBest && 'primary']} type="button" onclick={propose} disabled={submission.isPending}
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
