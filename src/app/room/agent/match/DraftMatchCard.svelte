<script lang="ts">
  import type { AgentProgram } from '#agent/config/config'
  import { DEFAULT_MATCH } from '#shared/match/rules'
  import { agentMatchText as text } from '#app/i18n/agent/agentMatch'
  import { matchText } from '#app/i18n/agent/match'
  import { SAVED_MATCH_HREF } from '#app/session/navigation/routes'
  import Bar from '#app/ui/Bar.svelte'
  import { hasBeatenLevelOne } from '../../match/houseField.ts'
  import LevelChoice from '../../match/LevelChoice.svelte'
  import { levelProgress } from '../../match/levelProgress.svelte.ts'
  import MatchMap from '../../match/map/MatchMap.svelte'
  import MatchOutcome from '../../match/MatchOutcome.svelte'
  import MatchRules from '../../match/MatchRules.svelte'
  import MatchViewer from '../../match/MatchViewer.svelte'
  import { saveMatch } from '../../match/saveMatch.ts'
  import { tableOfStandings } from '../../match/turnFacts.ts'
  import { isSameProgram } from '../isSameProgram.ts'
  import { draftMatch as match } from './draftMatch.svelte.ts'
  import DraftScore from './DraftScore.svelte'
  import FieldChoice from './FieldChoice.svelte'
  import FuelGauge from './FuelGauge.svelte'
  import { HIGH_FUEL, OWN } from './verdictOf.ts'

  /** The draft's match. Before the first run on a level, it shows the rules. */
  let { draft, online }: { draft: AgentProgram; online: (line: number | null) => void } = $props()
  const { level } = $derived(levelProgress)
  const results = $derived(match.results?.settings.level === level ? match.results : null)
  const verdict = $derived(results && match.verdict)
  const isComplete = $derived(!match.isRunning && results?.seeds.length === DEFAULT_MATCH.seeds)
  const fieldName = $derived(text.field.nameOf(match.field))
  const status = $derived.by(() => {
    if (match.isRunning)
      return match.playedSeeds === 0 ? text.starting : text.running(match.playedSeeds, DEFAULT_MATCH.seeds)
    if (verdict && text.field.nameOf(match.playedField!) !== fieldName) return text.otherField
    if (match.isStopped) return text.stopped(match.playedSeeds, DEFAULT_MATCH.seeds)
    return verdict && !isSameProgram(verdict.own.entrant.program, draft) ? text.outdated : ''
  })
</script>

<section class={['card', 'stack', { levels: levelProgress.hasChoice }]} aria-label={text.heading}>
  {#if levelProgress.hasChoice}
    <div class="flow">
      <LevelChoice {level} onchoose={chosen => levelProgress.choose(chosen)} />
      {#if results && isComplete && hasBeatenLevelOne(results, OWN)}<p class="small">{matchText.unlocked}</p>{/if}
    </div>
  {/if}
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
  {:else if verdict?.peakFuel && verdict.peakFuel >= HIGH_FUEL}
    <p class="caution small" role="status">{text.fuel.high(verdict.peakFuel)}</p>
  {/if}

  {#if results && verdict}
    <MatchViewer
      match={results}
      replay={results.seeds[0]!.replay!}
      follow={OWN}
      autoplay
      ranking={{ table: tableOfStandings(verdict.standings), note: text.covers(results.seeds.length) }}
      {online}
    />
  {:else}
    <div class="rules">
      <MatchMap looks={[]} {level} turns={[]} />
      <div class="stack wide">
        <MatchRules {level} />
        {#if match.field.kind !== 'saved'}<p class="muted small">{text.lead}</p>{/if}
      </div>
    </div>
  {/if}
  {#if results && isComplete}
    <div class="small">
      <MatchOutcome {results} reader={OWN} />
    </div>
  {/if}
  <div>
    {#if results && verdict && verdict.peakFuel !== null}
      <details>
        <summary>{text.fuel.title} <span class="muted small">{text.fuel.peak(verdict.peakFuel)}</span></summary>
        <div class="stack"><FuelGauge fuel={results.seeds[0]!.replay!.fuel?.[OWN] ?? []} /></div>
      </details>
    {/if}
    <details>
      <summary>{text.field.label} <span class="muted small">{fieldName}</span></summary>
      <div class="stack"><FieldChoice /></div>
    </details>
    {#if results}
      <details>
        <summary>{matchText.rulesOf(level)}</summary>
        <div><MatchRules {level} /></div>
      </details>
    {/if}
  </div>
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
  .levels {
    --map-size: max(20rem, 100dvh - 20rem);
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
  details {
    border-top: 1px solid var(--line);
  }
  details > div {
    padding-bottom: var(--gap-3);
  }
  summary {
    font-weight: 550;
    overflow-wrap: anywhere;
  }
  summary span {
    margin-inline-start: var(--gap-2);
    font-weight: 400;
  }
  @container (min-width: 34rem) {
    .rules {
      grid-template-columns: minmax(0, var(--map-size)) minmax(13rem, 1fr);
    }
  }
</style>
