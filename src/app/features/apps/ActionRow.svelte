<script lang="ts">
  import { appText } from '../../i18n/apps'
  import { copiesDiffer, type LoggedAction } from './actionLog.svelte'

  /** One final action with its verdict and the state after it, which it shows for each player if they differ. */
  let { action, name }: { action: LoggedAction; name: string } = $props()
  const text = appText.log
  /** A longer state is folded, so that the neighbouring actions stay in view. */
  const MAX_UNFOLDED_LENGTH = 240

  const { channel, message } = $derived(action)
  const isDifferent = $derived(copiesDiffer(action))
  const verdicts = $derived(Object.entries(action.verdicts).slice(0, isDifferent ? undefined : 1))
</script>

<li class={{ different: isDifferent }}>
  <p class="flow apart">
    <span><span class="muted">{message.index}</span> <strong translate="no"><bdi>{name}</bdi></strong></span>
    <span class="small muted">{text.place(channel, message.height)}</span>
  </p>
  <code>{message.text}</code>
  {#each verdicts as [player, { refusal, state }] (player)}
    <p class={['small', refusal === null ? 'accepted' : 'error']}>
      {#if isDifferent}{player}:{/if}
      {refusal === null ? text.accepted : text.refused(refusal)}
    </p>
    {#if state && state.json.length > MAX_UNFOLDED_LENGTH}
      <details class="small muted">
        <summary>{text.state} <code>{state.json.slice(0, MAX_UNFOLDED_LENGTH / 3)}…</code></summary>
        <code>{state.json}</code>
      </details>
    {:else if state}
      <p class="small muted">{text.state} <code>{state.json}</code></p>
    {/if}
  {:else}
    <p class="small muted">{text.unapplied}</p>
  {/each}
</li>

<style>
  li {
    padding: var(--gap-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .different {
    background: var(--warn-soft);
  }
  .accepted {
    color: var(--good);
    font-weight: 600;
  }
</style>
