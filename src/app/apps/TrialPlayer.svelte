<script lang="ts">
  import { untrack } from 'svelte'
  import { memoryStore } from '#library/host/appStore'
  import { frozenAfter } from '#library/host/replaySource'
  import { appText } from '../i18n/room/apps.ts'
  import AppFrame from './AppFrame.svelte'
  import type { TrialGame, TrialPlayer } from './trialGame.svelte.ts'

  /** One player's copy of the file. While the author looks at the past, it runs on behind a second copy. */
  let { game, player }: { game: TrialGame; player: TrialPlayer } = $props()
  const text = appText.trial
  const { name, source, store } = $derived(player)
  const { file, launch, log } = $derived(game.run)
  const pending = $derived(game.run.pending.counts[name] ?? 0)
  const frame = $derived({
    title: text.frameTitle(file.fileName, name),
    html: file.html,
    launch,
    place: 'trial' as const
  })
</script>

<section aria-label={name}>
  <p class="flow apart">
    <strong>{name}</strong>
    {#if pending > 0}<span class="small pending">{text.pending(pending)}</span>{/if}
  </p>
  {#if source}
    <div class="copy" inert={game.rewoundTo !== null}>
      <AppFrame {...frame} {source} {store} onevent={event => log.take(name, event)} />
    </div>
    {#if game.rewoundTo !== null}
      {#key game.rewoundTo}
        <div class="copy past">
          <AppFrame
            {...frame}
            source={untrack(() => frozenAfter(log.actions.slice(0, game.rewoundTo!), source.facts))}
            store={untrack(() => memoryStore(store.read()))}
            onevent={() => undefined}
          />
        </div>
      {/key}
    {/if}
  {:else}
    <div class="card"></div>
  {/if}
</section>

<style>
  section {
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-1);
  }
  .copy {
    grid-area: 2 / 1;
  }
  [inert] {
    visibility: hidden;
  }
  .past {
    border-radius: var(--radius);
    outline: 3px solid var(--accent);
  }
  .pending {
    padding-inline: var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
</style>
