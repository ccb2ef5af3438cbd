<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { messageOf } from '#shared/text/errorMessage'
  import { flawText } from '#app/i18n/lab/flawedRules'
  import { labText } from '#app/i18n/lab/lab'
  import { useApp } from '#app/session/appContext'
  import { FailingSeedSearch } from './failingSeedSearch.ts'
  import { FLAWS } from './flaws.ts'
  import { TrialPlayback, runTrial } from './trialPlayback.svelte.ts'
  import TrialView from './TrialView.svelte'
  import '../workspace.css'

  /**
   * Simulates a flawed consensus rule and its corrected version with the same seed, and opens at the
   * failure. If `seed` is null, it uses a seed that is known to show the flaw.
   */
  let { id, seed }: { id: string; seed: number | null } = $props()
  const { router, session } = useApp()
  const { written: text } = labText

  const connection = session.backend.openSim()
  onDestroy(() => connection.close())
  let playback = $state.raw<TrialPlayback | null>(null)
  let failure = $state<string | null>(null)

  async function simulate() {
    try {
      const result = await runTrial(connection.api, id, seed)
      if (result.ok) playback = new TrialPlayback(result.value)
      else failure = result.message
    } catch (error) {
      failure = messageOf(error)
    }
  }
  void untrack(simulate)

  /** The running search for another seed that shows the same flaw, or null. */
  let activeSearch = $state.raw<FailingSeedSearch | null>(null)
  let tried = $state(0)
  async function findAnotherRun() {
    const search = new FailingSeedSearch(connection.api, id)
    activeSearch = search
    tried = 0
    try {
      const found = await search.run(count => (tried = count))
      if (found !== null && search.isRunning) router.go(`#/lab/rule/${id}/${found}`)
    } catch (error) {
      failure = messageOf(error)
    }
    activeSearch = null
  }
  onDestroy(() => {
    if (activeSearch !== null) activeSearch.isRunning = false
  })
</script>

<p class="rule">
  <a href="#/lab/rules">‹ {text.back}</a>
  <b>{playback?.side === 'sound' ? flawText.soundVersionOf(text.names[id]!) : text.names[id]}</b>
  {#if playback?.side !== 'sound'}<span>{flawText.breaks(flawText.properties[FLAWS[id]!.breaks].name)}</span>{/if}
</p>
<header class="lab-head">
  <div aria-live={playback?.isPlaying ? 'off' : 'polite'}>
    <h1 tabindex="-1">{playback?.narration?.headline ?? text.names[id]}</h1>
    <p class="muted">{playback?.narration?.note ?? (failure === null ? text.playing : '')}</p>
  </div>
</header>

{#if failure !== null}<p class="card" role="alert">{failure}</p>{/if}
{#if playback !== null}
  {const { report } = $derived(playback)}
  <TrialView {playback}>
    <div class="flow">
      {#if activeSearch === null}
        <button class="button" type="button" onclick={findAnotherRun}>{text.findAgain}</button>
      {:else}
        <button class="button" type="button" onclick={() => (activeSearch!.isRunning = false)}>
          {labText.search.stop}
        </button>
      {/if}
      <span class="small" role="status">{activeSearch === null ? text.run(report.seed) : text.tried(tried)}</span>
    </div>
  </TrialView>
{/if}

<style>
  .rule {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--gap-3);
    max-width: none;
  }
  .rule a {
    display: grid;
    align-content: center;
    min-height: var(--target);
    font-weight: 600;
    text-decoration: none;
  }
  .rule span {
    padding: 1px var(--gap-2);
    border-radius: var(--radius-small);
    background: var(--bad-soft);
    color: var(--bad);
    font-size: var(--step-small);
    font-weight: 700;
  }
</style>
