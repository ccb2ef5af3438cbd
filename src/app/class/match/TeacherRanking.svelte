<script lang="ts">
  import { untrack } from 'svelte'
  import type { ClassBoard } from '#shared/classroom/classroom'
  import { tableOf } from '#shared/contest/contestRanking'
  import { matchRecords } from '#shared/match/matchRanking'
  import { toCsv } from '#shared/text/csv'
  import { classMatchText } from '#app/i18n/class/classMatch'
  import MatchOutcome from '#app/room/match/MatchOutcome.svelte'
  import MatchRanking from '#app/room/match/saved/MatchRanking.svelte'
  import { saveMatch } from '#app/room/match/saveMatch'
  import { saveFile } from '#app/ui/saveFile'
  import { LatestRound } from './latestRound.svelte.ts'
  import type { MatchLine } from './matchLine.ts'

  /** The ranking of the latest round, with its CSV and its saved match. */
  let { line, board, round }: { line: MatchLine; board: ClassBoard; round: number } = $props()
  const text = classMatchText.teacher
  const latest = new LatestRound(
    untrack(() => line),
    () => String([round, board.namesSerial])
  )

  function downloadCsv() {
    const { match, round: played } = latest.loaded!
    const name = `quorumble-match-round-${played}.csv`
    saveFile(name, toCsv(tableOf(matchRecords(match))), 'text/csv;charset=utf-8')
  }
</script>

{#if latest.loaded && latest.named}
  {const { match } = $derived(latest.loaded)}
  <h3>{text.ranking(latest.loaded.round)}</h3>
  <MatchOutcome results={latest.named} />
  <div class="actions">
    <button class="button" type="button" onclick={downloadCsv}>{text.csv}</button>
    <button class="button" type="button" onclick={() => saveMatch(match)}>{text.save}</button>
  </div>
  <p class="small muted">{text.names}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="ranking" role="group" aria-label={text.ranking(latest.loaded.round)} tabindex="0">
    <MatchRanking results={latest.named} shapes={latest.shapes} />
  </div>
{:else if latest.failure === ''}
  <p class="muted" role="status">{classMatchText.loading}</p>
{/if}
{#if latest.failure !== ''}<p class="error" role="alert">{latest.failure}</p>{/if}

<style>
  .ranking {
    max-height: 28rem;
    overflow-y: auto;
  }
</style>
