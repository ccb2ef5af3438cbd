<script lang="ts">
  import type { AgentProgram } from '#agent/config/config'
  import { DEFAULT_MATCH } from '#shared/match/rules'
  import { agentMatchText as text } from '#app/i18n/agent/agentMatch'
  import { matchText } from '#app/i18n/agent/match'
  import { SAVED_MATCH_HREF } from '#app/session/navigation/routes'
  import Bar from '#app/ui/Bar.svelte'
  import { avatarsOf } from '../../match/entryAvatars.ts'
  import MatchMap from '../../match/map/MatchMap.svelte'
  import MatchViewer from '../../match/MatchViewer.svelte'
  import { saveMatch } from '../../match/saveMatch.ts'
  import { isSameProgram } from '../isSameProgram.ts'
  import { draftMatch as match } from './draftMatch.svelte.ts'
  import DraftScore from './DraftScore.svelte'
  import { OWN } from './verdictOf.ts'

  /** The draft's match against the house agents. Before the first run, it shows the rules. */
  let { draft, online }: { draft: AgentProgram; online: (line: number | null) => void } = $props()
  const { results, verdict } = $derived(match)
  const entrants = $derived(results?.entrants ?? [])
  const names = $derived(entrants.map(matchText.nameOf))
  const avatars = $derived(avatarsOf(entrants))
  const status = $derived.by(() => {
    if (match.isRunning)
      return match.playedSeeds === 0 ? text.starting : text.running(match.playedSeeds, DEFAULT_MATCH.seeds)
    if (match.isStopped) return text.stopped(match.playedSeeds, DEFAULT_MATCH.seeds)
    return verdict && !isSameProgram(verdict.own.entrant.program, draft) ? text.outdated : ''
  })
</script>

<section class="card stack" aria-label={text.heading}>
  <header>
    {#if verdict}
      <h2 class="visually-hidden">{text.heading}</h2>
      <DraftScore {verdict} />
    {:else}
      <h2>{text.heading}</h2>
    {/if}
    <div class="status small">
      <p class="muted">
        {status}
        {#if match.isRunning}<button class="link" type="button" onclick={() => match.stop()}>{text.stop}</button>{/if}
      </p>
      {#if match.isRunning}
        <Bar
          share={match.progress}
          role="progressbar"
          aria-label={text.progress}
          aria-valuenow={Math.round(100 * match.progress)}
        />
      {/if}
    </div>
  </header>
  {#if match.failure !== null}<p class="error" role="alert">{match.failure}</p>{/if}
  {#if verdict?.own.problem && isSameProgram(verdict.own.entrant.program, draft)}
    {const { turn, seed, message, line } = $derived(verdict.own.problem)}
    <p class="caution small" role="alert">
      <strong>{text.failed(verdict.own.results.reduce((sum, { failedTurns }) => sum + failedTurns, 0))}</strong>
      {text.failedIn(turn, seed, message)}
      <button class="link" type="button" onclick={() => online(line)}>{text.goTo(line)}</button>
    </p>
  {/if}

  {#if results && verdict}
    <MatchViewer
      {names}
      {avatars}
      replay={results.seeds[0]!.replay!}
      follow={OWN}
      autoplay
      ranking={{ scores: verdict.scores, note: text.covers(results.seeds.length) }}
      {online}
    />
  {:else}
    <div class="rules">
      <MatchMap {names} {avatars} turn={undefined} previous={undefined} />
      <div class="stack wide">
        <ol class="stack">
          {#each text.rules as rule (rule)}<li>{rule}</li>{/each}
        </ol>
        <p class="muted small">{text.lead}</p>
      </div>
    </div>
  {/if}
  <p class="flow">
    {#if results && !match.isRunning}
      <button class="button plain" type="button" onclick={() => saveMatch(results)}>{matchText.save}</button>
    {/if}
    <a class="button plain" href={SAVED_MATCH_HREF}>{matchText.open}</a>
  </p>
</section>

<style>
  section {
    container-type: inline-size;
    --map-size: max(20rem, 100dvh - 17rem);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--gap-4);
    min-height: var(--target);
  }
  .status {
    flex: 0 1 11.5rem;
    align-content: center;
    min-height: 2.25rem;
    line-height: 1.25;
  }
  .caution {
    overflow-wrap: anywhere;
  }
  .rules {
    display: grid;
    align-items: center;
    gap: var(--gap-4);
  }
  ol {
    padding-inline-start: 1.25em;
    line-height: 1.3;
    list-style: decimal;
  }
  @container (min-width: 34rem) {
    .rules {
      grid-template-columns: minmax(0, var(--map-size)) minmax(13rem, 1fr);
    }
  }
</style>
