<script lang="ts">
  import { tableOf } from '#shared/contest/contestRanking'
  import type { SavedMatch } from '#shared/match/matchFile'
  import { matchRecords } from '#shared/match/matchRanking'
  import { toCsv } from '#shared/text/csv'
  import { matchText } from '#app/i18n/agent/match'
  import { savedMatchText as text } from '#app/i18n/agent/savedMatch'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import { saveFile } from '#app/ui/saveFile'
  import { ownEntryOf } from '../entryLooks.ts'
  import MatchOutcome from '../MatchOutcome.svelte'
  import MatchViewer from '../MatchViewer.svelte'
  import { readMatchFile } from '../readMatchFile.ts'
  import MatchRanking from './MatchRanking.svelte'

  /** Opens a saved match, and shows its replay and its ranking. No script in the file runs. */
  let opened = $state.raw<{ fileName: string; match: SavedMatch } | null>(null)
  let isReading = $state(false)
  let failure = $state('')

  async function open([file]: readonly File[]) {
    if (file === undefined) return
    isReading = true
    const match = await readMatchFile(file)
    isReading = false
    failure = typeof match === 'string' ? match : ''
    if (typeof match !== 'string') opened = { fileName: file.name, match }
  }

  const download = (match: SavedMatch) =>
    saveFile('quorumble-match.csv', toCsv(tableOf(matchRecords(match))), 'text/csv;charset=utf-8')
</script>

<div class="stack wide">
  <header class="flow apart">
    <h1 tabindex="-1">
      {text.heading}{#if opened}: <bdi>{opened.fileName}</bdi>{/if}
    </h1>
    <label class={['button', { primary: opened === null }]}>
      {text.choose}<input
        class="visually-hidden"
        type="file"
        onchange={event => open(pickedFiles(event.currentTarget))}
      />
    </label>
  </header>
  {#if isReading}<p class="muted" role="status">{text.reading}</p>{/if}
  {#if failure !== ''}<p class="error" role="alert">{failure}</p>{/if}
  {#if opened === null}
    <p class="muted">{text.lead}</p>
  {:else}
    {const { match } = $derived(opened)}
    {const replay = $derived(match.seeds[0]?.replay)}
    {const own = $derived(ownEntryOf(match.entrants))}
    <p class="muted">{matchText.levels[match.settings.level ?? 1]}</p>
    {#if replay && match.entrants.length > 0}
      {#key match}
        <MatchViewer {match} {replay} follow={own} autoplay />
      {/key}
    {/if}
    <section class="card stack" aria-label={text.ranking}>
      <div class="flow apart">
        <h2>{text.ranking}</h2>
        <button class="button" type="button" onclick={() => download(match)}>{text.download}</button>
      </div>
      <MatchOutcome results={match} reader={own} />
      <p class="muted small">{text.covers(match.seeds.length, replay?.seed)}</p>
      <MatchRanking results={match} />
    </section>
  {/if}
</div>

<style>
  div {
    --map-size: max(20rem, 100dvh - 16.5rem);
  }
  h1 {
    flex: 1;
    font-size: var(--step-1);
    overflow-wrap: anywhere;
  }
</style>
