<script lang="ts">
  import { appText } from '../i18n/room/apps.ts'
  import { copiesDiffer, type LoggedAction } from './actionLog.svelte.ts'

  interface Props {
    action: LoggedAction
    name: string
    nameByKey: ReadonlyMap<string, string>
    /** Whether this is the first replayed action whose verdict an edit has changed. */
    isFirstChange: boolean
    /** Whether the players are shown as they were after this action. */
    isShown: boolean
    onrewind?: () => void
  }
  /** One final action with its verdict and the state after it, which it shows for each player if they differ. */
  let { action, name, nameByKey, isFirstChange, isShown, onrewind }: Props = $props()
  const text = appText.log
  /** A longer state is folded, so that the neighbouring actions stay in view. */
  const MAX_UNFOLDED_LENGTH = 80

  const { channel, message } = $derived(action)
  const isDifferent = $derived(copiesDiffer(action))
  const verdicts = $derived(Object.entries(action.verdicts).slice(0, isDifferent ? undefined : 1))

  /** Replaces the players' public keys, which all look alike. */
  const withNames = (json: string) =>
    json.replaceAll(/[0-9a-f]{64}/g, key => {
      const player = nameByKey.get(key)
      return player === undefined ? key : text.keyOf(player)
    })

  const bringIntoView = (row: HTMLElement) =>
    row.parentElement?.parentElement?.scrollTo({ top: row.offsetTop - row.clientHeight / 2 })

  function indented(json: string): string {
    try {
      return JSON.stringify(JSON.parse(json), null, 2)
    } catch {
      // A very large state arrives cut off.
      return json
    }
  }
</script>

<li class={{ different: isDifferent || isFirstChange, shown: isShown }} {@attach isShown && bringIntoView}>
  <p class="flow apart">
    <span>
      <span class="muted">{message.index}</span> <strong translate="no"><bdi>{name}</bdi></strong>
    </span>
    <span class="small muted">{text.place(channel, message.height)}</span>
  </p>
  <code>{withNames(message.text)}</code>
  {#each verdicts as [player, { refusal, state }] (player)}
    <p class={['small', refusal === null ? 'accepted' : 'error']}>
      {#if isDifferent}{player}:{/if}
      {refusal === null ? text.accepted : text.refused(refusal)}
    </p>
    {#if state && state.json.length > MAX_UNFOLDED_LENGTH}
      <pre class="small"><code>{withNames(state.changes) || text.unchanged}</code></pre>
      <details class="small muted">
        <summary>{text.wholeState}</summary>
        <pre><code>{withNames(indented(state.json))}</code></pre>
      </details>
    {:else if state}
      <p class="small muted">{text.state} <code>{withNames(state.json)}</code></p>
    {/if}
  {:else}
    <p class="small muted">{text.unapplied}</p>
  {/each}
  {#if isFirstChange && action.before}
    <p class="small"><strong>{text.before(action.before.refusal)}</strong></p>
  {/if}
  {#if onrewind}
    <button class="link small" type="button" aria-label={text.rewindTo(message.index)} onclick={onrewind}>
      {text.rewind}
    </button>
  {/if}
</li>

<style>
  li {
    padding: var(--gap-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  pre {
    margin: 0;
    white-space: pre-wrap;
  }
  summary {
    min-height: 24px;
  }
  .different {
    background: var(--warn-soft);
  }
  .shown {
    box-shadow: inset 4px 0 var(--accent);
  }
  .accepted {
    color: var(--good);
    font-weight: 600;
  }
</style>
