<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import type { AppFile } from '#shared/apps/apps'
  import { workerBackend } from '#shared/workers/client'
  import { watching } from '#library/host/replaySource'
  import { appText } from '../i18n/room/apps.ts'
  import ActionList from './ActionList.svelte'
  import AppFrame from './AppFrame.svelte'
  import { keepGame, takeGame } from './keptGames.ts'
  import ProjectorScale from './ProjectorScale.svelte'
  import { TrialGame } from './trialGame.svelte.ts'
  import TrialPlayer from './TrialPlayer.svelte'

  /**
   * Runs a file with several players side by side, beside its actions. An edited `file` continues the same game.
   * So does a later trial with the same `owner` and application. `children` are further buttons.
   */
  let { file, owner = '', children }: { file: AppFile; owner?: string; children?: Snippet } = $props()
  const text = appText.trial

  const gameOwner = untrack(() => owner)
  const game = untrack(() => new TrialGame(workerBackend, file, takeGame(gameOwner, file)))
  $effect(() => {
    const edited = file
    untrack(() => game.edit(edited))
  })
  onDestroy(() => keepGame(gameOwner, game.close()))
  const { net, run, players, rewoundTo } = $derived(game)
  const isReady = $derived(net.players.length > 0)
  let showsProjector = $state(false)

  /** The chosen action can be far below the players, which show its moment. */
  function reveal(banner: HTMLElement): void {
    if (rewoundTo !== null) banner.scrollIntoView({ block: 'nearest' })
  }
</script>

{#snippet button(label: string, onclick: () => void, disabled = false)}
  <button class="button" type="button" {disabled} {onclick}>{label}</button>
{/snippet}

<div class="trial stack wide">
  <div class="flow">
    {@render button(net.isSplit ? text.heal : text.split, () => net.setSplit(!net.isSplit), !isReady)}
    {@render button(text.reset, () => game.reset())}
    {@render button(text.addPlayer, () => game.addPlayer(), !isReady || !game.canAddPlayer)}
    {@render button(showsProjector ? text.hideProjector : text.showProjector, () => (showsProjector = !showsProjector))}
    {@render children?.()}
  </div>
  {#if rewoundTo === null}
    <p class={net.failure ? 'error' : 'muted'} role="status">
      {#if net.failure}
        {text.failed(net.failure)}
      {:else if !isReady}
        {text.starting(players.length)}
      {:else}
        {net.isSplit ? text.apart : text.connected(players.length)}
      {/if}
    </p>
  {:else}
    {const total = $derived(run.log.actions.length)}
    <div class="past flow" {@attach reveal}>
      <p role="status">{text.past(run.log.actions[rewoundTo - 1]?.message.index, total - rewoundTo)}</p>
      {@render button(text.earlier, () => (game.rewoundTo = Math.max(0, rewoundTo - 1)))}
      {@render button(text.later, () => (game.rewoundTo = Math.min(total, rewoundTo + 1)))}
      {@render button(text.continueHere, () => game.continueFromHere(), rewoundTo >= total)}
      <button class="button primary" type="button" onclick={() => (game.rewoundTo = null)}>{text.present}</button>
    </div>
  {/if}
  {#key run}
    <div class={['panes', { split: net.isSplit }]}>
      <div class="players">
        {#each players as player (player.name)}<TrialPlayer {game} {player} />{/each}
      </div>
      <div class="beside">
        {#if showsProjector && players[0]?.source}
          <section class="projector" aria-label={text.projector}>
            <strong>{rewoundTo === null ? text.projector : text.projectorNow}</strong>
            <ProjectorScale>
              <AppFrame
                title={text.projector}
                html={run.file.html}
                launch={run.launch}
                source={watching(players[0].source)}
                place="projector"
                isTried
                onevent={event => event.type === 'problem' && run.log.take(text.projector, event)}
              />
            </ProjectorScale>
          </section>
        {/if}
        <div class="log">
          <ActionList
            log={run.log}
            html={run.file.html}
            names={net.players.map(({ source }) => source.facts.status)}
            bind:rewoundTo={game.rewoundTo}
          />
        </div>
      </div>
    </div>
  {/key}
</div>

<style>
  .trial {
    --pane-height: clamp(28rem, 100svh - 18rem, 44rem);
    container-type: inline-size;
  }
  .panes,
  .beside,
  .players {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap-4);
  }
  .players {
    grid-auto-rows: var(--pane-height);
  }
  .log {
    height: var(--pane-height);
  }
  /* The frame has the shape that it has on a 16:9 projector. */
  .projector {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--gap-1);
    width: min(100%, var(--pane-height) * 1.12);
    aspect-ratio: 1.12;
  }
  .past {
    padding: var(--gap-2) var(--gap-3);
    border-radius: var(--radius);
    background: var(--accent-soft);
  }
  .past p {
    flex: 1 1 22rem;
  }
  @container (min-width: 36rem) {
    .players {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .split .players > :global(:nth-child(odd))::after {
      content: '';
      position: absolute;
      inset: 0 calc(var(--gap-4) / -2 - 2px) 0 auto;
      border-left: 4px dashed var(--bad);
    }
  }
  @container (min-width: 52rem) {
    .panes {
      grid-template-columns: minmax(0, 2fr) minmax(0, 1.15fr);
    }
  }
</style>
