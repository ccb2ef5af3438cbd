<script lang="ts">
  import { untrack, type Snippet } from 'svelte'
  import { titleOf } from '#bridge/apps/appFile'
  import type { AppFile } from '#bridge/apps/apps'
  import { workerBackend } from '#bridge/workers/client'
  import { appText } from '../../i18n/room/apps'
  import ActionList from './ActionList.svelte'
  import { ActionLog } from './actionLog.svelte'
  import AppFrame from './AppFrame.svelte'
  import { TrialNet } from './trialNet.svelte'

  /** Runs a file with two players side by side, beside its actions. `children` are further buttons. */
  let { file, children }: { file: AppFile; children?: Snippet } = $props()
  const text = appText.trial

  const newRun = (tried: AppFile) => ({
    tried,
    launch: Date.now().toString(36),
    net: new TrialNet(workerBackend),
    log: new ActionLog()
  })
  let run = $derived(newRun(file))
  const { tried, launch, net, log } = $derived(run)

  $effect(() => {
    const started = net
    untrack(() => void started.start(text.players))
    return () => started.close()
  })
</script>

<div class="trial stack wide">
  <div class="flow">
    <button class="button" type="button" disabled={net.players.length === 0} onclick={() => net.setSplit(!net.isSplit)}>
      {net.isSplit ? text.heal : text.split}
    </button>
    <button class="button" type="button" onclick={() => (run = newRun(file))}>{text.reset}</button>
    {@render children?.()}
  </div>
  <p class={net.failure ? 'error' : 'muted'} role="status">
    {#if net.failure}{text.failed(net.failure)}
    {:else if net.players.length === 0}{text.starting}
    {:else}{net.isSplit ? text.apart : text.connected}{/if}
  </p>
  {#key run}
    <div class={['panes', { split: net.isSplit }]}>
      {#each text.players as name, index (name)}
        {@const source = net.players[index]?.source}
        {@const pending = net.pending[name] ?? 0}
        <section class="player" aria-label={name}>
          <p class="flow apart">
            <strong>{name}</strong>
            {#if pending > 0}<span class="small pending">{text.pending(pending)}</span>{/if}
          </p>
          {#if source}
            <AppFrame
              title={text.frameTitle(titleOf(tried), name)}
              html={tried.html}
              {launch}
              {source}
              place="trial"
              onevent={event => log.take(name, event)}
            />
          {:else}
            <div class="card"></div>
          {/if}
        </section>
      {/each}
      <div class="log">
        <ActionList {log} html={tried.html} names={net.players.map(({ source }) => source.facts.status)} />
      </div>
    </div>
  {/key}
</div>

<style>
  .trial {
    container-type: inline-size;
  }
  .panes {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: clamp(28rem, 100svh - 18rem, 44rem);
    gap: var(--gap-4);
  }
  .player {
    position: relative;
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    gap: var(--gap-1);
  }
  .pending {
    padding-inline: var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--warn-soft);
  }
  @container (min-width: 36rem) {
    .panes {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .log {
      grid-column: span 2;
    }
    .split .player:first-child::after {
      content: '';
      position: absolute;
      inset: 0 calc(var(--gap-4) / -2 - 2px) 0 auto;
      border-left: 4px dashed var(--bad);
    }
  }
  @container (min-width: 52rem) {
    .panes {
      grid-template-columns: repeat(2, minmax(0, 1fr)) minmax(0, 1.2fr);
    }
    .log {
      grid-column: auto;
    }
  }
</style>
