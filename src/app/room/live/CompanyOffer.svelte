<script lang="ts">
  import { useApp } from '../../session/appContext.ts'
  import { goalFacts } from '../goals/goalFacts.ts'
  import { goalStep } from '../goals/goals.ts'
  import StepButton from '../goals/StepButton.svelte'
  import { botsRequest } from './bots.svelte.ts'

  /** Offers bots on a screen other than Live while the room is too small, and reports their arrival. */
  const { session } = useApp()
  const facts = $derived(goalFacts(session))
</script>

{#if facts?.company && facts.company.step.kind !== 'voting'}
  {const { title, how, action } = $derived(goalStep('vote', facts))}
  <p class="small" role="status">{action || facts.company.step.kind === 'invite' ? how : title}</p>
  {#if action}
    <p><StepButton {action} /></p>
  {/if}
  {#if botsRequest.failure !== null}<p class="error" role="alert">{botsRequest.failure}</p>{/if}
{/if}
